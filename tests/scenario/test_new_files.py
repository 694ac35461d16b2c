"""A ``with`` block that fails loses no new file in /home, and a later block cleans up after it."""

import contextlib
import time
import warnings

import pytest
from tests.simulation.world import create_world

import elasticluster
from elasticluster import ClusterKeptWarning
from elasticluster._node.files.tree import Entry
from elasticluster.cluster._core.handle import Handle
from elasticluster.exceptions import ReadinessError


@pytest.fixture
def world(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    with create_world("fake", tmp_path) as world:
        world.creator()
        yield world


def write(world, cluster, name):
    server = cluster.record.node("frontend001").instance_id
    mtime = world.nodes.write_file(server, f"/home/ubuntu/{name}")
    return {Entry(name, 0o100644, 1, mtime, ""): "/home/ubuntu"}


def run_block(work, error=None, **options):
    """Return the block's warning, or an empty string."""
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", ClusterKeptWarning)
        expected = [type(error)] if error else []
        with contextlib.suppress(*expected), elasticluster.start("a", **options) as cluster:
            work(cluster)
            if error:
                raise error
    return "".join(str(item.message) for item in caught)


@pytest.mark.parametrize("error", [AttributeError("donwload"), KeyboardInterrupt(), SystemExit(1)], ids=repr)
def test_failed_block_pauses_a_cluster_that_has_new_files(world, error):
    assert "/home/ubuntu/third.txt" in run_block(lambda cluster: write(world, cluster, "third.txt"), error)
    assert world.records()["a"].paused


@pytest.mark.parametrize(
    ("error", "options"), [(None, {}), (SystemExit(0), {}), (AssertionError(), {"keep_on_error": False})]
)
def test_block_that_succeeds_or_opts_out_gives_up_its_files(world, error, options):
    assert not run_block(lambda cluster: write(world, cluster, "scratch.dat"), error, **options)
    assert not world.records()


def test_failed_block_destroys_a_cluster_whose_files_are_all_copies(world):
    def work(cluster):
        block = Handle.of(cluster).block
        block.note_saved(write(world, cluster, "input"), uploaded=True)
        block.note_saved(write(world, cluster, "output"))

    assert not run_block(work, ValueError())
    assert not world.records()


def test_later_block_destroys_the_cluster_once_the_earlier_files_are_saved(world):
    files = {}

    def fail(cluster):
        files.update({name: write(world, cluster, name) for name in ("first", "second")})
        Handle.of(cluster).block.note_saved(files["first"])
        time.sleep(0.01)

    def rescue(cluster):
        write(world, cluster, "its-own")
        Handle.of(cluster).block.note_saved(files["second"])

    run_block(fail, ValueError())
    warning = run_block(lambda _: None)
    assert ("second" in warning, "first" in warning, world.records()["a"].paused) == (True, False, True)
    assert not run_block(rescue)
    assert not world.records()


def test_each_later_block_remembers_the_downloads_of_those_before_it(world):
    files = {}
    run_block(
        lambda cluster: files.update({name: write(world, cluster, name) for name in "ab"}), ValueError()
    )
    assert run_block(lambda cluster: Handle.of(cluster).block.note_saved(files["a"]))
    assert not run_block(lambda cluster: Handle.of(cluster).block.note_saved(files["b"]))
    assert not world.records()


def test_later_block_keeps_a_file_whose_directory_was_moved(world):
    run_block(lambda cluster: write(world, cluster, "out/day1.csv"), ValueError())
    (files,) = filter(None, world.nodes.files.values())
    files["/home/ubuntu/first/day1.csv"] = files.pop("/home/ubuntu/out/day1.csv")
    assert "first/day1.csv" in run_block(lambda _: None)
    assert world.records()["a"].paused


def test_later_block_keeps_what_somebody_wrote_between_the_blocks(world):
    files = {}
    run_block(lambda cluster: files.update(write(world, cluster, "result")), ValueError())
    write(world, elasticluster.load("a"), "by-hand")
    assert "by-hand" in run_block(lambda cluster: Handle.of(cluster).block.note_saved(files))
    assert world.records()["a"].paused


def test_failed_block_keeps_a_cluster_whose_home_cannot_be_searched(world, monkeypatch):
    def refuse(*_args):
        raise ReadinessError("connection reset")

    monkeypatch.setattr(world.nodes, "list_new_files", refuse)
    assert "cannot be searched for new files: connection reset" in run_block(lambda _: None, ValueError())
    assert world.records()["a"].paused


@pytest.mark.parametrize("script", ["#!/bin/sh\n#$ -t 1-100\ntrue\n", "set -e\n#BSUB -n 4\ntrue\n"])
def test_script_for_another_scheduler_is_rejected_before_anything_starts(world, tmp_path, script):
    (tmp_path / "job.sh").write_text(script)
    result = world.run(f"run a {tmp_path}/job.sh")
    assert (result.code, "job.sh, line 2" in result.output) == (255, True), result.output
    assert not world.records()
    assert not world.provider().list_instances()
