"""The node that serves /home."""

import os

from tests.simulation.world import create_world

from elasticluster.providers import ansible_provider


def test_login_node_serves_home_without_a_batch_system(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"] |= {
            "frontend_groups": "prometheus_server",
            "compute_groups": "prometheus_node",
        }
        world.ok("start a")
        assert world.records()["a"].home_server == "frontend001"


def test_misspelled_home_server_is_rejected_before_any_node_starts(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["global_var_common_home_server"] = "compute1"
        for command in ("start a --dry-run", "start a"):
            result = world.run(command)
            assert (result.code, "not 'compute1'" in result.output) == (os.EX_CONFIG, True), result.output
        assert world.records() == {}
        world.config["setup/test"]["global_var_common_home_server"] = "compute001"
        world.ok("bake a")
        world.ok("start a")
        assert world.records()["a"].home_server == "compute001"


def test_later_change_of_the_home_server_is_rejected_or_warned_about(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.ok("start a")
        world.config["setup/test"]["global_var_common_home_server"] = "frontend1"
        assert "expected frontend001, which serves /home, not 'frontend1'" in world.run("setup a").output
        world.config["setup/test"]["global_var_common_home_server"] = "compute001"
        assert "the files in /home stay on frontend001" in world.ok("setup a")


def test_unknown_home_server_is_ignored_where_the_cloud_shares_home(tmp_path, monkeypatch):
    monkeypatch.setattr(ansible_provider, "_cloud_shares_home", lambda _cluster: True)
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["global_var_common_home_server"] = "nfs001"
        world.ok("start a --dry-run")
        world.config["setup/test"]["global_var_common_shared_home"] = "nfs"
        assert "not 'nfs001'" in world.run("start a --dry-run").output
