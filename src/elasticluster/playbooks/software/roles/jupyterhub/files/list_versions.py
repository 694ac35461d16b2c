# ruff: noqa: INP001, T201 - runs on nodes
"""Print the packages that a virtual environment has from a package index, as requirements for pip."""

from __future__ import annotations

import sys
from importlib.metadata import distributions
from pathlib import Path


def list_versions(prefix: Path) -> list[str]:
    packages = distributions(path=[str(path) for path in prefix.glob("lib/python*/site-packages")])
    return sorted(
        f"{package.metadata['Name']}=={package.version}"
        for package in packages
        if package.read_text("METADATA") and not package.read_text("direct_url.json")
    )


if __name__ == "__main__":
    print("\n".join(list_versions(Path(sys.argv[1]))))
