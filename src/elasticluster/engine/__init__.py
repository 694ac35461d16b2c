"""The engine plans and runs cluster operations and reports an outcome for each node.

It accesses clouds, SSH, setup tools, storage and time only through the protocols in :mod:`.ports`.
"""
