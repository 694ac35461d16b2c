"""What Ansible is told of a cluster."""

from __future__ import annotations

import json
import shlex
from dataclasses import replace
from typing import Any

from elasticluster.engine.ports import SetupJob
from elasticluster.model import Login, NodeState
from elasticluster.setup.inventory import build_run_inventory, get_nodes_to_notify, inventory
from elasticluster.setup.settings import Settings


def with_node(job: SetupJob, name: str, **changes: Any) -> SetupJob:
    changed = [replace(node, **changes) for node in job.cluster.nodes if node.name == name]
    return replace(job, cluster=job.cluster.with_nodes(*changed))


def options(host: dict[str, Any]) -> dict[str, str]:
    words = shlex.split(host["ansible_ssh_common_args"])
    return dict(word.split("=", 1) for word in words if word != "-o")


def test_host_entry_has_address_port_and_user(job: SetupJob, settings: Settings) -> None:
    host = inventory(job, settings)["all"]["hosts"]["frontend001"]
    assert host["ansible_host"] == "127.0.0.1"
    assert host["ansible_port"] == 32768
    assert host["ansible_user"] == "debian"


def test_host_key_is_verified_by_node_name(job: SetupJob, settings: Settings) -> None:
    found = options(inventory(job, settings)["all"]["hosts"]["compute001"])
    assert found["HostKeyAlias"] == "compute001"
    assert found["StrictHostKeyChecking"] == "yes"
    assert found["UserKnownHostsFile"] == '"/state/slurm known_hosts"'
    assert found["GlobalKnownHostsFile"] == "/dev/null"


def test_ssh_runs_in_batch_mode(job: SetupJob, settings: Settings) -> None:
    assert options(inventory(job, settings)["all"]["hosts"]["compute001"])["BatchMode"] == "yes"


def test_openssh_tokens_in_paths_are_escaped(job: SetupJob, settings: Settings) -> None:
    job = replace(job, known_hosts_path='/50%h "off"/hosts', key=replace(job.key, private_path="/50%h/id"))
    found = inventory(job, settings)["all"]
    assert options(found["hosts"]["compute001"])["UserKnownHostsFile"] == r'"/50%%h \"off\"/hosts"'
    assert found["vars"]["ansible_ssh_private_key_file"] == "/50%%h/id"


def test_proxy_command_is_converted_to_openssh_syntax(job: SetupJob, settings: Settings) -> None:
    login = Login(proxy_command="gate %h:%p %r %n 9%% %s")
    job = replace(job, cluster=replace(job.cluster, login=login))
    found = options(inventory(job, settings)["all"]["hosts"]["compute001"])
    assert found["ProxyCommand"] == "gate %h:%p %r compute001 9%% %%s"


def test_only_the_configured_agent_key_is_used(job: SetupJob, settings: Settings) -> None:
    job = replace(job, key=replace(job.key, private_path=""))
    found = inventory(job, settings)["all"]
    assert found["vars"]["ansible_ssh_private_key_file"] == "/keys/id.pub"
    assert options(found["hosts"]["compute001"])["IdentitiesOnly"] == "yes"


def test_nodes_that_are_down_are_omitted_from_the_inventory(job: SetupJob, settings: Settings) -> None:
    found = inventory(with_node(job, "compute002", state=NodeState.DOWN), settings)["all"]
    assert list(found["hosts"]) == ["frontend001", "compute001"]
    assert list(found["children"]["slurm_worker"]["hosts"]) == ["compute001"]
    assert list(found["vars"]["elasticluster"]["nodes"]) == ["frontend001", "compute001"]


def test_member_list_keeps_down_nodes_and_omits_nodes_being_removed(
    job: SetupJob, settings: Settings
) -> None:
    job = replace(with_node(job, "compute002", state=NodeState.DOWN), leaving=("compute001",))
    told = inventory(job, settings)["all"]["vars"]["elasticluster"]
    assert told["groups"]["slurm_worker"] == []
    assert told["members"]["slurm_worker"] == ["compute002"]


def test_group_is_available_under_legacy_and_current_names(job: SetupJob) -> None:
    settings = Settings(groups={"frontend": ("slurm_master",), "compute": ("slurm_clients",)})
    groups = inventory(job, settings)["all"]["children"]
    assert list(groups["slurm_worker"]["hosts"]) == ["compute001", "compute002"]
    assert groups["slurm_clients"] == {"children": {"slurm_worker": {}}}
    assert groups["slurm_workers"] == {"children": {"slurm_worker": {}}}


def test_bundled_groups_exist_even_when_empty(job: SetupJob) -> None:
    groups = inventory(job, Settings(groups={}))["all"]["children"]
    assert groups["slurm_master"] == {"hosts": {}}


def test_node_kind_variables_become_typed_host_variables(job: SetupJob, settings: Settings) -> None:
    variables = {"slurm_maxjobcount": "7", "mine": "[1, a]", "version": "1.10"}
    settings = replace(settings, kind_vars={"compute": variables})
    hosts = inventory(job, settings)["all"]["hosts"]
    assert hosts["compute001"]["slurm_maxjobcount"] == 7
    assert hosts["compute001"]["mine"] == [1, "a"]
    assert hosts["compute001"]["version"] == "1.10"
    assert "mine" not in hosts["frontend001"]


def test_ansible_settings_override_inventory_variables(job: SetupJob, settings: Settings) -> None:
    settings = replace(settings, ansible={"ansible_python_interpreter": "/opt/python"})
    assert inventory(job, settings)["all"]["vars"]["ansible_python_interpreter"] == "/opt/python"


def test_ssh_config_is_ignored_unless_explicitly_configured(job: SetupJob, settings: Settings) -> None:
    assert inventory(job, settings)["all"]["vars"]["ansible_ssh_args"].startswith("-F none -o ")
    settings = replace(settings, ansible={"ansible_ssh_args": "-F /mine"})
    assert inventory(job, settings)["all"]["vars"]["ansible_ssh_args"] == "-F none -F /mine"


def test_inventory_includes_cluster_wide_facts(job: SetupJob, settings: Settings) -> None:
    told = inventory(job, settings)["all"]["vars"]["elasticluster"]
    assert told["name"] == "slurm"
    assert {name: nodes for name, nodes in told["groups"].items() if "slurm" in name} == {
        "slurm_master": ["frontend001"],
        "slurm_pbs": [],
        "slurm_submit": [],
        "slurm_worker": ["compute001", "compute002"],
    }
    assert told["kinds"] == {"frontend": ["slurm_master"], "compute": ["slurm_worker"]}
    assert told["roles"] == ["slurm"]
    assert told["home_server"] == "frontend001"
    assert told["shared_home"] == "volume"
    assert told["nodes"]["compute001"]["cpus"] == 1
    assert told["nodes"]["compute001"]["private_ip"] == "10.0.0.9"


def test_inventory_includes_kinds_without_nodes(job: SetupJob) -> None:
    kinds = ("compute", "big", "other")
    job = replace(job, cluster=replace(job.cluster, kinds=kinds))
    groups = {"compute": ("slurm_clients", "slurm_worker"), "big": ("slurm_workers",), "elsewhere": ("mine",)}
    told = inventory(job, Settings(groups=groups))["all"]["vars"]["elasticluster"]
    assert told["kinds"] == {"compute": ["slurm_worker"], "big": ["slurm_worker"], "other": []}


def test_shared_home_defaults_to_nfs(job: SetupJob, settings: Settings) -> None:
    told = inventory(replace(job, node_vars={}), settings)["all"]["vars"]["elasticluster"]
    assert told["shared_home"] == "nfs"


def test_nfs_server_group_determines_the_home_server(job: SetupJob) -> None:
    settings = Settings(groups={"frontend": ("slurm_master",), "compute": ("slurm_worker", "nfs-server")})
    fresh = replace(job, cluster=replace(job.cluster, extra={}, secrets={}))
    assert inventory(fresh, settings)["all"]["vars"]["elasticluster"]["home_server"] == "compute001"


def test_inventory_contains_no_credentials_or_secrets(job: SetupJob, settings: Settings) -> None:
    text = json.dumps(inventory(job, settings))
    assert "do not tell" not in text
    assert job.cluster.secrets["munge_key"] not in text
    variables = build_run_inventory(job)["all"]["vars"]
    assert variables["elasticluster_secrets"] == dict(job.cluster.secrets)


def settled(job: SetupJob) -> list[str]:
    return list(build_run_inventory(job)["all"]["children"]["elasticluster_set_up"]["hosts"])


def test_full_setup_treats_every_node_as_unconfigured(job: SetupJob) -> None:
    assert settled(job) == []
    assert build_run_inventory(job)["all"]["vars"]["elasticluster_joining"] == []


def test_only_new_nodes_are_treated_as_unconfigured_when_a_cluster_grows(job: SetupJob) -> None:
    job = replace(with_node(job, "compute001", state=NodeState.DOWN), joining=("compute002",))
    assert settled(job) == ["frontend001"]
    assert build_run_inventory(job)["all"]["vars"]["elasticluster_joining"] == ["compute002"]


def test_nodes_being_removed_are_omitted_from_hosts_and_groups(job: SetupJob, settings: Settings) -> None:
    job = replace(job, leaving=("compute001",))
    assert settled(job) == ["frontend001", "compute002"]
    found = inventory(job, settings)["all"]
    assert list(found["hosts"]) == ["frontend001", "compute002"]
    assert found["vars"]["elasticluster"]["groups"]["slurm_worker"] == ["compute002"]


def test_only_reachable_masters_of_bundled_services_are_notified_of_new_nodes(
    job: SetupJob, settings: Settings
) -> None:
    assert get_nodes_to_notify(job, settings) == ["frontend001"]
    assert get_nodes_to_notify(with_node(job, "frontend001", state=NodeState.DOWN), settings) == []
    assert get_nodes_to_notify(job, replace(settings, playbook="mine.yml")) == []


def test_only_one_of_several_servers_is_notified_of_new_nodes(job: SetupJob) -> None:
    settings = Settings(groups={"frontend": ("glusterfs_client",), "compute": ("glusterfs_server",)})
    assert get_nodes_to_notify(job, settings) == ["compute001"]


def test_existing_glusterfs_server_is_preferred_for_notification_of_new_nodes(job: SetupJob) -> None:
    settings = Settings(groups={"frontend": ("glusterfs_server",), "compute": ("glusterfs_server",)})
    assert get_nodes_to_notify(replace(job, joining=("frontend001",)), settings) == ["compute001"]
    assert get_nodes_to_notify(
        replace(job, joining=("frontend001", "compute001", "compute002")), settings
    ) == ["frontend001"]


def test_reachable_slurm_clients_are_notified_of_new_nodes(job: SetupJob) -> None:
    both = Settings(groups={"frontend": ("slurm_master", "slurm_client"), "compute": ("slurm_client",)})
    assert get_nodes_to_notify(job, both) == ["frontend001", "compute001", "compute002"]
    assert get_nodes_to_notify(with_node(job, "compute001", state=NodeState.DOWN), both) == [
        "frontend001",
        "compute002",
    ]


def test_unreachable_nodes_keep_their_address_unless_it_was_reassigned(job, settings) -> None:
    _, first, second = (replace(node, state=NodeState.DOWN) for node in job.cluster.nodes)
    cluster = job.cluster.with_nodes(replace(first, private_ip="10.0.0.5"), second)
    facts = inventory(replace(job, cluster=cluster), settings)["all"]["vars"]["elasticluster"]
    assert facts["addresses"] == {"10.0.0.9": "frontend001", "10.0.0.5": "compute001"}
