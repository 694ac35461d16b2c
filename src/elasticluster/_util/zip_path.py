"""Decide where a command writes a ZIP file."""

from __future__ import annotations

from pathlib import Path

from elasticluster.exceptions import UsageError


def resolve_zip_path(path: str | Path, default_name: str, *, overwrite: bool) -> Path:
    """Return the file to write, given its name with or without the suffix, or its directory."""
    file = Path(path).expanduser().absolute()
    if file.is_dir() and file.suffix != ".zip":
        file /= default_name
    if file.suffix.lower() != ".zip":
        file = file.with_name(f"{file.name}.zip")
    if not file.parent.is_dir():
        raise UsageError(f"Cannot write {file}: directory {file.parent} does not exist.")
    if file.is_dir() or (file.exists() and not overwrite):
        raise UsageError(f"{file} already exists.", hint="Use `--overwrite` to replace an existing file.")
    return file
