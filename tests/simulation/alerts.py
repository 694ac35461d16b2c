"""Spot interruptions and notifications in a random sequence.

A sequence creates `Alerts` before it draws its templates, calls `customize` after that, adds `TURNS` to its
own, and calls `check` after each turn.
"""

import json
from collections import Counter

from tests.simulation.data import JOB
from tests.simulation.site import ROUND, STOPPED, TERMINATED
from tests.support.webhook import TOKEN

from elasticluster._node.notify import sender
from elasticluster._node.run import ending
from elasticluster.cluster import Autoscaler

TURNS = ["reclaim_worker", "break_scaling"]
URL = f"http://127.0.0.1:9/hooks/{TOKEN}"


class Alerts:
    """Replaces the webhook. `sent` has the payloads that it would have received."""

    def __init__(self, sequence):
        self.sent, self._sequence, self._site = [], sequence, sequence.site
        patch = sequence.world._patch
        patch.setattr(sender, "deliver_in_thread", lambda _url, payload, _warn: self.sent.append(payload))
        patch.setattr(ending, "deliver_in_child", lambda _url, payload: self.sent.append(payload))

    def customize(self):
        if self._sequence.chance(0.5):
            for name in "ab":
                self._sequence.world.config[f"cluster/{name}"]["notify_url"] = URL

    def check(self):
        runs = Counter(item["cluster"] for item in self.sent if item["event"] == "run_ended")
        extra = runs - self._sequence.runs.submissions
        assert not any("-run-" in name for name in extra), "a run is announced twice"
        assert TOKEN not in json.dumps(self.sent), "a notification contains the URL"
        for timer in self._site.timers.values():
            assert TOKEN not in json.dumps(timer.files), "a file that all users can read contains the URL"
        histories = [*self._sequence.world.storage().glob(".history/*/events-*")]
        assert histories or not self._sequence.state.records, "there is no history to check"
        for path in histories:
            assert TOKEN.encode() not in path.read_bytes(), f"{path} contains the URL"

    def reclaim_worker(self):
        """A worker gets a notice. It must stay until its job has saved a checkpoint, and get no other job."""
        sequence, site = self._sequence, self._site
        sequence.grow()
        scheduler = sequence.nodes.schedulers["a"]
        running = {*site.list_running("a", "compute")} - sequence.foreign
        names = [name for name, key in scheduler.workers.items() if key in running]
        if not names:
            return
        name = sequence.random.choice(names)
        key = scheduler.workers[name]
        sequence.note(f"# {name} receives a Spot interruption notice")
        scheduler.interrupt(name)
        was_busy = key in sequence.nodes.jobs
        sequence.run_round("a", sequence.draw_crash())
        assert site.is_running(key) or not was_busy, "a worker is removed while its job saves a checkpoint"
        site.data.secure(JOB, key)
        scheduler.requeue(key)
        if site.is_running(key) and sequence.chance(0.5):
            sequence.run_round("a", sequence.draw_crash())
        if site.is_running(key):
            site.lose(key, sequence.random.choice([STOPPED, TERMINATED]))
            sequence.observe()
        sequence.run_round("a")

    def break_scaling(self):
        """The scheduler fails for a while, and the autoscaler restarts. Each change is sent once."""
        sequence, site = self._sequence, self._site
        frontend = sequence.find_frontend("a")
        record = frontend and sequence.frontends.record(frontend)
        if not (record and record.notify_url) or record.paused:  # then no round asks the scheduler
            return
        if site.is_powering_off(frontend):
            return
        scheduler, known = sequence.nodes.schedulers["a"], len(self.sent)

        def run_rounds(count):
            def program(_creator):
                autoscaler = Autoscaler(sequence.frontends.load(frontend))
                for _ in range(count):
                    autoscaler.step()

            with site.acting(ROUND):
                sequence.execute("frontend: autoscale a", lambda: sequence.world.call(program), prints=False)

        scheduler.mangle = lambda _: "garbage"
        run_rounds(4)
        run_rounds(3)
        changes = [item["event"] for item in self.sent if item["event"].startswith("scaling_")]
        assert changes[-1:] == ["scaling_failed"], "nobody hears that scaling fails"
        scheduler.mangle = str
        run_rounds(2)
        events = [item["event"] for item in self.sent[known:]]
        assert events in (
            [],
            ["scaling_failed"],
            ["scaling_recovered"],
            ["scaling_failed", "scaling_recovered"],
        ), events
