"""What is found wrong before any machine is made."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import ConfigurationError
from elasticluster.model import ClusterRecord, NodeState
from elasticluster.setup.check import check_setup
from elasticluster.setup.settings import Settings
from elasticluster.setup.systems import catalog

PLAYBOOK = "- hosts: all\n"
SHIPPED = ", ".join(sorted(catalog().groups.keys()))


def problem(settings: Settings, cluster: ClusterRecord) -> str:
    with pytest.raises(ConfigurationError) as caught:
        check_setup(settings, cluster)
    return caught.value.message


def with_groups(**groups: Any) -> Settings:
    return Settings(groups={kind: tuple(names) for kind, names in groups.items()})


def with_variables(settings: Settings, **variables: Any) -> Settings:
    return replace(settings, kind_vars={"frontend": variables, "compute": variables})


def test_valid_setup_passes_the_check(settings: Settings, cluster: ClusterRecord) -> None:
    check_setup(with_variables(settings, slurm_partition="jobs", ansible_port="2222"), cluster)


@pytest.mark.parametrize("alias", ["slurm_clients", "slurm_workers"])
def test_legacy_group_names_are_accepted(cluster: ClusterRecord, alias: str) -> None:
    check_setup(with_groups(frontend=["slurm_master"], compute=[alias]), cluster)


def test_documented_but_unbundled_group_is_rejected(cluster: ClusterRecord, snapshot: Snapshot) -> None:
    settings = with_groups(frontend=["slurm_master", "kubernetes_master"], compute=["slurm_worker"])
    assert problem(settings, cluster) == snapshot("[setup/slurm]", "kubernetes_master", "common_packages")


def test_unknown_group_is_rejected_with_a_suggestion(cluster: ClusterRecord, snapshot: Snapshot) -> None:
    settings = with_groups(frontend=["slurm_master"], compute=["slurm_client_s"])
    assert problem(settings, cluster) == snapshot("[setup/slurm]", "slurm_client_s", "slurm_clients")


def test_all_problems_are_reported(cluster: ClusterRecord, snapshot: Snapshot) -> None:
    settings = with_variables(with_groups(frontend=["abc"]), slurm_mip="1")
    assert problem(settings, cluster) == snapshot(
        "[setup/slurm]", "3", "compute", "abc", SHIPPED, "slurm_mip", "frontend", "slurm_mpi"
    )


def test_workers_without_a_master_are_rejected(cluster: ClusterRecord, snapshot: Snapshot) -> None:
    settings = with_groups(frontend=["slurm_worker"], compute=["slurm_worker"])
    assert problem(settings, cluster) == snapshot("[setup/slurm]", "slurm_master", "slurm")


def test_two_masters_are_rejected(cluster: ClusterRecord, snapshot: Snapshot) -> None:
    settings = with_groups(frontend=["slurm_worker"], compute=["slurm_master"])
    assert problem(settings, cluster) == snapshot("[setup/slurm]", "slurm_master", "2", "compute")


@pytest.mark.parametrize("others", [("compute001", "compute002"), ()])
def test_cluster_requires_a_master_node(
    settings: Settings, cluster: ClusterRecord, others: tuple[str, ...], snapshot: Snapshot
) -> None:
    assert problem(settings, cluster.without({"frontend001", *others})) == snapshot(
        "[setup/slurm]", "slurm_master", "0", "frontend"
    )


def test_cluster_is_rejected_if_its_only_master_is_being_removed(
    settings: Settings, cluster: ClusterRecord
) -> None:
    leaving = replace(cluster.nodes[0], state=NodeState.LEAVING)
    assert "not 0" in problem(settings, cluster.with_nodes(leaving))


def test_cluster_without_workers_is_accepted(settings: Settings, cluster: ClusterRecord) -> None:
    check_setup(settings, cluster.without({"compute001", "compute002"}))


def test_kind_without_nodes_needs_no_groups(
    settings: Settings, cluster: ClusterRecord, snapshot: Snapshot
) -> None:
    settings = replace(settings, groups={"frontend": ("slurm_master",)})
    check_setup(settings, cluster.without({"compute001", "compute002"}))
    assert problem(settings, cluster.without({"compute001"})) == snapshot("compute")


def test_node_kind_without_groups_is_rejected_even_if_the_cluster_has_no_nodes(
    settings: Settings, cluster: ClusterRecord, snapshot: Snapshot
) -> None:
    settings = replace(settings, groups={"frontend": ("slurm_master",)})
    empty = cluster.without({node.name for node in cluster.nodes})
    assert problem(settings, empty) == snapshot("compute")


def test_misspelled_variable_is_rejected_with_a_suggestion(
    settings: Settings, cluster: ClusterRecord, snapshot: Snapshot
) -> None:
    assert problem(with_variables(settings, slurm_partitoin="x"), cluster) == snapshot(
        "[setup/slurm]", "slurm_partitoin", "frontend", "compute", "slurm_partition"
    )


def test_invalid_variable_value_is_rejected(
    settings: Settings, cluster: ClusterRecord, snapshot: Snapshot
) -> None:
    assert problem(with_variables(settings, slurm_maxjobcount="many"), cluster) == snapshot(
        "[setup/slurm]", "slurm_maxjobcount", "frontend", "compute", "many"
    )


def test_custom_playbook_groups_and_variables_are_accepted(cluster: ClusterRecord, tmp_path: Path) -> None:
    playbook = tmp_path / "mine.yml"
    playbook.write_text(PLAYBOOK)
    groups = {"frontend": ("my_group", "kubernetes_master"), "compute": ("other",)}
    settings = Settings(groups=groups, playbook=str(playbook), kind_vars={"compute": {"my_colour": "blue"}})
    check_setup(settings, cluster)


def test_master_is_still_required_with_an_extra_playbook(cluster: ClusterRecord, tmp_path: Path) -> None:
    (tmp_path / "after.yml").write_text(PLAYBOOK)
    settings = replace(
        with_groups(frontend=["mine"], compute=["slurm_worker"]), after=str(tmp_path / "after.yml")
    )
    assert "'slurm_master'" in problem(settings, cluster)


def test_misspelled_variable_is_still_rejected_with_an_extra_playbook(
    settings: Settings, cluster: ClusterRecord, tmp_path: Path, snapshot: Snapshot
) -> None:
    (tmp_path / "after.yml").write_text(PLAYBOOK)
    settings = replace(with_variables(settings, slurm_partitoin="x"), after=str(tmp_path / "after.yml"))
    assert problem(settings, cluster) == snapshot("slurm_partition")


def test_missing_playbook_is_rejected(settings: Settings, cluster: ClusterRecord, snapshot: Snapshot) -> None:
    assert problem(replace(settings, before="/no/such.yml"), cluster) == snapshot(
        "[setup/slurm]", "/no/such.yml"
    )


@pytest.mark.parametrize("which", ["before", "playbook", "after"])
@pytest.mark.parametrize(
    ("text", "wrong"),
    [
        ("- hosts: all\n  tasks: [\n", ["3"]),
        ("hosts: all\n", []),
        ("", []),
        ("- hosts: all\n- debug:\n", ["2", "hosts"]),
        ("- hosts: \0\n", ["#x0000"]),
    ],
)
def test_invalid_playbook_is_rejected(
    settings: Settings,
    cluster: ClusterRecord,
    tmp_path: Path,
    which: str,
    text: str,
    wrong: list[str],
    snapshot: Snapshot,
) -> None:
    path = tmp_path / "mine.yml"
    path.write_text(text)
    message = problem(replace(settings, **{which: str(path)}), cluster)
    assert message == snapshot("[setup/slurm]", path, *wrong)


def test_non_utf8_playbook_is_rejected(settings: Settings, cluster: ClusterRecord, tmp_path: Path) -> None:
    path = tmp_path / "mine.yml"
    path.write_bytes(b"- hosts: \xff\n")
    assert "'utf-8' codec" in problem(replace(settings, after=str(path)), cluster)


@pytest.mark.parametrize(
    "text",
    [
        "- ansible.builtin.import_playbook: other.yml\n",
        "- hosts: all\n  vars: {a: !unsafe '{{', b: !vault x}\n",
        "$ANSIBLE_VAULT;1.1;AES256\n6162\n",
    ],
)
def test_playbook_with_ansible_specific_syntax_is_accepted(
    settings: Settings, cluster: ClusterRecord, tmp_path: Path, text: str
) -> None:
    path = tmp_path / "mine.yml"
    path.write_text(text)
    check_setup(replace(settings, after=str(path)), cluster)


def test_error_omits_the_section_for_a_setup_created_in_python(
    settings: Settings, cluster: ClusterRecord, snapshot: Snapshot
) -> None:
    cluster = replace(cluster, setup=replace(cluster.setup, section=""))
    message = problem(replace(settings, library="/no/such"), cluster)
    assert message == snapshot("ansible_module_dir", "/no/such")


def test_hadoop_replication_above_the_worker_count_is_rejected(
    cluster: ClusterRecord, snapshot: Snapshot
) -> None:
    settings = with_groups(frontend=["hadoop_master"], compute=["hadoop_worker"])
    said = problem(with_variables(settings, hadoop_replication="5"), cluster)
    assert said == snapshot("hadoop_replication=5", "2", "hadoop_datanode")


def test_missing_archive_is_reported_even_with_a_checksum(cluster: ClusterRecord, snapshot: Snapshot) -> None:
    settings = with_groups(frontend=["hadoop_master"], compute=["hadoop_worker"])
    wrong = with_variables(settings, hadoop_archive="/nowhere", hadoop_checksum=f"sha256:{0:064}")
    assert problem(wrong, cluster) == snapshot("/nowhere")


ORANGEFS = {
    "frontend": ["slurm_master", "pvfs2_client"],
    "compute": ["slurm_worker", "pvfs2_meta", "pvfs2_data"],
}


def with_orangefs(**groups: Any) -> Settings:
    return with_variables(with_groups(**groups), orangefs_packages="orangefs")


def test_orangefs_can_be_combined_with_slurm(cluster: ClusterRecord) -> None:
    check_setup(with_orangefs(**ORANGEFS), cluster)
    check_setup(with_orangefs(frontend=["slurm_master", "pvfs2"], compute=["slurm_worker"]), cluster)


@pytest.mark.parametrize("missing", ["pvfs2_meta", "pvfs2_data"])
def test_orangefs_requires_both_metadata_and_data_servers(
    cluster: ClusterRecord, missing: str, snapshot: Snapshot
) -> None:
    groups = {kind: [name for name in names if name != missing] for kind, names in ORANGEFS.items()}
    assert problem(with_orangefs(**groups), cluster) == snapshot("[setup/slurm]", missing)


def test_adding_an_orangefs_server_after_setup_is_rejected(
    cluster: ClusterRecord, snapshot: Snapshot
) -> None:
    ready = [replace(node, state=NodeState.READY) for node in cluster.nodes]
    grown = cluster.with_nodes(*ready[:2], replace(ready[2], state=NodeState.PLANNED))
    assert problem(with_orangefs(**ORANGEFS), grown) == snapshot("[setup/slurm]", "compute002")
    check_setup(with_orangefs(frontend=["slurm_master", "pvfs2"], compute=["pvfs2_client"]), grown)


GLUSTERFS = {"frontend": ["slurm_master", "gluster_client"], "compute": ["slurm_worker", "gluster_data"]}


def test_glusterfs_requires_no_variables(cluster: ClusterRecord) -> None:
    check_setup(with_groups(**GLUSTERFS), cluster)


def test_glusterfs_clients_without_a_server_are_rejected(cluster: ClusterRecord, snapshot: Snapshot) -> None:
    settings = with_groups(frontend=["glusterfs_client"], compute=["glusterfs_client"])
    assert problem(settings, cluster) == snapshot("[setup/slurm]", "glusterfs_server", "glusterfs")


@pytest.mark.parametrize(
    ("variables", "wrong"),
    [
        ({"glusterfs_replicas": "3"}, ["3", "glusterfs_server", "6", "9", "2"]),
        ({"glusterfs_redundancy": "1"}, ["3", "glusterfs_server", "6", "9", "2"]),
        (
            {"glusterfs_redundancy": "2", "glusterfs_disperse": "4"},
            ["glusterfs_redundancy=2", "glusterfs_disperse=5", "4"],
        ),
        ({"glusterfs_disperse": "4"}, ["glusterfs_disperse", "glusterfs_redundancy"]),
        ({"glusterfs_arbiter": "yes"}, ["glusterfs_arbiter", "glusterfs_replicas=2", "1"]),
        (
            {"glusterfs_redundancy": "1", "glusterfs_replicas": "2"},
            ["glusterfs_redundancy", "glusterfs_replicas", "glusterfs_arbiter"],
        ),
        ({"glusterfs_replicas": "0"}, ["glusterfs_replicas", "frontend", "compute", "1", "0"]),
    ],
)
def test_glusterfs_server_count_incompatible_with_replicas_is_rejected(
    cluster: ClusterRecord, variables: dict[str, str], wrong: list[str], snapshot: Snapshot
) -> None:
    settings = with_variables(with_groups(**GLUSTERFS), **variables)
    assert problem(settings, cluster) == snapshot("[setup/slurm]", *wrong)
