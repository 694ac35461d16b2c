"""Builds a signed, single-package apt repository and serves it over HTTP."""

from __future__ import annotations

import contextlib
import functools
import hashlib
import subprocess
import threading
from collections.abc import Iterator
from datetime import UTC, datetime
from email.utils import format_datetime
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

SUITE = "dists/stable"
CONTROL = """Package: {name}
Version: {version}
Architecture: all
Maintainer: Nobody <nobody@example.org>
Description: says its version
"""


def package(folder: Path, name: str, version: str) -> Path:
    """Build a package containing one program, `name`, which prints its version."""
    tree = folder / f"{name}_{version}_all"
    (tree / "usr/bin").mkdir(parents=True)
    (tree / "DEBIAN").mkdir()
    (tree / "DEBIAN/control").write_text(CONTROL.format(name=name, version=version))
    (tree / "usr/bin" / name).write_text(f"#!/bin/sh\necho {version}\n")
    (tree / "usr/bin" / name).chmod(0o755)
    subprocess.run(["dpkg-deb", "--build", "--root-owner-group", tree], check=True, capture_output=True)
    return tree.with_suffix(tree.suffix + ".deb")


def repository(folder: Path, deb: Path) -> None:
    """Create a repository for a package, signed with a new key that is published as ``key.asc``."""
    (folder / deb.name).write_bytes(deb.read_bytes())
    control = subprocess.run(["dpkg-deb", "--field", deb], check=True, capture_output=True, text=True).stdout
    lists = folder / SUITE / "main/binary-all"
    lists.mkdir(parents=True)
    entry = f"{control}Filename: {deb.name}\nSize: {deb.stat().st_size}\nSHA256: {_digest(deb)}\n"
    (lists / "Packages").write_text(entry)
    packages = lists / "Packages"
    release = (
        "Suite: stable\nCodename: stable\nArchitectures: all amd64 arm64\nComponents: main\n"
        f"Date: {format_datetime(datetime.now(tz=UTC), usegmt=True)}\n"
        f"SHA256:\n {_digest(packages)} {packages.stat().st_size} main/binary-all/Packages\n"
    )
    _sign(folder, release)


def _digest(file: Path) -> str:
    return hashlib.sha256(file.read_bytes()).hexdigest()


def _sign(folder: Path, release: str) -> None:
    home = folder.with_name(f"{folder.name}-gnupg")
    home.mkdir(mode=0o700)
    gpg = ["gpg", f"--homedir={home}", "--batch", "--quiet", "--passphrase="]
    maker = "maker@example.org"
    try:
        subprocess.run([*gpg, "--quick-generate-key", maker, "ed25519", "sign"], check=True)
        signed = subprocess.run(
            [*gpg, "--clearsign"], input=release.encode(), check=True, capture_output=True
        )
        (folder / SUITE / "InRelease").write_bytes(signed.stdout)
        key = subprocess.run([*gpg, "--armor", "--export", maker], check=True, capture_output=True)
        (folder / "key.asc").write_bytes(key.stdout)
    finally:
        subprocess.run(["gpgconf", f"--homedir={home}", "--kill", "all"], check=True)


@contextlib.contextmanager
def served(folder: Path, address: str) -> Iterator[str]:
    """Serve a directory on a local address and yield its URL."""

    class Handler(SimpleHTTPRequestHandler):
        def log_message(self, *_args: object) -> None:
            """Suppress request logging."""

    with ThreadingHTTPServer((address, 0), functools.partial(Handler, directory=str(folder))) as server:
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        try:
            yield f"http://{address}:{server.server_port}"
        finally:
            server.shutdown()
            thread.join()
