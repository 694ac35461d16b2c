"""Creating clusters from configuration files."""

from dataclasses import replace

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.cluster._core.handle import Handle
from elasticluster.conf import Creator, make_creator
from elasticluster.config.default import deploy_default
from elasticluster.exceptions import (
    ClusterConflict,
    ClusterNotFound,
    ConfigurationError,
    TemplateNotFound,
    UsageError,
)


@pytest.fixture
def config(tmp_path):
    path = tmp_path / "config"
    deploy_default(path)
    return path


@pytest.fixture
def creator(config, tmp_path):
    return make_creator(str(config), str(tmp_path / "storage"))


def test_default_configuration_creates_a_local_slurm_cluster(creator):
    cluster = creator.create_cluster("slurm")
    assert [node.name for node in cluster.get_all_nodes()] == ["frontend001", "compute001", "compute002"]
    assert cluster.record.cloud.type == "docker"
    assert cluster.record.setup.args["groups"] == {"frontend": ["slurm_master"], "compute": ["slurm_worker"]}
    assert cluster.get_ssh_to_node().name == "frontend001"


def test_cluster_name_and_node_counts_can_be_overridden(creator):
    cluster = creator.create_cluster("slurm", "mine", counts={"compute": 0})
    assert (cluster.name, cluster.template) == ("mine", "slurm")
    assert cluster.record.kinds == ("frontend", "compute")
    assert len(cluster.get_all_nodes()) == 1


def test_storage_path_may_be_a_path_object(config, tmp_path):
    creator = make_creator(config, tmp_path / "storage")
    assert creator.storage_path == str(tmp_path / "storage")
    assert not creator.create_repository().get_all()


def test_unknown_node_kind_is_rejected(creator, snapshot: Snapshot):
    with snapshot.raises(UsageError, "cmopute"):
        creator.create_cluster("slurm", counts={"cmopute": 1})


def test_unknown_template_is_rejected(creator, snapshot: Snapshot):
    with snapshot.raises(TemplateNotFound, "slurn"):
        creator.create_cluster("slurn")


def test_unimplemented_provider_is_rejected(creator, config, snapshot: Snapshot):
    config.write_text(
        config.read_text() + "\n[cloud/aws]\nprovider=azure\n[cluster/aws]\ncloud=aws\nlogin=local\n"
        "setup=slurm\nimage_id=ami-1\nflavor=t3.small\nfrontend_nodes=1\n"
    )
    with snapshot.raises(ConfigurationError, "azure"):
        creator.create_cluster("aws")


def test_providers_are_created_from_a_template(creator):
    assert type(creator.create_cloud_provider("slurm")).__name__ == "DockerProvider"
    assert list(creator.create_setup_provider("slurm").groups["compute"]) == ["slurm_worker"]


def test_unknown_cluster_error_lists_existing_clusters(creator, snapshot: Snapshot):
    with snapshot.raises(ClusterNotFound, "slurm"):
        creator.load_cluster("slurm")
    cluster = creator.create_cluster("slurm")
    cluster.repository.save_or_update(cluster)
    with pytest.raises(ClusterNotFound, match="Clusters: slurm"):
        creator.load_cluster("other")


def test_update_applies_edited_ssh_to_and_timeout_to_a_stored_cluster(creator, config):
    cluster = creator.create_cluster("slurm")
    cluster.repository.save_or_update(cluster)
    config.write_text(config.read_text().replace("ssh_to=frontend", "ssh_to=compute\nstart_timeout=7"))
    again = make_creator(str(config), creator.storage_path)
    loaded = again.load_cluster("slurm")
    again.update(loaded)
    assert (loaded.ssh_to, loaded.start_timeout) == ("compute", 7)
    assert [node.name for node in loaded.get_all_nodes()] == ["frontend001", "compute001", "compute002"]


def test_template_edits_are_reported_only_by_the_update_that_applies_them(creator, config):
    cluster = creator.create_cluster("slurm")
    cluster.repository.save_or_update(cluster)
    config.write_text(config.read_text().replace("ssh_to=frontend", "ssh_to=compute\ncompute_nodes_min=1"))
    again = make_creator(str(config), creator.storage_path)
    loaded = again.load_cluster("slurm")
    assert [one.subject for one in again.update(loaded)] == ["ssh_to", "compute_nodes_min"]
    assert again.update(loaded) == ()
    assert loaded.record.min_nodes == {"compute": 1}


def test_updating_a_cluster_whose_template_was_deleted_reports_no_changes(creator, config):
    cluster = creator.create_cluster("slurm")
    config.write_text(config.read_text().replace("[cluster/slurm]", "[cluster/other]"))
    assert make_creator(str(config), creator.storage_path).update(cluster) == ()


def test_start_failure_setting_is_stored_and_can_be_updated(creator, config):
    cluster = creator.create_cluster("slurm")
    assert cluster.record.start_failure == "keep"
    cluster.repository.save_or_update(cluster)
    config.write_text(config.read_text().replace("ssh_to=frontend", "ssh_to=frontend\nstart_failure=stop"))
    again = make_creator(str(config), creator.storage_path)
    assert again.create_cluster("slurm", "other").record.start_failure == "stop"
    loaded = again.load_cluster("slurm")
    again.update(loaded)
    assert loaded.record.start_failure == "stop"


@pytest.fixture
def growing(creator, config):
    """Return a cluster without compute nodes, and its creator; the configuration has a second template."""
    cluster = creator.create_cluster("slurm", counts={"compute": 0})
    cluster.repository.save_or_update(cluster)
    config.write_text(
        config.read_text() + "\n[setup/gpu]\ngpu_groups=slurm_worker\n"
        "[cluster/gpu]\ncloud=local\nlogin=local\nsetup=gpu\nimage_id=debian-12\nflavor=8cpu-8ram\ngpu_nodes=1\n"
        "[cloud/far]\nprovider=docker\ndocker_host=unix:///far\n"
        "[cluster/far]\ncloud=far\nlogin=local\nsetup=gpu\nimage_id=debian-12\nflavor=8cpu-8ram\ngpu_nodes=1\n"
    )
    again = make_creator(str(config), creator.storage_path)
    return again, again.load_cluster("slurm")


def test_new_nodes_copy_the_newest_node_of_the_same_kind(growing):
    creator, cluster = growing
    for flavor in ("1cpu-1ram", "3cpu-3ram"):
        cluster.add_node("compute", "debian-13", "debian", flavor, "default")
    assert creator.specs_to_grow(cluster, ["compute"])["compute"].flavor == "3cpu-3ram"


def test_new_nodes_use_template_settings_if_their_kind_has_no_nodes_yet(growing):
    creator, cluster = growing
    template = creator.node_specs("slurm")
    assert creator.specs_to_grow(cluster, ["compute"]) == {"compute": template["compute"]}


def test_new_nodes_can_use_another_template(growing, snapshot: Snapshot):
    creator, cluster = growing
    assert creator.specs_to_grow(cluster, ["gpu"], "gpu")["gpu"].flavor == "8cpu-8ram"
    with snapshot.raises(UsageError, "gpu", "compute"):
        creator.specs_to_grow(cluster, ["compute"], "gpu")
    with pytest.raises(TemplateNotFound):
        creator.specs_to_grow(cluster, ["gpu"], "gup")


def test_adding_nodes_of_an_unknown_kind_is_rejected(growing, snapshot: Snapshot):
    creator, cluster = growing
    with pytest.raises(UsageError) as caught:
        creator.specs_to_grow(cluster, ["gpu"])
    assert caught.value.message == snapshot("slurm", "gpu")
    Handle.of(cluster).settings = replace(cluster.record, template="lost")
    with snapshot.raises(UsageError, "lost"):
        creator.specs_to_grow(cluster, ["gpu"])


def test_adding_nodes_from_another_cloud_is_rejected(growing, snapshot: Snapshot):
    creator, cluster = growing
    with snapshot.raises(ClusterConflict, "local", "far"):
        creator.specs_to_grow(cluster, ["gpu"], "far")


def test_template_cannot_move_a_running_cluster_to_another_cloud(creator, config, snapshot: Snapshot):
    cluster = creator.create_cluster("slurm")
    cluster.nodes["frontend"][0].record = replace(cluster.nodes["frontend"][0].record, instance_id="c-1")
    cluster.repository.save_or_update(cluster)
    config.write_text(
        config.read_text().replace("provider=docker", "provider=docker\ndocker_host=tcp://127.0.0.1:1")
    )
    again = make_creator(str(config), creator.storage_path)
    with pytest.raises(ClusterConflict) as caught:
        again.update(again.load_cluster("slurm"))
    assert caught.value.message == snapshot("slurm", "local", "docker_host=", "docker_host=tcp://127.0.0.1:1")


def test_cloud_section_can_be_renamed_while_cluster_is_running(creator, config):
    cluster = creator.create_cluster("slurm")
    cluster.nodes["frontend"][0].record = replace(cluster.nodes["frontend"][0].record, instance_id="c-1")
    cluster.repository.save_or_update(cluster)
    config.write_text(
        config.read_text().replace("[cloud/local]", "[cloud/docker]").replace("cloud=local", "cloud=docker")
    )
    again = make_creator(str(config), creator.storage_path)
    loaded = again.load_cluster("slurm")
    assert [one.subject for one in again.update(loaded)] == ["cloud"]
    assert loaded.record.cloud.section == "docker"


def test_storage_section_sets_the_default_storage_path(config, tmp_path):
    config.write_text(config.read_text() + f"\n[storage]\nstorage_path={tmp_path}/elsewhere\n")
    assert make_creator(str(config)).storage_path == f"{tmp_path}/elsewhere"
    assert make_creator(str(config), "/given").storage_path == "/given"


def test_configuration_is_loaded_lazily():
    def read():
        raise AssertionError("read")

    assert Creator(read, "/given").storage_path == "/given"
