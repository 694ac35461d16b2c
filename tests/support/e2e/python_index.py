"""A Python package index for containers that may not be able to reach PyPI."""

from __future__ import annotations

import fcntl
import hashlib
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

from packaging.requirements import Requirement

CACHE = Path(__file__).parents[3] / ".cache/python-packages"
PYTHON = "3.13"  # of Debian 13
GLIBC = (17, 24, 27, 28, 31, 34)  # that packages may be made for


class Quiet(SimpleHTTPRequestHandler):
    def log_message(self, *_args: object) -> None:
        """Suppress request logging."""


@contextmanager
def python_index(address: str, *packages: str) -> Iterator[str]:
    """Serve cached packages and their dependencies on a local address; yield the index URL."""
    with _serve(address, CACHE / "-".join([PYTHON, *packages]), packages) as url:
        yield url


@contextmanager
def locked_index(address: str, lock: Path, python: str = PYTHON) -> Iterator[str]:
    """Like :func:`python_index`, for the packages that a lock file installs on a version of Python."""
    pins = _select_pins(lock, python)
    folder = CACHE / f"{lock.stem}-{hashlib.sha256(' '.join([python, *pins]).encode()).hexdigest()[:12]}"
    with _serve(address, folder, ("--no-deps", *pins), python) as url:
        yield url


def _select_pins(lock: Path, python: str) -> list[str]:
    """Evaluate the markers, which pip would do for its own interpreter."""
    lines = (line.removesuffix("\\") for line in lock.read_text().splitlines() if line[:1].isalnum())
    node = {"python_version": python, "python_full_version": f"{python}.0", "sys_platform": "linux"}
    pins = (pin for pin in map(Requirement, lines) if not pin.marker or pin.marker.evaluate(node))
    return [f"{pin.name}{pin.specifier}" for pin in pins]


@contextmanager
def _serve(address: str, folder: Path, packages: tuple[str, ...], python: str = PYTHON) -> Iterator[str]:
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not folder.is_dir():
            _fetch(folder, packages, python)
    with ThreadingHTTPServer((address, 0), partial(Quiet, directory=str(folder))) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://{address}:{server.server_port}/"
        server.shutdown()


def _fetch(folder: Path, packages: tuple[str, ...], python: str) -> None:
    """Download wheels into one directory per package, so that directory listings serve as the index."""
    new = folder.with_suffix(".new")
    platforms = [f"--platform=manylinux_2_{release}_x86_64" for release in GLIBC]
    options = ["--quiet", "--only-binary=:all:", f"--python-version={python}", *platforms, f"--dest={new}"]
    subprocess.run([sys.executable, "-m", "pip", "download", *options, *packages], check=True)
    for file in new.glob("*.whl"):
        name = re.sub(r"[-_.]+", "-", file.name.partition("-")[0]).lower()
        (new / name).mkdir(exist_ok=True)
        file.rename(new / name / file.name)
    new.rename(folder)
