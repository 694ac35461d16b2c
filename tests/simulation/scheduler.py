"""A simulated scheduler behind the demand script interface. Each job takes whole nodes."""

import itertools
import json


class Scheduler:
    """Jobs start only when the test calls `dispatch`.

    Attributes:
        workers: instance IDs by node name.
        states: node states other than ``up``, by node name.
        interrupted: IDs of the instances that have received a Spot interruption notice.
        before_close: called just before nodes are closed, to provoke races.
        mangle: transforms the demand script's output.
        usage: the usage script's output.
        placements: the instance IDs on which each job was started, by job ID.
        holds: the kind of hold on each job that has one, by job ID.
    """

    def __init__(self, nodes):
        self.workers, self.states, self.queue, self.ignored = {}, {}, [], []
        self.before_close, self.mangle = lambda: None, str
        self.usage, self.placements = {"jobs": []}, {}
        self.interrupted, self.holds = set(), {}
        self._nodes, self._ids = nodes, itertools.count(101)

    def register(self, nodes):
        for node in nodes:
            if node.kind != "frontend":
                self.workers[node.name] = node.instance_id
                self.states.pop(node.name, None)

    def unregister(self, names):
        for name in names:
            self.workers.pop(name, None)

    def submit(self, count=1, **shape):
        self.queue += [{"id": next(self._ids), "exclusive": True, **shape} for _ in range(count)]

    def dispatch(self):
        for job in self._list_eligible():
            allowed = [name for name in job.get("hosts", self.workers) if name not in job.get("excluded", ())]
            idle = [
                key for name, key in self.workers.items() if name in allowed and self._is_empty(name, "up")
            ]
            idle = [*filter(self._nodes.is_up, idle)]
            if len(idle) >= (width := job.get("nodes", 1)):
                self.placements[job["id"]] = idle[:width]
                self._nodes.jobs.update(idle[:width])
                self.queue.remove(job)

    def interrupt(self, name):
        """Drain a worker as its Spot watcher does. Its job keeps running until `requeue` is called."""
        self.states[name] = "down"
        self.interrupted.add(self.workers[name])

    def requeue(self, key):
        if key in self._nodes.jobs:
            self._nodes.jobs.remove(key)
            self.submit()

    def finish_jobs(self):
        self._nodes.jobs -= {*self.workers.values()}

    def run_script(self, verb="report", *names):
        return self.mangle(json.dumps(getattr(self, f"_{verb}")(*names)))

    def control_holds(self, _verb, _stdin):
        """Answer for the holds script. A test in which jobs restart replaces this."""
        return json.dumps({"jobs": []})

    def _list_eligible(self):
        return [job for job in self.queue if job.get("id") not in self.holds]

    def report_usage(self, since, timeout):
        recent = [job for job in self.usage["jobs"] if job.get("ended", int(since)) >= int(since)]
        return json.dumps({**self.usage, "jobs": recent})

    def _report(self):
        nodes = {}
        for name, key in self.workers.items():
            busy = key in self._nodes.jobs
            nodes[name] = {"state": self.states.get(name, "up"), "busy": busy, "cpus": 0 if busy else 2}
            if key in self.interrupted and nodes[name]["state"] == "down":
                nodes[name]["interrupted"] = True
        return {"nodes": nodes, "jobs": self._list_eligible(), "ignored": self.ignored}

    def _close(self, *names):
        self.before_close()
        closed = [name for name in names if self._is_empty(name, "up", "down", "closed")]
        self.states |= dict.fromkeys(closed, "closed")
        return {"closed": closed}

    def _open(self, *names):
        self.states |= dict.fromkeys(names, "up")
        return {}

    def _is_empty(self, name, *states):
        return self.workers[name] not in self._nodes.jobs and self.states.get(name, "up") in states
