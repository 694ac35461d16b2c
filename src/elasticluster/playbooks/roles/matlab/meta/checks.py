# ruff: noqa: INP001 - ElastiCluster loads this file by path
"""Validate the role's settings before any instance is created."""

from __future__ import annotations

from typing import Any

_FIXED_SETTINGS = {
    "BASE_PORT": "MATLAB commands expect the job manager on the default port",
    "HOSTNAME": "each node must use its own hostname",
    "SECURITY_LEVEL": "the job manager would ask for a password",
}


def variable_problem(name: str, value: Any) -> str:
    """Validate one role variable; return an error message or an empty string."""
    forbidden = [key for key in _FIXED_SETTINGS if name == "matlab_conf" and key in value]
    return f"{forbidden[0]} cannot be changed: {_FIXED_SETTINGS[forbidden[0]]}" if forbidden else ""
