"""Submit, query and cancel a run's jobs. Python 3.8, standard library only."""

from __future__ import annotations

import contextlib
import json
from pathlib import Path
from typing import Any

from elasticluster._node.run.arrays import combine_states, list_ids, submit_jobs
from elasticluster._node.run.directory import RequestError, RunDirectory
from elasticluster._node.run.follow_on import CERTAIN, JobTree
from elasticluster._node.run.scheduler import Scheduler
from elasticluster._node.run.tally import count_tasks

WATCH_SECONDS = 10  # between the watcher's queries, unless the role needs them more often


class Jobs:
    """A run's job and its follow-on jobs. `interval` is how often the role wants them to be listed."""

    def __init__(self, directory: RunDirectory, scheduler: Scheduler) -> None:
        self._run, self._scheduler = directory, scheduler
        self.interval = WATCH_SECONDS

    def describe_progress(self) -> dict[str, Any]:
        """Return the state of the job, or once that has ended, of its follow-on jobs."""
        job, state = self.track_state() if self._run.load("job") else ({}, {"state": "starting"})
        if state["state"] == "finished":
            tree = self.load_tree()  # from the watcher
            if any(other["id"] in list_ids(job) for other in tree.list_unfinished(CERTAIN)):
                with contextlib.suppress(RequestError), self._run.lock():  # it has not seen the end yet
                    tree = self.update_tree()
            others = [other for other in tree.list_follow_on() if other["origin"] == CERTAIN]
            failed = [other["id"] for other in tree.summarize()["failed"] if other["origin"] == CERTAIN]
            active = tree.find_most_promising([other for other in others if other["state"] != "finished"])
            reason = job["error"] or (f"its follow-on job {failed[0]} failed" if failed else "")
            state = {"state": active["state"]} if active else {"state": "finished", "reason": reason}
        return {
            "state": state["state"],
            "reason": state.get("reason", ""),
            "cancelled": job.get("cancelled", False),
            "counts": count_tasks(self._run.root),
        }

    def submit(self, environment: dict[str, str]) -> dict[str, Any]:
        """Submit the run's arrays, and return the contents of the file ``job``. If one fails, none stays."""

        def submit(wrapper: Path, options: dict[str, Any]) -> Any:
            return self._scheduler.call(
                "submit", str(wrapper), stdin=json.dumps(options), cwd=self._run.work, env=environment
            )

        job: dict[str, Any] = {}
        interrupted = {"error": "the node failed during submission, which was not repeated"}
        self._run.save("job", interrupted)
        try:
            for output in submit_jobs(self._run.root, submit):
                first, *more = [*list_ids(job), str(output["id"])]
                job = {"id": first, "more": more, "note": output.get("note")}
                self._run.save("job", {**job, **interrupted})
        except RequestError as error:
            with contextlib.suppress(RequestError):  # they then run, and are followed
                if job:
                    self._scheduler.call("cancel", *list_ids(job))
            job["error"] = f"submission failed: {error}"
        return job

    def load_tree(self) -> JobTree:
        job = self._run.load("job")
        return JobTree(self._run.work, job.get("id", ""), self._run.load("jobs"), job.get("more", ()))

    def cancel(self, reason: str, *, follow_on: bool) -> None:
        job = self._run.load("job")
        if not job:
            self._run.save("job", {"error": reason})
            return
        is_unfinished = self.query_state(job)["state"] != "finished"
        job = {"error": reason, **job} if is_unfinished else job
        self._run.try_save("job", {**job, "cancelled": True} if follow_on else job)
        if follow_on:  # first, or the end of the job would start those that depend on it
            with contextlib.suppress(RequestError):  # `follow_on` tries again
                self.update_tree(cancel=True, gently=True)
        if is_unfinished:
            self._scheduler.call("cancel", *list_ids(job))

    def give_up(self, tree: JobTree, overdue: list[str]) -> None:
        """Fail tasks that never start, and cancel their driver. Any other script may be computing."""
        if not overdue:
            return
        reason = self.query_state({"id": overdue[0]}).get("reason") or "no worker has become available"
        for job in overdue:
            tree.jobs[job]["given_up"] = f"it could not start: {reason}"
        self._run.try_save("jobs", tree.jobs)
        if tree.jobs[self._run.load("job")["id"]].get("is_driver"):
            self.cancel(f"it was cancelled, because its task {overdue[0]} could not start", follow_on=True)
        else:
            self._scheduler.call("cancel", *overdue)

    def are_listed(self) -> bool:
        """Return whether a job was submitted, through a role that has the optional verb ``jobs``."""
        if "id" not in self._run.load("job"):
            return False
        verbs = self._run.load("verbs")
        with contextlib.suppress(RequestError):  # `verbs` is optional too
            if not verbs:
                self._run.try_save("verbs", verbs := self._scheduler.call("verbs")["verbs"])
        return "jobs" in verbs

    def update_tree(self, *, cancel: bool = False, gently: bool = False) -> JobTree:
        """Query and store the follow-on jobs, and cancel them if the run was cancelled. Needs the lock.

        Only the first cancellation is gentle, because a signal handler may submit its job again.
        """
        job = self._run.load("job")
        tree = self.load_tree()
        if not self.are_listed():
            return tree
        query = {**tree.build_query(), "since": int((self._run.root / "baseline").stat().st_mtime)}
        query["session"] = self._load_session()
        listing = self._scheduler.call("jobs", job["id"], stdin=json.dumps(query))
        if query["session"] != self._load_session():  # the script has just begun, and may have submitted jobs
            return self.update_tree(cancel=cancel, gently=gently)
        self.interval = listing.get("interval", WATCH_SECONDS)
        tree.update(listing["jobs"])
        doomed = tree.list_cancellable() if cancel or job.get("cancelled") else []
        late = [other["id"] for other in doomed if not (gently or other["cancelled"])]
        if late and "kill" in self._run.load("verbs"):
            self._scheduler.call("kill", *late)
        if doomed:
            self._scheduler.call("cancel", *(other["id"] for other in doomed))
        for other in doomed:
            other["cancelled"] = True
        if tree.jobs != self._run.load("jobs"):
            self._run.try_save("jobs", tree.jobs)
        return tree

    def _load_session(self) -> int | None:
        session: int | None = self._run.load("tasks/0.json").get("session")
        return session

    def track_state(self) -> tuple[Any, Any]:
        """Return the job and its state, and store the reason for its end before the scheduler forgets it."""
        job = self._run.load("job")
        state = self.query_state(job)
        if state["state"] == "finished" and not job.get("finished"):
            with self._run.lock():
                current = self._run.load("job")
                if list_ids(current) != list_ids(job):  # another client was submitting or repeating it
                    return self.track_state()
                job = {"error": state.get("reason", ""), **current, "finished": True}
                if current:
                    self._run.try_save("job", job)
        return job, state

    def query_state(self, job: dict[str, Any]) -> Any:
        if "id" not in job or job.get("finished"):
            return {"state": "finished"}
        try:
            return combine_states(self._scheduler.call("state", array) for array in list_ids(job))
        except RequestError as error:
            return {"state": "unknown", "reason": str(error)}
