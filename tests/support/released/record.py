"""Describes what programs may rely on in the version of ElastiCluster that is imported.

See tests/released/README.md.
"""

from __future__ import annotations

import contextlib
import getpass
import json
import os
import shutil
import sqlite3
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import pytest
from tests.support.paths import RELEASED
from tests.support.released.interface import INVENTORIES
from tests.support.released.public_api import describe_arguments, list_public_names

INPUTS = Path(__file__).parent
RELEASES = ("3b65a5c", "a8d6ee0", "dc28b0ab", "59ff8519", "f51eb8a5", "6ca761e9", "56cb71b6")
LATEST = RELEASES[-1]  # the release whose interface is promised
PREVIOUS = "6ca761e9"  # the release that users upgrade from


def mark_slow(releases, in_ci=(PREVIOUS,)):
    """Return releases as parameters of a slow test. They overlap, so most run only at the full level."""
    return [pytest.param(name, marks=() if name in in_ci else pytest.mark.full) for name in releases]


class Home:
    """The home directory of a user of the program, whose cloud is `loopback_cloud.py`.

    Args:
        path: an empty folder.
        program: the shell command that runs ElastiCluster.
    """

    def __init__(self, path: Path, program: str = "python -m elasticluster") -> None:
        self.path = path
        self._program = program
        (path / ".elasticluster").mkdir()
        for name in ("config", "greet.yml"):
            shutil.copy(INPUTS / name, path / ".elasticluster")

    def run(self, line: str) -> subprocess.CompletedProcess[str]:
        """Run a shell's line; nothing is to be had from its standard input."""
        found = os.pathsep.join(filter(None, [str(INPUTS), os.environ.get("PYTHONPATH")]))
        programs = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])
        return subprocess.run(
            ["bash", "-c", line.replace("elasticluster", self._program, 1)],
            cwd=self.path,
            env=os.environ
            | {"HOME": str(self.path), "ME": getpass.getuser(), "PATH": programs, "PYTHONPATH": found},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )

    def call(self, line: str) -> dict[str, Any]:
        """Run a command line; return it with its exit status, and the fields of the JSON that it prints."""
        done = self.run(line)
        printed = {"fields": fields(json.loads(done.stdout))} if "--json" in line else {}
        return {"line": line, "status": done.returncode, **printed}


def fields(value: Any) -> Any:
    """Return the fields of JSON: of a list those of its first element, of other values their type."""
    if isinstance(value, dict):
        return {key: fields(item) for key, item in value.items()}
    if isinstance(value, list):
        return [fields(item) for item in value[:1]]
    return type(value).__name__


def calls(release: str) -> list[dict[str, Any]]:
    """Return the command lines that were recorded, in their order."""
    return [json.loads(line) for line in (RELEASED / release / "calls.jsonl").read_text().splitlines()]


def record(release: str, home: Home) -> None:
    """Write down what this version does."""
    target = RELEASED / release
    (target / "storage").mkdir(exist_ok=True)
    for name, inventory in INVENTORIES.items():
        (target / name).write_text("\n".join(sorted(set(inventory()))) + "\n")
    lines = [f"{name} {describe_arguments(name)}".rstrip() for name in list_public_names()]
    (target / "api.txt").write_text("\n".join(lines) + "\n")
    done = [json.dumps(home.call(call["line"])) for call in calls(release)]
    (target / "calls.jsonl").write_text("\n".join(done) + "\n")
    (target / "program.txt").write_text(home.run(f"python {INPUTS}/program.py").stdout)
    for form in ("json", "yaml", "pickle"):
        config = home.path / ".elasticluster/config"
        config.write_text(config.read_text().replace("storage_type=json", f"storage_type={form}"))
        home.run(f"elasticluster start loop --no-setup --name {form} --nodes 1:worker")
        config.write_text(config.read_text().replace(f"storage_type={form}", "storage_type=json"))
        for file in (home.path / ".elasticluster/storage").glob(f"{form}.*"):
            if file.suffix in {f".{form}", ".journal"}:
                shutil.copy(file, target / "storage")
        if form == "json":
            home.run(
                f"elasticluster export json --output-file {target}/export.zip --overwrite"
            ).check_returncode()
        home.run(f"elasticluster stop --yes {form}")
    command = "elasticluster --storage sqlite:///clusters.db"
    home.run(f"{command} start loop --no-setup --name sql --nodes 1:worker").check_returncode()
    with contextlib.closing(sqlite3.connect(home.path / "clusters.db")) as database:
        (target / "database.sql").write_text("\n".join(database.iterdump()) + "\n")
    home.run(f"{command} stop --yes sql").check_returncode()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        record(sys.argv[1], Home(Path(directory)))
