"""Share the OpenStack services between processes: the first starts them and the last stops them."""

from __future__ import annotations

import atexit
import fcntl
import functools
import hashlib
import json
import os
import shutil
import signal
import subprocess
import time
from pathlib import Path
from typing import IO, Any

from tests.clouds.openstack import environment

SERVICES = Path(__file__).parent / "services"
PREPARING = ("databases.py", "seed.py")
"""Files that determine the initial database contents."""

TIMEOUT = 600  # seconds for the first start on a busy machine, databases included
END = 30  # shutdown timeout in seconds


@functools.cache
def use() -> Use:
    """Acquire the services until this process exits."""
    made = Use(environment.ready())
    atexit.register(made.end)
    return made


class Use:
    """A lease on the shared services, held as a file lock that is released when the process dies.

    The first user starts the services. The last one waits for them to shut down.
    """

    def __init__(self, python: Path) -> None:
        self._python = python
        self._folder = environment.CACHE / f"run-{_version()}"
        self._folder.mkdir(parents=True, exist_ok=True)
        self._log = self._folder / "services.log"
        self._users = (self._folder / "users").open("a")

    def ports(self) -> dict[str, int]:
        """Start the services if needed, wait until they are ready, and return their ports."""
        with (self._folder / "starting").open("w") as starting:
            fcntl.flock(starting, fcntl.LOCK_EX)
            fcntl.flock(self._users, fcntl.LOCK_SH)  # blocks while the services shut down
            if not self._running():
                self._start()
            self._wait()
            found: dict[str, int] = self._told()["ports"]
            return found

    def end(self) -> None:
        """Release the lease; the last user waits for the services to shut down."""
        fcntl.flock(self._users, fcntl.LOCK_UN)
        try:
            fcntl.flock(self._users, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:  # still in use by other processes
            return
        else:
            if self._running():
                os.kill(self._told()["pid"], signal.SIGTERM)
            deadline = time.monotonic() + END
            while self._running() and time.monotonic() < deadline:
                time.sleep(0.05)
        finally:
            self._users.close()

    def _told(self) -> Any:
        return json.loads((self._folder / "cloud.json").read_text())

    def _running(self) -> bool:
        """Return whether the services' process holds its lock."""
        with (self._folder / "running").open("a") as file:
            return not _locked(file)

    def _start(self) -> None:
        """Start the services in the background."""
        (self._folder / "cloud.json").unlink(missing_ok=True)
        prepared = environment.CACHE / f"prepared-{_checksum(*PREPARING)}"
        with self._log.open("wb") as file:
            subprocess.run(
                [str(self._python), str(SERVICES), str(self._folder), "run", str(prepared)],
                stdin=subprocess.DEVNULL,
                stdout=file,
                stderr=file,
                check=True,
                start_new_session=True,  # shield the shared services from Ctrl-C
            )

    def _wait(self) -> None:
        """Wait until the services are ready, even if the process that started them was killed."""
        deadline = time.monotonic() + TIMEOUT
        while not (self._folder / "cloud.json").exists():
            if not self._running() or time.monotonic() > deadline:
                said = self._log.read_text(errors="replace")[-2000:]
                raise ChildProcessError(f"the OpenStack services do not come up, see {self._folder}\n{said}")
            time.sleep(0.1)


def _locked(file: IO[str]) -> bool:
    """Try to lock a file without blocking. Closing the file releases the lock."""
    try:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _version() -> str:
    """Return a hash of the services' code, and clean up after other versions."""
    version = _checksum(*(path.name for path in SERVICES.glob("*.py")))
    for other in environment.CACHE.glob("run-*"):
        if not other.name.endswith(version):
            _forget(other)
    return version


def _checksum(*files: str) -> str:
    """Hash the given service files together with the requirements."""
    texts = [environment.checksum(), *((SERVICES / name).read_text() for name in sorted(files))]
    return hashlib.sha256("\0".join(texts).encode()).hexdigest()[:12]


def _forget(folder: Path) -> None:
    """Delete an old version's run directory unless it is in use."""
    with (folder / "users").open("a") as users:
        if _locked(users):
            shutil.rmtree(folder, ignore_errors=True)
