"""Loads a role's filter plugins."""

from __future__ import annotations

import importlib.util
from collections.abc import Callable
from typing import Any

from elasticluster.setup.settings import PLAYBOOKS


def filters(role: str) -> dict[str, Callable[..., Any]]:
    """Return all filters of a role by name."""
    found: dict[str, Callable[..., Any]] = {}
    for path in sorted(PLAYBOOKS.glob(f"roles/{role}/filter_plugins/*.py")):
        spec = importlib.util.spec_from_file_location(path.stem, path)
        assert spec
        assert spec.loader
        module = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(module)
        found |= module.FilterModule().filters()
    return found
