"""The ledger of held jobs, and each scheduler's side of it."""

import io
import json
import os
import sys
import time
from pathlib import Path

import pytest
from tests.support.playbooks.fake_slurm import FakeSlurm, running
from tests.support.playbooks.programs import install, told

from elasticluster.playbooks.roles.elasticluster_holds.files import ledger
from elasticluster.playbooks.roles.elasticluster_holds.files.ledger import ADMIN, USER, Job
from elasticluster.playbooks.roles.elasticluster_spot.files import watch
from elasticluster.playbooks.roles.gridengine.files import holds as gridengine
from elasticluster.playbooks.roles.slurm.files import holds as slurm


class Queue:
    """A scheduler whose jobs all run on one node."""

    def __init__(self, *ids):
        self.jobs = {key: Job(key, 1, ["compute001"]) for key in ids}
        self.alive, self.has_notice, self.has_failed, self.accepts_holds = set(ids), False, False, True
        self.scheduler = ledger.Scheduler(
            name="toy",
            unit="toy.service",
            list_jobs=lambda: [*self.jobs.values()],
            hold=lambda ids: self.accepts_holds and self.change(*ids, hold=ADMIN),
            release=lambda ids: self.change(*ids, hold=""),
            find_alive=lambda jobs: [job.id for job in jobs if job.id in self.alive],
            find_reclaimed=lambda jobs: [job.id for job in jobs if self.has_notice],
            find_lost=lambda jobs: [job.id for job in jobs if self.has_failed],
        )
        self.update()

    def change(self, *ids, **fields):
        self.jobs |= {key: self.jobs[key]._replace(**fields) for key in ids}

    def update(self):
        ledger.update(self.scheduler)

    def reboot(self):
        (ledger.RUN / "toy.recovered").unlink()
        self.alive.clear()

    def restart(self, job, *, has_notice=False, has_failed=True):
        self.has_notice = has_notice
        self.update()
        self.has_notice, self.has_failed = False, has_failed
        self.change(job, started=self.jobs[job].started + 1)
        self.update()

    @property
    def held(self):
        return {job["id"]: job["cause"] for job in ledger.list_held(self.scheduler)}


@pytest.fixture(autouse=True)
def node(tmp_path, monkeypatch):
    monkeypatch.setattr(ledger, "STATE", tmp_path / "state")
    monkeypatch.setattr(ledger, "RUN", tmp_path / "run")
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    monkeypatch.chdir(tmp_path)
    return tmp_path


@pytest.fixture
def release(monkeypatch, capsys):
    def call(queue, ids):
        monkeypatch.setattr(sys, "stdin", io.StringIO(ids))
        ledger.release(queue.scheduler)
        return [job["id"] for job in json.loads(capsys.readouterr().out)["jobs"]]

    return call


@pytest.mark.parametrize("is_orderly", [True, False])
def test_shutdown_holds_the_running_jobs_that_do_not_survive(is_orderly):
    queue = Queue("1", "2", "3")
    if is_orderly:
        ledger.interrupt(queue.scheduler)
    queue.reboot()
    queue.change("1", started=0)
    queue.alive.add("3")
    queue.update()
    assert queue.held == {"1": "interrupted", "2": "interrupted"}
    assert [job.hold for job in queue.jobs.values()] == [ADMIN, ADMIN, ""]


def test_holds_of_users_and_administrators_are_never_released(release):
    queue = Queue("1", "2", "3", "4")
    queue.change("1", hold=USER)
    queue.change("2", hold=ADMIN)
    queue.reboot()
    queue.update()
    for hold in ("", ADMIN):  # somebody releases our hold, and places another
        queue.change("3", hold=hold)
        queue.update()
    assert release(queue, "1 2 3 4") == ["4"]
    assert [job.hold for job in queue.jobs.values()] == [USER, ADMIN, ADMIN, ""]


def test_holds_and_releases_are_repeated_if_a_restart_of_the_controller_undoes_them(release):
    queue = Queue("1", "2")
    queue.reboot()
    queue.change("1", "2", started=0)
    assert release(queue, "2") == ["2"]
    queue.scheduler = queue.scheduler._replace(identify_process=lambda: "another")
    queue.change("1", hold="")
    queue.change("2", hold=ADMIN)
    queue.update()
    assert [job.hold for job in queue.jobs.values()] == [ADMIN, ""]


def test_rejected_hold_is_placed_later():
    queue = Queue("1")
    queue.reboot()
    queue.accepts_holds = False
    queue.update()
    assert not queue.held
    queue.accepts_holds = True
    queue.update()
    assert queue.held == {"1": "interrupted"}


@pytest.mark.parametrize("is_resuming", [True, False])
def test_cluster_without_a_ledger_holds_requeued_jobs_only_when_it_resumes(is_resuming):
    queue = Queue("1")
    queue.reboot()
    queue.change("1", started=0)
    (ledger.STATE / "toy.json").unlink()
    with ledger.open_ledger(queue.scheduler, is_resuming=is_resuming):
        pass
    assert bool(queue.held) == is_resuming


def test_job_is_held_after_its_third_lost_worker_and_after_each_further_one(release):
    queue = Queue("1")
    for _ in range(3):
        assert not queue.held
        queue.restart("1")
    assert queue.held == {"1": "lost_workers"}
    assert release(queue, "1") == ["1"]
    queue.restart("1")
    assert queue.held == {"1": "lost_workers"}


@pytest.mark.parametrize("cause", [{"has_notice": True}, {"has_failed": False}])
def test_spot_notices_and_requeuing_on_a_working_node_are_not_losses(cause):
    queue = Queue("1")
    for _ in range(5):
        queue.restart("1", **cause)
    assert not queue.held


def test_loss_counts_although_the_node_is_back_and_its_failure_forgotten_when_the_job_is_requeued():
    queue = Queue("1")
    queue.scheduler = queue.scheduler._replace(forgets_failures=True)
    queue.alive.clear()
    for has_failed in (True, False, True, False, True):
        assert not queue.held
        queue.has_failed = has_failed
        queue.restart("1", has_failed=False)
    assert queue.held == {"1": "lost_workers"}


def test_job_that_survives_while_its_node_is_listed_as_down_has_lost_nothing():
    queue = Queue("1[]")
    queue.scheduler = queue.scheduler._replace(forgets_failures=True)
    for _ in range(5):
        queue.has_failed = True
        queue.update()
        queue.has_failed = False
        queue.restart("1[]", has_failed=False)  # so it seems when an array's oldest task ends
    assert not queue.held


def test_survivor_of_an_interruption_has_lost_nothing_although_its_worker_answered_late():
    queue, answers = Queue("1"), iter([[], ["1"]])
    queue.scheduler = queue.scheduler._replace(forgets_failures=True, find_alive=lambda _: next(answers))
    ledger.interrupt(queue.scheduler)
    queue.has_failed = True
    queue.update()
    queue.has_failed = False
    queue.change("1", started=2)
    queue.update()
    assert ledger.Ledger(queue.scheduler).losses == {}


def test_pauses_are_not_losses(release):
    queue = Queue("1")
    for _ in range(5):
        queue.reboot()
        assert release(queue, "1") == ["1"]
        queue.restart("1")
    assert not queue.held


def test_pause_stops_the_controller_last_and_arranges_for_its_return(node):
    queue = Queue("1")
    for name in ("systemctl", "systemd-run"):
        install(node, name, 'echo "$*" >>done')
    ledger.pause(queue.scheduler)
    timer, *stops = told(node)
    assert timer.endswith("start --no-block toy.service elasticluster-holds-toy.service")
    assert stops == ["stop elasticluster-holds-toy.service", "stop toy.service"]
    assert queue.jobs["1"].hold == ADMIN


def test_slurm_lists_only_jobs_that_can_restart(node):
    waiting = {"State": "PENDING", "RestartCnt": 1, "PriorityLong": 0}
    FakeSlurm(node).set_jobs(
        running("1", "compute001", StartTime=5),
        running("2", "compute001", Requeue=0),
        running("3", "compute001", BatchFlag=0),
        running("4", "", State="PENDING"),
        running("5", "", **waiting, Reason="JobHeldAdmin"),
        running("6", "", **waiting, Reason="JobHeldUser"),
    )
    assert slurm.list_jobs() == [Job("1", 5, ["compute001"]), Job("5", hold=ADMIN), Job("6", hold=USER)]


def test_slurm_does_not_hold_recurring_jobs(node):
    FakeSlurm(node)
    (node / "details").write_text("JobId=1 JobName=a\nJobId=2 JobName=b CronJob=Yes CrontabSpec=@daily\n")
    slurm.hold(["1", "2"])
    assert told(node) == ["hold 1"]


@pytest.mark.parametrize(
    ("state", "reason", "started", "expected"),
    [
        ("IDLE", "", "1", False),
        ("IDLE+POWERED_DOWN", "", "1", False),
        ("DOWN+DRAIN", "elasticluster-leaving [root@1]", "1", False),
        ("IDLE", "", "9", True),
        ("DOWN+NOT_RESPONDING", "Not responding [slurm@1]", "1", True),
        ("FUTURE+DRAIN", "elasticluster-lost [root@1]", "None", True),
    ],
)
def test_slurm_tells_failed_nodes_from_others(state, reason, started, expected):
    assert slurm.has_failed({"State": state, "Reason": reason, "SlurmdStartTime": started}, 5) == expected


def test_gridengine_excuses_only_a_notice_during_the_lost_attempt(node, monkeypatch):
    install(node, "qping", "exit 1")
    monkeypatch.setenv("HOME", str(node))
    install(node, "qstat", "echo 'context:   mine=1,elasticluster_spot.compute001=50'")
    jobs = [Job("1.1", 40, ["compute001"]), Job("1.2", 60, ["compute001"]), Job("1.3", 40, ["compute002"])]
    assert gridengine.find_lost(jobs) == ["1.2", "1.3"]


def test_spot_watcher_notes_its_notice_once_in_each_gridengine_job(node):
    install(node, "systemctl", "")
    install(node, "qstat", "echo job-ID prior; echo ------; echo '  7 0.5 a'; echo '  7 0.5 a'")
    install(node, "qalter", 'echo "$*" >>done')
    warned = set()
    for _ in range(2):
        watch.drain_gridengine("compute001", warned)
    (call,) = told(node)
    assert (gridengine.NOTICE_RE.search(call)[1], call.split()[-1]) == ("compute001", "7")


def test_gridengine_job_is_dead_if_its_daemon_has_just_restarted(node):
    install(node, "qping", 'echo "run time [s]:     ${2#compute}"')
    jobs = [Job(name, int(time.time()) - 60, [name]) for name in ("compute10", "compute100")]
    assert gridengine.find_alive(jobs) == ["compute100"]


def test_openpbs_lists_an_array_as_one_job(node):
    from elasticluster.playbooks.roles.pbspro.files import holds as openpbs  # it changes PATH

    started = f"stime = {time.ctime(86400)}"
    jobs = {
        "1.front": ["job_state = R", started, "exec_host = compute001/0+compute002/0*2", "Hold_Types = o"],
        "2[].front": ["job_state = B", started, "Hold_Types = u"],
        "2[1].front": ["job_state = R", started, "exec_host = compute003/0"],
        "3.front": ["job_state = Q"],
        "4.front": ["Rerunable = False", "job_state = R", started],
        "5.front": ["job_state = Q", "run_count = 1"],
    }
    lines = ("\n    ".join([f"Job Id: {key}", *fields, "Rerunable = True"]) for key, fields in jobs.items())
    (node / "listing").write_text("\n\n".join(lines))
    install(node, "qstat", "cat listing")
    assert openpbs.list_jobs() == [
        Job("1.front", 86400, ["compute001", "compute002"], ADMIN),
        Job("2[].front", 86400, ["compute003"], USER),
        Job("5.front"),
    ]


@pytest.mark.parametrize(
    ("address", "has_moved"), [("(192.0.2.7)", True), ("(127.0.0.1)", False), ("", False)]
)
def test_slurm_is_asked_on_the_loopback_address_only_if_its_own_has_changed(
    address, has_moved, tmp_path, monkeypatch
):
    conf, text = tmp_path / "slurm.conf", "ClusterName=lab\nSlurmctldHost=frontend001{}\nInclude nodes.conf\n"
    conf.write_text(text.format(address))
    monkeypatch.setenv("SLURM_CONF", str(conf))
    with slurm.reach_moved_controller(conf):
        used = Path(os.environ["SLURM_CONF"])
        assert (used.parent, used != conf) == (tmp_path, has_moved)
        assert used.read_text() == text.format("(127.0.0.1)" if has_moved else address)
    assert {path.name: path.read_text() for path in tmp_path.iterdir()} == {conf.name: text.format(address)}


def test_recovery_needs_no_slurm_configuration(tmp_path):
    with slurm.reach_moved_controller(tmp_path / "slurm.conf"):
        assert not [*tmp_path.iterdir()]
