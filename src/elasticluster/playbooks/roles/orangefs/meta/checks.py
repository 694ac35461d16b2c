# ruff: noqa: INP001 - ElastiCluster loads this file by path
"""Validate the role's settings before any instance is created."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from elasticluster.setup.archives import missing_checksum

_PINNED_VERSIONS = ("2.10.0", "2.10.1")  # `checked_release` in service.yml can name only one


def cluster_problem(_sizes: Mapping[str, int], variables: Mapping[str, Any]) -> str:
    """Return an error message if there is no checksum for the selected version."""
    problems = [missing_checksum("orangefs", variables, version) for version in _PINNED_VERSIONS]
    return problems[0] if all(problems) else ""
