# ruff: noqa: INP001 - runs on nodes
"""Create or update the Python that users get in notebooks, terminals and jobs.

It is a virtual environment without packages of its own, which looks in the user's ``~/.local`` first and in
the hub's environment second. The hub's Python cannot serve: it prefers its own packages to the user's, so pip
refuses to install another version of one.

usage: class_python.py DIRECTORY HUB_ENVIRONMENT PYTHON
"""

from __future__ import annotations

import os
import re
import sys
from pathlib import Path

from elasticluster.playbooks.nodelib import output, report, update_file

# Python would add the user's packages only after it has read this file.
SEARCH_PATH = """\
# Written by ElastiCluster: do not edit here.
import site; site.check_enableusersite() and site.addsitedir(site.getusersitepackages())
import site; site.addsitedir({packages!r})
"""
VENV_FILE_RE = re.compile(r"(?i)python[\d.]*|activate(\.\w+)?|\U0001d70bthon")
SHEBANG_RE = re.compile(rb"#!(/\S+)/bin/python[\d.]*(?=\s)")
DATA_DIRECTORIES = ("etc", "share")  # packages find them through sys.prefix


def replace_link(path: Path, target: Path) -> bool:
    if path.is_symlink() and path.resolve() == target.resolve():
        return False
    path.unlink(missing_ok=True)
    path.symlink_to(target)
    return True


def list_commands(prefix: Path) -> set[str]:
    paths = (prefix / "bin").iterdir()
    return {path.name for path in paths if not (path.is_dir() or VENV_FILE_RE.fullmatch(path.name))}


def offer_command(name: str, prefix: Path, hub: Path) -> bool:
    """Copy a Python script so that it sees the user's packages too, or link any other program."""
    source, destination = hub / "bin" / name, prefix / "bin" / name
    with source.open("rb") as file:
        match = SHEBANG_RE.match(file.readline(4096))
    if not (match and Path(os.fsdecode(match[1])).resolve() == hub.resolve()):
        return replace_link(destination, source)
    script = f"#!{prefix}/bin/python".encode() + source.read_bytes()[match.end() :]
    return update_file(destination, script, 0o755)


def update(prefix: Path, hub: Path, python: str) -> bool:
    """Return whether anything has changed."""
    packages = Path(
        "lib",
        output(python, "-Ic", "import sys; print('python%d.%d' % sys.version_info[:2])").strip(),
        "site-packages",
    )
    search_path = prefix / packages / "elasticluster.pth"
    if not search_path.exists():  # pip installs in ~/.local only if system site packages are enabled
        output(
            python,
            "-m",
            "venv",
            "--clear",
            "--without-pip",
            "--system-site-packages",
            str(prefix),
            timeout=120,
        )
    commands = {name for name in list_commands(hub) if (hub / "bin" / name).exists()}
    obsolete = list_commands(prefix) - commands
    for name in obsolete:
        (prefix / "bin" / name).unlink()
    changes = [offer_command(name, prefix, hub) for name in commands]
    changes += [replace_link(prefix / name, hub / name) for name in DATA_DIRECTORIES]
    changes += [update_file(search_path, SEARCH_PATH.format(packages=str(hub / packages)).encode(), 0o644)]
    return bool(obsolete) or any(changes)


if __name__ == "__main__":
    report(changed=update(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3]))
