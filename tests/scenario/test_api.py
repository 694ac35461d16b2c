"""`elasticluster.start`, `load`, `Cluster.run` and the end of a ``with`` block, on simulated nodes."""

# ruff: noqa: PT031 - the warnings come from the end of a block

import contextlib
import io
import shlex
import subprocess
import sys
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world
from tests.support.local_runner import locate_local_agent

import elasticluster
from elasticluster import ClusterKeptWarning, Run
from elasticluster.cluster._access import transfers
from elasticluster.cluster._access.copy import Copied
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._jobs.remote import Remote
from elasticluster.cluster._run.follow import Follower, Outcome
from elasticluster.engine.interfaces.limits import PowerOffEffect
from elasticluster.engine.interfaces.systems import Partition, SystemStatus
from elasticluster.exceptions import (
    ClusterConflict,
    ClusterError,
    ClusterNotFound,
    ClusterNotReady,
    ConfirmationRefused,
    InstanceError,
    ReadinessError,
    TemplateNotFound,
)
from elasticluster.model import InstanceState
from elasticluster.providers.ansible_provider import AnsibleSetupProvider

SCHEDULER = """
import json, subprocess, sys
if sys.argv[1] == "submit":
    subprocess.run(sys.argv[2], capture_output=True)
print(json.dumps({"directives": [], "id": 1, "state": "finished", "directories": []}))
"""
RUNNING, PAUSED, DESTROYED = {InstanceState.RUNNING}, {InstanceState.STOPPED}, set()


@pytest.fixture
def world(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with create_world("fake", tmp_path) as world:
        world.ok("list")  # writes the configuration
        yield world
        monkeypatch.undo()  # before the world restores what both have patched


@pytest.fixture
def scheduler(world, tmp_path, monkeypatch):
    """Run jobs on this computer, through the real agent."""
    Path("job.py").write_text(SCHEDULER)
    Path("job.sh").write_text('echo "out $1 é"; echo err >&2; echo data >result; exit 7\n')
    monkeypatch.setattr(Remote, "_locate", locate_local_agent())
    monkeypatch.setattr(
        AnsibleSetupProvider, "find_job_script", lambda *_: ("frontend001", tmp_path / "job.py")
    )


def list_states(world):
    return {instance.state for instance in world.provider().list_instances()}


def start_job(world, cluster):
    world.nodes.jobs.add(cluster.nodes["compute"][0].instance_id)


def report_status(monkeypatch, *answers):
    """Make the scheduler give these answers in turn, and then repeat the last."""
    remaining = [SystemStatus(name="slurm", **answer) for answer in answers]
    monkeypatch.setattr(
        AnsibleSetupProvider, "status", lambda *_: [remaining.pop(0) if remaining[1:] else remaining[0]]
    )


def fail_download(cluster, monkeypatch, source, failure=ClusterError("no space left")):  # noqa: B008
    with monkeypatch.context() as patch:
        patch.setattr(transfers, "copy_files", Mock(side_effect=failure))
        with pytest.raises(type(failure)):
            cluster.download(source)


def follow_hint(world, text, command):
    line = next(line for line in str(text).splitlines() if f" {command} " in line and "elasticluster" in line)
    return world.ok(line.partition(": elasticluster ")[2] + (" --yes" if command == "stop" else ""))


# start and load


def test_start_returns_a_ready_cluster_visible_to_the_cli(world):
    cluster = elasticluster.start("a", name="demo", nodes={"compute": 2})
    assert (cluster.record.ready, len(cluster.nodes["compute"])) == (True, 2)
    assert "demo" in world.ok("list")
    assert elasticluster.load("demo").record == cluster.record


def test_error_hints_include_custom_storage_path(world):
    cluster = elasticluster.start("a", storage="elsewhere")
    cluster.pause()
    with pytest.raises(ClusterError, match="elasticluster -s elsewhere resume a"):
        cluster.resize(compute=3)


@pytest.mark.parametrize("arguments", [{"compute": 3}, {"nodes": 3}])
def test_error_for_malformed_node_counts_shows_the_expected_format(world, arguments):
    with pytest.raises(TypeError, match="'compute': 4"):
        elasticluster.start("a", **arguments)


def test_start_creates_the_default_configuration(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    with pytest.raises(TemplateNotFound, match="slurm"):
        elasticluster.start("slrum")
    assert (tmp_path / ".elasticluster/config").is_file()


def test_make_creator_needs_no_arguments(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    assert "slurm" in [template.name for template in elasticluster.make_creator().list_templates()]


def test_invalid_arguments_are_rejected_before_creating_anything(world):
    with pytest.raises(TypeError, match="confg"):
        elasticluster.start("a", confg="config")
    with pytest.raises(ClusterNotFound, match="absent"):
        elasticluster.load("absent")
    assert list_states(world) == DESTROYED


def test_start_rejects_name_used_by_another_template(world):
    world.ok("start a")
    with pytest.raises(ClusterConflict):
        elasticluster.start("b", name="a")
    assert list_states(world) == RUNNING


def test_failed_start_destroys_the_new_cluster_and_raises_an_error_containing_the_report(world):
    world.nodes.broken = {"compute001"}
    with pytest.raises(ClusterNotReady, match="no such package") as caught:
        elasticluster.start("a")
    assert [*caught.value.report.lost] == ["compute001"]
    assert "no such package" in Path(caught.value.hint.split("Full log: ")[1]).read_text()
    assert (list_states(world), world.records()) == (DESTROYED, {})


def test_interrupted_start_destroys_the_new_cluster(world, monkeypatch):
    monkeypatch.setattr(AnsibleSetupProvider, "setup", Mock(side_effect=KeyboardInterrupt))
    with pytest.raises(KeyboardInterrupt):
        elasticluster.start("a")
    assert (list_states(world), world.records()) == (DESTROYED, {})


def test_second_interrupt_suggests_stop_command(world, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(AnsibleSetupProvider, "setup", Mock(side_effect=KeyboardInterrupt))
        patch.setattr(MemoryProvider, "_destroy", Mock(side_effect=KeyboardInterrupt))
        with pytest.raises(KeyboardInterrupt) as caught:
            elasticluster.start("a")
    follow_hint(world, caught.value.__notes__[-1], "stop")
    assert list_states(world) == DESTROYED


@pytest.mark.parametrize("existed", [False, True])
def test_failed_cluster_is_kept_if_it_already_existed_or_keep_failed_is_set(world, existed):
    if existed:
        world.ok("start a")
    world.nodes.broken = {"compute001"}
    with pytest.raises(ClusterNotReady) as caught:
        elasticluster.start("a", keep_failed=not existed)
    assert list_states(world) == RUNNING
    follow_hint(world, "\n".join(caught.value.__notes__), "stop")
    assert list_states(world) == DESTROYED


def test_repeated_resize_call_raises_again_while_the_new_node_is_still_broken(world):
    cluster = elasticluster.start("a")
    world.nodes.broken = {"compute002"}
    for _ in range(2):
        with pytest.raises(ClusterNotReady) as caught:
            cluster.resize(compute=2)
        assert [*caught.value.report.lost] == ["compute002"]
    world.nodes.broken = set()
    cluster.resize(replace=["compute002"])
    assert [node.record.usable for node in cluster.nodes["compute"]] == [True, True]


def test_node_failure_is_logged_once_if_the_cluster_starts_without_that_node(world, caplog):
    world.config["cluster/a"].update(compute_nodes=2, compute_nodes_min=1)
    world.ok("list")
    world.nodes.broken = {"compute001"}
    assert elasticluster.start("a").record.ready
    assert caplog.text.count("no such package") == 1


# The end of the block. Any warning that a test does not expect is an error.


@pytest.mark.parametrize("error", [None, ZeroDivisionError, KeyboardInterrupt, SystemExit])
def test_context_manager_destroys_new_cluster_even_on_error(world, error):
    with pytest.raises(error) if error else contextlib.nullcontext(), elasticluster.start("a"):
        assert list_states(world) == RUNNING
        if error:
            raise error
    assert (list_states(world), world.records()) == (DESTROYED, {})


@pytest.mark.parametrize("options", [{}, {"setup": True}, {"lifetime": "1h"}])
def test_resume_does_not_recreate_a_destroyed_cluster(world, options):
    with elasticluster.start("a") as cluster:
        pass
    with pytest.raises(ClusterNotFound):
        cluster.resume(**options)
    assert list_states(world) == DESTROYED


def test_resume_and_resize_pick_up_cli_changes(world):
    cluster = elasticluster.start("a")
    world.ok("pause --yes a")
    cluster.resume(setup=True)
    world.ok("resize a --add 1:compute")
    cluster.resize(compute=3)
    assert len(cluster.nodes["compute"]) == 3


def test_only_outermost_context_manager_destroys_the_cluster(world):
    with elasticluster.start("a") as cluster:
        with cluster:
            pass
        assert list_states(world) == RUNNING
    assert list_states(world) == DESTROYED


def test_cluster_started_inside_context_manager_is_destroyed(world):
    with elasticluster.make_creator().create_cluster("a"):
        pass
    with elasticluster.make_creator().create_cluster("a") as cluster:
        cluster.start()
    assert list_states(world) == DESTROYED


def test_context_manager_leaves_existing_cluster_running(world):
    world.ok("start a")
    with elasticluster.load("a"), elasticluster.make_creator().create_cluster("a"):
        pass
    with pytest.warns(ClusterKeptWarning, match="still running.*existed"), elasticluster.start("a"):
        pass
    assert list_states(world) == RUNNING


@pytest.mark.parametrize("busy", [False, True])
def test_context_manager_pauses_a_resumed_cluster_again_unless_it_is_busy(world, busy):
    world.ok("start a")
    world.ok("pause --yes a")
    with pytest.warns(ClusterKeptWarning), elasticluster.start("a") as cluster:
        assert list_states(world) == RUNNING
        if busy:
            start_job(world, cluster)
    assert list_states(world) == (RUNNING if busy else PAUSED)


def test_context_manager_does_nothing_on_exit_if_its_cluster_was_stopped_or_recreated(world):
    with elasticluster.start("a") as cluster:
        cluster.stop()
    with elasticluster.start("a"):
        world.ok("stop --yes a")
        world.ok("start a")
    assert list_states(world) == RUNNING


def test_context_manager_also_destroys_nodes_added_by_cli(world):
    with elasticluster.start("a"):
        world.ok("resize a --add 1:compute")
    assert list_states(world) == DESTROYED


@pytest.mark.parametrize("error", [None, KeyboardInterrupt])
def test_context_manager_pauses_a_busy_cluster_and_suggests_next_commands(world, error):
    config = world.storage().with_name("config").rename(world.directory / "my config")
    with (
        pytest.warns(ClusterKeptWarning, match="unfinished jobs") as caught,
        pytest.raises(error) if error else contextlib.nullcontext(),
        elasticluster.start("a", config=config, storage=Path("my storage")) as cluster,
    ):
        start_job(world, cluster)
        if error:
            raise error
    assert (list_states(world), caught[0].filename) == (PAUSED, __file__)
    assert shlex.quote(str(config)) in str(caught[0].message)
    follow_hint(world, caught[0].message, "resume")
    assert list_states(world) == RUNNING
    follow_hint(world, caught[0].message, "stop")
    assert list_states(world) == DESTROYED


@pytest.mark.parametrize(
    ("answer", "reason", "states"),
    [
        ({"partitions": (Partition(name="main", state="up", pending=1),)}, "unfinished jobs", PAUSED),
        ({"error": "connection refused"}, "connection refused", RUNNING),
        ({"notes": ("Held jobs (see condor_q -allusers -hold): 1",)}, "Held jobs", PAUSED),
    ],
)
def test_context_manager_keeps_the_cluster_if_jobs_are_queued_or_the_scheduler_is_down(
    world, monkeypatch, answer, reason, states
):
    with pytest.warns(ClusterKeptWarning, match=reason), elasticluster.start("a"):
        report_status(monkeypatch, answer)
    assert list_states(world) == states


def test_context_manager_pauses_a_busy_cluster_even_if_its_scheduler_has_no_queues(world, monkeypatch):
    report_status(monkeypatch, {})
    with pytest.warns(ClusterKeptWarning, match="job 17"), elasticluster.start("a") as cluster:
        start_job(world, cluster)
    assert list_states(world) == PAUSED


def test_job_that_is_just_finishing_does_not_prevent_teardown(world, monkeypatch):
    with elasticluster.start("a"):
        report_status(monkeypatch, {"partitions": (Partition(name="main", state="up", running=1),)}, {})
    assert list_states(world) == DESTROYED


def test_context_manager_keeps_a_cluster_that_was_paused_inside_the_with_block(world):
    with pytest.warns(ClusterKeptWarning, match="is paused"), elasticluster.start("a") as cluster:
        world.ok("pause --yes a")
        with pytest.raises(ReadinessError, match="paused"):
            cluster.exec("true")
    assert list_states(world) == PAUSED


@pytest.mark.parametrize("failure", [ClusterError("no space left"), KeyboardInterrupt()])
def test_failed_download_pauses_cluster_even_if_error_is_caught(world, monkeypatch, failure):
    monkeypatch.setattr(transfers, "copy_files", Mock(return_value=Copied()))
    with pytest.warns(ClusterKeptWarning, match="results.csv"), elasticluster.start("a") as cluster:
        fail_download(cluster, monkeypatch, "results.csv", failure)
        cluster.download("other.csv")
        cluster.download("results.csv", node="compute")
    assert list_states(world) == PAUSED


def test_context_manager_destroys_the_cluster_if_a_failed_download_is_retried_successfully(
    world, monkeypatch
):
    monkeypatch.setattr(transfers, "copy_files", Mock(return_value=Copied()))
    with elasticluster.start("a") as cluster:
        fail_download(cluster, monkeypatch, ["a.csv", "b.csv"])
        cluster.download(Path("a.csv"), "elsewhere")
        cluster.download("b.csv")
    assert list_states(world) == DESTROYED


@pytest.mark.parametrize("effect", [PowerOffEffect(resumable=False), PowerOffEffect(loss="disks are erased")])
def test_context_manager_leaves_the_cluster_running_if_pausing_is_unsafe(world, monkeypatch, effect):
    monkeypatch.setattr(MemoryProvider, "describe_power_off", lambda *_: effect)
    with pytest.warns(ClusterKeptWarning, match="still running"), elasticluster.start("a") as cluster:
        start_job(world, cluster)
    assert list_states(world) == RUNNING


def test_existing_hosts_need_consent_and_are_released_only_when_idle(world):
    key = world.directory / "key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    world.config["cloud/test"]["provider"] = "tests.simulation.host_pool:HostPool"
    world.config["login/test"]["user_key_private"] = key
    world.config["cluster/a"]["hosts"] = "node[1-4]"
    world.ok("list")
    with pytest.raises(ConfirmationRefused, match="change_hosts=True"):
        elasticluster.start("a")
    with elasticluster.start("a", change_hosts=True):
        pass
    assert not world.records()
    with (
        pytest.warns(ClusterKeptWarning, match="release its hosts"),
        elasticluster.start("a", change_hosts=True) as cluster,
    ):
        start_job(world, cluster)
    assert list_states(world) == RUNNING


def test_teardown_error_is_raised_unless_it_would_mask_an_error_from_the_with_block(world, monkeypatch):
    failure = InstanceError("the cloud is down")
    monkeypatch.setattr(MemoryProvider, "_destroy", lambda _, ids: dict.fromkeys(ids, failure))
    with pytest.raises(ClusterError, match="elasticluster stop a"), elasticluster.start("a"):
        pass
    with (
        pytest.warns(ClusterKeptWarning, match="(?s)the cloud is down.*elasticluster stop b"),
        pytest.raises(ZeroDivisionError),
        elasticluster.start("b"),
    ):
        raise ZeroDivisionError


# run


@pytest.mark.requires("linux")
def test_run_returns_the_result_and_output_of_a_failed_job(world, scheduler, capsys):
    with elasticluster.start("a") as cluster:
        result = cluster.run("job.sh", [42], results="out")
    assert (result.exit_code, result.error, result.stdout, result.stderr) == (7, "", "out 42 é\n", "err\n")
    assert (result.directory / "result").read_text() == "data\n"
    assert (list_states(world), capsys.readouterr()) == (DESTROYED, ("", ""))
    with pytest.raises(ClusterNotFound):
        cluster.run("job.sh")


@pytest.mark.requires("linux")
def test_interrupted_run_is_cancelled_and_its_files_are_fetched(world, scheduler, monkeypatch):
    cancelled = Outcome(exit_code=255, error="it was cancelled", warnings=[])
    monkeypatch.setattr(Follower, "wait", Mock(side_effect=[KeyboardInterrupt, cancelled]))
    with pytest.raises(KeyboardInterrupt), elasticluster.start("a") as cluster:
        cluster.run("job.sh", results="out")
    assert Path("out/result").exists()
    assert list_states(world) == DESTROYED


@pytest.mark.requires("linux")
def test_context_manager_pauses_the_cluster_if_results_of_a_chained_job_were_not_fetched(
    world, scheduler, monkeypatch
):
    outcome = Outcome(exit_code=0, error="", warnings=["Job 2 ran in another directory."])
    monkeypatch.setattr(Follower, "wait", lambda _, **_options: outcome)
    with pytest.warns(ClusterKeptWarning, match="follow-on"), elasticluster.start("a") as cluster:
        assert cluster.run("job.sh").warnings == ("Job 2 ran in another directory.",)
    assert list_states(world) == PAUSED


@pytest.mark.requires("linux")
def test_context_manager_pauses_the_cluster_if_a_detached_run_is_unfinished(world, scheduler):
    Path("job.sh").write_text("touch result; exit 7")
    with (
        pytest.warns(ClusterKeptWarning, match="unfinished run") as caught,
        elasticluster.start("a") as cluster,
    ):
        Run.create(cluster, "job.sh", results="out").submit()
    assert list_states(world) == PAUSED
    follow_hint(world, caught[0].message, "resume")
    assert world.run(str(caught[0].message).split("elasticluster ")[2].splitlines()[0]).code == 7
    assert Path("out/result").exists()


# progress


class Terminal(io.StringIO):
    def isatty(self):
        return True


def render(text):
    """Return the lines that remain on a screen."""
    return [line.rpartition("\r")[2].rstrip() for line in text.split("\n")[:-1]]


def test_progress_argument_prints_plain_progress_lines_to_stderr(world, capsys):
    elasticluster.start("a", progress=True)
    stdout, stderr = capsys.readouterr()
    assert (stdout, "Configuring 2 nodes …\n" in stderr, "\r" in stderr) == ("", True, False)


@pytest.mark.parametrize("place", ["terminal", "notebook"])
def test_progress_updates_in_place_in_terminals_and_notebooks(world, monkeypatch, place):
    screen = Terminal() if place == "terminal" else io.StringIO()
    monkeypatch.setattr(sys, "stderr" if place == "terminal" else "stdout", screen)
    if place == "notebook":
        monkeypatch.setitem(sys.modules, "IPython", SimpleNamespace(get_ipython=lambda: Mock(["kernel"])))
    elasticluster.start("b", progress=False)
    assert screen.getvalue() == ""
    elasticluster.start("a")
    assert "Creating 2 nodes … 1/2" in screen.getvalue()
    (line,) = [line for line in render(screen.getvalue()) if line.startswith("Creating")]
    assert line.endswith(" s")


def test_cluster_starts_even_if_writing_progress_output_fails(world, monkeypatch):
    monkeypatch.setattr(
        sys, "stderr", Mock(io.StringIO(), encoding="ascii", **{"write.side_effect": OSError})
    )
    assert elasticluster.start("a", progress=True).record.ready


def test_cluster_whose_provider_has_a_tuple_argument_picks_up_changes_by_commands(world):
    cluster = elasticluster.start("a")
    record = cluster.record
    cluster.describe(cloud=replace(record.cloud, args={"zones": ()}), setup=record.setup, login=record.login)
    cluster.repository.save_or_update(cluster)
    world.ok("resize a --add 1:compute")
    Handle.of(cluster).reload(keep_edits=True)
    assert len(cluster.nodes["compute"]) == 2
