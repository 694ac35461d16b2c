# ruff: noqa: INP001 - Ansible loads this file by path
"""Filters that render YAML settings as Slurm configuration. Option names are case-insensitive."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any

Options = Mapping[str, Any]
"""Slurm options by name, such as ``{"MaxTime": 60}``. None removes an option."""

_REQUIRED_VALUES = {"slurmctldparameters": "enable_configless"}  # workers rely on configless mode


def format_value(value: Any) -> str:
    """Format a value in slurm.conf syntax."""
    if isinstance(value, bool):
        return "YES" if value else "NO"
    text = ",".join(map(str, value)) if isinstance(value, list | tuple) else str(value)
    # Slurm has no nested quoting, so leave values that contain quotes unchanged.
    return f'"{text}"' if re.search(r"\s", text) and '"' not in text else text


def format_line(options: Options) -> str:
    """Format options as a single line, such as a node or partition definition."""
    return " ".join(
        f"{name}={format_value(value)}" for name, value in options.items() if value not in (None, "")
    )


def get_option(options: Options, name: str, default: Any = "") -> Any:
    """Look up an option case-insensitively."""
    return next((value for key, value in options.items() if key.lower() == name.lower()), default)


def override(text: str, overrides: Options) -> str:
    """Apply user overrides to ``NAME=VALUE`` lines, appending new options and dropping empty ones."""
    pending = {name.lower(): (name, _add_required_value(name, value)) for name, value in overrides.items()}
    lines = []
    for line in text.splitlines():
        name = line.partition("=")[0]
        if name.lower() in pending:
            line = format_line({name: pending.pop(name.lower())[1]})  # noqa: PLW2901 - apply the override
        if line and not line.endswith("="):
            lines.append(line)
    return "\n".join([*lines, *filter(None, (format_line(dict([pair])) for pair in pending.values()))])


def _add_required_value(name: str, value: Any) -> Any:
    required = _REQUIRED_VALUES.get(name.lower())
    if not required:
        return value
    words = [word.strip() for word in format_value(value or "").strip('"').split(",")]
    return [*dict.fromkeys([required, *filter(None, words)])]


class FilterModule:
    """Ansible filter plugin entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"slurm_line": format_line, "slurm_option": get_option, "slurm_override": override}
