"""Each version 1.x example setup is either valid or reports its replacement."""

from __future__ import annotations

from pathlib import Path

import pytest
from tests.support.snapshots import contains_value

from elasticluster.config.configuration import Configuration
from elasticluster.setup.legacy_roles import GROUP_ALTERNATIVES

SETUPS = {
    "cephfs": (
        {"mon": "ceph_mon,ceph_mds", "osd": "ceph_osd", "client": "ceph_client"},
        {"ceph_release": "jewel", "ceph_osd_pool_size": "3"},
    ),
    "glusterfs": (
        {"client": "glusterfs_client", "server": "glusterfs_server,glusterfs_client"},
        {"glusterfs_replicas": "2", "glusterfs_stripes": "1"},
    ),
    "gridengine": ({"frontend": "gridengine_master", "compute": "gridengine_worker"}, {}),
    "hadoop+spark": (
        {"master": "hadoop_master,jupyterhub,ansible", "worker": "hadoop_worker"},
        {"multiuser_cluster": "yes"},
    ),
    "jupyterhub": ({"server": "jupyterhub"}, {}),
    "kubernetes": ({"master": "kubernetes_master", "worker": "kubernetes_worker"}, {}),
    "pbspro": (
        {
            "master": "pbspro_master,ganglia_master,glusterfs_client",
            "worker": "pbspro_worker,ganglia_monitor,glusterfs_server",
        },
        {"pbspro_version": "18.1.3", "multiuser_cluster": "yes"},
    ),
    "rstudio": ({"server": "rstudio"}, {}),
    "slurm": (
        {
            "master": "slurm_master,ganglia_master,glusterfs_client",
            "worker": "slurm_worker,ganglia_monitor,glusterfs_server",
            "submit": "slurm_submit,glusterfs_client",
        },
        {"ansible_python_interpreter": "/usr/bin/python2.7", "multiuser_cluster": "yes"},
    ),
    "slurm with different node types": (
        {"master": "slurm_master", "small-worker": "slurm_worker", "large-worker": "slurm_worker"},
        {"multiuser_cluster": "yes"},
    ),
    "slurm with gpu": (
        {"frontend": "slurm_master", "compute": "slurm_worker,cuda"},
        {
            "allow_reboot": "yes",
            "slurm_taskplugin": "task/cgroup",
            "slurm_proctracktype": "proctrack/cgroup",
        },
    ),
}
"""Example -> the groups of each kind of nodes, and variables."""
WITHOUT_ROLE = ("ceph", "kubernetes", "rstudio")


def build_configuration(groups: dict[str, str], variables: dict[str, str]) -> str:
    """Return a configuration with four nodes of each kind except masters."""
    lines = ["[cloud/local]", "provider=docker", "[login/local]", "image_user=debian", "[setup/example]"]
    lines += [f"{kind}_groups={names}" for kind, names in groups.items()]
    lines += [f"global_var_{name}={value}" for name, value in variables.items()]
    lines += ["[cluster/example]", "cloud=local", "login=local", "setup=example"]
    lines += ["image_id=debian-12", "flavor=1cpu-2ram"]
    lines += [f"{kind}_nodes={1 if 'master' in names else 4}" for kind, names in groups.items()]
    return "\n".join(lines)


@pytest.mark.parametrize("name", SETUPS)
def test_example_loads_with_alternatives_suggested_for_unsupported_groups(tmp_path: Path, name: str) -> None:
    groups, variables = SETUPS[name]
    path = tmp_path / "config"
    path.write_text(build_configuration(groups, variables))
    read = Configuration.read(path)
    assert read.problems() == []
    told = [warning.message for warning in read.warnings() if warning.section == "setup/example"]
    missing = {
        group for names in groups.values() for group in names.split(",") if group.startswith(WITHOUT_ROLE)
    }
    advised = {
        group
        for group, advice in GROUP_ALTERNATIVES.items()
        if advice and any(advice in text and contains_value(text.replace(advice, ""), group) for text in told)
    }
    assert advised == missing
