"""The program of a managed autoscaler.

The unit on a running frontend names :mod:`.service`, also after a repair or rollback. Do not move it.
"""
