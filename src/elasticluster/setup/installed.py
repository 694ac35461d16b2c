"""Lookup of the Ansible installation that ElastiCluster depends on."""

from __future__ import annotations

import os
import sys
from importlib.metadata import PackageNotFoundError, distribution
from pathlib import Path

from elasticluster.exceptions import AnsibleError

_PACKAGE = "ansible-core"
_LAUNCHER = Path(__file__).with_name("launcher.py")


def ansible_home() -> str:
    """Return the directory containing the ``ansible`` package, or an empty string if it is missing."""
    try:
        return str(distribution(_PACKAGE).locate_file(""))
    except PackageNotFoundError:
        return ""


def ansible_playbook() -> list[str]:
    """Return the command prefix that runs ``ansible-playbook``.

    This avoids PATH and, if possible, ``sys.executable``, which may be a web server that embeds Python.
    Ansible inherits ``sys.path`` with PYTHONPATH entries moved last, because they may contain other
    versions of Ansible or its dependencies.

    Raises:
        AnsibleError: Ansible is not installed.
    """
    python = Path(sys.exec_prefix, "bin", f"python{sys.version_info.major}.{sys.version_info.minor}")
    program = str(python) if python.exists() else sys.executable
    home = ansible_home()
    if not home:
        message = f"Ansible is not installed in {sys.prefix}."
        raise AnsibleError(message, hint=f"Run `{program} -m pip install {_PACKAGE}`.")
    user_paths = {str(Path(path).absolute()) for path in os.environ.get("PYTHONPATH", "").split(":") if path}
    path = sorted(filter(None, sys.path), key=(user_paths - {home}).__contains__)
    return [program, "-W", "ignore", "-P", str(_LAUNCHER), "ansible-playbook", ":".join(path)]
