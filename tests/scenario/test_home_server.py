"""The node that serves /home."""

from tests.simulation.world import create_world


def test_login_node_serves_home_without_a_batch_system(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"] |= {
            "frontend_groups": "prometheus_server",
            "compute_groups": "prometheus_node",
        }
        world.ok("start a")
        assert world.records()["a"].home_server == "frontend001"
