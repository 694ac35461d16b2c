"""The disk space that the autoscaler keeps for its record."""

import shutil
from types import SimpleNamespace

import pytest

from elasticluster.cluster._managed import reserve

pytestmark = pytest.mark.requires("linux")


def test_reserved_disk_space_shrinks_on_a_full_disk_and_is_restored_later(tmp_path, monkeypatch):
    def balance(free):
        monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=free))
        return reserve.balance(tmp_path), sum(path.stat().st_size for path in tmp_path.iterdir()) // 4096

    monkeypatch.setattr(reserve, "PIECE_BYTES", 4096)
    monkeypatch.setattr(reserve, "PIECES", 2)
    assert balance(10**9) == (False, 2)
    assert balance(0) == (True, 1)
    assert balance(4096) == (False, 1)
    assert [balance(0), balance(0)] == [(True, 0), (False, 0)]
    assert balance(10**9) == (False, 2)
