"""The hub's view of its Slurm jobs, when commands fail or overlap, and what it tells waiting students."""

import asyncio
import json
import os

import pytest

from elasticluster.playbooks.software.roles.jupyterhub.files.elasticluster_hub import jobs, waiting
from elasticluster.playbooks.software.roles.jupyterhub.files.elasticluster_hub.jobs import Jobs, SlurmError

OWN = {"job": "7", "count": 1, "reason": "the maximum is reached"}


class Slurm:
    """Commands in `failing` fail, and the one in `slow` has its effect but answers only after `release`."""

    def __init__(self):
        self.states, self.failing, self.slow, self.release = {}, set(), "", asyncio.Event()
        self.admitted = {"root"}
        self.hub = Jobs(self.admitted.__contains__)

    async def run(self, program, *args, **_options):
        if program in self.failing:
            raise SlurmError("Unable to contact slurm controller")
        reply = "".join(f"{job}|root|{state}|n/a|None\n" for job, state in self.states.items())
        if program == "sbatch":
            self.states[reply := str(len(self.states) + 1)] = "RUNNING"
        if program == "scancel":
            self.states.update(dict.fromkeys(filter(str.isdecimal, args), "CANCELLED"))
        if program == self.slow:
            await self.release.wait()
        return reply

    def submit(self):
        return self.hub.submit("root", [], "", {"JUPYTERHUB_API_TOKEN": "token"})


@pytest.fixture
def slurm(monkeypatch):
    monkeypatch.setattr(jobs, "run", (slurm := Slurm()).run)
    monkeypatch.setattr(jobs, "QUERY_SECONDS", 0)
    monkeypatch.setattr(jobs, "QUIET_SECONDS", 0)
    return slurm


def test_failed_query_does_not_end_a_job(slurm):
    job = asyncio.run(slurm.submit())
    slurm.failing, slurm.states = {"squeue"}, {}
    asyncio.run(slurm.hub.sweep())
    assert (job.has_ended, bool(slurm.hub.error)) == (False, True)
    slurm.failing = set()
    asyncio.run(slurm.hub.sweep())
    assert (job.has_ended, slurm.hub.error) == (True, "")


def test_job_that_could_not_be_cancelled_is_cancelled_later_and_its_successor_is_kept(slurm):
    asyncio.run(slurm.submit())
    slurm.failing = {"scancel"}
    asyncio.run(slurm.hub.cancel("root"))
    asyncio.run(slurm.submit())
    slurm.failing = set()
    asyncio.run(slurm.hub.sweep())
    assert slurm.states == {"1": "CANCELLED", "2": "RUNNING"}


def test_hub_without_profiles_sweeps_until_the_last_job_has_gone(slurm, monkeypatch):
    failures = [set(), {"scancel"}]

    async def sleep(_seconds):
        slurm.failing = failures.pop() if failures else set()

    monkeypatch.setattr(jobs.asyncio, "sleep", sleep)
    slurm.failing, slurm.states = {"squeue"}, {"1": "RUNNING"}
    asyncio.run(slurm.hub.sweep_until_empty())
    assert (slurm.states, failures) == ({"1": "CANCELLED"}, [])


def test_server_counts_as_running_until_it_closes_the_connection(monkeypatch):
    monkeypatch.setattr(jobs, "WATCH_SECONDS", 0.01)
    job, states = jobs.Job("1", "RUNNING"), []

    async def serve(reader, writer):
        states.append(job.state)
        if len(states) < 3:
            await reader.read()
        writer.close()

    async def watch():
        async with await asyncio.start_server(serve, "127.0.0.1") as server:
            await jobs.watch_server(job, server.sockets[0].getsockname())

    asyncio.run(watch())
    assert (states[:3], job.has_ended) == (["RUNNING"] * 3, True)


def test_reason_for_a_jobs_end_is_kept_although_its_server_exited_first_and_slurm_forgets_it(slurm):
    job = asyncio.run(slurm.submit())
    job.state = "COMPLETING"
    for slurm.states in ({"1": "COMPLETING"}, {"1": "TIMEOUT"}, {}):
        asyncio.run(slurm.hub.sweep())
    assert "time limit" in waiting.explain_end(slurm.hub.get_last("root").outcome)


def test_removed_user_loses_their_job(slurm):
    job = asyncio.run(slurm.submit())
    slurm.admitted.clear()
    asyncio.run(slurm.hub.sweep())
    assert (job.has_ended, slurm.states) == (True, {"1": "CANCELLED"})


@pytest.mark.parametrize("slow", ["sbatch", "squeue"])
def test_sweep_that_overlaps_a_submission_leaves_the_job_alone(slurm, slow):
    async def overlap():
        slurm.slow = slow
        first, second = (slurm.submit, slurm.hub.sweep)[:: 1 if slow == "sbatch" else -1]
        pending = asyncio.ensure_future(first())
        await asyncio.sleep(0)
        result = await second()
        slurm.release.set()
        return await pending or result

    assert not asyncio.run(overlap()).has_ended
    assert slurm.states == {"1": "RUNNING"}


def test_class_is_submitted_together_but_nobody_waits_for_ever(monkeypatch):
    now, sleep, released = [0], asyncio.sleep, []
    monkeypatch.setattr(jobs, "time", type("Clock", (), {"monotonic": lambda: now[0]}))
    monkeypatch.setattr(jobs.asyncio, "sleep", lambda _seconds: sleep(0))

    async def click(gathering):
        await gathering.wait()
        released.append(now[0])

    async def lesson():
        gathering, clicks = jobs.Gathering(), []
        for now[0] in range(50):
            await sleep(0)
            if now[0] in (0, 1, 4, 10, 14, 18, 22, 26, 29):
                clicks.append(asyncio.ensure_future(click(gathering)))
            await sleep(0)

    asyncio.run(lesson())
    assert released == [9] * 3 + [30] * 6


@pytest.mark.parametrize(
    ("reason", "heartbeat", "age", "expected"),
    [
        ("Resources", {"transitions": {"gpu001": "joining", "gpu002": "leaving"}}, 0, "minutes: gpu001."),
        ("Nodes required for job are DOWN", {"faults": ["the vCPU quota is 4"]}, 0, "the vCPU quota is 4"),
        ("None", {"faults": ["the budget is used up"]}, 0, "the budget is used up"),
        ("Resources", {"transitions": {"gpu001": "joining"}}, 601, "the autoscaler is not reporting"),
        ("QOSMaxGRESPerUser", {"transitions": {"gpu001": "joining"}}, 0, "your limits (QOSMaxGRESPerUser)"),
        ("Resources", {"waiting": [OWN], "transitions": {"gpu001": "joining"}}, 0, "this job: the maximum"),
        ("Priority", {"waiting": [OWN | {"job": "5", "count": 3}]}, 0, "3 of the waiting jobs: the maximum"),
        ("Priority", {"waiting": [OWN | {"job": "5"}]}, 0, "to become free or to be added"),
        ("PartitionDown", {}, 0, "PartitionDown"),
        ("Priority", None, 0, "Waiting for a free worker."),
    ],
)
def test_wait_is_explained(tmp_path, monkeypatch, reason, heartbeat, age, expected):
    monkeypatch.setattr(waiting, "HEARTBEAT", path := tmp_path / "heartbeat")
    if heartbeat is not None:
        path.write_text(json.dumps({"faults": [], "transitions": {}, **heartbeat}))
        os.utime(path, (0, path.stat().st_mtime - age))
    assert expected in waiting.explain_wait(reason, "7")
