# ruff: noqa: INP001 - standalone script
"""List, drain and resume Slurm workers, and apply configuration changes. Runs on the controller as root.

``busy``
    Print ``busy NODE JOB`` for each running job.
``leave wait|end SECONDS NODE...``
    Drain the nodes (``end`` also stops their jobs), then print the jobs still running after SECONDS.
    Reads the names of those that are lost.
``apply STATE CONF outdated|current``
    Load the files in the directory CONF into the controller and the workers. STATE is the controller's state
    directory. The controller is ``outdated`` if the files changed after systemd started it.
``tell CONF NODE...``
    Requeue dead and lost jobs, then resume these nodes and any that we drained. Reads
    ``NODE BOOT_TIME LIVE_JOB...`` for each worker that was just set up.

``apply`` and ``tell`` report whether anything ``changed``, and ``warnings`` by subject.
"""

from __future__ import annotations

import contextlib
import sys
import time
from collections.abc import Callable, Collection, Iterable, Mapping
from pathlib import Path

from elasticluster.playbooks.nodelib import poll, report, report_busy, run
from elasticluster.playbooks.roles.elasticluster_holds.files.ledger import update
from elasticluster.playbooks.roles.slurm.files.conf import list_absent
from elasticluster.playbooks.roles.slurm.files.dispatch import requeue_lost_jobs
from elasticluster.playbooks.roles.slurm.files.holds import SCHEDULER
from elasticluster.playbooks.roles.slurm.files.query import (
    INTERRUPTED,
    LEAVING,
    LOST,
    NOT_RESPONDING,
    OFFLINE,
    STORAGE,
    Worker,
    expand,
    query,
    query_jobs,
    query_running,
    query_workers,
)
from elasticluster.playbooks.roles.slurm.files.restart import apply_changes

TOO_SMALL = ("Low RealMemory", "Low socket", "Low CPUs", "Low TmpDisk", "gres/gpu count reported lower")


def read_input() -> str:
    return "" if sys.stdin.isatty() else sys.stdin.read()


def drain_nodes(reasons: Mapping[str, str]) -> None:
    """Drain the named nodes that Slurm knows, each with its reason.

    A node that is offline for another reason keeps it, so that we never resume an administrator's drain.
    """
    workers = {name: worker for name, worker in query_workers().items() if name in reasons}
    for name, (state, _, _, reason) in workers.items():
        may_return = reason in ("none", LEAVING, LOST) or reason.startswith("Not responding")
        is_open = not state.startswith(OFFLINE) or (may_return and not state.startswith("drain"))
        if is_open or reason.startswith(STORAGE):  # or it would resume itself
            query("scontrol", "update", f"NodeName={name}", "State=DRAIN", f"Reason={reasons[name]}")


def requeue_jobs(jobs: Iterable[str]) -> list[str]:
    """Requeue the jobs, and return those that cannot be requeued. They may already have finished."""
    return [job for job in sorted(set(jobs)) if run("scontrol", "requeue", job, timeout=30).error]


def leave(mode: str, seconds: str, *names: str) -> None:
    lost = read_input().split()
    reasons = {name: LOST if name in lost else LEAVING for name in names}
    if any(worker.reason == INTERRUPTED for worker in query_workers().values()):
        # Removing a node erases its notice, without which its jobs would seem to have crashed it.
        with contextlib.suppress(OSError):
            update(SCHEDULER)
    drain_nodes(reasons)

    def wait_for_jobs(timeout: float, ignored: Collection[str] = ()) -> list[tuple[str, str]]:
        def list_jobs() -> list[tuple[str, str]]:
            return [(node, job) for node, job in query_running() if node in reasons]

        return poll(list_jobs, timeout, until=lambda jobs: all(job in ignored for _, job in jobs), delay=1)

    def set_down(nodes: Iterable[str]) -> None:
        for node in nodes:
            query("scontrol", "update", f"NodeName={node}", "State=DOWN", f"Reason={reasons[node]}")

    if mode == "end":
        # A dead worker never confirms a requeue. Before 24.11, the rerun then overwrites the first run's
        # accounting record, unless Slurm itself requeues the job because its node is down.
        silent = [name for name, worker in query_workers().items() if NOT_RESPONDING in worker.state]
        set_down(node for node in dict(wait_for_jobs(0)) if node in lost or node in silent)
        # DOWN ends the other jobs as NODE_FAIL, even on unresponsive nodes. Pipeline drivers retry such a
        # job, whereas Snakemake waits forever for one that root has cancelled.
        remaining = requeue_jobs(job for _, job in wait_for_jobs(0))
        set_down(dict(wait_for_jobs(float(seconds), remaining)))
    report_busy(wait_for_jobs(float(seconds)))


def resume_nodes(selected: Callable[[str, Worker], bool]) -> bool:
    """Resume the selected nodes that are offline, and return whether there were any."""
    workers = query_workers().items()
    names = [name for name, worker in workers if worker.state.startswith(OFFLINE) and selected(name, worker)]
    for name in names:  # an empty Reason would not clear it
        if error := run("scontrol", "update", f"NodeName={name}", "State=RESUME", "Reason=none").error:
            time.sleep(1)  # the node may just have resumed on its own
            if query_workers().get(name, Worker()).state.startswith(OFFLINE):
                sys.exit(f"cannot resume {name}: {error}")
    return bool(names)


def recover_workers(boots: str) -> bool:
    """End the jobs that died when their workers went down, resume the workers, and return whether any did.

    Slurm misses a reboot if the job or the controller started only seconds before the worker registers again.
    """
    rows = [line.split() for line in boots.splitlines() if line.strip()]
    if not rows:
        return False
    booted, alive = {row[0]: int(row[1]) for row in rows}, {(row[0], job) for row in rows for job in row[2:]}
    dead = [
        job["JobArrayID"]
        for job in query_jobs("JobArrayID", "JobID", "StartTime", "NodeList")
        if job["State"] in ("RUNNING", "SUSPENDED", "STOPPED") and job["StartTime"].isdigit()
        for node in expand(job["NodeList"])
        if int(job["StartTime"]) < booted.get(node, 0) and (node, job["JobID"]) not in alive
    ]
    for job in requeue_jobs(dead):
        run("scancel", job, timeout=30)
    reasons = ("Node unexpectedly rebooted", "Not responding")  # with ReturnToService below 2, it stays down
    resumed = resume_nodes(
        lambda name, worker: (
            name in booted and worker.state.startswith("down") and worker.reason.startswith(reasons)
        )
    )
    return resumed or bool(dead)


def resume_smaller_workers() -> bool:
    """Resume the workers that Slurm drained because they registered with fewer resources than configured.

    This happens if a worker boots on a smaller flavor, or if the controller learns of added GPUs first. Each
    is in the state ``inval``, and so is left alone, until it registers with the configured resources.
    """

    def is_smaller(worker: Worker) -> bool:
        return worker.reason.startswith(TOO_SMALL)

    def list_states() -> list[str]:
        return [worker.state for worker in query_workers().values() if is_smaller(worker)]

    states = poll(list_states, 20, until=lambda states: "inval" not in states, delay=1)
    return bool(states) and resume_nodes(lambda _, worker: is_smaller(worker))


def apply(state: str, conf: str, controller: str) -> None:
    warnings = apply_changes(Path(state), Path(conf), is_outdated=controller == "outdated")
    report(changed=warnings is not None, warnings={"slurmctld": "; ".join(warnings)} if warnings else {})


def tell(conf: str, *joining: str) -> None:
    absent = set(list_absent(Path(conf)))  # listed only if their slurmd has registered once more

    def may_resume(name: str, worker: Worker) -> bool:
        if joining and worker.reason == INTERRUPTED:  # only a full setup can have restarted its instance
            return name in joining
        return name in joining or (name not in absent and worker.reason.startswith((LEAVING, LOST)))

    changes = [
        recover_workers(read_input()),
        resume_smaller_workers(),
        resume_nodes(may_resume),
    ]
    lost = requeue_lost_jobs()
    warnings = {
        job.node: "; ".join(text for other, text in lost.items() if other.node == job.node) for job in lost
    }
    report(changed=any(changes) or any(job.requeueable for job in lost), warnings=warnings)


if __name__ == "__main__":
    VERBS: dict[str, Callable[..., object]] = {
        "apply": apply,
        "busy": lambda: report_busy(query_running()),
        "leave": leave,
        "tell": tell,
    }
    VERBS[sys.argv[1]](*sys.argv[2:])
