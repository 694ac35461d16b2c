"""Where the autoscaler lives on the frontend. The installer, which runs there, defines the names."""

from __future__ import annotations

from collections.abc import Iterable

from elasticluster._node.autoscaler import installer

ACCOUNT = installer.ACCOUNT
HOME = str(installer.HOME)
STORAGE = str(installer.STORAGE)
PYTHON = str(installer.CURRENT / "bin/python")
UNIT = installer.UNIT


def as_service(argv: Iterable[str]) -> list[str]:
    """Wrap a command so that root runs it as the autoscaler's account."""
    return ["runuser", "-u", ACCOUNT, "--", *argv]
