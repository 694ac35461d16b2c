"""Submit a run as one job, or as several arrays if it has many tasks. Python 3.8, standard library only."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import Any

from elasticluster._node.run.submit import OFFSET
from elasticluster._node.run.tally import TASK_LIST, load
from elasticluster._node.run.task_list import list_done, save_list

_BY_PROSPECT = ("running", "unknown", "queued", "stalled", "blocked")


def submit_jobs(root: Path, submit: Callable[[Path, dict[str, Any]], Any]) -> Iterator[Any]:
    """Yield the output of each call of `submit`, which gets the arguments of ``job.py submit``."""
    (wrapper,) = (root / "wrapper").iterdir()
    resources = load(root / "launch.json").get("resources", {})
    count = len(load(root / TASK_LIST).get("order", ()))
    if not count:
        output = submit(wrapper, {**resources, "skip": sorted(list_done(root))})
        yield output
        save_list(root, numbers=output.get("tasks"))
        return
    text, offset, part = wrapper.read_bytes(), 0, wrapper
    while offset < count:
        if offset:  # a scheduler may read the first file only when a task starts
            part = wrapper.with_name(f"{wrapper.name}.{offset}")
            part.write_bytes(text.replace(os.fsencode(f"{OFFSET}=0"), os.fsencode(f"{OFFSET}={offset}"), 1))
            part.chmod(0o755)
        output = submit(part, {**resources, "array": count - offset})
        yield output
        offset += len(output.get("tasks") or range(count))


def list_ids(job: dict[str, Any]) -> list[str]:
    """Return the IDs in the run's file ``job``."""
    return [job["id"], *job.get("more", ())] if "id" in job else []


def combine_states(states: Iterable[dict[str, Any]]) -> dict[str, Any]:
    """Return the state of the array that is closest to running, and read no more states than necessary."""
    seen = []
    for state in states:
        if state["state"] == "running":
            return state
        seen.append(state)
    waiting = (state for name in _BY_PROSPECT for state in seen if state["state"] == name)
    explained = (state for state in seen if state.get("reason"))
    return next(waiting, None) or next(explained, seen[0])
