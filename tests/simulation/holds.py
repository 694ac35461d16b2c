"""Turns in which running jobs are interrupted by a shutdown, or lose their workers.

The product's own ledger places the holds. The judge is whether the simulated scheduler restarts a job.
"""

import contextlib
import io
import json
import shutil
import sys
from unittest import mock

from tests.simulation.data import ACCIDENT, JOB
from tests.simulation.site import RUNNING, STOPPED, TERMINATED

from elasticluster.playbooks.nodelib import Result
from elasticluster.playbooks.roles.elasticluster_holds.files import ledger

TURNS = ["interrupt_jobs", "interrupt_jobs", "crash_workers"]
HOUR = 3600


class Controller:
    """The holds service of one frontend, with the jobs that it can see.

    Attributes:
        attempts: the instance, its boot time and the start time of each running job, by job ID.
    """

    def __init__(self, semester, frontend):
        self.frontend, self.scheduler, self.attempts = frontend, semester.nodes.schedulers["a"], {}
        self._site, self._directory = semester.site, semester.world.directory / "holds"
        self._started = set()
        shutil.rmtree(self._directory, ignore_errors=True)
        self._directory.mkdir()
        self._operations = ledger.Scheduler(
            name="slurm",
            unit="slurmctld.service",
            list_jobs=self._list_jobs,
            hold=lambda ids: self.scheduler.holds.update(dict.fromkeys(map(int, ids), ledger.ADMIN)),
            release=lambda ids: [self.scheduler.holds.pop(int(key), None) for key in ids],
            find_alive=lambda jobs: [job.id for job in jobs if self.is_alive(int(job.id))],
            find_reclaimed=lambda jobs: [
                job.id for job in jobs if job.nodes[0] in self.scheduler.interrupted
            ],
            find_lost=lambda jobs: [job.id for job in jobs if not self._site.is_running(job.nodes[0])],
        )

    def is_alive(self, job):
        key, booted, _ = self.attempts.get(job, ("", 0, 0))
        return bool(key) and self._site.is_running(key) and self._site.timers[key].booted == booted

    def requeue(self, job):
        key, *_ = self.attempts.pop(job)
        self._site.nodes.jobs.discard(key)
        self._site.data.secure(JOB, key)
        self.scheduler.queue.append({"id": job, "exclusive": True})

    def work(self):
        """Requeue the dead jobs, let the service look, and return the IDs of the jobs that start."""
        for job in [job for job in self.attempts if not self.is_alive(job)]:
            self.requeue(job)
        self.call(ledger.update)
        self.scheduler.placements.clear()
        self.scheduler.dispatch()
        for job, (key, *_) in self.scheduler.placements.items():
            self.attempts[job] = key, self._site.timers[key].booted, int(self._site.now)
        self._started.update(self.attempts)
        self.call(ledger.update)
        return {*self.scheduler.placements}

    def boot(self):
        shutil.rmtree(self._directory / "run", ignore_errors=True)

    def run_script(self, verb, stdin):
        with (
            mock.patch.multiple(sys, argv=["holds.py", verb], stdin=io.StringIO(stdin)),
            contextlib.redirect_stdout(io.StringIO()) as stdout,
        ):
            self.call(ledger.main)
        return stdout.getvalue()

    def call(self, function):
        def run(*_command, **_options):
            return Result(0, "", "", "", timed_out=False)

        paths = {"STATE": self._directory / "state", "RUN": self._directory / "run"}
        with mock.patch.multiple(ledger, run=run, output=run, **paths):
            function(self._operations)

    def _list_jobs(self):
        holds = self.scheduler.holds
        waiting = [job["id"] for job in self.scheduler.queue if job["id"] in self._started]
        return [
            *(
                ledger.Job(str(job), at, [key], holds.get(job, ""))
                for job, (key, _, at) in self.attempts.items()
            ),
            *(ledger.Job(str(job), hold=holds.get(job, "")) for job in waiting),
        ]


class Holds:
    def __init__(self, semester):
        self._semester, self._site, self._random = semester, semester.site, semester.random

    def interrupt_jobs(self):
        """Nothing that a shutdown has interrupted starts again, until it is released."""
        semester = self._semester
        with self._run_jobs(self._random.randint(1, 2)) as controller:
            if not (controller and controller.attempts):
                return
            scheduler, jobs = controller.scheduler, sorted(controller.attempts)
            users = {job for job in jobs if semester.chance(0.2)}
            scheduler.holds |= dict.fromkeys(users, ledger.USER)
            booted = self._site.timers[controller.frontend].booted
            self._random.choice([self._pause, self._reach_limit, self._cut_power])()
            semester.end_faults()
            step = semester.run("resume a --lifetime 9h")
            has_rebooted = self._site.timers[controller.frontend].booted != booted
            if step.result.code or not has_rebooted or semester.nodes.schedulers["a"] is not scheduler:
                return
            dead = {job for job in jobs if not controller.is_alive(job)}
            for _ in range(2):
                assert not controller.work() & dead, "an interrupted job restarts by itself"
                semester.run_round("a")
            assert self._list_held() == dead - users, "status lists the wrong jobs"
            assert ("--release" in step.result.output) == bool(dead - users), "resume lists the wrong jobs"
            if not semester.run("resume a --release").result.code:
                assert scheduler.holds == dict.fromkeys(users, ledger.USER), "the wrong jobs are released"

    def crash_workers(self):
        """A job is held once it has lost three workers without a notice, and no sooner."""
        semester, crashes = self._semester, 0
        with self._run_jobs(1) as controller:
            for _ in range(5):
                if not (controller and controller.attempts and self._site.is_running(controller.frontend)):
                    return
                ((job, (key, *_)),) = controller.attempts.items()
                if semester.chance(0.35):
                    semester.note(f"# {key} receives a Spot interruption notice")
                    controller.scheduler.interrupted.add(key)
                    controller.work()
                else:
                    crashes += 1
                self._site.data.secure(JOB, key)
                semester.lose(key, TERMINATED)
                controller.scheduler.placements.clear()
                controller.requeue(job)
                controller.call(ledger.update)
                assert self._list_held() == ({job} if crashes >= 3 else set()), (
                    f"wrong after {crashes} crashes"
                )
                if semester.run("start a").result.code:
                    return
                semester.run_round("a")
                assert not controller.work() or crashes < 3, "a job keeps crashing workers"

    @contextlib.contextmanager
    def _run_jobs(self, count):
        """Yield the controller of a working cluster, if there is one, which runs up to `count` jobs."""
        semester, site = self._semester, self._site
        semester.finish_jobs("a")
        if semester.run("resume a --lifetime 9h").result.code:
            yield None
            return
        controller = Controller(semester, semester.state.records["a"].node("frontend001").instance_id)
        scheduler, set_state = controller.scheduler, site.set_state

        def switch(key, state, cause):
            if key == controller.frontend and state is RUNNING and not site.is_running(key):
                controller.boot()
            elif key == controller.frontend and state is STOPPED and ACCIDENT not in cause:
                controller.call(ledger.interrupt)
            set_state(key, state, cause)

        semester.finish_jobs("a")
        scheduler.before_close = lambda: None
        scheduler.submit(count)
        semester.run_round("a")
        controller.work()
        scheduler.queue.clear()
        with (
            mock.patch.object(site, "set_state", switch),
            mock.patch.object(scheduler, "control_holds", controller.run_script),
        ):
            yield controller
        scheduler.holds.clear()
        semester.finish_jobs("a")

    def _list_held(self):
        output = self._semester.run("status a --json").result.output
        status, _ = json.JSONDecoder().raw_decode(output[output.index("{\n") :])
        return {int(job["id"]) for job in status["held_jobs"]}

    def _pause(self):
        self._semester.inject_faults("node command", "cloud stopped")
        self._semester.run("pause a --yes", self._semester.draw_crash())

    def _reach_limit(self):
        self._semester.pass_time(10 * HOUR)

    def _cut_power(self):
        semester = self._semester
        for node in semester.state.records["a"].nodes:
            if self._site.is_running(node.instance_id) and (node.kind == "frontend" or semester.chance(0.7)):
                semester.lose(node.instance_id, STOPPED)
