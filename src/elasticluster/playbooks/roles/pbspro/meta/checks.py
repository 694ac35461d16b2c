# ruff: noqa: INP001 - ElastiCluster loads this file by path
"""Validate the role's settings before any instance is created."""

from __future__ import annotations

from typing import Any

_FIXED_SETTINGS = {
    "flatuid": "it is required for submitting jobs from nodes other than the master",
    "default_queue": "use qmgr on the master to create the queue and make it the default",
}


def variable_problem(name: str, value: Any) -> str:
    """Validate one role variable; return an error message or an empty string."""
    forbidden = [key for key in _FIXED_SETTINGS if name == "pbspro_conf" and key in value]
    return f"{forbidden[0]} cannot be changed here: {_FIXED_SETTINGS[forbidden[0]]}" if forbidden else ""
