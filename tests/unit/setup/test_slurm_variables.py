"""Invalid slurm role variables are rejected before any instance is created."""

from __future__ import annotations

from dataclasses import replace

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import ConfigurationError
from elasticluster.model import ClusterRecord
from elasticluster.setup.check import check_setup
from elasticluster.setup.settings import Settings


def problem(settings: Settings, cluster: ClusterRecord) -> str:
    with pytest.raises(ConfigurationError) as caught:
        check_setup(settings, cluster)
    return caught.value.message


def with_variable(settings: Settings, name: str, value: str) -> Settings:
    return replace(settings, kind_vars={"frontend": {name: value}})


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("slurm_partitions", "{short: {Nodes: 'a-b[001-002,7], c,r[1-2]n[0-9].x', MaxTime: 5}, main: null}"),
        ("slurm_partitions", "{short: {Nodes: [a, 'b[1-2]']}, long: {Nodes: null}, any: {Nodes: ALL}}"),
        ("slurm_dbd_conf", "{StorageLoc: mine, StorageHost: localhost}"),
        ("slurm_dbd_conf", "{StorageHost: null}"),
        ("slurm_taskplugin", "task/affinity,task/cgroup"),
        ("slurm_selecttype", "select/cons_res"),
        ("slurm_selecttypeparameters", "CR_CPU,CR_LLN"),
    ],
)
def test_valid_slurm_values_are_accepted(
    settings: Settings, cluster: ClusterRecord, name: str, value: str
) -> None:
    check_setup(with_variable(settings, name, value), cluster)


@pytest.mark.parametrize(
    ("name", "value", "offender"),
    [
        ("slurm_partition", "default", "'default'"),
        ("slurm_selecttype", "select/serial", "'select/serial'"),
        ("slurm_taskplugin", "task/affinity,task/cray", "'task/cray'"),
        ("slurm_selecttypeparameters", "CR_Core_Memory,CR_Allocate_Full_Socket", "'CR_Allocate_Full_Socket'"),
        ("slurm_partition", "a b", "'a b'"),
        ("slurm_partitions", "{All: {MaxTime: 5}}", "'All'"),
        ("slurm_partitions", "{DEFAULT: null}", "'DEFAULT'"),
        ("slurm_partitions", "{short: abc}", "'short'"),
        ("slurm_partitions", "{short: {Nodes: 'a[1-'}}", "'a[1-'"),
        ("slurm_partitions", "{short: {nodes: 'a[x-y]'}}", "'a[x-y]'"),
        ("slurm_partitions", "{short: {Nodes: 'a,,b'}}", "'a,,b'"),
        ("slurm_partitions", "{short: {Nodes: 'a b'}}", "'a b'"),
        ("slurm_partitions", "{short: {Nodes: 'a[1,9-2]'}}", "'9-2'"),
        ("slurm_partitions", "{short: {Nodes: 'a-[0-99999999]'}}", "'0-99999999'"),
        ("slurm_dbd_conf", "{storageloc: null}", "StorageLoc"),
        ("slurm_dbd_conf", "{StorageHost: db.example.org}", "'db.example.org'"),
    ],
)
def test_invalid_slurm_values_are_rejected(
    settings: Settings, cluster: ClusterRecord, name: str, value: str, offender: str, snapshot: Snapshot
) -> None:
    output = problem(with_variable(settings, name, value), cluster)
    assert output == snapshot("[setup/slurm]", name, "frontend", offender)


@pytest.mark.parametrize("kind", ["default", "All"])
def test_worker_node_kind_cannot_use_a_reserved_slurm_name(
    cluster: ClusterRecord, kind: str, snapshot: Snapshot
) -> None:
    settings = Settings(groups={"frontend": ("slurm_master",), kind: ("slurm_workers",)})
    empty = replace(cluster, nodes=(), kinds=("frontend", kind))
    assert problem(settings, empty) == snapshot(kind)


def test_custom_main_playbook_skips_slurm_validation(
    settings: Settings, cluster: ClusterRecord, tmp_path_factory: pytest.TempPathFactory
) -> None:
    own = tmp_path_factory.mktemp("own") / "mine.yml"
    own.write_text("- hosts: all\n")
    check_setup(replace(with_variable(settings, "slurm_partition", "default"), playbook=str(own)), cluster)
