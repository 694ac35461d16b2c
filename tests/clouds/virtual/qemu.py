"""Control of a QEMU process whose directory holds its ``pid`` file and ``qmp`` socket."""

from __future__ import annotations

import contextlib
import json
import os
import signal
import socket
import time
from pathlib import Path
from typing import Any

from elasticluster.exceptions import InstanceError


def send_command(home: Path, name: str, arguments: dict[str, Any]) -> None:
    """Send a QEMU Machine Protocol command to a running VM."""
    with socket.socket(socket.AF_UNIX) as connection:
        directory = os.open(home, os.O_RDONLY)  # its path may be too long for a socket address
        try:
            connection.connect(f"/proc/self/fd/{directory}/qmp")
        finally:
            os.close(directory)
        answers = connection.makefile("r")
        answers.readline()  # skip the greeting
        for command in ({"execute": "qmp_capabilities"}, {"execute": name, "arguments": arguments}):
            connection.sendall(json.dumps(command).encode() + b"\n")
            said = next((reply for reply in map(json.loads, answers) if "event" not in reply), None)
            if said is None:
                raise ConnectionResetError(f"QEMU exited during {name}")
            if "error" in said:
                raise InstanceError(f"QEMU refuses {name}: {said['error']['desc']}")


def find_process(home: Path) -> int | None:
    """Return a VM's process ID, or None if it is not running."""
    with contextlib.suppress(OSError, ValueError):
        process = int((home / "pid").read_text())
        if os.fsencode(home) in Path(f"/proc/{process}/cmdline").read_bytes():
            return process
    return None


def kill(home: Path) -> None:
    """Kill a VM and wait for it to exit."""
    if process := find_process(home):
        os.kill(process, signal.SIGKILL)
        while find_process(home):
            time.sleep(0.05)
