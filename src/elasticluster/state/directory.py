"""Find the clusters in a storage directory without reading them."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping
from pathlib import Path

from elasticluster._util.files import file_errors
from elasticluster.naming import CLUSTER_NAME_RE

SUFFIXES: Mapping[str, str] = {"json": ".json", "yaml": ".yaml", "pickle": ".pickle"}
"""Snapshot file extensions by format."""


def list_names(path: Path, forms: Iterable[str] = SUFFIXES) -> list[str]:
    """Return the sorted names of the clusters that have a snapshot in one of these formats."""
    with file_errors("read", path):
        found = os.listdir(path) if path.exists() else []  # noqa: PTH208 - names, not paths
    suffixes = [SUFFIXES[form] for form in forms]
    names = {file.removesuffix(suffix) for file in found for suffix in suffixes if file.endswith(suffix)}
    return sorted(name for name in names if CLUSTER_NAME_RE.fullmatch(name))
