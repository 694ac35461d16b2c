# ruff: noqa: INP001 - ElastiCluster loads this file by path
"""Validate the role's settings before any instance is created."""

from __future__ import annotations

import re
from typing import Any

MIN_VERSION = (4, 0)


def variable_problem(name: str, value: Any) -> str:
    """Validate one role variable; return an error message or an empty string."""
    return _check_version(str(value)) if name == "spark_version" else ""


def _check_version(version: str) -> str:
    if not re.fullmatch(r"[0-9]+(\.[0-9]+)+(-\w+)?", version):
        return f"expected a version such as 4.3.0, not '{version}'"
    if tuple(map(int, re.findall("[0-9]+", version)[:2])) < MIN_VERSION:
        return f"Spark {version} may not support the installed Java version: use Spark 4.0 or newer"
    return ""
