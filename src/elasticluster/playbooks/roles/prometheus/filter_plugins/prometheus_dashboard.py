# ruff: noqa: INP001 - Ansible plugin
"""Filters that locate the dashboard's files."""

import hashlib
import json
from importlib import metadata
from pathlib import Path
from typing import Any

FILES = Path(__file__).parents[1] / "files"


def locate_file(path: str, distribution: str) -> str:
    """Return the absolute path of a file in a Python distribution, without importing it."""
    return str(metadata.distribution(distribution).locate_file(path))


def list_files(cluster_name: str, directory: str, elastic: dict[str, Any]) -> list[dict[str, str]]:
    """Return each file's path under `directory`, and its content.

    Asset URLs include a digest, because Prometheus lets browsers cache them.
    """
    assets = {path.name: path.read_text("utf-8") for path in sorted(FILES.glob("dashboard/[!.]*"))}
    version = hashlib.sha256(json.dumps([assets, metadata.version("plotly")]).encode()).hexdigest()[:12]
    kinds = [{"name": name, "maximum": kind["max"]} for name, kind in elastic.items()]
    files = {
        **{f"dashboard/{version}/{name}": text for name, text in assets.items()},
        "dashboard/cluster.json": json.dumps({"name": cluster_name, "kinds": kinds}),
        "consoles/nodes.html": (FILES / "nodes.html").read_text("utf-8").replace("VERSION", version),
    }
    return [{"path": f"{directory}/{name}", "content": text} for name, text in files.items()]


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Any]:
        return {"prometheus_dashboard": list_files, "prometheus_locate": locate_file}
