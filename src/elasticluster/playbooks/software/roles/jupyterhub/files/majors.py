# ruff: noqa: INP001 - runs on nodes
"""Build the constraints that keep an automatic upgrade within the installed major versions."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from importlib.metadata import distributions
from pathlib import Path

FIRST_YEAR = 2000  # a version such as certifi's is a date
CONDA_PROGRAMS = ("caddy", "configurable-http-proxy", "nodejs")
INDEX_REQUIREMENT_RE = re.compile(r"(?!.*\.(whl|zip|gz)$)\w[^@/]*")


def keep_major(name: str, version: str) -> str:
    major = re.match(r"\d+(?=\.|$)", version)
    if not major or "+" in version:  # no ordinary release follows it
        return f"{name}=={version}"
    limit = f",<{int(major[0]) + 1}" if int(major[0]) < FIRST_YEAR else ""
    return f"{name}>={version}{limit}"


def map_versions(prefix: Path, *, from_index: bool) -> dict[str, str]:
    """Return the versions of a virtual environment's packages from an index, or of those from URLs."""
    packages = distributions(path=[str(path) for path in prefix.glob("lib/python*/site-packages")])
    return {
        package.metadata["Name"]: package.version
        for package in packages
        if package.read_text("METADATA") and from_index != bool(package.read_text("direct_url.json"))
    }


def constrain_python(prefix: Path, upgraded: Path | None = None) -> list[str]:
    """Return pip's constraints. With `upgraded`, only the packages that differ there may change."""
    before = map_versions(prefix, from_index=True)
    after = map_versions(upgraded, from_index=True) if upgraded else {}
    return [
        f"{name}=={version}" if after.get(name) == version else keep_major(name, version)
        for name, version in before.items()
    ]


def list_class_requirements(prefix: Path, packages: Iterable[str]) -> list[str]:
    """Return the class's requirements in a form for which pip fetches no URL again."""
    from_urls = map_versions(prefix, from_index=False)
    named = [text for text in packages if INDEX_REQUIREMENT_RE.fullmatch(text)]
    return named + [f"{name}=={version}" for name, version in from_urls.items()]


def constrain_conda(prefix: Path) -> list[str]:
    paths = (path for name in CONDA_PROGRAMS for path in prefix.glob(f"conda-meta/{name}-[0-9]*.json"))
    records = (json.loads(path.read_bytes()) for path in paths)
    return [keep_major(record["name"], record["version"]) for record in records]
