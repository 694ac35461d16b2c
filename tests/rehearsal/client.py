"""A user without root who has installed the wheel, and whose clock is the cloud's."""

from __future__ import annotations

import contextlib
import os
import shlex
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.clouds.ec2.virtual.network import enter
from tests.clouds.ec2.virtual.server import VirtualEc2
from tests.clouds.vendor_config import log_in_to_aws
from uv import find_uv_bin

ROOT = Path(__file__).parents[2]
UID = 61234
HOME = "/home/researcher"

# A private mount namespace gives the user an account and a home without changing the host.
_LOGIN = f"""
set -e
mount --no-canonicalize --bind passwd /etc/passwd
mount --no-canonicalize --bind tmp /tmp
mount --no-canonicalize --bind home /home
cd {HOME}
exec setpriv --reuid={UID} --regid={UID} --clear-groups env "$@"
"""
# Python sleeps until a time of the monotonic clock, which libfaketime takes for the wall clock's.
_SLEEP = "import select, time\ntime.sleep = lambda seconds: select.select((), (), (), seconds) and None\n"
_FOR_DOWNLOADS = ("SSL_CERT_", "UV_", "HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY")


class Client:
    """Runs the user's commands in the client's network namespace, and logs them to ``commands.log``.

    Attributes:
        source: the source tree from which the wheel is built.
    """

    def __init__(self, directory: Path, cloud: VirtualEc2) -> None:
        self._directory, self._cloud = directory, cloud
        self.home = directory / HOME.lstrip("/")
        self.log = directory / "commands.log"
        self.source = ROOT

    def install(self) -> None:
        """Build the wheel, and install it and the account's credentials as the manual describes."""
        for folder in (self.home / "setup", self._directory / "tmp"):
            folder.mkdir(parents=True, exist_ok=True)
        (self._directory / "home").chmod(0o755)
        (self._directory / "tmp").chmod(0o1777)
        accounts = f"root:x:0:0::/root:/bin/sh\nresearcher:x:{UID}:{UID}::{HOME}:/bin/sh\n"
        (self._directory / "passwd").write_text(accounts)
        (self._directory / "passwd").chmod(0o644)
        setup, uv = self.home / "setup", find_uv_bin()
        subprocess.run(
            [uv, "build", "-q", "--wheel", "--python", sys.executable, "-o", setup, self.source], check=True
        )
        shutil.copy(uv, setup)
        shutil.copy(ROOT / "requirements-dev.txt", setup)
        (setup / "sitecustomize.py").write_text(_SLEEP)
        log_in_to_aws(self.home, self._cloud)
        self.write({})
        wheel = max(setup.glob("*.whl"), key=lambda file: file.stat().st_mtime).name
        command = [
            *(
                f"{name}={value}"
                for name, value in os.environ.items()
                if name.upper().startswith(_FOR_DOWNLOADS)
            ),
            *(
                "setup/uv",
                "tool",
                "install",
                "-q",
                "--no-python-downloads",
                "--reinstall-package=elasticluster",
            ),
            *("--constraints=setup/requirements-dev.txt", f"setup/{wheel}[aws]"),
        ]
        with self._start(command, stdin=subprocess.DEVNULL) as process:  # in the host's network
            assert process.wait() == 0, "The wheel could not be installed."

    def write(self, files: dict[str, str]) -> None:
        """Write files in the home directory, and give everything in it to the user."""
        for name, text in files.items():
            (self.home / name).parent.mkdir(parents=True, exist_ok=True)
            (self.home / name).write_text(text)
        subprocess.run(["chown", "-R", f"{UID}:{UID}", self.home], check=True)

    def begin(self, *args: str, **popen: Any) -> subprocess.Popen[str]:
        """Start an ``elasticluster`` command."""
        command = [*self._list_clock_variables(), "elasticluster", *args]
        with self.log.open("a") as log, enter(self._cloud.network.client):
            log.write(f"\n[{time.strftime('%F %T')}] $ elasticluster {shlex.join(args)}\n")
            log.flush()
            return self._start(command, **{"stdin": subprocess.DEVNULL, "stderr": log} | popen)

    def run(self, *args: str, expect: int | None = 0, answer: str = "") -> str:
        """Run a command and return its standard output. `answer` is typed at its terminal."""
        with (
            _open_terminal(answer) as terminal,
            self.begin(*args, stdin=terminal, stdout=subprocess.PIPE) as process,
        ):
            try:
                output = process.communicate()[0]
            except BaseException:
                process.terminate()
                raise
        with self.log.open("a") as log:
            log.write(f"{output}[{time.strftime('%F %T')}] exit code {process.returncode}\n")
        if expect not in (None, process.returncode):
            raise AssertionError("".join(self.log.read_text().splitlines(keepends=True)[-40:]))
        return output

    def list_processes(self) -> list[str]:
        """Return the command lines of everything that the user is running."""
        namespace, found = Path("/run/netns", self._cloud.network.client).stat(), []
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if os.path.samestat((process / "ns/net").stat(), namespace) and (
                    f"\nUid:\t{UID}\t" in (process / "status").read_text()
                ):
                    found.append((process / "cmdline").read_text())
        return found

    def _start(self, command: list[str], **popen: Any) -> subprocess.Popen[str]:
        path = f"{HOME}/.local/bin:/usr/local/bin:/usr/bin:/bin"
        environment = {"HOME": HOME, "USER": "researcher", "LANG": "C.UTF-8", "PATH": path}
        login = ["unshare", "--mount", "--propagation=private", "sh", "-c", _LOGIN, "login", *command]
        return subprocess.Popen(login, cwd=self._directory, env=environment, text=True, **popen)

    def _list_clock_variables(self) -> list[str]:
        if not (offset := round(self._cloud.get_offset())):
            return []
        library = subprocess.check_output(["faketime", "-f", "+0", "printenv", "LD_PRELOAD"], text=True)
        return [
            *(f"LD_PRELOAD={library.strip()}", f"FAKETIME={offset:+d}", "FAKETIME_DONT_FAKE_MONOTONIC=1"),
            f"PYTHONPATH={HOME}/setup",
        ]


@contextlib.contextmanager
def _open_terminal(answer: str) -> Iterator[int]:
    if not answer:
        yield subprocess.DEVNULL
        return
    keyboard, terminal = os.openpty()
    try:
        os.write(keyboard, f"{answer}\n".encode())
        yield terminal
    finally:
        os.close(keyboard)
        os.close(terminal)
