"""A random sequence in which all features meet, judged by the models of the user's data and of the bill."""

import math
import warnings
from pathlib import Path

from tests.simulation import (
    alerts,
    backups,
    blocks,
    classroom,
    console,
    edits,
    holds,
    named_runs,
    reports,
    reruns,
    worker_images,
)
from tests.simulation.data import HOME, JOB, SCRATCH, UPLOAD
from tests.simulation.faults import Fault
from tests.simulation.job_output import JobOutput
from tests.simulation.long_lived import LongLived
from tests.simulation.runs import BEHAVIORS, Runs, Script
from tests.simulation.sequence import EVENTS, Sequence
from tests.simulation.site import ROUND, STOPPED, TERMINATED, Site
from tests.simulation.sweeps import Sweep
from tests.simulation.world import KILLED, print_event

import elasticluster
from elasticluster.cluster._access import transfers
from elasticluster.cluster._access.copy import Copied
from elasticluster.exceptions import ClusterError
from elasticluster.ssh.errors import UnreachableError

HOUR = 3600
TURNS = [
    *["change_cluster"] * 3,
    *["go_away"] * 3,
    *["scale", "interrupt_round", "remove_worker", "run_job", "use_block", "pause_and_resume"] * 2,
    "lose_frontend",
    "replace_frontend",
    "outlive_controller",
    "change_flavor",
    "edit_and_apply",
    "override",
    "use_second_computer",
    "end_and_restart",
    *alerts.TURNS,
    *backups.TURNS,
    *blocks.TURNS,
    *classroom.TURNS,
    *console.TURNS,
    *edits.TURNS,
    *holds.TURNS,
    *named_runs.TURNS,
    *worker_images.TURNS,
]
EDITS = [{"flavor": "large"}, {"flavor": "small"}, {"budget": 400}, {"budget": 60}, {"lifetime": "30h"}]
INTERRUPTIONS = [*["pause a --yes"] * 3, "stop a --yes", "status a --json", "usage a --json"]
RUN_OPTIONS = ["--allow-failed-jobs", "--fetch result", "--fetch misspelled", "--set compute.flavor=large"]
MAX_ROUNDS = 8


class Semester(LongLived, Sequence):
    """Adds limits, prices, buckets, scratch space, `run`, `with`, a second computer, time and faults.

    Each sequence draws its own features and mix of turns, which reaches rare combinations sooner than one
    distribution for all.
    """

    events = (*EVENTS, *["cut_off_frontend", "switch_autoscaler"] * 2)
    dry_run_rate = 0.4

    def __init__(self, world, seed):
        super().__init__(world, seed)
        self.site = Site(world, world._patch)
        self.runs, self.frontends = Runs(self.site, world._patch), self.site.frontends
        self.alerts = alerts.Alerts(self)
        self.outlive_controller = JobOutput(self).outlive_controller
        self.teach_class = classroom.Classroom(self).teach_class
        self.rely_on_backups = backups.Backups(self).rely_on_backups
        self.fail_in_block = blocks.Blocks(self).fail_in_block
        self.use_console = console.Console(self).use_console
        self.edits = edits.Edits(self)
        self.fail_edit = self.edits.fail_edit
        self.interrupt_jobs = holds.Holds(self).interrupt_jobs
        self.crash_workers = holds.Holds(self).crash_workers
        self.images = worker_images.WorkerImages(self)
        self.replace_image = self.images.replace_image
        self.turns = self.random.sample(TURNS, self.random.randint(3, 9))
        self.fault_rate, self.crash_rate = self.random.choice([(0, 0), (0.3, 0.2), (0.7, 0), (0.2, 0.6)])
        self.has_volumes = "change_cluster" in self.turns and self.chance(0.5)  # and images, and a colleague
        self.desktop_config, self.desktop_cluster, self.count = None, "", 0
        world._patch.setattr(transfers, "copy_files", self._download)

    def set_up_account(self):
        if self.has_volumes:
            super().set_up_account()
        else:
            self.customize()
            self.observe()
            self.run_command("start a")

    def customize(self):
        site, choice = self.site, self.random.choice
        site.lists_prices, site.reports_stops, site.keeps_consoles = (self.chance(0.5) for _ in range(3))
        site.bucket_refuses = self.chance(0.7)
        key = self.world.directory / "bucket.key"
        key.write_text("aws_access_key_id=AKIABUCKETS\naws_secret_access_key=simulated\n")
        features = [
            (0.5, {"budget": choice([20, 50, 200])}),
            (0.4, {"lifetime": "8h"}),
            (0.25, {"pause_when_idle": "auto" if site.lists_prices else "1h"}),
            (0.6, {"buckets": "s3:results:/results", "bucket_key_file": key}),
            (0.5, {"scratch": "/scratch"}),
        ]
        for name in "ab":
            template = self.world.config[f"cluster/{name}"]
            template |= {"compute_nodes": 2, "compute_nodes_max": ""}
            if self.chance(0.8 if name == "a" else 0.4):
                template |= {"compute_nodes": choice([0, 1]), "compute_nodes_max": 4}
                template |= {"autoscaler": choice(["managed", "managed", "manual"])}
            template |= {} if site.lists_prices else {"hourly_cost": 1}
            for probability, keys in features:
                template |= keys if self.chance(probability) else {}
            site.idle_limits |= {name} if template.get("pause_when_idle") == "1h" else set()
            site.budgets[name].add(template.get("budget", math.inf))
            self.note(f"# [cluster/{name}] {template}")
        self.alerts.customize()
        self.images.customize()
        self.note(f"# reports stops: {site.reports_stops}, keeps consoles: {site.keeps_consoles}")

    def take_turn(self):
        turn = self.random.choice(self.turns)
        self.note(f"\n# {turn}")
        if "a" not in self.state.records:
            self.run_command("start a")
        getattr(self.alerts if turn in alerts.TURNS else self, turn)()
        self.end_faults()
        self.alerts.check()
        self.edits.check()
        if self.chance(0.6):
            self.read_report()

    def finish(self):
        self.site.bucket_refuses &= self.chance(0.5)
        if self.chance(0.6):
            self.expect_worker("a")
        if self.has_volumes or self.chance(0.2):
            with self.site.acting({"gc"}):
                super().finish()

    # Running and judging commands

    @property
    def is_reliable(self):
        return not self.site.faults.active

    def inject_faults(self, *patterns):
        """Let remote calls fail until the end of the turn."""
        for _ in range(2):
            if self.chance(self.fault_rate):
                fault = Fault.draw(self.random, *([patterns] if patterns and self.chance(0.7) else []))
                self.site.faults.active.append(fault)
                self.note(f"# {fault}")

    def end_faults(self):
        self.site.faults.clear()
        self.frontends.unreachable.clear()

    def observe(self):
        with self.site.acting(None):
            super().observe()

    def execute(self, command, action, *, prints=True):
        site, words = self.site, command.split()
        record = next((self.state.records[word] for word in words if word in self.state.records), None)
        if record and {"stop", "--discard-data"} & {*words} and "--dry-run" not in words:
            self.forfeit(record, words)

        is_namesake = record and "desktop$" in words and record.uuid != self.desktop_cluster

        def act():
            with site.acting(ROUND if words[0] == "frontend:" else {*words}):
                return action()

        step = super().execute(command, act, prints=prints)
        is_killed = step.result.code == KILLED
        self.update_bill(step)
        self.images.check(step)
        assert not site.violations, site.violations[0]
        site.data.check(step.result.output if prints and not is_killed else None)
        if record and not {"run", "with", "logs"} & {*words} and not is_namesake:  # `logs` quotes old totals
            reports.check_messages(site, record.uuid, step.result.output)
        if step.result.code and not is_killed:
            self.check_failed_resume(step)
        return step

    def update_bill(self, step):
        """Tell the bill whether a command has set the deadlines from all that the nodes know."""
        bill, words, code = self.site.bill, step.words, step.result.code
        is_start = {"start", "resume", "setup"} & words and "--dry-run" not in words
        records = [record for name, record in step.after.records.items() if name in words]
        if (
            code == KILLED
            or self.site.faults.struck
            or ("desktop$" in words and {"pause", "stop", "resume"} & words)
        ):
            for instance in (*step.before.instances.values(), *step.after.instances.values()):
                bill.unsettle(instance.tags.uuid)
            for name in step.after.records.keys() - step.before.records.keys():  # its request may be lost
                bill.unsettle(step.after.records[name].uuid)
            return
        for record in records if is_start else ():
            if not code:
                bill.settle(record.uuid)
            elif bill.is_obscured(record.uuid) and step.after.running - step.before.running:
                bill.unsettle(record.uuid)

    def forfeit(self, record, words):
        """The user's consent also covers a later command that finishes an interrupted removal."""
        for node in record.nodes:
            if "stop" in words or node.name in words or "resize" in words:
                self.site.data.forfeit(node.instance_id)

    def check_failed_resume(self, step):
        for key in step.after.running & step.before.instances.keys() - step.before.running:
            node = self.world.records()[step.after.instances[key].tags.name].node("frontend001")
            if node and node.instance_id == key and node.state.value == "paused":
                assert (
                    not step.prints or "elasticluster pause" in step.result.output or "desktop$" in step.words
                ), "a failed command silently leaves a paused cluster running"

    def check_untouchable(self):
        super().check_untouchable()
        for record in self.world.records().values():
            scaling = any(self.frontends.can_scale(node.instance_id) for node in record.nodes)
            wanted = float(record.overrides.get("start_timeout", 600))
            assert record.start_timeout == wanted, "an override is lost"
            assert record.stored_on or not scaling, "both the client and the frontend write the record"

    def run(self, command, crash=None, computer="laptop"):
        if computer == "laptop":
            return super().run(command, crash)
        ours, self.world.config = self.world.config, self.desktop_config
        try:
            return super().run(command, crash, computer)
        finally:
            self.world.config = ours

    def choose_computer(self):
        return self.random.choice(["laptop", "desktop"]) if self.desktop_config else "laptop"

    def read_report(self, command=None, computer=None):
        command = command or self.random.choice(["status a --json", "usage a --json"] * 2 + ["logs a --json"])
        output = self.run(command, computer=computer or self.choose_computer()).result.output
        if command.startswith("status"):
            reports.check_status(self.site, output)
            record = self.state.records.get("a")
            if record and record.stored_on and record.uuid in output and self.find_frontend("a"):
                reports.check_limits_shown(output, record.limits.budget)
        elif command.startswith("usage"):
            reports.check_usage(self.site, output)
        else:
            reports.check_logs(output)

    # The autoscaler

    def find_frontend(self, name):
        """Return the instance on which a cluster's managed autoscaler is running, if there is one.

        Schedulers are simulated by name, so an orphan stops scaling once another cluster has its name.
        """
        record, machines = self.state.records.get(name), self.site.cloud.machines
        keys = self.site.list_running(name, "frontend")
        ours = (key for key in keys if not record or machines[key].tags.uuid == record.uuid)
        return next(filter(self.frontends.can_scale, ours), None)

    def run_round(self, name, crash=None):
        if frontend := self.find_frontend(name):
            command = f"frontend: autoscale {name}"
            self.execute(command, lambda: self.frontends.run_round(frontend, kill_after=crash), prints=False)
        elif (record := self.state.records.get(name)) and record.elastic and not record.autoscaler:
            super().run_round(name, crash)

    def pass_time(self, seconds):
        self.note(f"# {seconds:.0f} s pass")
        self.site.pass_time(seconds)
        for record in self.state.records.values():
            self.site.bill.check_within(record.uuid, max(self.site.budgets[record.template]))
        self.site.data.check()
        self.observe()

    def grow(self, name="a"):
        self.submit_jobs(name)
        self.run_round(name)
        self.nodes.schedulers[name].dispatch()

    def shrink(self, name="a"):
        self.finish_jobs(name)
        for _ in range(2):
            self.run_round(name, self.draw_crash())
            self.pass_time(400)

    def finish_jobs(self, name):
        for key in self.site.list_running(name):
            self.site.data.secure(JOB, key)
        super().finish_jobs(name)

    def write_to_bucket(self, name):
        record = self.state.records.get(name)
        for node in (
            record.nodes if record and self.world.config[f"cluster/{record.template}"].get("buckets") else ()
        ):
            if node.usable and self.site.is_running(node.instance_id) and self.chance(0.6):
                self.note(f"# {node.name} writes to the bucket, which refuses: {self.site.bucket_refuses}")
                self.site.data.write(UPLOAD, node.instance_id)

    def expect_worker(self, name):
        """Once the faults have ended, queued work gets a worker, unless a limit forbids it."""
        template, scheduler = self.world.config[f"cluster/{name}"], self.nodes.schedulers[name]
        if not (name in self.state.records and template["compute_nodes_max"]):
            return
        self.note("\n# the faults have ended")
        template |= {"budget": 10_000} if template.get("budget") else {}
        self.site.budgets[name].add(math.inf)
        if self.run(f"resume {name} --lifetime 9h").result.code:
            return
        scheduler = self.nodes.schedulers[name]
        scheduler.before_close = lambda: None
        self.finish_jobs(name)
        for _ in range(self.random.choice([0, 3]) * self.site.bucket_refuses):
            self.run_round(name)
            self.pass_time(400)
        scheduler.submit()
        for _ in range(MAX_ROUNDS):
            self.run_round(name)
            scheduler.dispatch()
            kept = [
                item
                for item in self.state.instances.values()
                if item.tags.uuid == self.state.records[name].uuid
            ]
            if not scheduler.queue or (
                self.site.bucket_refuses and len(kept) > template["compute_nodes_max"]
            ):
                return
            self.pass_time(200)
        assert not self.site.list_running(name, "frontend"), "queued work gets no worker"

    # Turns

    def change_cluster(self):
        self.inject_faults()
        super().take_turn()

    def scale(self):
        self.grow()
        self.write_to_bucket("a")
        self.pass_time(self.random.uniform(0, HOUR))
        self.inject_faults("node flush", "cloud terminated", "node limits")
        self.shrink()

    def go_away(self):
        """Hours pass with the client off, while a managed autoscaler carries on."""
        for _ in range(self.random.randint(1, 2)):
            if self.find_frontend("a"):
                self.random.choice([self.grow, self.grow, self.shrink])()
            self.pass_time(self.random.uniform(1, 6) * HOUR)

    def interrupt_round(self):
        """A command arrives while the autoscaler is changing the cluster."""
        self.go_away()
        frontend, command = self.find_frontend("a"), self.random.choice(INTERRUPTIONS)

        def interrupt():
            self.observe()
            self.note("# in the middle of this round:")
            if "--json" in command:
                self.read_report(command)
            else:
                self.run(command, computer=self.choose_computer())
            return not self.site.is_running(frontend)

        if frontend:
            self.submit_jobs("a")
            self.world.interrupt(self.random.randrange(25), self.defer_failure(interrupt))
            self.run_round("a")
            self.resume_later()

    def defer_failure(self, action):
        """Wrap a check that runs inside a command, which would report its exception as an internal error."""

        def call(*args):
            try:
                return action(*args)
            except AssertionError as error:
                self.site.violations.append(str(error))
                return True

        return call

    def resume_later(self):
        self.end_faults()
        self.pass_time(self.random.uniform(0, 12) * HOUR)
        if "a" in self.state.records:
            self.inject_faults("node store", "cloud stopped", "cloud running")
            self.run("resume a", self.draw_crash(), self.choose_computer())

    def pause_and_resume(self):
        self.write_to_bucket("a")
        self.inject_faults("node store", "node flush", "cloud stopped")
        self.run("pause a --yes", self.draw_crash(), self.choose_computer())
        if self.chance(0.3):
            self.remove_worker()
        self.resume_later()

    def remove_worker(self):
        if self.chance(0.5):
            self.grow()
        self.write_to_bucket("a")
        workers = self.state.records["a"].of_kind("compute") if "a" in self.state.records else ()
        if node := workers and self.random.choice(workers):
            if self.chance(0.3) and self.site.is_running(node.instance_id):
                self.lose(node.instance_id)
            self.inject_faults("node flush")
            self.run(f"remove-node a {node.name} --yes", self.draw_crash())

    def lose(self, key, state=None):
        state = state or self.random.choice([STOPPED, TERMINATED])
        self.note(f"# {key}, a {self.site.cloud.machines[key].tags.kind} node, is {state.value} from outside")
        self.site.lose(key, state)
        self.observe()

    def lose_instance(self, name):
        if keys := self.site.list_running(name):
            key = self.random.choice(keys)
            if key not in self.foreign:
                self.lose(key)

    def lose_frontend(self):
        self.go_away()
        for key in {*self.site.list_running("a", "frontend")} - self.foreign:
            self.lose(key)
        self.pass_time(self.random.uniform(0, 2) * HOUR)
        self.read_report()
        self.run_command(self.random.choice(["start a", "start a", "stop a --yes", "pause a --yes"]))

    def edit_and_apply(self):
        template, edit = self.world.config["cluster/a"], self.random.choice(EDITS)
        self.note(f"# {edit}")
        template |= edit
        self.site.budgets["a"].add(template.get("budget", math.inf))
        self.inject_faults()
        self.run(
            self.random.choice(["setup a", "start a", "start a --no-setup", "resize a --add 1:compute -y"])
        )

    def override(self):
        self.inject_faults()
        self.run(f"start a --set start_timeout={self.random.randint(601, 699)}", self.draw_crash())

    def use_second_computer(self):
        if self.desktop_config or not self.find_frontend("a"):
            self.edit_and_apply()
            return
        archive = self.world.directory / "a.zip"
        if not self.run(f"export a --save-keys --yes --overwrite -o {archive}").result.code:
            self.desktop_config = {section: {**keys} for section, keys in self.world.config.items()}
            self.desktop_cluster = self.state.records["a"].uuid
            self.run(f"import {archive} --yes", computer="desktop")

    def end_and_restart(self):
        self.go_away()
        self.inject_faults()
        self.run("stop a --yes", self.draw_crash(), self.choose_computer())
        self.end_faults()
        self.read_report("usage a --json")
        self.run("stop a --yes")

    def cut_off_frontend(self, name):
        self.frontends.unreachable.update(self.site.list_running(name, "frontend"))

    def switch_autoscaler(self, name):
        template = self.world.config[f"cluster/{name}"]
        if template["compute_nodes_max"] and not self.desktop_config:
            template["autoscaler"] = "manual" if template.get("autoscaler") == "managed" else "managed"

    # `run` and `with`

    def prepare_script(self):
        self.count += 1
        path = self.world.directory / "job.sh"
        path.write_text("./simulate >result\n")
        self.runs.script = Script(
            results=self.world.directory / f"results{self.count}",
            behavior=self.random.choice(BEHAVIORS),
            exit_code=self.random.choice([0, 0, 3]),
            disconnects=self.chance(0.5),
            on_poll=self.defer_failure(self.scale_during_run),
            on_end=lambda: self.inject_faults(
                "node run send", "node run clean", "node scheduler", "node flush"
            ),
        )
        self.note(f"# the script: {self.runs.script.behavior}")
        return path, self.runs.script

    def scale_during_run(self, record):
        if frontend := self.find_frontend(record.name):
            with self.world.suspend_command(), self.site.acting(ROUND):
                self.frontends.run_round(frontend)

    def run_job(self):
        path, script = self.prepare_script()
        if self.chance(0.2):
            self.inject_faults()
        crash = self.random.randrange(120) if self.chance(self.crash_rate) else None
        options = [option for option in RUN_OPTIONS if self.chance(0.3)]
        script.sweep = Sweep(self.world.directory / f"list{self.count}", repr(self.random.getstate()))
        options += script.sweep.list_options()
        step = self.run(" ".join([f"run b {path} --results {script.results}", *options]), crash)
        script.sweep.judge(step.result.code, self.state.records)
        harmless = ["", "cancel_own_job", "link_through_two_links", "leave_dangling_link"]
        harmless += ["write_to_home", "write_next_to_directory", "install_packages"]
        harmless += ["retry_job"] * ("--allow-failed-jobs" in options)
        has_failed_job = script.behavior == "retry_job" and "--allow-failed-jobs" not in options
        assert step.result.code or not has_failed_job, "a run succeeds although a follow-on job has failed"
        is_clean = step.result.code == 0 and self.is_reliable and script.behavior in harmless
        assert step.result.code or "--fetch misspelled" not in options, "a run succeeds without its results"
        self.end_faults()
        for name in self.list_temporary_clusters():
            assert not is_clean, "a successful run keeps its cluster"
            for _ in range(2):
                self.pass_time(400)
                self.run_round(name)
            self.pass_time(self.random.uniform(0, 3) * HOUR)
            if self.state.records[name].runs:
                reruns.return_to_run(self, name)
            reruns.repeat_run(self, name)
        self.stop_temporary_clusters()

    use_named_run = named_runs.use_named_run

    def use_block(self):
        path, script = self.prepare_script()

        def program(_creator):
            with warnings.catch_warnings(record=True) as caught:
                warnings.simplefilter("always")
                try:
                    with elasticluster.start("b", "block") as cluster:
                        cluster.listener = print_event
                        self.work_in_block(cluster, path, script)
                finally:
                    print(*(item.message for item in caught), sep="\n")  # noqa: T201

        self.execute("Python: with block", lambda: self.world.call(program))
        self.end_faults()
        self.pass_time(self.random.uniform(0, 3) * HOUR)
        self.stop_temporary_clusters()

    def work_in_block(self, cluster, path, script):
        site, record = self.site, cluster.record
        if self.chance(0.4):
            cluster.run(path, results=script.results)
            return
        storage, frontend = record.node_storage.get("frontend"), record.node("frontend001").instance_id
        if storage and storage.buckets and self.chance(0.5):
            site.data.write(UPLOAD, frontend)
        if self.chance(0.2) and (workers := site.list_running("block", "compute")):
            site.start_foreign_job(workers[0])
        in_scratch = storage and storage.scratch and self.chance(0.7)
        site.data.write(SCRATCH if in_scratch else HOME, frontend, script.results)
        self.inject_faults("node copy", "node copy", "node scheduler", "node flush")
        cluster.download("/scratch/out" if in_scratch else "out", script.results)

    def _download(self, _cluster, _sources, destination, *, host, **_options):
        if not self.site.answers(host.instance_id):
            raise UnreachableError(host.name, "did not respond")
        self.site.call("node copy", lambda: None, ClusterError)
        Path(destination).touch()
        return Copied()

    def list_temporary_clusters(self):
        return sorted(self.state.records.keys() - {"a", "b"})

    def stop_temporary_clusters(self):
        for name in self.list_temporary_clusters():
            self.run_command(f"stop {name} --yes")
