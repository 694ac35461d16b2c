"""Notice that a run's script is waiting for tasks that never start. Python 3.8, standard library only."""

from __future__ import annotations

from collections.abc import Mapping

from elasticluster._node.run.follow_on import CERTAIN, JobTree

TIMEOUTS = {"blocked": 600, "stalled": 7200}
"""Seconds to wait for a task that the scheduler cannot start, and for one that only lacks a worker."""


class Deadlock:
    """Times the waiting tasks of one run. The clock stands at zero while any other task is running."""

    def __init__(self, first: str, timeouts: Mapping[str, float]) -> None:
        self._first, self._timeouts = first, timeouts
        self._since: dict[tuple[str, str], float] = {}

    def list_overdue(self, tree: JobTree, now: float) -> list[str]:
        waiting = self._list_waiting(tree)
        self._since = {key: self._since.get(key, now) for key in waiting}
        return [job for (state, job), since in self._since.items() if now - since >= self._timeouts[state]]

    def _list_waiting(self, tree: JobTree) -> list[tuple[str, str]]:
        running = {job["id"] for job in tree.list_unfinished(CERTAIN) if job["state"] == "running"}
        if running != {self._first}:
            return []
        waiting = tree.list_waiting()
        if not tree.jobs[self._first].get("is_driver"):  # the tasks may only be waiting for the script's CPUs
            waiting["stalled"] = []
        # The script cannot be waiting for a task that depends on it.
        return [
            (state, job)
            for state, jobs in waiting.items()
            for job in jobs
            if self._first not in tree.jobs[job]["after"]
        ]
