"""No cleanup that ElastiCluster starts itself loses data or jobs: `run`, ``with`` and removing nodes."""

# ruff: noqa: PT031 - the warnings come from the end of a block

import contextlib
import json
import time
from dataclasses import replace
from pathlib import Path
from unittest.mock import Mock

import pytest
from tests.simulation.frontends import Managed
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import KILLED, Killed, create_world
from tests.support.fakes import FakeNetwork
from tests.support.flushes import PENDING, add_bucket
from tests.support.local_runner import locate_local_agent

import elasticluster
from elasticluster import ClusterKeptWarning
from elasticluster.cluster import Autoscaler
from elasticluster.cluster._access import transfers
from elasticluster.cluster._cleanup.losses import Jobs, find_losses, keep
from elasticluster.cluster._core.handle import Handle, IfChanged, Wait
from elasticluster.cluster._jobs.remote import Remote
from elasticluster.cluster._run import state as run_state
from elasticluster.cluster._run.cleanup import Cleanup
from elasticluster.cluster._run.follow import Follower
from elasticluster.engine.interfaces.limits import PowerOffEffect
from elasticluster.engine.interfaces.storage import LocalDisks
from elasticluster.engine.wait import SystemClock
from elasticluster.exceptions import ClusterError, InstanceError, InstanceNotFoundError, ReadinessError
from elasticluster.model import Failure, InstanceState, Layer, NodeState
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.ssh.probe import SshProber

pytestmark = [pytest.mark.integration, pytest.mark.requires("linux")]

SCHEDULER = """
import json, os, subprocess, sys
settings = json.load(open(os.path.expanduser("~/scheduler.json")))
if sys.argv[1] in settings.get("broken", ()):
    sys.exit("the controller is down")
if sys.argv[1] == "submit":
    subprocess.run(sys.argv[2], capture_output=True)
jobs = settings.get("jobs", [])
fields = {"directives": [], "id": 1, "state": "finished", "directories": [], "jobs": jobs, **settings}
print(json.dumps({**fields, "verbs": ["jobs"] if jobs else []}))
"""
IN_SCRATCH = {"id": "2", "state": "finished", "parents": ["1"], "directory": "/scratch/x"}
REFUSED, RESET = f"failed {PENDING}", ReadinessError("connection reset")
RUNNING, PAUSED, DESTROYED = {InstanceState.RUNNING}, {InstanceState.STOPPED}, set()


@pytest.fixture
def world(tmp_path, monkeypatch):
    """A cloud whose nodes cost 1 per hour, and whose master is this computer."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("HOME", str(tmp_path))
    Path("job.py").write_text(SCHEDULER)
    Path("job.sh").write_text("echo data >result; exit 7\n")
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["hourly_cost"] = 1
        world._patch.setattr(Remote, "_locate", locate_local_agent())
        script = ("frontend001", tmp_path / "job.py")
        world._patch.setattr(AnsibleSetupProvider, "find_job_script", lambda *_: script)
        set_scheduler(world)
        yield world


@pytest.fixture
def uploads(world):
    answers = add_bucket(world)
    world.creator()
    return answers


@pytest.fixture
def scratch(world):
    """Give the nodes scratch space that a pause erases, and return the names of those with files in it."""
    world._patch.setattr(MemoryProvider, "local_disks", LocalDisks(models=("Fast",)), raising=False)
    world._patch.setattr(MemoryProvider, "explain_missing_disks", lambda *_: "", raising=False)
    world.config["cluster/a"]["scratch"] = "/scratch"
    world.creator()
    holders, output = {"compute001"}, SshProber.output

    def answer(target, command, seconds):
        words = command.argv
        if "/scratch" not in words:
            return output(target, command, seconds)
        paths = words[words.index("/scratch") + 1 :]
        found = [path for path in paths if path.startswith("/scratch") or path == "link"]
        return json.dumps({"paths": found if target.name in holders else []})

    world._patch.setattr(SshProber, "output", staticmethod(answer))
    return holders


def set_scheduler(world, **settings):
    world.creator()  # sets the home directory
    Path.home().joinpath("scheduler.json").write_text(json.dumps(settings))


def list_states(world):
    return {instance.state for instance in world.provider().list_instances()}


def get_record(world):
    (record,) = world.records().values()
    return record


def list_workers(world):
    return [node.name for node in get_record(world).of_kind("compute")]


def squeeze(text):
    return " ".join(str(text).split())


def fail_download(world, cluster, source):
    world._patch.setattr(transfers, "copy_files", Mock(side_effect=ClusterError("no space left")))
    with pytest.raises(ClusterError):
        cluster.download(source)


def fail_fetch(world):
    world._patch.setattr(run_state, "fetch_results", Mock(side_effect=ClusterError("no space left")))


def make_unreachable(world, name):
    network = FakeNetwork(deaf={name: Failure(layer=Layer.TIMED_OUT, message="no answer")})
    world._patch.setattr(SshProber, "probe", staticmethod(network.probe))


# run


@pytest.mark.parametrize(
    ("option", "code", "states"), [("", 255, PAUSED), ("--allow-failed-jobs", 0, DESTROYED)]
)
def test_failed_follow_on_job_fails_the_run(world, option, code, states):
    Path("job.sh").write_text("true\n")
    set_scheduler(world, jobs=[{**IN_SCRATCH, "directory": "/home/ubuntu", "error": "exit code 3"}])
    assert (world.run(f"run a job.sh {option}").code, list_states(world)) == (code, states)


def test_script_for_another_scheduler_is_not_submitted_to_a_role_that_declares_no_directives(world):
    Path("job.sh").write_text("#SBATCH --array=1-100\ntouch ~/submitted\n")
    result = world.run("run a job.sh")
    assert (result.code, "#SBATCH" in result.output, list_states(world)) == (255, True, DESTROYED)
    assert not Path.home().joinpath("submitted").exists()


@pytest.mark.parametrize("answer", [REFUSED, RESET], ids=["refused", "unknown"])
@pytest.mark.full
def test_run_keeps_its_cluster_until_the_uploads_have_finished(world, uploads, answer):
    uploads["compute001"] = [answer]
    result = world.run("run a job.sh --results out")
    assert (result.code, list_states(world)) == (255, PAUSED), result.output
    assert ("2.00 per hour" in squeeze(result.output), "are lost" in result.output) == (True, False)
    attach = result.find_command("run --attach")
    assert (world.run(attach).code, list_states(world)) == (255, PAUSED)
    uploads.clear()
    assert (world.run(attach).code, list_states(world)) == (7, DESTROYED)
    assert Path("out/result").read_text() == "data\n"


def test_run_does_not_power_off_a_node_that_would_lose_its_uploads(world, uploads):
    effects = {"compute": PowerOffEffect(loss="Spot Instances are terminated"), "frontend": PowerOffEffect()}
    world._patch.setattr(MemoryProvider, "describe_power_off", lambda _, spec: effects[spec.kind])
    uploads["compute001"] = [REFUSED]
    assert (world.run("run a job.sh").code, list_states(world)) == (255, RUNNING)
    assert get_record(world).limits.default_idle


@pytest.mark.parametrize("limit", ["", "30m"], ids=["default limit", "own limit"])
@pytest.mark.full
def test_results_in_scratch_space_keep_the_cluster_running_and_postpone_only_the_default_limit(
    world, scratch, limit
):
    world.config["cluster/a"]["pause_when_idle"] = limit
    set_scheduler(world, jobs=[IN_SCRATCH])
    result = world.run("run a job.sh")
    assert (result.code, list_states(world)) == (7, RUNNING), result.output
    record, output = get_record(world), squeeze(result.output)
    assert (record.limits.pause_when_idle, "until that data is gone" in output) == (1800, not limit)
    assert ("2.00 per hour" in output, "still apply" in output) == (True, bool(limit))
    assert "/scratch/x" in world.ok(f"{result.find_command('stop')} --yes")


@pytest.mark.full
def test_kept_run_keeps_the_default_idle_limit_despite_results_in_scratch_space(world, scratch):
    set_scheduler(world, jobs=[IN_SCRATCH])
    assert world.run("run a job.sh --keep").code == 7
    world.ok(f"resume {get_record(world).name}")
    limits = get_record(world).limits
    assert (limits.pause_when_idle, limits.default_idle) == (1800, True)


@pytest.mark.full
def test_run_pauses_its_cluster_if_the_unfetched_files_are_not_in_scratch_space(world, scratch):
    set_scheduler(world, jobs=[{**IN_SCRATCH, "directory": "/data"}])
    assert (world.run("run a job.sh").code, list_states(world)) == (7, PAUSED)
    assert get_record(world).limits.pause_when_idle == 1800


def test_run_does_not_pause_after_a_failed_fetch_if_the_jobs_are_unknown(world):
    fail_fetch(world)
    set_scheduler(world, broken=["list"])
    result = world.run("run a job.sh")
    assert (result.code, list_states(world)) == (255, RUNNING)
    assert "the controller is down" in squeeze(result.output)


@pytest.mark.full
def test_run_keeps_its_cluster_for_the_jobs_of_another_system(world):
    world._patch.setattr(AnsibleSetupProvider, "busy", lambda *_: {"compute001": "job app-1"})
    result = world.run("run a job.sh")
    assert (result.code, list_states(world), "job app-1" in result.output) == (7, RUNNING, True)


@pytest.mark.full
def test_run_on_an_existing_cluster_warns_about_refused_uploads(world, uploads):
    cluster = elasticluster.start("a")
    uploads |= {"compute001": [REFUSED], "frontend001": ["failed 'x' not uploaded: still open for writing"]}
    (warning,) = cluster.run("job.sh").warnings
    assert (PENDING in warning, list_states(world)) == (True, RUNNING)


@pytest.mark.full
def test_run_stops_waiting_for_a_job_whose_only_worker_is_gone(world):
    def lose_worker(_follower, _stack):
        for node in get_record(world).of_kind("compute"):
            world.nodes.jobs.add(node.instance_id)
            MemoryProvider.service.machines.pop(node.instance_id, None)
        SystemClock().sleep(60)

    set_scheduler(world, state="running")
    world._patch.setattr(Follower, "_scale", lose_worker)
    result = world.run("run a job.sh")
    assert (result.code, list_states(world), "compute001" in result.output) == (255, PAUSED, True)
    set_scheduler(world)
    assert world.run(result.find_command("run --attach")).code == 7


# with


@pytest.mark.parametrize("error", [None, ZeroDivisionError])
def test_with_block_keeps_a_cluster_whose_uploads_were_refused(world, uploads, error):
    with (
        pytest.warns(ClusterKeptWarning, match=f"(?s){PENDING}.*2.00 per hour.*elasticluster stop a"),
        pytest.raises(error) if error else contextlib.nullcontext(),
        elasticluster.start("a"),
    ):
        uploads["compute001"] = [REFUSED]
        if error:
            raise error
    assert list_states(world) == PAUSED


@pytest.mark.parametrize(
    ("path", "states"), [("/scratch/out", RUNNING), ("link", RUNNING), ("/home/out", PAUSED)]
)
def test_with_block_does_not_pause_after_a_failed_download_from_scratch_space(world, scratch, path, states):
    with pytest.warns(ClusterKeptWarning, match="erase"), elasticluster.start("a") as cluster:
        fail_download(world, cluster, path)
    assert list_states(world) == states


@pytest.mark.full
def test_with_block_does_not_pause_a_resumed_cluster_after_a_failed_download_from_scratch_space(
    world, scratch
):
    elasticluster.start("a").pause()
    with pytest.warns(ClusterKeptWarning, match="/scratch/out"), elasticluster.start("a") as cluster:
        fail_download(world, cluster, "/scratch/out")
    assert list_states(world) == RUNNING


@pytest.mark.parametrize(("user", "states"), [("admin", PAUSED), ("alice", RUNNING)])
@pytest.mark.full
def test_with_block_ends_only_the_login_users_jobs(world, user, states):
    with pytest.warns(ClusterKeptWarning, match="unfinished jobs"), elasticluster.start("a") as cluster:
        world.nodes.jobs.add(cluster.nodes["compute"][0].instance_id)
        world.nodes.schedulers["a"].usage = {"jobs": [{"id": "17", "user": user, "state": "running"}]}
    assert list_states(world) == states


# remove-node and resize


@pytest.mark.parametrize("then", [REFUSED, RESET], ids=["refused", "keeps failing"])
def test_failed_query_does_not_discard_a_nodes_uploads(world, uploads, then):
    world.ok("start a")
    uploads["compute001"] = [RESET, then]
    result = world.run("remove-node --yes a compute001")
    assert (result.code, list_workers(world), "1.00 per hour" in result.output) == (1, ["compute001"], True)
    with pytest.raises(ClusterError, match="compute001"):
        elasticluster.load("a").resize(compute=0)
    world.ok("remove-node --yes a compute001 --discard-data")
    assert not list_workers(world)


@pytest.mark.full
def test_failed_query_is_repeated(world, uploads):
    world.ok("start a")
    uploads["compute001"] = [RESET, ""]
    assert "WARNING" not in world.ok("remove-node --yes a compute001")


@pytest.mark.full
def test_unreachable_node_is_removed_only_with_force(world, uploads):
    world.ok("start a")
    uploads["compute001"] = [RESET]
    make_unreachable(world, "compute001")
    assert world.run("remove-node --yes a compute001").code == 1
    assert "connection reset" in squeeze(world.ok("remove-node --yes --force a compute001"))


@pytest.mark.full
def test_node_that_is_down_and_unreachable_is_removed_with_a_warning(world, uploads):
    world.ok("start a")
    uploads["compute001"] = [RESET]
    make_unreachable(world, "compute001")
    world.run("setup a")
    assert "connection reset" in squeeze(world.ok("remove-node --yes a compute001"))


def test_node_that_was_paused_with_pending_uploads_is_kept(world, uploads):
    world.config["cluster/a"]["compute_nodes"] = 2
    world.ok("start a")
    uploads["compute001"] = [REFUSED]
    world.ok("pause --yes a")
    world.ok("remove-node --yes a compute002")
    for option in ("--dry-run", "--yes"):
        result = world.run(f"remove-node {option} a compute001")
        assert (result.code, PENDING in squeeze(result.output)) == (1, True)
    assert all(PENDING in squeeze(world.ok(f"stop {option} a")) for option in ("--dry-run", "--yes"))


def set_all(world, state):
    for node in get_record(world).nodes:
        MemoryProvider.service.set_state(node.instance_id, state)


def kill_at(world, method, command):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(MemoryProvider, method, Mock(side_effect=Killed))
        assert world.run(command).code == KILLED


def assert_worker_is_kept(world):
    result = world.run("remove-node --yes a compute001")
    assert (result.code, "pending uploads" in squeeze(result.output)) == (1, True)


@pytest.mark.parametrize("command", ["pause", "stop"])
def test_shutdown_checks_a_node_that_a_killed_pause_left_running(world, uploads, command):
    world.ok("start a")
    kill_at(world, "pause_instances", "pause --yes a")
    uploads["compute001"] = [REFUSED]
    assert PENDING in squeeze(world.ok(f"{command} --yes a"))


@pytest.mark.usefixtures("uploads")
def test_pause_that_only_reached_the_mirror_leaves_no_doubt_about_flushed_nodes(world):
    managed = Managed(world)
    world.ok("start a")
    managed.frontends.broken.add(managed.frontend)
    assert all("uploads" not in world.ok(f"{command} --yes a") for command in ("pause", "stop"))


@pytest.mark.usefixtures("uploads")
def test_worker_that_the_mirror_did_not_know_when_it_was_paused_is_kept(world):
    managed, resume = Managed(world), MemoryProvider.resume_instances
    world.ok("start a")
    managed.grow(1)
    managed.frontends.broken.add(managed.frontend)
    world.ok("pause --yes a")
    managed.frontends.broken.clear()

    def resume_only_frontend(provider, ids):
        is_frontend = ids == [managed.frontend]
        return resume(provider, ids) if is_frontend else dict.fromkeys(ids, InstanceError("no capacity"))

    world._patch.setattr(MemoryProvider, "resume_instances", resume_only_frontend)
    world.run("resume a")
    assert_worker_is_kept(world)


@pytest.mark.parametrize("is_noticed", [False, True])
def test_node_that_stopped_unchecked_after_a_killed_pause_is_kept(world, uploads, is_noticed):
    world.config["cluster/a"]["compute_nodes"] = 2
    world.ok("start a")
    kill_at(world, "pause_instances", "pause --yes a")
    set_all(world, InstanceState.STOPPED)
    if is_noticed:
        world.ok("pause --yes a")
    assert_worker_is_kept(world)


@pytest.mark.usefixtures("uploads")
@pytest.mark.parametrize("limits", [{}, {"lifetime": "1h"}])
def test_failed_resume_does_not_forget_that_nodes_stopped_unchecked(world, limits):
    world.config["cluster/a"] |= {"compute_nodes": 2, **limits}
    world.ok("start a")
    world.advance(2 * 3600)
    set_all(world, InstanceState.STOPPED)
    error = InstanceError("no capacity")
    world._patch.setattr(MemoryProvider, "resume_instances", lambda _, ids: dict.fromkeys(ids, error))
    assert world.run("resume a").code
    assert_worker_is_kept(world)


def test_instance_that_is_deleted_while_it_is_resumed_is_reported_as_gone_and_then_replaced(world):
    world.config["cluster/a"]["hourly_cost"] = 1
    world.ok("start a")
    world.ok("pause --yes a")
    deleted = {node.instance_id for node in get_record(world).nodes}

    def find_them_deleted(_provider, ids):
        set_all(world, InstanceState.TERMINATED)
        return dict.fromkeys(ids, InstanceNotFoundError("not found"))

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(MemoryProvider, "resume_instances", find_them_deleted)
        assert "is gone" in world.run("resume a").output
    assert {node.state for node in get_record(world).nodes} == {NodeState.DOWN}
    assert not get_record(world).ledger.meters
    world.ok("start a")
    replacements = {node.instance_id for node in get_record(world).nodes}
    assert len(replacements - deleted - {None}) == len(deleted)


@pytest.mark.parametrize("state", [InstanceState.TERMINATED, InstanceState.STOPPED])
def test_removal_does_not_wait_for_a_job_on_a_dead_instance(world, state):
    world.config["cluster/a"]["compute_nodes"] = 2
    cluster = elasticluster.start("a")
    instance = cluster.nodes["compute"][0].instance_id
    world.nodes.jobs.add(instance)
    MemoryProvider.service.set_state(instance, state)
    assert cluster.at_work() == {}
    world.ok("remove-node --yes a compute001")
    assert instance in world.nodes.jobs  # the simulated drain ends the jobs that it waits for


# autoscaling


class Scaler:
    """An elastic cluster with one idle worker, which the next round tries to remove."""

    def __init__(self, world, maximum=4):
        world.config["cluster/a"] |= {"compute_nodes": 0, "compute_nodes_max": maximum}
        world.ok("start a")
        self.world, self.scheduler = world, world.nodes.schedulers["a"]
        self.autoscaler = Autoscaler(elasticluster.load("a"))
        self.scheduler.submit()
        self.run_rounds(2)
        self.scheduler.finish_jobs()
        self.run_rounds()
        world.advance(300)

    def run_rounds(self, count=1, seconds=15):
        for _ in range(count):
            self.world.advance(seconds)
            assert self.autoscaler.step()
            self.scheduler.dispatch()


@pytest.mark.parametrize("maximum", [1, 4])
def test_queued_job_gets_a_worker_although_another_cannot_be_removed(world, uploads, maximum):
    scaler = Scaler(world, maximum)
    uploads["compute001"] = [REFUSED]
    scaler.run_rounds(3)
    status = squeeze(world.ok("status a"))
    assert all(text in status for text in (PENDING, "1.00 per hour", "compute001 --discard-data")), status
    scaler.scheduler.submit()
    scaler.run_rounds(2)
    assert (scaler.scheduler.queue, len(list_workers(world))) == ([], min(maximum, 2))
    scaler.scheduler.finish_jobs()
    uploads.clear()
    scaler.run_rounds(3, 300)
    assert not list_workers(world)


@pytest.mark.full
def test_queued_job_gets_a_worker_although_the_cloud_fails_to_destroy_another(world):
    scaler = Scaler(world)
    world._patch.setattr(MemoryProvider, "_destroy", lambda _, ids: dict.fromkeys(ids, ClusterError("no")))
    scaler.run_rounds(2)
    scaler.scheduler.submit()
    scaler.run_rounds()
    assert not scaler.scheduler.queue


@pytest.mark.full
def test_autoscaler_finishes_a_removal_that_was_refused(world, uploads):
    scaler = Scaler(world, maximum=1)
    uploads["compute001"] = [REFUSED]
    assert world.run("remove-node --yes a compute001").code == 1
    scaler.scheduler.submit()
    scaler.run_rounds(2)
    assert "compute001" in scaler.autoscaler.plan().faults[0]
    uploads.clear()
    scaler.run_rounds(2)
    assert not scaler.scheduler.queue


@pytest.mark.parametrize(("with_frontend", "workers"), [(True, ["compute001"]), (False, [])])
def test_stopped_worker_is_kept_only_if_it_went_down_with_the_cluster(world, uploads, with_frontend, workers):
    scaler, machines = Scaler(world), MemoryProvider.service.machines
    frontend, worker = (node.instance_id for node in get_record(world).nodes)
    MemoryProvider.service.set_state(worker, InstanceState.STOPPED)
    if with_frontend:
        machines[frontend] = replace(machines[frontend], started_at=time.time() + 300)
    scaler.run_rounds(2)
    assert list_workers(world) == workers
    scaler.scheduler.unregister(workers)
    scaler.scheduler.submit()
    scaler.run_rounds()
    assert not scaler.scheduler.queue


def test_worker_whose_uploads_are_unknown_is_kept_until_it_is_unreachable(world, uploads):
    scaler = Scaler(world)
    uploads["compute001"] = [RESET]
    scaler.run_rounds(4, 300)
    assert list_workers(world) == ["compute001"]
    make_unreachable(world, "compute001")
    scaler.run_rounds(2, 200)
    assert list_workers(world) == ["compute001"]
    scaler.run_rounds(1, 200)
    assert not list_workers(world)


@pytest.mark.parametrize(("answer", "workers"), [(RESET, []), (REFUSED, ["compute001"])])
@pytest.mark.full
def test_worker_that_the_scheduler_cannot_use_is_removed_unless_it_reports_uploads(
    world, uploads, answer, workers
):
    scaler = Scaler(world)
    uploads["compute001"], scaler.scheduler.states["compute001"] = [answer], "down"
    scaler.run_rounds(4, 200)
    assert list_workers(world) == workers


@pytest.mark.full
def test_worker_is_kept_while_it_has_results_in_scratch_space(world, scratch):
    scaler = Scaler(world)
    set_scheduler(world, jobs=[IN_SCRATCH])
    world._patch.setattr(Autoscaler, "step", lambda _: True)
    assert world.run("run --on a job.sh").code == 7
    scaler.autoscaler.run_once()
    assert "/scratch/x" in scaler.autoscaler.run_once().problems[0]
    assert list_workers(world) == ["compute001"]
    scratch.clear()
    scaler.autoscaler.run_once()
    assert not list_workers(world)


def test_worker_with_files_in_scratch_space_is_kept_until_a_detached_run_has_finished(world, scratch):
    scaler = Scaler(world)
    world._patch.setattr(Autoscaler, "step", lambda _: True)
    attach = world.run("run --on a job.sh --detach").find_command("run --attach")
    with pytest.raises(ClusterError, match="compute001 was kept"):
        scaler.autoscaler.run_once()
    assert world.run(attach).code == 7  # no job ran there after all
    scaler.autoscaler.run_once()
    assert not list_workers(world)


def test_worker_with_results_in_scratch_space_is_kept_if_run_is_killed_during_its_cleanup(world, scratch):
    scaler = Scaler(world)
    set_scheduler(world, jobs=[IN_SCRATCH])
    world._patch.setattr(Autoscaler, "step", lambda _: True)
    world._patch.setattr(Cleanup, "finish", Mock(side_effect=Killed))
    assert world.run("run --on a job.sh").code == KILLED
    with pytest.raises(ClusterError, match="compute001 was kept"):
        scaler.autoscaler.run_once()


# after the check


@pytest.mark.full
def test_idle_limit_applies_again_if_a_job_left_nothing_in_scratch_space(world, scratch):
    scratch.clear()
    set_scheduler(world, jobs=[IN_SCRATCH])
    world._patch.setattr("elasticluster.cluster._cleanup.losses.resume_idle_detection", resume := Mock())
    assert world.run("run a job.sh --keep").code == 7
    assert (resume.call_count, get_record(world).limits.pause_when_idle) == (1, 1800)


@pytest.mark.full
def test_unreachable_worker_is_not_assumed_to_hold_a_download_from_the_home_directory(world, scratch):
    with pytest.warns(ClusterKeptWarning), elasticluster.start("a") as cluster:
        world._patch.setattr("elasticluster.engine.removal.unsaved.find_on_disks", Mock(side_effect=RESET))
        fail_download(world, cluster, "typo.csv")
    assert list_states(world) == PAUSED


@pytest.mark.full
def test_resume_clears_the_uploads_that_have_finished(world, uploads):
    world.ok("start a")
    uploads["compute001"] = [REFUSED]
    world.ok("pause --yes a")
    uploads.clear()
    world.ok("resume a")
    assert not any(node.pending_uploads for node in get_record(world).nodes)


@pytest.mark.full
def test_run_fails_for_refused_uploads_even_if_other_jobs_keep_its_cluster(world, uploads):
    set_scheduler(world, directories=["/elsewhere"])
    uploads["compute001"] = [REFUSED]
    assert (world.run("run a job.sh").code, list_states(world)) == (255, RUNNING)


@pytest.mark.parametrize("path", ["/scratch/x", "/dev/shm/x"])  # noqa: S108
def test_results_on_a_worker_that_an_outdated_mirror_lacks_keep_the_cluster_running(world, scratch, path):
    managed = Managed(world)
    world.ok("start a")
    managed.grow(1)
    managed.cut_off()
    handle = Handle.of(world.creator().load_cluster("a"))
    with handle.lock(Wait.ANYONE, IfChanged.RELOAD):
        losses = find_losses(handle, Jobs(), results="they were not fetched", paths=[path])
        assert [*losses.nodes] == ["a new compute node"]
        keep(handle, losses)
    assert list_states(world) == RUNNING


@pytest.mark.parametrize(("path", "is_suspected"), [("/var/results", True), ("/home/results", False)])
def test_worker_that_an_outdated_mirror_lacks_may_hold_results_without_scratch_space(
    world, path, is_suspected
):
    managed = Managed(world)
    world.ok("start a")
    managed.grow(1)
    managed.cut_off()
    handle = Handle.of(world.creator().load_cluster("a"))
    with handle.lock(Wait.ANYONE, IfChanged.RELOAD):
        assert bool(find_losses(handle, Jobs(), paths=[path])) == is_suspected
