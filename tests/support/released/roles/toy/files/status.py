"""Print every field of the status interface."""

from elasticluster.playbooks.nodelib import output, report

report(
    workers={
        "compute001": {"state": "idle", "usable": True},
        "compute002": {"state": "offline", "usable": False, "reason": "fan failure"},
    },
    partitions=[{"name": "main", "state": "up", "running": 2, "pending": 3}],
    problems=["the license has expired"],
    notes=[f"queried on {output('cat', '/etc/hostname').strip()}"],
)
