"""Results that links lead to on another node keep the cluster. The real node programs run on this host."""

import contextlib
import io
import json
from functools import partial
from pathlib import Path
from unittest.mock import Mock

import pytest
from tests.simulation.world import create_world
from tests.support.local_runner import LocalRunner, locate_local_agent

import elasticluster
from elasticluster import ClusterKeptWarning, Run
from elasticluster._node import unsaved
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._jobs.remote import Remote
from elasticluster.engine.events import Warned
from elasticluster.exceptions import ClusterError, ReadinessError, UsageError
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.ssh import copy_connection
from elasticluster.ssh.probe import SshProber

pytestmark = [pytest.mark.integration, pytest.mark.requires("linux")]

SCHEDULER = """
import json, subprocess, sys
if sys.argv[1] == "submit":
    subprocess.run(sys.argv[2], capture_output=True)
print(json.dumps({"directives": [], "id": 1, "state": "finished", "directories": []}))
"""


class Worker:
    """The directory `disk` appears at `mount` only while the worker is being asked."""

    def __init__(self, top):
        self.disk, self.mount, self.answers = top / "disk", top / "local", True
        self.disk.mkdir()

    def search(self, command):
        if not self.answers:
            raise ReadinessError("connection reset")
        arguments = command.argv[command.argv.index("") :]
        self.disk.rename(self.mount)
        with contextlib.redirect_stdout(io.StringIO()) as output:
            unsaved.main(*arguments, **json.loads(command.stdin))
        self.mount.rename(self.disk)
        return output.getvalue()


@pytest.fixture
def worker(tmp_path_factory):
    return Worker(tmp_path_factory.mktemp("worker"))


@pytest.fixture
def world(tmp_path, monkeypatch, worker):
    def answer(target, command, seconds):
        if b'"targets"' not in command.stdin:
            return output(target, command, seconds)
        return worker.search(command) if target.name == "compute001" else '{"paths": []}'

    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    Path("job.py").write_text(SCHEDULER)
    Path("job.sh").write_text(f"echo 42 >{worker.disk}/result; ln -s {worker.mount}/result out\n")
    with create_world("fake", tmp_path) as world:
        output, script = SshProber.output, ("frontend001", tmp_path / "job.py")
        world._patch.setattr(SshProber, "output", staticmethod(answer))
        world._patch.setattr(Remote, "_locate", locate_local_agent())
        world._patch.setattr(AnsibleSetupProvider, "find_job_script", lambda *_: script)
        world._patch.setattr("elasticluster.engine.storage.scratch.TEMPORARY", (str(worker.mount),))
        yield world


@pytest.fixture
def cluster(world):
    """A new cluster, to which copies go through local processes."""
    world.ok("list")  # writes the configuration
    cluster = elasticluster.start("a")
    cluster.events = []
    cluster.listener = cluster.events.append
    Handle.of(cluster).runner = LocalRunner(lambda _target, command: command.argv)
    world._patch.setattr(
        copy_connection, "build_script_argv", partial(copy_connection.build_script_argv, isolated=False)
    )
    return cluster


def read_warnings(cluster):
    return [event.text for event in cluster.events if isinstance(event, Warned)]


def test_result_on_a_workers_own_disk_keeps_the_cluster_running(world, worker):
    result = world.run("run a job.sh --results out")
    (record,) = world.records().values()
    assert (result.code, record.paused, record.limits.pause_when_idle) == (255, False, 1800), result.output
    assert "broken links" not in result.output
    assert f"--node compute001 {record.name}:{worker.mount}/result" in result.find_command("cp")
    assert f"{worker.mount}/result" in world.ok(f"stop --dry-run {record.name}")


@pytest.mark.parametrize("answers", [True, False])
def test_dangling_link_keeps_the_cluster_only_if_a_node_cannot_be_asked(world, worker, answers):
    worker.answers = answers
    Path("job.sh").write_text(f"ln -s {worker.mount}/absent out\n")
    result = world.run("run a job.sh --results out")
    assert (result.code, "broken links" in result.output) == (0 if answers else 255, answers)
    assert bool(world.records()) != answers


def test_worker_is_kept_until_the_results_of_a_run_have_been_moved(world, worker):
    world.ok("start a")
    assert world.run("run --on a job.sh").code == 255
    assert world.run("remove-node --yes a compute001").code == 1
    (worker.disk / "result").unlink()
    world.ok("remove-node --yes a compute001")


@pytest.mark.full
def test_worker_is_kept_while_a_detached_run_links_to_its_disk(world):
    world.ok("start a")
    world.ok("run --on a job.sh --detach")
    assert world.run("remove-node --yes a compute001").code == 1


def test_new_files_in_the_home_directory_are_fetched_before_the_cluster_is_destroyed(world):
    Path("job.sh").write_text("mkdir ~/project; echo 42 | tee ../result ~/project/answer; ln -s .. up\n")
    world.ok("run a job.sh --results out")
    assert sorted(path.name for path in Path("out").rglob("*") if path.is_file()) == ["answer", "result"]
    assert not world.records()


def test_new_file_of_another_user_keeps_the_cluster(world):
    Path("job.sh").write_text("true\n")
    world._patch.setattr(world.nodes, "list_new_files", lambda *_: [["/home/bob/notes", 1, 1, 1]])
    assert "/home/bob/notes" in world.run("run a job.sh").output
    assert [record.paused for record in world.records().values()] == [True]


def test_cluster_is_not_paused_after_a_failed_fetch_of_results_that_link_to_tmp(world):
    world._patch.setattr(
        "elasticluster.cluster._run.state.fetch_results", Mock(side_effect=ClusterError("full"))
    )
    Path("job.sh").write_text("ln -s /tmp/on-a-worker out\n")
    assert world.run("run a job.sh").code == 255
    assert [(r.paused, r.limits.pause_when_idle) for r in world.records().values()] == [(False, 1800)]


def test_with_block_does_not_pause_a_detached_run_whose_results_link_to_tmp(world, cluster):
    Path("job.sh").write_text("ln -s /tmp/on-a-worker out\n")
    with pytest.warns(ClusterKeptWarning, match="may link to files in /tmp"), cluster:
        Run.create(cluster, "job.sh", results="out").submit()
    assert [record.paused for record in world.records().values()] == [False]


def test_download_of_a_link_to_a_workers_disk_keeps_the_cluster_of_a_with_block(world, worker, cluster):
    (worker.disk / "result").touch()
    Path("project").mkdir()
    Path("project/out").symlink_to(worker.mount / "result")
    with pytest.warns(ClusterKeptWarning, match="still running"), cluster:
        cluster.download(Path("project").resolve(), "copy")
    assert "node='compute001'" in read_warnings(cluster)[-1]
    assert world.records()


@pytest.mark.parametrize("direction", ["upload", "download"])
def test_list_of_one_file_is_copied_into_a_directory(cluster, direction):
    transfer, source = getattr(cluster, direction), Path("job.sh").resolve()
    transfer(source, source.with_name("renamed"))
    assert Path("renamed").is_file()
    Path("second.txt").touch()
    for name in ("job.sh", "second.txt"):
        transfer([source.with_name(name)], source.with_name("out"))
    assert sorted(path.name for path in Path("out").iterdir()) == ["job.sh", "second.txt"]
    assert not read_warnings(cluster)


@pytest.mark.parametrize(("origin", "target"), [("a:", ""), ("", "a:")], ids=["download", "upload"])
def test_cp_rejects_a_new_name_that_looks_like_a_directory(world, cluster, origin, target):
    world._patch.setattr("elasticluster.ssh.runner.Runner", lambda **_: Handle.of(cluster).runner)
    command = f"cp {origin}{Path('job.sh').resolve()} {target}{Path.cwd()}"
    result = world.run(f"{command}/new/one")
    assert (result.code, "--rename" in result.output) == (UsageError.exit_code, True)
    assert not Path("new").exists()

    for destination in ("other.sh", "directory/", "directory", "one --rename"):
        world.ok(f"{command}/{destination}")
    assert all(Path(name).is_file() for name in ("other.sh", "directory/job.sh", "one"))

    Path("one").write_text("earlier result")
    assert world.run(f"{command}/one").code == UsageError.exit_code
    assert Path("one").read_text() == "earlier result"
