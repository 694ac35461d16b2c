"""Storage directories in record version 1, for conversion tests."""

from __future__ import annotations

import binascii
import json
from pathlib import Path

from tests.support.paths import STATE_SAMPLES

from elasticluster.model import ClusterRecord, NodeRecord
from elasticluster.state import formats
from elasticluster.state.directory import SUFFIXES
from elasticluster.state.store import DiskStore

FORMS = tuple(SUFFIXES)


def version1() -> dict[str, object]:
    stored: dict[str, object] = json.loads((STATE_SAMPLES / "version1.json").read_text())
    return stored | {"generation": "g1"}


def store_version1(path: Path, form: str) -> DiskStore:
    """Write a version 1 snapshot and a journal that changes a port."""
    path.mkdir(exist_ok=True)
    document = version1()
    (path / f"slurm{SUFFIXES[form]}").write_bytes(formats.dump(document, form))
    node = document["cluster"]["nodes"][0] | {"ssh_port": 4711}  # type: ignore[index]
    line = json.dumps({"generation": "g1", "nodes": [node]}).encode()
    (path / "slurm.journal").write_bytes(b"%08x %s\n" % (binascii.crc32(line), line))
    return DiskStore(path, FORMS)


def files(path: Path) -> list[str]:
    return sorted(file.name for file in path.iterdir() if file.suffix != ".lock")


def node_of(cluster: ClusterRecord) -> NodeRecord:
    return cluster.nodes[0]
