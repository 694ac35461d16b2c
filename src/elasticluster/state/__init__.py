"""Persistent cluster state: records, journals, locks and key pairs.

============ =========================================================================
``store``    :class:`~.store.DiskStore`: one snapshot and one journal for each cluster
``memory``   :class:`~.memory.MemoryStore`: the same interface, in memory
``snapshot`` locating and reading snapshot files
``formats``  JSON, YAML, pickle
``unpickle`` reading pickles without executing code
``codec``    records <-> documents, versions and their migrations
``original`` ElastiCluster 1.x documents -> records
``journal``  crash-safe log of node changes since the last snapshot
``lock``     per-cluster process lock
``keys``     SSH key pairs
============ =========================================================================
"""
