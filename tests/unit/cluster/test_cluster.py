"""The Cluster and Node API, before anything is started."""

from dataclasses import replace

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.cluster import Cluster, Node, NodeNamingPolicy
from elasticluster.cluster._core.handle import Handle
from elasticluster.exceptions import (
    CloudProviderError,
    ClusterConflict,
    ClusterError,
    ClusterNotFound,
    ConfigurationError,
    CredentialsError,
    NodeNotFound,
    StateError,
    UnsupportedError,
)
from elasticluster.model import ComponentRef, Login, NodeSpec
from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider
from elasticluster.repository import AbstractClusterRepository, JsonRepository, MemRepository
from elasticluster.repository._repository import warn_about_running_instances


class Cloud(AbstractCloudProvider):
    """A third-party cloud provider with numbered instances."""

    def __init__(self, region="here"):
        self.region = region
        self.running = {}
        self.asked = 0

    def start_instance(
        self, key_name, public_key_path, private_key_path, security_group, flavor, *more, **named
    ):
        number = f"m-{len(self.running)}"
        self.running[number] = True
        return {"instance_id": number}

    def stop_instance(self, instance_id):
        del self.running[instance_id]

    def get_ips(self, instance_id):
        return ["192.0.2.1", "10.0.0.1"]

    def is_instance_running(self, instance_id):
        self.asked += 1
        return self.running.get(instance_id, False)


class Setup(AbstractSetupProvider):
    """A third-party setup provider."""

    cleaned = 0

    def setup_cluster(self, cluster):
        return True

    def cleanup(self):
        self.cleaned += 1


KIND = ("debian-13", "debian", "1cpu-1ram", "default")


@pytest.fixture
def cluster():
    made = Cluster("slurm", cloud_provider=Cloud(), setup_provider=Setup())
    made.add_node("frontend", *KIND)
    made.add_nodes("compute", 2, *KIND)
    return made


def test_failed_bake_cleans_up_the_setup_provider(cluster):
    with pytest.raises(UnsupportedError):
        cluster.bake({})
    assert cluster.setup_provider.cleaned == 1


def test_both_documented_argument_orders_create_the_same_cluster(tmp_path):
    cloud, setup, repository = Cloud(), Setup(), MemRepository()
    new = Cluster("c", "key", "/k.pub", "/k", cloud, setup, repository=repository)
    old = Cluster("c", cloud, setup, "key", "/k.pub", "/k", repository)
    for made in (new, old):
        login = made.record.login
        assert (login.user_key_name, login.user_key_public, login.user_key_private) == ("key", "/k.pub", "/k")
        assert made.cloud_provider is cloud
        assert made.setup_provider is setup
        assert made.repository is repository


def test_default_key_files_are_used_only_if_they_exist(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    assert Cluster("c").record.login.user_key_private == ""
    (tmp_path / ".ssh").mkdir()
    (tmp_path / ".ssh/id_rsa").write_text("key")
    assert Cluster("c").record.login.user_key_private == str(tmp_path / ".ssh/id_rsa")


def test_invalid_cluster_name_is_rejected(snapshot: Snapshot):
    with snapshot.raises(ConfigurationError, "../etc"):
        Cluster("../etc")


def test_nodes_are_named_by_kind_and_number(cluster):
    assert [node.name for node in cluster.get_all_nodes()] == ["frontend001", "compute001", "compute002"]
    assert list(cluster.nodes) == ["frontend", "compute"]


def test_add_node_rejects_invalid_kinds_and_duplicate_names(cluster, snapshot: Snapshot):
    with snapshot.raises(ValueError, "pvfs2"):
        cluster.add_node("pvfs2", *KIND)
    with snapshot.raises(ValueError, "compute001"):
        cluster.add_node("compute", *KIND, name="Compute001")


def test_removed_node_names_are_reused(cluster):
    cluster.remove_node(cluster.get_node_by_name("compute001"))
    assert cluster.add_node("compute", *KIND).name == "compute001"


def test_unknown_node_error_lists_existing_nodes(cluster, snapshot: Snapshot):
    with snapshot.raises(NodeNotFound, "frontend001", "compute001", "compute002"):
        cluster.get_node_by_name("compute003")


@pytest.mark.parametrize(
    ("kinds", "wanted", "expected"),
    [
        (["compute", "frontend"], None, "frontend001"),
        (["frontend", "login", "ssh"], None, "ssh001"),
        (["zebra", "ant"], None, "ant001"),
        (["frontend", "compute"], "compute", "compute001"),
        (["frontend", "compute"], "compute001", "compute001"),
    ],
)
def test_frontend_selection_follows_the_documented_order(kinds, wanted, expected):
    cluster = Cluster("c")
    for kind in kinds:
        cluster.add_node(kind, *KIND)
    assert cluster.get_ssh_to_node(wanted).name == expected
    assert cluster.get_frontend_node(wanted).name == expected


def test_cluster_without_nodes_has_no_frontend():
    with pytest.raises(NodeNotFound):
        Cluster("c").get_ssh_to_node()


def test_cluster_dict_includes_nodes_but_no_secrets(cluster):
    assert set(cluster.keys()) == set(cluster.to_dict())
    assert cluster.to_dict(omit=("nodes",))["name"] == cluster["name"] == "slurm"
    assert cluster.to_dict()["nodes"]["compute"][0]["flavor"] == "1cpu-1ram"
    assert "secrets" not in cluster.to_dict()
    assert "user_key_private" not in cluster.to_vars_dict()
    assert set(cluster.to_vars_dict()["nodes"]) == {"frontend001", "compute001", "compute002"}


def test_cluster_and_node_dicts_omit_keys_with_secret_names():
    cluster = Cluster("c", db_password="LEAK", options={"api_token": "LEAK", "size": 1})  # noqa: S106
    node = cluster.add_node("compute", *KIND, image_user_password="LEAK", boot_disk_size=20)  # noqa: S106
    shown = [cluster.to_dict(), dict(cluster), cluster.to_vars_dict(), node.to_dict(), dict(node)]
    assert "LEAK" not in str(shown)
    assert cluster.to_dict()["extra"] == {"options": {"size": 1}}
    assert node.to_vars_dict()["boot_disk_size"] == 20
    assert (cluster["db_password"], node["image_user_password"], node.extra["image_user_password"]) == (
        "LEAK",
        "LEAK",
        "LEAK",
    )


def test_extra_attributes_are_read_only(cluster):
    with pytest.raises(TypeError, match="does not support item assignment"):
        cluster.extra["k"] = 1
    with pytest.raises(AttributeError, match="update"):
        cluster.nodes["compute"][0].extra.update(a=1)


@pytest.mark.parametrize(
    ("min_nodes", "problem"),
    [
        ({"compute": 3}, ["min_nodes", "3", "compute", "0", "2"]),
        ({"compute": -1}, ["min_nodes", "-1", "compute", "0", "2"]),
        ({"zz": 1}, ["min_nodes", "zz"]),
    ],
)
def test_invalid_min_nodes_is_rejected_before_creating_instances(
    cluster, min_nodes, problem, snapshot: Snapshot
):
    with snapshot.raises(ConfigurationError, *problem):
        cluster.start(min_nodes=min_nodes)
    assert (cluster.cloud_provider.running, cluster.record.min_nodes) == ({}, {})


def test_min_nodes_is_capped_at_the_remaining_node_count(cluster):
    cluster.update_config({"min_nodes": {"compute": 2}})
    cluster.remove_node(cluster.get_node_by_name("compute002"))
    assert cluster.record.min_nodes == {"compute": 1}


def test_removing_a_node_not_in_the_cluster_fails(cluster, snapshot: Snapshot):
    node = cluster.get_node_by_name("compute002")
    cluster.remove_node(node)
    other = Cluster("c").add_node("other", *KIND)
    for gone in (node, other):
        with snapshot.raises(NodeNotFound, gone.name, "slurm"):
            cluster.remove_node(gone)


def test_add_nodes_rejects_a_negative_count(cluster, snapshot: Snapshot):
    with snapshot.raises(ValueError, "-1"):
        cluster.add_nodes("compute", -1, *KIND)


def test_update_config_converts_numeric_strings_and_ignores_none(cluster):
    cluster.update_config({"start_timeout": "900", "ssh_probe_timeout": "7.5", "ssh_to": None})
    assert (cluster.start_timeout, cluster.ssh_probe_timeout, cluster.ssh_to) == (900.0, 7.5, "")
    assert Cluster("c", start_timeout="900").start_timeout == 900.0


@pytest.mark.parametrize(
    ("values", "problem"),
    [
        ({"start_timeout": "long"}, ["start_timeout", "long", "0"]),
        ({"ssh_probe_timeout": 0}, ["ssh_probe_timeout", "0"]),
        ({"start_failure": "explode"}, ["start_failure", "explode", "keep", "stop"]),
    ],
)
def test_update_config_rejects_invalid_values(cluster, values, problem, snapshot: Snapshot):
    with pytest.raises(ConfigurationError) as caught:
        cluster.update_config({"ssh_to": "compute", **values})
    assert (caught.value.message, cluster.ssh_to) == (snapshot(*problem), "")


def test_update_config_changes_ssh_to_and_timeout_but_not_name_or_template(cluster):
    cluster.update_config({"ssh_to": "compute", "start_timeout": 5, "template": "other", "name": "other"})
    assert (cluster.ssh_to, cluster.start_timeout) == ("compute", 5)
    assert (cluster.template, cluster.name) == ("slurm", "slurm")


def test_node_supports_dict_access_and_pprint(cluster, snapshot: Snapshot):
    node = cluster.get_node_by_name("compute002")
    assert node["name"] == "compute002"
    assert dict(node)["kind"] == "compute"
    assert node.pprint() == snapshot("1cpu-1ram")


def test_node_starts_and_stops_using_only_documented_provider_methods(cluster):
    node = cluster.get_node_by_name("compute001")
    assert not node.is_alive()
    node.start()
    assert node.instance_id == "m-0"
    assert cluster.get_node_by_name("compute002").instance_id is None
    assert node.is_alive()
    assert node.connection_ip() == "192.0.2.1"
    assert node.ips == ["192.0.2.1", "10.0.0.1"]
    node.stop()
    assert cluster.cloud_provider.running == {}
    assert not node.is_alive()


def test_standalone_node_can_start_and_stop():
    cloud = Cloud()
    node = Node("n001", "c", "n", cloud, "", "", "key", "debian", "default", image="debian-13", flavor="f")
    node.start()
    assert (node.image_id, node.cluster_name, list(cloud.running)) == ("debian-13", "c", ["m-0"])
    node.stop()


def test_using_a_cluster_without_providers_raises_configuration_error(snapshot: Snapshot):
    with snapshot.raises(ConfigurationError, "c"):
        Cluster("c").start()
    with snapshot.raises(ConfigurationError, "c"):
        assert Cluster("c").setup_provider


def test_connection_ip_raises_an_error_if_the_node_has_no_address(cluster, snapshot: Snapshot):
    node = cluster.get_node_by_name("compute001")
    with snapshot.raises(ClusterError, "compute001"):
        node.connection_ip()
    assert node.connect() is None


def test_stop_cleans_up_the_setup_provider_and_deletes_the_record(cluster):
    cluster.get_node_by_name("compute001").start()
    assert cluster.repository.get_all()
    cluster.stop()
    assert cluster.setup_provider.cleaned == 1
    assert cluster.repository.get_all() == []
    assert cluster.cloud_provider.running == {}
    assert cluster.get_node_by_name("compute001").instance_id is None


def stored(path, name="slurm"):
    repository = JsonRepository(str(path))
    cluster = Cluster(name, repository=repository)
    none = ComponentRef(type="docker")
    cluster.describe(cloud=none, setup=none, login=Login())
    cluster.add_node("compute", *KIND)
    repository.save_or_update(cluster)
    return repository


def test_stored_cluster_is_loaded_by_a_new_repository(tmp_path):
    stored(tmp_path)
    cluster = JsonRepository(str(tmp_path)).get("slurm")
    assert [node.name for node in cluster.get_all_nodes()] == ["compute001"]
    assert len(JsonRepository(str(tmp_path)).get_all()) == 1


def test_unknown_cluster_is_an_error(tmp_path):
    with pytest.raises(ClusterNotFound):
        JsonRepository(str(tmp_path)).get("slurm")


def test_get_all_logs_and_skips_corrupt_files(tmp_path, caplog):
    stored(tmp_path)
    (tmp_path / "bad.json").write_text("{")
    assert [cluster.name for cluster in JsonRepository(str(tmp_path)).get_all()] == ["slurm"]
    assert "bad.json" in caplog.text


def test_starting_a_node_fails_if_another_stored_cluster_has_the_same_name(tmp_path, snapshot: Snapshot):
    repository = stored(tmp_path)
    other = Cluster("slurm", cloud_provider=Cloud(), setup_provider=Setup(), repository=repository)
    other.add_node("compute", *KIND)
    with snapshot.raises(ClusterConflict, "slurm"):
        other.get_node_by_name("compute001").start()
    assert other.cloud_provider.running == {}


def test_stale_cluster_object_cannot_launch_nodes(tmp_path, snapshot: Snapshot):
    repository = stored(tmp_path)
    first, second = repository.get("slurm"), repository.get("slurm")
    first.update_config({"ssh_to": "compute"})
    repository.save_or_update(first)
    with snapshot.raises(StateError, "slurm"):
        second.launch(["compute001"])


def test_cluster_keeps_instance_ids_after_a_failed_start():
    class Dying(Cloud):
        def is_instance_running(self, instance_id):
            raise CredentialsError("expired")

    cluster = Cluster("c", cloud_provider=Dying(), setup_provider=Setup())
    cluster.add_nodes("compute", 2, *KIND)
    with pytest.raises(CredentialsError):
        cluster.start()
    made = [node.instance_id for node in cluster.get_all_nodes()]
    assert sorted(made) == ["m-0", "m-1"]
    cluster.repository.save_or_update(cluster)
    assert [node.instance_id for node in cluster.repository.get("c").get_all_nodes()] == made


def test_cluster_remains_usable_after_removing_and_stopping_a_node(cluster):
    cluster.launch([node.name for node in cluster.get_all_nodes()])
    cluster.remove_node(cluster.get_node_by_name("compute002"), stop=True)
    assert len(cluster.cloud_provider.running) == 2
    assert [node.name for node in cluster.repository.get("slurm").get_all_nodes()] == [
        "frontend001",
        "compute001",
    ]
    cluster.update_config({"ssh_to": "compute"})
    cluster.repository.save_or_update(cluster)
    cluster.stop()
    assert cluster.cloud_provider.running == {}


def test_stale_cluster_object_cannot_remove_nodes(tmp_path, snapshot: Snapshot):
    repository = stored(tmp_path)
    first, second = repository.get("slurm"), repository.get("slurm")
    first.add_node("compute", *KIND)
    repository.save_or_update(first)
    with snapshot.raises(StateError, "slurm"):
        second.remove_node(second.get_node_by_name("compute001"))
    assert len(repository.get("slurm").get_all_nodes()) == 2


def test_cluster_with_missing_setup_provider_can_be_stopped(cluster, caplog, snapshot: Snapshot):
    cluster.get_node_by_name("compute001").start()
    record = replace(cluster.record, setup=ComponentRef(type="uninstalled.module:Setup"))
    cluster.repository.store.save(record)
    again = cluster.repository.get("slurm")
    Handle.of(again).providers.cloud = cluster.cloud_provider
    again.stop()
    assert cluster.cloud_provider.running == {}
    assert caplog.text == snapshot("slurm", "uninstalled.module:Setup")


def test_node_pause_fails_without_provider_support(cluster, snapshot: Snapshot):
    node = cluster.get_node_by_name("compute001")
    node.start()
    with snapshot.raises(CloudProviderError, "slurm", "m-0"):
        node.pause()


def test_add_node_rejects_invalid_hostnames(cluster, snapshot: Snapshot):
    with snapshot.raises(ValueError, "../x y"):
        cluster.add_node("compute", *KIND, name="../x y")


def test_generated_names_skip_names_used_by_other_node_kinds(cluster):
    cluster.add_node("frontend", *KIND, name="compute003")
    cluster.add_nodes("compute", 2, *KIND)
    assert [node.name for node in cluster.nodes["compute"]][-2:] == ["compute004", "compute005"]


def test_cluster_polling_interval_overrides_the_provider_polling_interval(cluster):
    cluster.cloud_provider.polling_interval = 0.5
    assert cluster.seconds_between_looks == 0.5
    cluster.polling_interval = 10
    assert cluster.seconds_between_looks == 10


def test_legacy_argument_order_uses_the_default_key_name():
    cluster = Cluster("c", Cloud(), Setup())
    assert cluster.record.login.user_key_name == "elasticluster-key"


def test_running_instances_of_a_cluster_stored_only_in_memory_trigger_a_warning(caplog, snapshot: Snapshot):
    cluster = Cluster("c", cloud_provider=Cloud(), setup_provider=Setup())
    cluster.add_node("compute", *KIND)
    cluster.launch(["compute001"])
    store = cluster.repository.store
    warn_about_running_instances(store)
    assert caplog.text == snapshot("c", "1")


def test_ssh_target_is_the_frontend_if_the_requested_kind_has_no_nodes(cluster):
    cluster.nodes["gpu"] = []
    assert cluster.get_ssh_to_node("gpu").name == "frontend001"


def test_third_party_repository_needs_only_four_methods():
    class Dictionary(AbstractClusterRepository):
        def __init__(self):
            self.clusters = {}

        def save_or_update(self, cluster):
            self.clusters[cluster.name] = cluster.record

        def get(self, name):
            if name not in self.clusters:
                raise ClusterNotFound(name)
            return Cluster.from_record(self.clusters[name], self)

        def get_all(self):
            return [self.get(name) for name in self.clusters]

        def delete(self, cluster):
            self.clusters.pop(cluster.name, None)

    repository = Dictionary()
    cluster = Cluster("c", cloud_provider=Cloud(), setup_provider=Setup(), repository=repository)
    cluster.add_node("compute", *KIND)
    cluster.get_node_by_name("compute001").start()
    assert repository.get("c").get_node_by_name("compute001").instance_id == "m-0"
    cluster.stop()
    assert repository.get_all() == []


def test_naming_policy_is_available_at_its_documented_location():
    assert NodeNamingPolicy().new("foo") == "foo001"


def test_adding_nodes_from_a_spec_returns_their_lowercase_names():
    cluster = Cluster("c", cloud_provider=Cloud(), setup_provider=Setup())
    spec = NodeSpec(kind="Big-Mem", image_id="i", image_user="u", flavor="f")
    names = cluster.add_specified(spec, 2)
    assert names == ["big-mem001", "big-mem002"]
    assert [node.name for node in cluster.nodes["Big-Mem"]] == names
    cluster.launch(names)
    assert all(cluster.get_node_by_name(name).instance_id for name in names)


class CloudWithAccount(Cloud):
    """A provider that reports its account."""

    owner = "1234"

    def account(self):
        return self.owner


def test_stopped_cluster_can_restart_in_another_account(snapshot: Snapshot):
    cluster = Cluster("slurm", cloud_provider=CloudWithAccount(), setup_provider=Setup())
    cluster.add_node("compute", *KIND)
    cluster.launch(["compute001"])
    cluster.cloud_provider.owner = "5678"
    with snapshot.raises(CredentialsError, "slurm", "1234", "5678"):
        cluster.get_all_nodes()[0].is_alive()
    with pytest.raises(CredentialsError):
        cluster.stop()
    cluster.cloud_provider.owner = "1234"
    cluster.stop()
    cluster.cloud_provider.owner = "5678"
    cluster.launch(["compute001"])
    cluster.stop()
