# ruff: noqa: INP001 - standalone script
"""Run a test job on every free HTCondor node. Runs on the master as the login user.

Arguments: the master's name, the /home sharing mode, a timeout in seconds, and the node names. Reports
``errors`` and ``warnings`` by node.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Sequence
from typing import Any, NamedTuple

from elasticluster.playbooks.nodelib import home_marker, poll, report, run
from elasticluster.playbooks.roles.htcondor.files.query import (
    COMPLETED,
    HELD,
    IDLE,
    LIST_SLOTS,
    OCCUPIES_NODE,
    Ads,
    get_drain_reason,
    get_state,
    group_by_node,
    ignore_user_config,
    is_claimed,
    parse_ads,
)

AS_USER = ("runuser", "--user=nobody", "--") if os.getuid() == 0 else ()  # HTCondor rejects jobs from root
OWN_JOBS = f"ElasticlusterCheck =?= {os.getpid()}"
SUBMIT_TEMPLATE = """
executable = /usr/bin/test
transfer_executable = false
arguments = "-e '{marker}'"
initialdir = /
requirements = Machine == "$(machine)"
priority = 1000000
leave_in_queue = JobStatus == 4
+ElasticlusterCheck = {pid}
+CheckedMachine = "$(machine)"
queue machine in ({machines})
"""


class MasterError(Exception):
    """The check failed because of the scheduler itself, not a particular worker."""


class Verdict(NamedTuple):
    """The result of checking one node. If `final` is false, the check is retried until the timeout."""

    error: str = ""
    warning: str = ""
    final: bool = True


def run_condor(*command: str, stdin: str = "") -> str:
    result = run(*AS_USER, *command, stdin=stdin, timeout=20)
    if result.error:
        first_line = result.stderr.strip().partition("\n")[0]  # the rest is general advice
        raise MasterError(f"{command[0]}: {first_line or result.error}")
    return result.stdout


def query_jobs(constraint: str, host: str, *attributes: str) -> dict[str, Ads]:
    """Return jobs, grouped by the node in their `host` attribute."""
    options = ("-constraint", constraint, "-json", "-attributes", ",".join([host, *attributes]))
    return group_by_node(parse_ads(run_condor("condor_q", "-allusers", *options)), host)


def judge_slots(slots: Ads, *, busy: bool) -> Verdict | None:
    """Return a check result based on the state of a node's slots, or None if a test job is needed."""
    state = get_state(slots)
    if state == "down":
        return Verdict(get_drain_reason(slots) or "not registered with the master", final=False)
    if state in ("closed", "drained"):
        return Verdict(
            warning=f"test job skipped: node is drained ({get_drain_reason(slots) or 'no reason'})"
        )
    if busy:
        return Verdict()
    if state == "owner":  # slots also start in this state
        disabled = all(slot.get("Start") is False for slot in slots)
        return Verdict(warning="test job skipped: START expression rejects all jobs", final=disabled)
    return None


def judge_job(job: dict[str, Any], slots: Ads) -> Verdict:
    if job["JobStatus"] == HELD:
        return Verdict(f"test job is held: {job['HoldReason']}")
    if job["JobStatus"] == COMPLETED:
        errors = {0: "", 1: "test job cannot see the master's home directory"}
        return Verdict(errors.get(job.get("ExitCode", -1), "test job was killed"))
    never_started = job["JobStatus"] == IDLE and not job.get("NumShadowStarts")
    if never_started and is_claimed(slots):
        return Verdict(final=False)
    return Verdict("test job timed out", final=False)


def check_nodes(nodes: Sequence[str], marker: str, seconds: int) -> dict[str, Verdict]:
    verdicts = dict.fromkeys(nodes, Verdict(final=False))

    def advance() -> bool:
        slots = group_by_node(parse_ads(run_condor(*LIST_SLOTS)))
        busy = query_jobs(f"{OCCUPIES_NODE} && !({OWN_JOBS})", "RemoteHost")
        jobs = query_jobs(
            OWN_JOBS, "CheckedMachine", "JobStatus", "ExitCode", "HoldReason", "NumShadowStarts"
        )
        machines = []
        for node in [node for node in nodes if not verdicts[node].final]:
            by_job = judge_job(jobs.get(node, [{"JobStatus": IDLE}])[0], slots.get(node, []))
            by_slots = judge_slots(slots.get(node, []), busy=node in busy)
            verdicts[node] = by_slots if by_slots and not by_job.final else by_job
            if not by_slots and node not in jobs:
                machines.append(slots[node][0]["Machine"])
        if machines:
            text = SUBMIT_TEMPLATE.format(marker=marker, pid=os.getpid(), machines=", ".join(machines))
            run_condor("condor_submit", "-", stdin=text)
        return all(verdict.final for verdict in verdicts.values())

    try:
        poll(advance, seconds, delay=0.5)
    finally:
        run(*AS_USER, "condor_rm", "-constraint", OWN_JOBS, timeout=20)
    return verdicts


def main(master: str, shared_home: str, seconds: str, *nodes: str) -> None:
    ignore_user_config()
    with home_marker(shared_home) as (marker, unwritable):
        try:
            verdicts = check_nodes(nodes, marker, int(seconds))
        except MasterError as error:
            verdicts = {master: Verdict(str(error))}
    if unwritable:
        verdicts[master] = Verdict(unwritable)
    report(
        errors={node: verdict.error for node, verdict in verdicts.items()},
        warnings={node: verdict.warning for node, verdict in verdicts.items() if verdict.warning},
    )


if __name__ == "__main__":
    main(*sys.argv[1:])
