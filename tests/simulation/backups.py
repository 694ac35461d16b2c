"""Backups in a random sequence, across outages, power failures, replaced frontends and new clusters.

A sequence creates `Backups`, and adds `TURNS` to its own. The nodes run the product's schedule and retention
against a bucket in memory. The judge knows only which instance wrote each snapshot, and whether it was whole.
It assumes that users write to every running node between two commands, and that jobs write until they end.
"""

import contextlib
import itertools
import json
import time
from collections import defaultdict

from tests.simulation.data import ACCIDENT
from tests.simulation.site import RUNNING, STOPPED, TERMINATED
from tests.simulation.world import KILLED

from elasticluster._node import NODE_PROGRAMS
from elasticluster._node.backup import main, schedule
from elasticluster._node.backup.repository import PROGRESS, BackupError, Settings, Snapshot
from elasticluster._util.remote import build_script_argv
from elasticluster.cluster._access import backup_listing
from elasticluster.engine.backups import PROGRAM
from elasticluster.setup.backups import build_node_settings
from elasticluster.ssh.errors import CommandFailedError
from elasticluster.ssh.probe import SshProber
from elasticluster.ssh.runner import Runner

TURNS = ["rely_on_backups"]
OUTAGE, POWER_FAILURE, UNREADABLE = "outage", "power failure", "unreadable file"
SECRET = "secret-of-the-backups"  # noqa: S105
WAIVERS = {"--no-backup", "--force"}
MAX_SNAPSHOTS = 40  # of one instance
HOUR = 3600


class PowerFailure(BaseException):
    pass


class Bucket:
    """Stands in for restic.

    Attributes:
        made: the writer of every snapshot, and whether it is whole.
        fault: strikes each backup.
        late_writes: the number of further backups during which a user changes a file that was already read.
        writers: the instances on which a user's process keeps writing, unless it is `suspended`.
        saved: the instances whose files are all in a snapshot.
    """

    def __init__(self):
        self.snapshots, self.made, self.fault, self.violations = {}, {}, None, []
        self.late_writes, self.saved = 0, set()
        self.writers, self.suspended = set(), set()
        self._numbers, self._settings, self._writer = itertools.count(), None, None

    @contextlib.contextmanager
    def open(self, settings, writer):
        if self.fault == OUTAGE:
            raise BackupError("the bucket is unavailable")
        self._settings, self._writer = settings, writer
        yield self

    def require_privacy(self):
        pass

    def remove_stale_locks(self):
        pass

    def list_snapshots(self):
        return [*self.snapshots.values()]

    def back_up(self, paths, _excluded, _last_job_id):
        if self.fault == POWER_FAILURE:
            raise PowerFailure
        key, settings = f"{next(self._numbers):08x}", self._settings
        self.snapshots[key] = Snapshot(key, time.time(), settings.cluster, settings.series, paths[:-1], False)  # noqa: FBT003
        self.snapshots[key] = self.snapshots[key]._replace(uuid=settings.uuid)
        self.made[key] = self._writer, self.fault != UNREADABLE
        if self.late_writes or self.fault or self.writers - self.suspended:
            self.saved.discard(self._writer)
        else:
            self.saved.add(self._writer)
        self.late_writes = max(self.late_writes - 1, 0)
        return key, ["read /home/a: input/output error"] * (self.fault == UNREADABLE)

    def mark_complete(self, key):
        self.snapshots[key] = self.snapshots[key]._replace(is_complete=True)

    def forget(self, keys):
        for key in keys:
            if self.made[key][0] != self._writer:
                self.violations.append("a node expires another's backup")
            del self.snapshots[key]

    def list_good(self, instance):
        return [key for key, origin in self.made.items() if origin == (instance, True)]


class Servers:
    """Answers the requests to the nodes' backup program. `restores` has those for a restore."""

    def __init__(self, world):
        self.bucket, self.sent, self.restores = Bucket(), [], []
        self._world, self._instance, self.restored = world, None, 1
        self.histories = defaultdict(lambda: schedule.History(installed=time.time()))
        patch, output = world._patch, SshProber.output
        for module in (main, schedule):
            patch.setattr(
                module, "open_repository", lambda settings: self.bucket.open(settings, self._instance)
            )
            patch.setattr(module, "load_history", lambda: self.histories[self._instance])
        patch.setattr(main, "is_running", bool)
        patch.setattr(main, "_run_service", lambda: schedule.run_backup(self._find_settings()))
        patch.setattr(schedule, "save_history", self._save_history)
        patch.setattr(schedule, "MANIFEST", world.directory / "backups/accounts.json")
        patch.setattr(schedule, "write_state", lambda name, _text: name)
        patch.setattr(schedule, "delete_leftovers", bool)
        patch.setattr(schedule, "read_last_job_id", int)
        patch.setattr(schedule, "describe_accounts", str)
        patch.setattr(schedule, "list_mounts", dict)
        patch.setattr(schedule, "list_cache_patterns", lambda *_: [])
        patch.setattr(backup_listing, "read_snapshots", lambda _: self.bucket.list_snapshots())
        patch.setattr(schedule, "require_volumes", bool)
        patch.setattr(schedule, "is_restoring", bool)
        patch.setattr(schedule, "deliver", lambda _url, payload: self.sent.append(payload))
        patch.setattr(schedule.log, "disabled", True)

        suspend = build_script_argv(NODE_PROGRAMS / "suspend.py")

        def answer(_runner, target, command, seconds):
            reply = output(target, command, seconds)  # fails unless the node is up
            if command.argv[:-1] == suspend:
                signal = self.bucket.suspended.add if int(command.argv[-1]) else self.bucket.suspended.discard
                signal(target.instance_id)
            if any("-newerct" in word for word in command.argv):
                return "" if target.instance_id in self.bucket.saved else "/home/ada/notes\n"
            return json.dumps(self._answer(target, command)) if PROGRAM in command.argv else reply

        patch.setattr(SshProber, "output", answer)
        patch.setattr(Runner, "output", answer)

    def configure(self, template="a"):
        key = self._world.directory / "backup.key"
        key.write_text(f"aws_access_key_id=AKIABACKUPS\naws_secret_access_key={SECRET}\n")
        self._world.config[f"cluster/{template}"] |= {"backup": "s3:backups/lab", "backup_key_file": key}

    def _save_history(self, history):
        self.histories[self._instance] = history
        return history

    def _find_settings(self):
        records = self._world.records().values()
        nodes = ((record, node) for record in records for node in record.nodes)
        record, node = next(pair for pair in nodes if pair[1].instance_id == self._instance)
        return Settings(**build_node_settings(record, node))

    def _answer(self, target, command):
        self._instance, verb = target.instance_id, command.argv[-1]
        if verb == "restore":
            self.restores.append(json.loads(command.stdin))
            command.watch(f"{PROGRESS}Fetching the files\n")
            return {"backup": self.restores[-1]["candidates"][-1], "restored": self.restored}
        actions = {"now": main.back_up_now, "status": main.describe_status, "list": main.list_snapshots}
        try:
            return actions[verb](self._find_settings())
        except (BackupError, PowerFailure, StopIteration) as error:
            raise CommandFailedError(target.name, str(error) or "the connection was lost") from None

    def check(self, instance):
        """Do what a node's timer does."""
        if schedule.is_due(self.histories[instance], time.time()):
            self.run_service(instance)

    def run_service(self, instance, times=1):
        self._instance = instance
        settings = self._find_settings()
        for _ in range(times):
            with contextlib.suppress(PowerFailure):
                schedule.run_backup(settings)


class Backups:
    def __init__(self, sequence):
        self._sequence, self._site, self._servers = sequence, sequence.site, None

    def rely_on_backups(self):
        sequence = self._sequence
        if not self._servers:
            self._servers = Servers(sequence.world)
            self._watch()
        self._servers.configure()
        bucket = self._servers.bucket
        events = [self._wait, self._request_many, self._stop, self._pause_and_stop, self._pause_and_stop]
        events += [self._use_temporary_cluster, lambda _: sequence.replace_frontend()]
        for _ in range(3):
            sequence.run_command("start a")
            bucket.fault = sequence.random.choice([None, None, None, OUTAGE, POWER_FAILURE, UNREADABLE])
            bucket.late_writes = sequence.random.choice([0, 0, 1, 2, 4])
            sequence.note(f"# fault of the backups: {bucket.fault}, late writes: {bucket.late_writes}")
            if server := self._find_server():
                sequence.random.choice(events)(server)
            self._judge()
        sequence.run_command("start a")

    def _watch(self):
        """From now on, judge every command and every deletion, also those of the other turns."""
        sequence, site, bucket = self._sequence, self._site, self._servers.bucket
        set_state, observe, execute = site.set_state, sequence.observe, sequence.execute

        def change(key, state, cause):
            record = self._find_cluster(key)
            if record and state is TERMINATED and not cause & WAIVERS:
                if "run" in cause and key in bucket.saved:
                    site.violations.append("a run's cluster makes a final backup")
                elif cause & {"stop", "with"} and key not in bucket.saved and not record.runs:
                    site.violations.append("files are lost that are in no backup")
            elif record and site.is_running(key) and state is not RUNNING:
                bucket.saved -= {key} if jobs & {node.instance_id for node in record.nodes} else set()
            set_state(key, state, cause)

        def observe_and_write():
            observe()
            bucket.saved -= sequence.state.running

        def execute_and_judge(command, action, *, prints=True):
            jobs.clear()
            jobs.update(sequence.nodes.jobs & sequence.state.running)
            step = execute(command, action, prints=prints)
            if (
                "was not stopped" in step.result.output
                and sequence.is_reliable
                and {"stop", "a"} <= step.words
            ):
                ours = {node.instance_id for node in step.after.records["a"].nodes}
                assert "desktop$" in step.words or not ours & step.after.running, (
                    "a failed backup leaves a cluster billing"
                )
            return step

        jobs, patch = set(), sequence.world._patch
        patch.setattr(site, "set_state", change)
        patch.setattr(sequence, "observe", observe_and_write)
        patch.setattr(sequence, "execute", execute_and_judge)

    def _find_cluster(self, instance):
        """Return the record of the cluster whose backups this instance makes, if users may have used it."""
        for record in self._sequence.world.records().values():
            node = record.node(record.home_server or "")
            is_server = node and node.instance_id == instance and node.host_keys
            if is_server and record.has_worked and record.backup and record.backup.path:
                return record
        return None

    def _find_server(self):
        record = self._sequence.state.records.get("a")
        node = record and record.backup and record.node(record.home_server or "")
        is_up = node and node.usable and self._site.answers(node.instance_id) and not record.paused
        return node.instance_id if is_up else None

    def _wait(self, server):
        servers, sent = self._servers, len(self._servers.sent)
        for _ in range(5):
            servers.check(server)
            self._sequence.pass_time(7 * HOUR)
            if not self._site.is_running(server):
                return
        servers.check(server)
        bucket, history = servers.bucket, servers.histories[server]
        if not bucket.fault:
            age = time.time() - bucket.snapshots[bucket.list_good(server)[-1]].time
            assert age <= 24 * HOUR, "a running cluster has no backup of the last day"
        elif self._sequence.state.records["a"].notify_url and history.error:
            assert history.notified, "nobody hears that backups fail"
        assert len(servers.sent) - sent <= 2, "a failure is notified more than once a day"

    def _request_many(self, server):
        """Outlast the retention with backups such as those before idle pauses, and then ask for one."""
        servers = self._servers
        servers.run_service(server, times=MAX_SNAPSHOTS + 1)
        known = len(servers.bucket.list_good(server))
        code = self._sequence.run("backup a").result.code
        assert bool(code) == (len(servers.bucket.list_good(server)) == known), (
            "`backup` misreports its outcome"
        )

    def _stop(self, _server):
        sequence = self._sequence
        option = sequence.random.choice(["", "", "--backup", *sorted(WAIVERS)])
        keeps_changing = self._servers.bucket.late_writes >= 4  # also while the users are suspended
        result = sequence.run(f"stop a --yes {option}", sequence.draw_crash()).result
        if option in WAIVERS or not (self._servers.bucket.fault or keeps_changing):
            assert result.code in (0, KILLED), "`stop` does not get through"

    def _pause_and_stop(self, server):
        sequence, bucket = self._sequence, self._servers.bucket
        if sequence.chance(0.7):
            sequence.finish_jobs("a")
            sequence.nodes.jobs.clear()
        known, is_quiet = len(bucket.list_good(server)), not sequence.nodes.jobs
        result = sequence.run("pause a --yes", sequence.draw_crash()).result
        if result.code != KILLED:
            assert not self._site.is_running(server), "a failed backup leaves a cluster billing"
            assert bool(result.code) == (len(bucket.list_good(server)) == known), "`pause` misreports"
        sequel = sequence.random.choice(["", "", "pause again", "limit", "no backup", "outside"])
        sequence.note(f"# and then: {sequel}")
        self._follow_pause(server, sequel)
        is_safe = not result.code and is_quiet and sequel in ("", "pause again") and server in bucket.saved
        code = sequence.run("stop a --yes").result.code
        assert not (is_safe and code), "a paused cluster without changes cannot be stopped"

    def _follow_pause(self, server, sequel):
        sequence = self._sequence
        sequence.pass_time(sequence.random.uniform(0, 3) * HOUR)
        if sequel == "pause again":
            sequence.run("pause a --yes")
        elif sequel == "limit":
            sequence.run("resume a --lifetime 1h", computer=sequence.choose_computer())
            sequence.pass_time(2 * HOUR)
        elif sequel == "no backup":
            computer = sequence.choose_computer()
            sequence.run("resume a", computer=computer)
            sequence.run("pause a --yes --no-backup", computer=computer)
        elif sequel == "outside" and not self._site.is_running(server):  # as in the cloud's console
            self._site.set_state(server, RUNNING, {ACCIDENT})
            sequence.pass_time(60)
            sequence.lose(server, STOPPED)

    def _use_temporary_cluster(self, _server):
        sequence, template = self._sequence, self._sequence.world.config["cluster/b"]
        self._servers.configure("b")
        sequence.random.choice([sequence.use_block, sequence.run_job])()
        del template["backup"], template["backup_key_file"]

    def _judge(self):
        bucket = self._servers.bucket
        assert not bucket.violations, bucket.violations[0]
        for instance in {writer for writer, _ in bucket.made.values()}:
            assert {*bucket.list_good(instance)[-1:]} <= {*bucket.snapshots}, "the last good backup is lost"
            kept = sum(bucket.made[key][0] == instance for key in bucket.snapshots)
            assert kept <= MAX_SNAPSHOTS, "the history is unbounded"
