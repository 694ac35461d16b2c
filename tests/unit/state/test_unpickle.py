"""Unpickling replaces registered provider classes with stubs and executes no code."""

from __future__ import annotations

import pickle
import sys
from pathlib import Path

import pytest

from elasticluster.state.unpickle import loads

MODULE = """
import pathlib

pathlib.Path({marker!r}).touch()

class Attic:
    pass

class Cellar:
    pass
"""


@pytest.fixture
def marker(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Register the provider ``Attic``; return the file that its module creates if imported."""
    marker = tmp_path / "was run"
    (tmp_path / "third_party_attic.py").write_text(MODULE.format(marker=str(marker)))
    info = tmp_path / "attic-1.dist-info"
    info.mkdir()
    (info / "METADATA").write_text("Metadata-Version: 2.1\nName: attic\nVersion: 1\n")
    (info / "entry_points.txt").write_text(
        "[elasticluster.cloud_providers]\nattic = third_party_attic:Attic\n"
    )
    monkeypatch.syspath_prepend(tmp_path)
    return marker


def pickled(name: str, marker: Path) -> bytes:
    """Return a pickled cluster that contains a third-party object."""
    import third_party_attic  # type: ignore[import-not-found]

    part = getattr(third_party_attic, name)()
    part.url = "http://attic"
    data = pickle.dumps({"name": "slurm", "cloud_provider": part})
    marker.unlink()
    del sys.modules["third_party_attic"]
    return data


def test_registered_provider_class_is_loaded_without_running_code(marker: Path) -> None:
    data = pickled("Attic", marker)
    assert loads(data) == {"name": "slurm", "cloud_provider": {"url": "http://attic"}}
    assert not marker.exists()


def test_non_provider_class_from_a_provider_module_is_rejected(marker: Path) -> None:
    data = pickled("Cellar", marker)
    with pytest.raises(PermissionError, match=r"^third_party_attic\.Cellar$"):
        loads(data)
    assert not marker.exists()
