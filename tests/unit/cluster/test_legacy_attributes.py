"""Behavior that version 1.x programs rely on."""

import pytest

from elasticluster.cluster import Cluster
from elasticluster.exceptions import ConfigurationError
from elasticluster.providers import ansible_provider
from elasticluster.repository import JsonRepository, MemRepository, MultiDiskRepository


def test_editing_setup_provider_groups_in_place_is_saved_with_the_cluster(tmp_path):
    provider = ansible_provider.AnsibleSetupProvider({"node": ["slurm_master"]})
    cluster = Cluster("c", setup_provider=provider, repository=JsonRepository(str(tmp_path)))
    cluster.add_node("node", "image", "user", "flavor", "default")
    groups = provider.groups["node"]
    assert groups == ["slurm_master"]
    groups.append("ganglia_master")
    assert provider.pages(cluster.record)
    cluster.repository.save_or_update(cluster)
    assert cluster.repository.get("c").setup_provider.groups == {"node": groups}


@pytest.mark.parametrize("bound", [True, False])
def test_memory_repository_returns_the_saved_object_without_unsaved_edits(bound):
    repository = MemRepository()
    cluster = Cluster("c", repository=repository if bound else None)
    repository.save_or_update(cluster)
    assert repository.get("c") is cluster
    assert cluster.repository is repository
    cluster.ssh_to = "unsaved"
    assert repository.get("c").ssh_to == ""


@pytest.mark.parametrize("error", [ValueError, ConfigurationError])
def test_unknown_storage_type_error_is_both_a_value_error_and_a_configuration_error(tmp_path, error):
    with pytest.raises(error, match="xml"):
        MultiDiskRepository(str(tmp_path), "xml")


@pytest.mark.parametrize("ips", [[], ["127.0.0.2"], ["127.0.0.2", "127.0.0.3"]])
def test_node_addresses_are_assignable(ips):
    cluster = Cluster("c")
    node = cluster.add_node("node", "image", "user", "flavor", "default")
    node.ips = ips
    assert node.ips == ips
    assert cluster.record.nodes[0].address == next(iter(ips), None)
    with pytest.raises(TypeError, match="localhost"):
        node.ips = "localhost"
