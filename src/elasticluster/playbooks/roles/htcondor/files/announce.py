# ruff: noqa: INP001 - standalone script
"""Make a running worker known to a master that has restarted or been replaced. Runs on the worker.

Such a master rejects the worker's first update, and the next one is a minute away. Each ``condor_reconfig``
sends one at once. If the worker is still unknown in the end, the health check reports that.

Argument: the worker's machine name.
"""

from __future__ import annotations

import sys

from elasticluster.playbooks.nodelib import poll, run

TIMEOUT = 20


def announce(machine: str) -> bool:
    """Return whether the master knows the worker. If not, send an update."""
    query = run("condor_status", "-constraint", f'Machine == "{machine}"', "-af", "Name", timeout=TIMEOUT)
    if query.stdout.strip() and not query.error:
        return True
    run("condor_reconfig", timeout=TIMEOUT)
    return False


if __name__ == "__main__":
    poll(lambda: announce(sys.argv[1]), TIMEOUT, delay=2)
