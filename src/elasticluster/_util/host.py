"""Everything that differs between Linux and macOS on the local host.

No other client module may name a Linux-only path or test the platform. Three more differences need no
branch: socket paths are always short (:mod:`.socket_directory`), file systems are probed for names that they
treat as one, and optional programs such as ``systemctl`` are probed before use.
"""

from __future__ import annotations

import contextlib
import fcntl
import functools
import os
import re
import sys
from pathlib import Path

_QUERY_TIMEOUT = 30  # seconds


def is_macos() -> bool:
    return sys.platform == "darwin"


def read_machine_id() -> str:
    """Return an ID that no other computer has, or an empty string, as in most containers."""
    with contextlib.suppress(OSError, UnicodeDecodeError):
        if machine_id := Path("/etc/machine-id").read_text(encoding="ascii").strip():
            return machine_id
    match = re.search(
        r'"IOPlatformUUID" = "([^"]+)"', _query("ioreg", "-rd1", "-c", "IOPlatformExpertDevice")
    )
    return match[1] if match else ""


def read_boot_id() -> bytes:
    """Return an ID of this boot and its process namespace, or nothing if there is none."""
    if is_macos():
        return _query("sysctl", "-n", "kern.bootsessionuuid").encode()
    try:
        return Path("/proc/sys/kernel/random/boot_id").read_bytes() + bytes(
            Path("/proc/self/ns/pid").readlink()
        )
    except OSError:
        return b""


def has_display() -> bool:
    """Return whether a graphical browser can start. macOS sets neither display variable."""
    if is_macos() and "SSH_CONNECTION" not in os.environ:
        return True
    return bool(os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"))


def flush_drive_cache(descriptor: int) -> None:
    """Complete an fsync. On macOS, that only passes the data to the drive, which may still lose it."""
    if command := getattr(fcntl, "F_FULLFSYNC", None):
        with contextlib.suppress(OSError):  # network file systems do not support it
            fcntl.fcntl(descriptor, command)


def get_ansible_environment() -> dict[str, str]:
    """Return the variables that Ansible needs on this platform. It requires a UTF-8 locale."""
    if not is_macos():
        return {"LC_ALL": "C.UTF-8"}
    return {
        "LC_ALL": "en_US.UTF-8",  # macOS has no C.UTF-8,
        "ANSIBLE_SSH_EXTRA_ARGS": "-o SetEnv=LC_ALL=C.UTF-8",  # and most nodes have nothing else
        "OBJC_DISABLE_INITIALIZE_FORK_SAFETY": "YES",  # or a forked worker crashes if it opens a URL
    }


def runs_kernel(release: str) -> bool:
    """Return whether containers on a Linux kernel of this release run on this host, rather than in a VM."""
    return not is_macos() and release == os.uname().release


def has_fuse() -> bool:
    return Path("/dev/fuse").exists()


def read_inotify_limit() -> int | None:
    """Return how many inotify instances a user may have, or None if that is unknown."""
    with contextlib.suppress(OSError, ValueError):
        return int(_read_kernel_file("proc/sys/fs/inotify/max_user_instances"))
    return None


def read_default_mtu(root: Path = Path("/")) -> int | None:
    """Return the smallest MTU of the default routes, or None if that is unknown."""
    with contextlib.suppress(OSError, ValueError):
        routes = [line.split() for line in _read_kernel_file("proc/net/route", root).splitlines()[1:]]
        return min(
            int(_read_kernel_file(f"sys/class/net/{interface}/mtu", root))
            for interface, destination, *_ in routes
            if destination == "00000000"
        )
    return None


def contains_mounts(directory: Path) -> bool:
    """Return whether there is a mount point in a directory; raise OSError if that is unknown."""
    mounts = _read_kernel_file("proc/self/mounts").splitlines()
    return any(Path(line.split()[1]).is_relative_to(directory) for line in mounts)


def _read_kernel_file(name: str, root: Path = Path("/")) -> str:
    if is_macos():
        raise FileNotFoundError(root / name)
    return (root / name).read_text(encoding="utf-8", errors="replace")


def _query(name: str, *args: str) -> str:
    """Return the output of a system program, or an empty string if it is missing or fails."""
    import shutil

    program = shutil.which(name) or shutil.which(name, path="/usr/sbin")  # cron's PATH lacks it
    return _run_once(program, *args) if program else ""


@functools.cache
def _run_once(*command: str) -> str:
    import subprocess

    try:
        return subprocess.run(
            command,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            errors="replace",
            timeout=_QUERY_TIMEOUT,
            check=True,
        ).stdout
    except (OSError, subprocess.SubprocessError):
        return ""
