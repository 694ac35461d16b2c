"""The backup before a stop or pause, on an in-memory cloud with a clock."""

import json
import warnings

import pytest
from tests.simulation.backups import HOUR, OUTAGE, UNREADABLE, Servers
from tests.simulation.data import ACCIDENT
from tests.simulation.runs import Runs, Script
from tests.simulation.shortcuts import apply_shortcuts
from tests.simulation.site import RUNNING, STOPPED, TERMINATED, Site
from tests.simulation.world import create_world

import elasticluster
from elasticluster.exceptions import BackupError


class Lab:
    def __init__(self, world):
        self.world, self.site = world, Site(world, world._patch)
        self.runs = Runs(self.site, world._patch)
        self.servers = Servers(world)
        self.servers.configure()
        self.bucket, self.run, self.ok = self.servers.bucket, world.run, world.ok

    @property
    def frontend(self):
        return self.world.records()["a"].node("frontend001").instance_id

    def count_backups(self):
        return sum(snapshot.is_complete for snapshot in self.bucket.snapshots.values())

    def load(self):
        return self.world.creator().load_cluster("a")

    def assert_kept(self, result):
        assert (result.code, "stop a --no-backup" in result.output) == (1, True), result.output
        assert self.site.cloud.machines[self.frontend].state is STOPPED
        assert not self.site.list_running("a")


@pytest.fixture
def new(tmp_path):
    with create_world("fake", tmp_path) as world:
        apply_shortcuts(world._patch)
        yield Lab(world)


@pytest.fixture
def lab(new):
    new.ok("start a")
    return new


@pytest.mark.parametrize(
    ("commands", "backups"),
    [
        (["stop a --yes"], 1),
        (["stop a --yes --force"], 1),
        (["stop a --yes --no-backup"], 0),
        (["pause a --yes", "pause a --yes", "stop a --yes"], 1),
        (["remove-node a frontend001 --yes --discard-data", "stop a --yes --no-backup"], 1),
    ],
)
def test_files_are_backed_up_once_before_they_are_deleted(lab, commands, backups):
    for command in commands:
        lab.ok(command)
        lab.site.pass_time(HOUR)
    assert (lab.count_backups(), lab.world.records()) == (backups, {})


def test_python_calls_back_up_first(lab):
    cluster = lab.load()
    cluster.pause()
    assert lab.count_backups() == 1
    cluster.resume()
    cluster.get_node_by_name("frontend001").stop()
    assert lab.count_backups() == 2
    cluster.stop()
    with elasticluster.start("a"):
        pass
    assert (lab.count_backups(), lab.world.records()) == (3, {})


@pytest.mark.parametrize(("fault", "way_out"), [(OUTAGE, "--no-backup"), (UNREADABLE, "--force")])
def test_stop_pauses_the_cluster_if_its_backup_fails(lab, fault, way_out):
    lab.bucket.fault = fault
    lab.assert_kept(lab.run("stop a --yes"))
    assert "The last backup of cluster 'a' has failed" in lab.run("status a").output
    for options in ("--yes", "--dry-run", "--yes --force --backup"):
        lab.assert_kept(lab.run(f"stop a {options}"))
    lab.ok(f"stop a --yes {way_out}")
    assert not lab.world.records()


def test_cluster_is_stopped_once_the_bucket_is_back(lab):
    lab.bucket.fault = OUTAGE
    with pytest.raises(BackupError, match="bucket is unavailable"):
        lab.load().stop()
    lab.bucket.fault = None
    lab.ok(lab.run("stop a --yes").find_command("resume"))
    lab.ok("stop a --yes")
    assert lab.count_backups() == 1


def test_force_gets_through_although_the_frontend_does_not_answer(lab):
    lab.site.frontends.unreachable.add(lab.frontend)
    assert "final backup has failed" in lab.ok("stop a --yes --force")
    assert not lab.world.records()


def test_pause_goes_on_if_its_backup_fails_and_says_so(lab):
    lab.bucket.fault = OUTAGE
    result = lab.run("pause a --yes")
    assert (result.code, "is paused, but the backup" in result.output) == (1, True)
    lab.assert_kept(lab.run("stop a --yes"))


def test_status_shows_the_backup_of_a_paused_cluster(lab):
    lab.ok("pause a --yes")
    status = json.JSONDecoder().raw_decode(lab.run("status a --json").output)[0]
    assert (status["backup"]["backup"], status["backup"]["unknown"]) == (*lab.bucket.snapshots, "")


def reach_a_limit(lab):
    lab.ok("resume a --lifetime 1h")
    lab.site.pass_time(2 * HOUR)


def pause_without_backup(lab):
    lab.ok("resume a")
    lab.ok("pause a --yes --no-backup")


def use_the_clouds_console(lab):
    lab.site.set_state(lab.frontend, RUNNING, {ACCIDENT})
    lab.site.pass_time(60)
    lab.site.lose(lab.frontend, STOPPED)


def pause_during_a_job(lab):
    lab.ok("resume a")
    lab.world.nodes.jobs.update(lab.site.list_running("a", "compute"))
    lab.ok("pause a --yes")


def pause_while_files_keep_changing(lab):
    lab.ok("resume a")
    lab.bucket.late_writes = 2
    lab.ok("pause a --yes")


@pytest.mark.parametrize(
    "change",
    [
        reach_a_limit,
        pause_without_backup,
        use_the_clouds_console,
        pause_during_a_job,
        pause_while_files_keep_changing,
    ],
)
def test_paused_cluster_that_may_have_later_changes_is_kept(lab, change):
    lab.ok("pause a --yes")
    lab.site.pass_time(HOUR)
    change(lab)
    lab.assert_kept(lab.run("stop a --yes"))


def test_workers_are_paused_if_only_the_frontend_is_off(lab):
    lab.site.lose(lab.frontend, STOPPED)
    lab.assert_kept(lab.run("stop a --yes"))


def test_file_that_changes_during_the_final_backup_gets_into_a_second_one(lab):
    lab.bucket.late_writes, frontend = 1, lab.frontend
    lab.ok("stop a --yes")
    assert (lab.count_backups(), lab.bucket.saved) == (2, {frontend})


def test_job_that_keeps_writing_is_suspended_for_the_final_backup(lab):
    lab.bucket.writers, frontend = {*lab.site.list_running("a", "compute")}, lab.frontend
    lab.ok("stop a --yes")
    assert (lab.bucket.saved, lab.bucket.suspended, lab.world.records()) == ({frontend}, set(), {})


@pytest.mark.parametrize("way_out", [["resume a", "stop a --yes"], ["stop a --yes --no-backup"]])
def test_stop_pauses_the_cluster_if_a_file_changes_although_users_are_suspended(lab, way_out):
    lab.bucket.late_writes = 4
    for _ in range(2):
        lab.assert_kept(result := lab.run("stop a --yes"))
        assert "/home/ada/notes" in result.output
    assert "has failed" not in lab.run("status a").output
    for command in way_out:
        lab.ok(command)
    assert not lab.world.records()


def test_force_names_a_file_that_keeps_changing(lab):
    lab.bucket.late_writes = 4
    assert "/home/ada/notes" in lab.ok("stop a --yes --force")
    assert (lab.count_backups(), lab.world.records()) == (2, {})


def test_with_block_pauses_its_cluster_if_a_file_keeps_changing(new):
    new.ok("list")
    new.bucket.late_writes = 4
    with pytest.raises(BackupError, match="/home/ada/notes"), elasticluster.start("a"):
        pass
    new.assert_kept(new.run("stop a --yes"))


def test_cluster_with_its_record_on_the_frontend_is_stopped_after_a_pause(new):
    new.world.config["cluster/a"] |= {"compute_nodes_max": 3, "autoscaler": "managed"}
    new.ok("start a")
    new.bucket.fault = OUTAGE
    new.assert_kept(new.run("stop a --yes"))
    new.bucket.fault = None
    for command in ("resume a", "pause a --yes", "stop a --yes"):
        new.ok(command)
    assert new.count_backups() == 1


@pytest.mark.parametrize("is_paused", [False, True])
def test_cluster_whose_start_has_failed_is_stopped_without_a_backup(new, is_paused):
    new.world.nodes.setup_fails, new.bucket.fault = True, OUTAGE
    assert new.run("start a").code
    if is_paused:
        new.run("pause a --yes")
    new.ok("stop a --yes")
    assert not new.world.records()


def test_cluster_whose_frontend_is_gone_is_stopped(lab):
    lab.site.lose(lab.frontend, TERMINATED)
    assert "no longer exists" in lab.ok("stop a --yes")
    assert not lab.world.records()


def test_with_block_pauses_its_cluster_if_the_backup_fails(new):
    new.ok("list")  # writes the configuration
    new.bucket.fault = OUTAGE
    with pytest.raises(BackupError, match="was paused instead"), elasticluster.start("a"):
        pass
    new.assert_kept(new.run("stop a --yes"))


@pytest.mark.parametrize("fault", [None, OUTAGE])
def test_protective_pause_backs_up_first(new, fault):
    new.ok("list")
    new.bucket.fault = fault
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        with elasticluster.start("a") as cluster:
            cluster._handle.block.note_missed_results()
    text = " ".join(str(item.message) for item in caught)
    assert ("Could not pause" in text, "bucket is unavailable" in text) == (False, bool(fault))
    assert (new.count_backups(), new.site.list_running("a")) == (int(not fault), [])


def test_temporary_cluster_of_a_run_makes_no_final_backup(new, tmp_path):
    (script := tmp_path / "job.sh").write_text("./simulate >result\n")
    new.runs.script = Script(results=tmp_path / "results")
    new.ok(f"run a {script} --results {tmp_path / 'results'}")
    assert (new.bucket.snapshots, new.world.records()) == ({}, {})
