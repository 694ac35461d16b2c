"""Recovery hints after an interruption match the stored state."""

import io
from argparse import Namespace
from dataclasses import replace

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.cli.bake import Bake
from elasticluster.cli.resize import RemoveNode, Resize
from elasticluster.cli.resume import Resume
from elasticluster.cli.start import Start
from elasticluster.cli.stop import Pause, Stop
from elasticluster.cluster import Cluster
from elasticluster.exceptions import ConfirmationRefused
from elasticluster.model import NodeState
from elasticluster.repository import JsonRepository


@pytest.fixture
def storage(tmp_path):
    return str(tmp_path / "my storage")


@pytest.fixture
def cluster(storage):
    repository = JsonRepository(storage)
    made = Cluster("mine", repository=repository, template="slurm")
    made.add_nodes("compute", 2, "debian-13", "debian", "1cpu-1ram", "default")
    repository.save_or_update(made)
    return made


def test_suggested_command_masks_the_database_password():
    url = "postgresql://me:s3cret@db/x?password=s3cret"
    line = Stop(Namespace(config=None, storage=url)).line("stop", "mine")
    assert line == "elasticluster -s 'postgresql://me:********@db/x?password=********' stop mine"


def test_command_without_yes_option_requires_confirmation(monkeypatch):
    monkeypatch.setattr("sys.stdin", io.StringIO())
    with pytest.raises(ConfirmationRefused):
        Stop(Namespace()).confirm("Really?")


@pytest.fixture
def recovery_hint(storage):
    def recovery_hint(kind, **attributes):
        command = kind(Namespace(cluster="mine", cluster_name=None, config=None, storage=storage, set=[]))
        command.params.release = False
        for name, value in attributes.items():
            setattr(command, name, value)
        return command.how_to_go_on().replace(f"-s '{storage}' ", "")

    return recovery_hint


def test_hint_for_the_start_command_suggests_rerunning_or_stopping(
    recovery_hint, cluster, snapshot: Snapshot
):
    assert recovery_hint(Start) == snapshot(
        "elasticluster start slurm --name mine", "elasticluster stop mine"
    )
    cluster.repository.delete(cluster)
    assert recovery_hint(Start) == snapshot()


def test_hint_suggests_rerunning_a_partly_completed_stop_command(recovery_hint, cluster, snapshot: Snapshot):
    assert recovery_hint(Stop) == snapshot()
    assert recovery_hint(Stop, _started=True).endswith("elasticluster stop mine")
    cluster.repository.delete(cluster)
    assert recovery_hint(Stop, _started=True) == snapshot("mine")


@pytest.mark.parametrize(
    ("given", "options"),
    [((), ""), (("force",), " --force"), (("list", "json"), " --list --json"), (("remove",), " --remove")],
)
def test_hint_for_the_bake_command_repeats_the_original_options(storage, given, options, snapshot: Snapshot):
    chosen = {name: name in given for name in ("force", "list", "remove", "json")}
    command = Bake(Namespace(cluster="slurm", config=None, storage=storage, **chosen))
    assert command.how_to_go_on() == snapshot(f"elasticluster -s '{storage}' bake slurm{options}")


def test_hint_for_the_remove_node_command_lists_nodes_not_yet_removed(
    recovery_hint, cluster, snapshot: Snapshot
):
    leaving = {"compute001": "", "compute002": ""}
    assert recovery_hint(RemoveNode) == snapshot()
    assert recovery_hint(RemoveNode, _leaving=leaving) == snapshot(
        "elasticluster remove-node mine compute001 compute002", "elasticluster start slurm --name mine"
    )
    node = cluster.nodes["compute"][0]
    node.record = replace(node.record, state=NodeState.LEAVING)
    cluster.repository.save_or_update(cluster)
    assert recovery_hint(RemoveNode, _leaving={"compute001": ""}) == snapshot(
        "elasticluster remove-node mine compute001"
    )
    assert recovery_hint(RemoveNode, _leaving={"compute009": ""}) == "Removed: compute009."


def test_resize_hint_explains_how_to_finish_adding_and_removing_nodes(
    recovery_hint, cluster, snapshot: Snapshot
):
    assert recovery_hint(Resize) == snapshot()
    assert recovery_hint(Resize, _new_nodes=["compute002"]) == snapshot("elasticluster start slurm")
    assert recovery_hint(Resize, _new_nodes=["compute003"]) == snapshot()
    both = recovery_hint(Resize, _new_nodes=["compute002"], _leaving={"compute001": ""})
    assert both == snapshot("slurm", "--name", "mine")
    assert "remove-node mine compute001\n" in both
    cluster.repository.delete(cluster)
    assert recovery_hint(Resize, _new_nodes=["compute002"]) == snapshot()


def test_pause_and_resume_hints_suggest_the_next_command(recovery_hint, cluster, snapshot: Snapshot):
    assert recovery_hint(Pause) == snapshot()
    assert recovery_hint(Pause, _started=True) == snapshot(
        "elasticluster pause mine", "elasticluster resume mine"
    )
    assert recovery_hint(Resume) == snapshot("elasticluster resume mine")
