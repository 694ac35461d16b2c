"""The node that serves /home."""

import os
from dataclasses import replace

import pytest
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world
from tests.support.fakes import FakeNetwork

from elasticluster.engine import resize
from elasticluster.exceptions import ClusterError
from elasticluster.model import Failure, Layer
from elasticluster.providers import ansible_provider
from elasticluster.ssh.probe import SshProber

EXPRESSION = "{{ groups['slurm_worker'][0] }}"
NEEDS_ANSIBLE = "{{ ansible_play_hosts[1] }}"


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


def test_former_home_server_is_protected_until_its_data_is_discarded(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["compute_nodes"] = 2
        world.config["setup/test"]["global_var_common_home_server"] = "compute002"
        world.ok("start a")
        world.config["setup/test"]["global_var_common_home_server"] = "frontend001"
        world.ok("setup a")
        refused = world.run("remove-node a compute002 --yes")
        assert (refused.code != 0, "/home" in refused.output) == (True, True), refused.output
        world.ok("remove-node a compute002 --yes --discard-data")
        assert "stay on" not in world.ok("resize a -a 1:compute")  # reuses the name
        assert world.records()["a"].home_server == "frontend001"


def test_home_server_with_volumes_cannot_be_changed(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["volumes"] = "data:10:/data"
        world.ok("start a")
        world.config["setup/test"]["global_var_common_home_server"] = "compute001"
        assert "expected frontend001, which has the volumes" in world.run("setup a").output


@pytest.mark.parametrize(
    "expression",
    [
        EXPRESSION,
        "{{ groups.slurm_workers | first }}",
        "{{ kind }}001",
        "{{ groups.all | min }}",
        "{{ (groups.all | reject('in', groups.slurm_master))[0] }}",
        "{{ (groups.nfs_server + elasticluster.groups.slurm_worker)[0] }}",
    ],
)
def test_home_server_given_as_an_expression_is_protected(tmp_path, expression):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["compute_nodes"] = 2
        world.config["setup/test"] |= {
            "global_var_common_home_server": expression,
            "global_var_kind": "compute",
        }
        world.ok("start a")
        assert world.records()["a"].home_server == "compute001"
        assert "stay on" not in world.ok("setup a")
        refused = world.run("remove-node a compute001 --yes")
        assert (refused.code != 0, "/home" in refused.output) == (True, True), refused.output


def test_home_server_stays_when_its_expression_comes_to_name_another_node(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["volumes"] = "data:10:/data"
        world.config["setup/test"]["global_var_common_home_server"] = "{{ groups.slurm_worker | last }}"
        world.ok("start a")
        assert "stay on" not in world.ok("resize a -a 1:compute")
        assert world.records()["a"].home_server == "compute001"


@pytest.mark.parametrize("expression", ["{{ groups.workers[0] }}", "{{ groups.all[9] }}", "{{ 1 / 0 }}"])
def test_expression_that_names_no_node_before_setup_is_rejected(tmp_path, expression):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["global_var_common_home_server"] = expression
        assert "expected the name of a node" in world.run("start a").output
        assert world.records() == {}


@pytest.mark.parametrize(
    "expression",
    [
        "{{ hostvars[groups.slurm_worker[0]].ansible_hostname }}",
        "{{ groups.all | intersect(groups.slurm_worker) | first }}",
        "{{ groups.all | select('match', 'comp') | last }}",
        "{{ nested }}",
        "{{ ansible_play_hosts[1] if ansible_play_hosts is defined else 'frontend001' }}",
    ],
)
def test_expression_that_needs_ansible_is_replaced_by_the_server_that_setup_reports(tmp_path, expression):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"] |= {
            "global_var_common_home_server": expression,
            "global_var_nested": EXPRESSION,
        }
        world.nodes.chosen_home_server = "compute001"
        assert "did not identify" not in world.ok("start a")
        assert world.records()["a"].home_server == "compute001"
        for command in ("setup a", "resize a -a 1:compute", "pause a --yes", "resume a"):
            assert "/home stay on" not in world.ok(command)
        assert "'compute001' serves /home" in world.run("remove-node a compute001 --yes").output
        world.ok("remove-node a compute002 --yes")


def start_with_unidentified_server(world):
    """Leave the record as 2.0.0 did, or an interrupted first setup. The files are on compute001."""
    world.config["cluster/a"]["compute_nodes"] = 2
    world.config["setup/test"]["global_var_common_home_server"] = NEEDS_ANSIBLE
    world.nodes.chosen_home_server = "compute001"
    world.ok("start a")
    world.rewrite_record("a", lambda record: record.update(home_server=NEEDS_ANSIBLE))


def name_server(world, name):
    world.config["setup/test"]["global_var_common_home_server"] = world.nodes.chosen_home_server = name


def list_protected_nodes(world):
    names = sorted(node.name for node in world.records()["a"].nodes)
    results = {name: world.run(f"remove-node a {name} --dry-run") for name in names}
    return [name for name, result in results.items() if result.code != 0 and "/home" in result.output]


def test_failed_first_setup_protects_every_node_until_the_server_is_named(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["global_var_common_home_server"] = NEEDS_ANSIBLE
        world.nodes.setup_fails = True
        assert "did not identify the node that serves /home" in world.run("start a").output
        world.nodes.setup_fails = False
        for value in (NEEDS_ANSIBLE, "{{ groups.slurm_master[0] }}", "compute1"):
            world.config["setup/test"]["global_var_common_home_server"] = value
            assert "serves /home (one of compute001, frontend001)" in world.run("start a").output
        name_server(world, "compute001")
        world.ok("start a")
        assert world.records()["a"].home_server == "compute001"


@pytest.mark.parametrize("stored", [NEEDS_ANSIBLE, EXPRESSION])
def test_wrong_name_for_a_stored_expression_leaves_the_real_server_protected(tmp_path, stored):
    with create_world("fake", tmp_path) as world:
        start_with_unidentified_server(world)
        world.rewrite_record("a", lambda record: record.update(home_server=stored))
        name_server(world, "frontend001")
        for command in ("resize a -a 1:compute", "pause a --yes"):
            world.run(command)
            assert "compute001" in list_protected_nodes(world), command
        world.ok("resume a")
        assert "Several nodes export it: compute001, frontend001" in world.ok("setup a")
        name_server(world, "compute001")
        assert "Several nodes export it" in world.ok("setup a")
        assert "compute001" in list_protected_nodes(world)
        world.nodes.homes.remove(world.records()["a"].node("frontend001").instance_id)  # as the warning says
        assert "did not identify" not in world.ok("setup a")
        assert world.records()["a"].home_server == "compute001"
        world.ok("remove-node a compute002 --yes")


def test_stored_expression_is_not_evaluated_again_after_a_name_let_the_cluster_grow(tmp_path):
    expression = "{{ groups.slurm_worker | last }}"
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["global_var_common_home_server"] = expression
        world.ok("start a")
        world.rewrite_record("a", lambda record: record.update(home_server=expression))
        name_server(world, "compute001")
        world.ok("resize a -a 1:compute")
        world.config["setup/test"]["global_var_common_home_server"] = expression
        assert "expected the name of the node that serves /home" in world.run("setup a").output
        assert "compute001" in list_protected_nodes(world)


def test_name_is_not_confirmed_while_another_possible_server_has_not_reported(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["compute_nodes_min"] = 1
        start_with_unidentified_server(world)
        name_server(world, "compute002")
        world.nodes.broken = {"compute001"}
        assert "while all nodes are up" in world.run("setup a").output
        assert "compute001" in list_protected_nodes(world)


def test_name_is_accepted_if_no_node_exports_home(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["global_var_common_shared_home"] = "none"
        world.config["setup/test"]["global_var_common_home_server"] = NEEDS_ANSIBLE
        world.ok("start a")
        world.config["setup/test"]["global_var_common_home_server"] = "compute001"
        assert "did not identify" not in world.ok("setup a")
        assert world.records()["a"].home_server == "compute001"


def start_on_hosts(world, *, stored, configured):
    def rewrite(record):
        for node in record["nodes"]:
            node["spec"]["host"] = node["name"]
        record.update(home_server=stored)

    world.config["cluster/a"]["compute_nodes"] = 2
    name_server(world, configured)
    world.ok("start a")
    world.rewrite_record("a", rewrite)


@pytest.mark.parametrize(
    ("stored", "configured", "kept"),
    [
        (EXPRESSION, EXPRESSION, ["compute001"]),
        (NEEDS_ANSIBLE, NEEDS_ANSIBLE, ["frontend001", "compute001", "compute002"]),
        (NEEDS_ANSIBLE, "compute001", ["compute001"]),
        ("compute002", "compute001", ["compute001", "compute002"]),
    ],
)
def test_host_that_may_serve_home_cannot_be_released_alone(tmp_path, stored, configured, kept):
    with create_world("fake", tmp_path) as world:
        start_on_hosts(world, stored=stored, configured=configured)
        for name in ("frontend001", "compute001", "compute002"):
            output = world.run(f"remove-node a {name} --discard-data --dry-run").output
            assert ("cannot be released before the other hosts" in output) == (name in kept), output


@pytest.mark.parametrize(
    ("stored", "expected"),
    [
        (EXPRESSION, [{"frontend001", "compute002"}, {"compute001"}]),
        ("compute002", [{"frontend001"}, {"compute001"}, {"compute002"}]),
    ],
)
def test_stop_releases_the_hosts_that_serve_home_last(tmp_path, monkeypatch, stored, expected):
    def stop_instances(provider, ids):
        batches.append({names[instance] for instance in ids})
        return original(provider, ids)

    batches, original = [], MemoryProvider.stop_instances
    monkeypatch.setattr(MemoryProvider, "stop_instances", stop_instances)
    with create_world("fake", tmp_path) as world:
        start_on_hosts(world, stored=stored, configured="compute001")
        names = {node.instance_id: node.name for node in world.records()["a"].nodes}
        world.ok("stop a --yes")
    assert batches == expected


@pytest.mark.parametrize("keys", [{"volumes": "data:10:/data"}, {"compute_nodes_max": 3}])
def test_expression_that_needs_ansible_is_rejected_with_volumes_or_autoscaling(tmp_path, keys):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"] |= keys
        world.config["setup/test"]["global_var_common_home_server"] = "{{ ansible_play_hosts[0] }}"
        assert "expected the name of a node" in world.run("start a").output
        assert world.records() == {}


def test_expression_that_was_stored_unevaluated_is_replaced_by_the_name(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["global_var_common_home_server"] = EXPRESSION
        world.ok("start a")
        world.rewrite_record("a", lambda record: record.update(home_server=EXPRESSION))  # as 2.0.0 did
        assert world.records()["a"].home_server == EXPRESSION
        assert "stay on" not in world.ok("setup a")
        assert world.records()["a"].home_server == "compute001"


def start_without_first_worker(world, monkeypatch):
    network = FakeNetwork(deaf={"compute001": Failure(layer=Layer.TIMED_OUT, message="no answer")})

    def probe(targets):
        return network.probe([replace(target, host_keys=("ssh-ed25519 AAAA",)) for target in targets])

    world.config["cluster/a"] |= {"compute_nodes": 3, "compute_nodes_min": 1}
    world.config["setup/test"]["global_var_common_home_server"] = EXPRESSION
    with monkeypatch.context() as patch:
        patch.setattr(SshProber, "probe", staticmethod(probe))
        world.run("start a")


def test_expression_ignores_a_node_that_never_started(tmp_path, monkeypatch):
    with create_world("fake", tmp_path) as world:
        start_without_first_worker(world, monkeypatch)
        assert "copy of /home" in world.run("remove-node a compute002 --yes").output
        world.ok("setup a")
        assert world.records()["a"].node("compute001").usable
        assert world.records()["a"].home_server == "compute002"


@pytest.mark.parametrize(
    ("first_started", "stopped", "candidates"),
    [
        (False, "", ["compute001", "compute002"]),
        (True, "server", ["compute001", "compute002"]),
        (False, "server", ["compute001", "compute002", "compute003"]),
        (False, "cluster", ["compute001", "compute002", "compute003"]),
    ],
    ids=["a node never started", "the server has stopped", "both", "the cluster is paused"],
)
def test_stored_expression_that_depends_on_a_down_node_must_be_replaced_by_a_name(
    tmp_path, monkeypatch, first_started, stopped, candidates
):
    with create_world("fake", tmp_path) as world:
        if first_started:
            world.config["cluster/a"]["compute_nodes"] = 3
            world.config["setup/test"]["global_var_common_home_server"] = EXPRESSION
            world.ok("start a")
        else:
            start_without_first_worker(world, monkeypatch)
        cluster = world.records()["a"]
        server = cluster.node(cluster.home_server)
        world.rewrite_record("a", lambda record: record.update(home_server=EXPRESSION))  # as 2.0.0 did
        if stopped == "server":
            world.provider().pause_instances([server.instance_id])
            world.run("list-nodes a --update")
        elif stopped == "cluster":
            world.ok("pause a --yes")
        instances = world.provider().list_instances()
        for command in ("start a", "resume a", "setup a"):
            refused = world.run(command)
            assert f"serves /home (one of {', '.join(candidates)})" in refused.output, command
            assert world.records()["a"].home_server == EXPRESSION
        assert world.run("resize a -a 1:compute").code != 0
        assert world.provider().list_instances() == instances
        for name in candidates:
            assert "copy of /home" in world.run(f"remove-node a {name} --yes").output
        world.config["setup/test"]["global_var_common_home_server"] = server.name
        world.ok("start a")
        assert world.records()["a"].home_server == server.name
        assert world.records()["a"].node(server.name).instance_id == server.instance_id


def test_cluster_paused_by_2_0_0_resumes_if_its_stored_expression_can_mean_only_one_node(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["global_var_common_home_server"] = EXPRESSION
        world.ok("start a")
        world.ok("pause a --yes")
        world.rewrite_record("a", lambda record: record.update(home_server=EXPRESSION))
        world.ok("resume a")
        assert world.records()["a"].home_server == "compute001"


def test_pause_replaces_a_stored_expression_with_its_result(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["global_var_common_home_server"] = EXPRESSION
        world.config["cluster/a"]["compute_nodes"] = 2
        world.ok("start a")
        world.rewrite_record("a", lambda record: record.update(home_server=EXPRESSION))
        world.ok("pause a --yes")
        assert world.records()["a"].home_server == "compute001"
        world.ok("resume a")


def test_editing_a_stored_expression_does_not_move_home(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["global_var_common_home_server"] = EXPRESSION
        world.config["cluster/a"]["compute_nodes"] = 2
        world.ok("start a")
        world.rewrite_record("a", lambda record: record.update(home_server=EXPRESSION))
        world.config["setup/test"]["global_var_common_home_server"] = "{{ groups.slurm_worker | last }}"
        assert "serves /home (one of compute001, compute002)" in world.run("setup a").output
        assert "copy of /home" in world.run("remove-node a compute001 --yes").output
        assert world.records()["a"].home_server == EXPRESSION


def test_expression_that_was_stored_unevaluated_counts_a_node_whose_check_failed(tmp_path):
    def fail_check(record):
        node = next(node for node in record["nodes"] if node["name"] == "compute001")
        node.update(state="down", failure={"layer": "check", "message": "no answer", "evidence": ""})
        record.update(home_server=EXPRESSION)

    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["compute_nodes"] = 2
        world.config["setup/test"]["global_var_common_home_server"] = EXPRESSION
        world.ok("start a")
        world.rewrite_record("a", fail_check)
        world.ok("setup a")
        assert world.records()["a"].home_server == "compute001"


def add_worker_by_command(world):
    world.ok("resize a -a 1:compute")


def add_worker_from_python(world):
    def add(creator):
        cluster = creator.load_cluster("a")
        cluster.add_node("compute", "any", "admin", "small", "default")
        cluster.start()
        cluster.setup()

    assert world.call(add).code == 0


@pytest.mark.parametrize("add_worker", [add_worker_by_command, add_worker_from_python])
def test_expression_that_was_stored_unevaluated_ignores_the_nodes_being_added(tmp_path, add_worker):
    expression = "{{ groups.slurm_worker | last }}"
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["global_var_common_home_server"] = expression
        world.ok("start a")
        world.rewrite_record("a", lambda record: record.update(home_server=expression))
        add_worker(world)
        refused = world.run("remove-node a compute001 --yes")
        assert (refused.code != 0, "/home" in refused.output) == (True, True), refused.output


@pytest.mark.parametrize(("server", "successor"), [("compute001", "compute001"), (EXPRESSION, "compute002")])
def test_start_finishes_an_interrupted_removal_of_the_home_server(tmp_path, monkeypatch, server, successor):
    def fail(*_args):
        raise ClusterError("interrupted")

    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["compute_nodes"] = 2
        world.config["setup/test"]["global_var_common_home_server"] = server
        world.ok("start a")
        removed = world.records()["a"].node("compute001").instance_id
        with monkeypatch.context() as patch:
            patch.setattr(resize, "delete_nodes", fail)
            assert "interrupted" in world.run("remove-node a compute001 --yes --discard-data").output
        assert "run `remove-node` again" in world.run("resize a -a 1:compute").output
        assert len(world.provider().list_instances()) == 3
        world.ok("start a")
        assert removed not in {node.instance_id for node in world.records()["a"].nodes}
        assert removed not in {instance.id for instance in world.provider().list_instances()}
        world.ok("resize a -a 1:compute")
        assert world.records()["a"].home_server == successor


def test_expression_names_the_next_server_once_the_data_is_discarded(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["compute_nodes"] = 2
        world.config["setup/test"]["global_var_common_home_server"] = EXPRESSION
        world.ok("start a")
        world.ok("remove-node a compute001 --yes --discard-data")
        assert world.records()["a"].home_server == "compute002"
        assert "stay on" not in world.ok("resize a -a 1:compute")
        assert world.records()["a"].home_server == "compute002"
        refused = world.run("remove-node a compute002 --yes")
        assert (refused.code != 0, "/home" in refused.output) == (True, True), refused.output


@pytest.mark.parametrize(("server", "successor"), [("compute001", "compute001"), (EXPRESSION, "compute002")])
def test_volume_of_a_removed_home_server_moves_to_the_next_server(tmp_path, server, successor):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"] |= {"compute_nodes": 2, "volumes": "data:10:/data"}
        world.config["setup/test"]["global_var_common_home_server"] = server
        world.ok("start a")
        (before,) = world.provider().list_volumes()
        world.ok("remove-node a compute001 --yes --discard-data")
        world.ok("resize a -a 1:compute")
        (after,) = world.provider().list_volumes()
        assert (after.id, after.uuid) == (before.id, before.uuid)
        assert after.instance == world.records()["a"].node(successor).instance_id != before.instance
