"""A private temporary directory for OpenSSH's control sockets, which cannot outlive this process."""

from __future__ import annotations

import contextlib
import os
import re
import subprocess
import tempfile
import weakref
from pathlib import Path
from secrets import token_urlsafe
from typing import IO, cast

# A socket's path has at most 104 bytes on macOS, of which ssh needs 17 for a suffix. It also treats `%` and
# spaces specially.
_SAFE_PATH_RE = re.compile(r"[\w./-]{1,60}", re.ASCII)
SOCKETS = "cp"
_WATCHDOG = f"""
trap '' HUP INT TERM
PATH=$PATH:/usr/bin:/bin
read -r successor
while [ "$successor" ] && kill -s 0 "$successor"; do sleep 1; done
for socket in "$1/{SOCKETS}"/*; do
  [ ! -S "$socket" ] || ssh -F none -O exit -o ControlPath="$socket" node &
done
wait
rm -rf "$1"
"""

_directories: weakref.WeakSet[SocketDirectory] = weakref.WeakSet()


class SocketDirectory:
    """A watchdog shell ends the masters and deletes the directory, even if this process is killed.

    Attributes:
        path: the directory.
        sockets: its subdirectory for the sockets.
    """

    def __init__(self) -> None:
        parent = tempfile.gettempdir()
        self.path = Path(parent if _SAFE_PATH_RE.fullmatch(parent) else "/tmp") / f"ec-{token_urlsafe(6)}"  # noqa: S108
        self.sockets = self.path / SOCKETS
        self._watchdog = subprocess.Popen(
            ["/bin/sh", "-c", _WATCHDOG, "clean-up", str(self.path)],
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            bufsize=0,
            process_group=0,
        )
        _directories.add(self)
        try:
            self.path.mkdir(mode=0o700)  # create it only once the watchdog is running
            self.sockets.mkdir()
        except BaseException:
            self.close()
            raise

    def fileno(self) -> int:
        """Return a descriptor for children that write here. After a kill, the watchdog waits for them too."""
        return cast("IO[bytes]", self._watchdog.stdin).fileno()

    def close(self) -> None:
        self._tell("")
        self._watchdog.wait()

    def keep_until_exit(self) -> None:
        """Keep the directory for the program that is about to replace this one with ``exec``."""
        self._tell(str(os.getpid()))
        self.disown()

    def disown(self) -> None:
        """Forget the watchdog. A forked process must, or the watchdog would not notice the parent's end."""
        if self._watchdog.stdin:
            self._watchdog.stdin.close()
        self._watchdog.returncode = 0

    def _tell(self, line: str) -> None:
        if (pipe := self._watchdog.stdin) and not pipe.closed:
            with contextlib.suppress(BrokenPipeError), pipe:
                pipe.write(f"{line}\n".encode())


def _disown_directories() -> None:
    for directory in _directories:
        directory.disown()


os.register_at_fork(after_in_child=_disown_directories)
