from __future__ import annotations

import gc
from pathlib import Path

from elasticluster.state.memory import MemoryStore


def test_temporary_directory_is_private_and_removed_with_the_store() -> None:
    store = MemoryStore()
    folder = Path(store.known_hosts_path("slurm")).parent
    assert folder.stat().st_mode & 0o777 == 0o700
    del store
    gc.collect()
    assert not folder.exists()
