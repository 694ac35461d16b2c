"""A setting that a setup could not apply leaves the cluster ready, and the command exits with 3."""

import json

import pytest
from tests.simulation.world import create_world

from elasticluster.engine.events import NotApplied
from elasticluster.exceptions import CloudProviderError, ReadinessError
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.ssh.probe import SshProber


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["volumes"] = "results:10:/data"
        world.ok("start a")
        yield world


def list_unapplied(world):
    edits = json.loads(world.ok("status a --json"))["unapplied_edits"]
    return [line.partition(":")[0] for line in edits]


def defer(world, monkeypatch, setting):
    """Let a role report a setting as not applied."""

    def setup(_provider, job, tell):
        tell(NotApplied("Jobs are running.", setting))
        return world.nodes.setup(job, tell)

    monkeypatch.setattr(AnsibleSetupProvider, "setup", setup)


@pytest.mark.parametrize("size", [20, 10], ids=["retried", "given up"])
def test_volume_that_was_not_enlarged_stays_pending(world, size):
    def refuse(*_):
        raise CloudProviderError("quota exceeded")

    world.config["cluster/a"] |= {"volumes": "results:20:/data", "global_var_common_packages": "bwa"}
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(type(world.provider()), "resize_volume", refuse)
        for command in ("setup a", "start a", "resume a"):
            assert world.run(command).code == 3
            assert (world.records()["a"].ready, list_unapplied(world)) == (True, ["volumes"])
        world.ok("resize a --add 1:compute --yes")
    world.config["cluster/a"]["volumes"] = f"results:{size}:/data"
    world.ok("setup a")
    assert (list_unapplied(world), world.provider().list_volumes()[0].size) == ([], size)


def test_notify_url_that_did_not_reach_the_node_stays_pending(world):
    def output(_prober, target, command, seconds):
        if b'"is_coordinator"' in command.stdin:
            raise ReadinessError("the disk is full")
        return world.nodes.output(target, command, seconds)

    world.config["cluster/a"]["notify_url"] = "http://127.0.0.1:9/hook"
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(SshProber, "output", output)
        assert world.run("setup a").code == 3
    assert list_unapplied(world) == ["notify_url"]
    world.ok("setup a")


def test_pattern_counts_only_the_settings_that_were_edited(world):
    with pytest.MonkeyPatch.context() as patch:
        defer(world, patch, "*_var_slurm_*")
        world.config["cluster/a"]["global_var_common_packages"] = "bwa"
        assert "Jobs are running." in world.run("setup a").output
        world.ok("setup a")
        world.config["cluster/a"]["global_var_slurm_conf"] = "{MaxArraySize: 5000}"
        for _ in range(2):
            assert world.run("setup a").code == 3
        assert list_unapplied(world) == ["slurm_conf"]
    world.ok("setup a")
    assert list_unapplied(world) == []
