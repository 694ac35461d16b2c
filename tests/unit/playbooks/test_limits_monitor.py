"""Idle detection and deadline sharing. The monitor only writes files; it never powers anything off."""

import json
import os
from types import SimpleNamespace

import pytest

from elasticluster._node.limits import monitor
from elasticluster._node.limits.monitor import LEASE_SECONDS, Monitor, Process
from elasticluster._node.limits.sessions import Terminals
from elasticluster._util.remote import encode_command

SSHD = Process("sshd-session", 0, 1000, terminal=False, command="sshd: me", cpu_seconds=0, transferred=0)
PROGRAM = SSHD._replace(name="python", command="python")


@pytest.fixture(autouse=True)
def quiet_host(monkeypatch, tmp_path):
    """Hide the processes and terminals of the host that runs the tests."""
    monkeypatch.setattr(monitor, "list_processes", dict)
    monkeypatch.setattr(monitor, "Terminals", lambda: Terminals(tmp_path / "pts"))


class Node:
    def __init__(self, directory, **config):
        directory.mkdir()
        self.directory = directory
        defaults = {"cluster": "uuid", "idle": 60, "coordinator": None, "port": 0}
        self.monitor = Monitor(defaults | config, 0, directory, directory)

    def sample(self, now, activity="", files=""):
        """Return whether the node is due to power off."""
        self.monitor.update(activity, now, files)
        return int((self.directory / "idle").read_text().split()[0]) <= now


@pytest.fixture
def master(tmp_path):
    node = Node(tmp_path / "master")
    with node.monitor.listen("127.0.0.1") as node.server:
        yield node
        node.server.shutdown()


def add_worker(master, **config):
    host, port = master.server.server_address
    return Node(master.directory / "worker", coordinator=host, port=port, **config)


def test_activity_on_any_node_postpones_pausing_the_idle_cluster(master):
    worker = add_worker(master)
    assert not master.sample(60, "terminal input")
    assert not worker.sample(120, "jobs")
    assert [master.sample(now) for now in (121, 195, 196)] == [False, False, True]
    assert worker.sample(197)


def test_files_on_any_node_postpone_the_pause_until_they_are_gone(master):
    worker, note = add_worker(master), master.directory / monitor.POSTPONED
    for now in range(10, 1000, 10):
        assert not worker.sample(now, files="compute001 has files")
        assert not master.sample(now)
        assert note.exists() == (now > 60 + monitor.REPORT_SECONDS)
    assert "compute001 has files" in note.read_text()
    assert not (master.directory / "activity").exists()
    assert not master.sample(1000, "SSH session")
    assert not master.sample(1010)
    assert note.exists()
    assert master.sample(1000 + monitor.POSTPONE_SECONDS + monitor.REPORT_SECONDS)
    assert not note.exists()


def test_worker_with_no_coordinator_stays_on_for_its_files(master):
    worker = add_worker(master, cluster="another cluster")
    assert not worker.sample(2 * LEASE_SECONDS, files="compute001 has files")


def test_activity_on_a_worker_just_before_the_limit_is_awaited(master):
    worker = add_worker(master)
    assert not worker.sample(55)
    assert not master.sample(60)
    assert not worker.sample(65, "SSH session")
    assert not master.sample(80)


def test_activity_is_reported_once_the_coordinator_answers_again(master):
    config = {"cluster": "another cluster", "idle": 60, "coordinator": "127.0.0.1"}
    config["port"] = master.server.server_address[1]
    worker = Monitor(config, 0, master.directory, master.directory)
    worker.update("SSH session", 50)
    config["cluster"] = "uuid"
    worker.update("", 60)
    assert not master.sample(100)


def test_roles_scripts_run_at_every_check_just_before_the_limit(master, tmp_path):
    worker, runs = add_worker(master), tmp_path / "runs"
    sampler = monitor.Sampler([{"argv": ["sh", "-c", 'echo >>"$0"', str(runs)], "demand": False}], [])
    master.sample(60)
    worker.sample(60)
    for time_left in (3600, 3600, worker.monitor.time_left):
        sampler.find_activity(time_left)
    assert runs.read_text() == "\n\n"


@pytest.mark.parametrize(("reported", "due"), [(150, True), (100, False)])
def test_idle_timeout_is_shorter_just_after_work_finishes(tmp_path, reported, due):
    node = Node(tmp_path / "master", idle=1800)
    (node.directory / monitor.FINISHED).touch()
    os.utime(node.directory / monitor.FINISHED, (reported, reported))
    assert not node.sample(50, "terminal input")
    assert not node.sample(169)
    assert node.sample(170) == due


def test_imminent_idle_pause_is_cancelled_by_a_keep_awake_request_but_not_by_typing(master):
    assert master.sample(60)
    assert master.sample(70, "terminal input")
    (master.directory / "awake-until").write_text("500")
    assert [master.sample(now) for now in (80, 559, 560)] == [False, False, True]


@pytest.mark.parametrize(("command_time", "due"), [(50, True), (70, False)])
def test_worker_ignores_a_pause_decision_older_than_its_latest_keep_awake_request(master, command_time, due):
    worker = add_worker(master)
    (worker.directory / "awake-until").write_text("1900")
    os.utime(worker.directory / "awake-until", (command_time, command_time))
    assert master.sample(60)
    assert worker.sample(71) == due


def test_failed_scale_up_does_not_reset_the_idle_timer(master):
    for now, awake_until in ((20, "15"), (30, "1830"), (74, "0")):
        (master.directory / "awake-until").write_text(awake_until)
        assert not master.sample(now)
    assert master.sample(75)


def test_node_does_not_pause_during_the_grace_period_after_boot(master):
    (master.directory / "booted").write_text("1")
    (master.directory / "delays").write_text("15 900")
    assert [master.sample(now) for now in (900, 901)] == [False, True]


def test_worker_with_no_coordinator_pauses_only_after_its_jobs_finish(master):
    worker = add_worker(master, cluster="another cluster")
    assert not worker.sample(5000, "jobs")
    assert not worker.sample(4999 + LEASE_SECONDS)
    assert worker.sample(5000 + LEASE_SECONDS)
    assert master.sample(60)


@pytest.mark.parametrize(("serial", "expected"), [(4, "900"), (6, "300")])
def test_worker_keeps_the_most_recently_issued_deadline(master, serial, expected):
    worker = add_worker(master)
    (worker.directory / "deadlines").write_text("serial 5\n900 budget\n")
    (master.directory / "deadlines").write_text(f"serial {serial}\n300 budget\n")
    worker.sample(1)
    assert expected in (worker.directory / "deadlines").read_text()


@pytest.mark.parametrize(
    ("fields", "busy"),
    [
        ({}, False),
        ({"cpu_seconds": 5}, True),
        ({"transferred": 10**7}, True),
        ({"cpu_seconds": 5, "uid": 0}, False),
        ({"parent": 1}, True),
        ({"parent": 1, "terminal": True}, False),
        ({"parent": 2, "cpu_seconds": 5}, False),
        ({"uid": 0, "name": "sge_shepherd"}, True),
        ({"uid": 0, "command": "slurmstepd: [7.batch]"}, True),
        ({"uid": 0, "command": "/usr/sbin/slurmstepd\0infinity"}, False),
        ({"name": "sshd", "command": "sshd: me@internal-sftp"}, True),
    ],
)
def test_busy_processes_are_detected(fields, busy):
    before = {1: SSHD, 2: PROGRAM._replace(parent=1, command=encode_command(["squeue"])), 3: PROGRAM}
    after = before | {3: PROGRAM._replace(**fields)}
    assert bool(monitor.find_busy_process(before, after, 10, ("sge_shepherd", "slurmstepd: ["))) == busy


def test_status_script_that_prometheus_has_just_started_does_not_count():
    before = {2: PROGRAM._replace(parent=1, uid=0)}
    script = PROGRAM._replace(parent=2, cpu_seconds=2, transferred=2_000_000)  # it has loaded its modules
    assert monitor.find_busy_process(before, before | {3: script}, 10) == ""


def test_terminal_counts_when_it_gets_input_or_closes_but_not_when_it_shows_output(tmp_path):
    terminal = tmp_path / "0"
    terminal.touch()
    os.utime(terminal, (100, 100))
    terminals = Terminals(tmp_path)
    os.utime(terminal, (100, 200))
    assert not terminals.were_used()
    os.utime(terminal, (300, 300))
    assert [terminals.were_used(), terminals.were_used()] == [True, False]
    terminal.unlink()
    assert [terminals.were_used(), terminals.were_used()] == [True, False]


EDITOR = "/home/me/.vscode-server/bin/node server-main.js"


@pytest.mark.parametrize(
    ("session", "busy"),
    [
        ([(1, "sh")], False),
        ([(1, "bash -c sh"), (2, "sh")], False),
        ([(1, "sh"), (2, "sleep 600")], True),
        ([(1, "bash -c ./loop.sh")], True),
        ([(1, "rsync --server")], True),
        ([(1, "tmux -C attach")], False),
        ([(1, "sh"), (2, EDITOR), (2, "sleep 180"), (3, "clangd")], False),
        ([(1, "sh"), (2, EDITOR), (3, "bash", "terminal")], False),
        ([(1, "sh"), (2, EDITOR), (3, "bash", "terminal"), (4, "sleep 600", "terminal")], True),
    ],
)
def test_idle_shells_and_editor_servers_are_not_treated_as_user_activity(session, busy):
    processes = {1: SSHD}
    for pid, (parent, command, *terminal) in enumerate(session, 2):
        name = command.split()[0].rpartition("/")[2]
        processes[pid] = PROGRAM._replace(
            name=name, parent=parent, command=command.replace(" ", "\0"), terminal=bool(terminal)
        )
    assert bool(monitor.find_busy_process(processes, processes, 10)) == busy


@pytest.mark.parametrize(("state", "delay"), [("inactive", 600), ("activating", monitor.BACKUP_SECONDS)])
def test_idle_pause_waits_for_one_backup_but_not_forever(tmp_path, monkeypatch, state, delay):
    node, verbs = Node(tmp_path / "node"), []
    monkeypatch.setattr(monitor, "BACKUP_UNIT", tmp_path)
    result = SimpleNamespace(stdout=f"{state}\n")
    monkeypatch.setattr(monitor, "run_command", lambda _program, verb, *_: verbs.append(verb) or result)
    node.sample(100, "jobs")
    assert next(now for now in range(160, 9000, 600) if node.sample(now)) == 160 + delay
    assert verbs.count("start") == 1


@pytest.mark.parametrize("during", ["sample", "sleep"])
@pytest.mark.parametrize(
    ("seconds", "awake", "is_idle"), [(300, 300, True), (300, 10, False), (7200, 7200, False)]
)
def test_time_in_which_the_host_slept_is_not_idle(monkeypatch, tmp_path, during, seconds, awake, is_idle):
    config = {"idle": 120, "coordinator": None, "probes": [], "job_processes": []}
    clock, node, events = SimpleNamespace(wall=0, awake=0), Monitor(config, 0, tmp_path, tmp_path), []

    def note(event):
        events.append(event)
        if event == during and events.count(event) == 1:
            clock.wall, clock.awake = seconds, awake
        if events.count("sleep") == 3:
            raise KeyboardInterrupt
        return ""

    fake = SimpleNamespace(time=lambda: clock.wall, monotonic=lambda: clock.awake, ctime=str)
    fake.sleep = lambda _: note("sleep")
    (tmp_path / "monitor.json").write_text(json.dumps(config))
    monkeypatch.setattr(Monitor, "listen", lambda _: None)
    monkeypatch.setattr(monitor.Sampler, "find_activity", lambda *_: note("sample"))
    replacements = {"time": fake, "Monitor": lambda *_: node, "STATE": tmp_path, "RUN": tmp_path}
    for name, value in (replacements | {"SshSessions": lambda *_, **__: None}).items():
        monkeypatch.setattr(monitor, name, value)
    with pytest.raises(KeyboardInterrupt):
        monitor.main()
    assert (node.verdict is not None) == is_idle
