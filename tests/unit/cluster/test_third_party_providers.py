"""How and when third-party providers are called."""

import threading

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.cluster import Cluster
from elasticluster.cluster._core.handle import Handle
from elasticluster.engine.events import ignore
from elasticluster.engine.ports import SetupJob
from elasticluster.exceptions import ConfigurationError, InstanceNotFoundError
from elasticluster.model import KeyPair, SetupResult
from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider
from elasticluster.providers.registry import check_storable
from elasticluster.repository import JsonRepository

KIND = ("debian-13", "debian", "1cpu-1ram", "default")


class Pair(AbstractCloudProvider):
    """A cloud that only starts instances in concurrent pairs."""

    def __init__(self):
        self.meeting = threading.Barrier(2, timeout=30)
        self.machines = set()

    def start_instance(self, *args, node_name=None, **kwargs):
        self.meeting.wait()
        self.machines.add(node_name)
        return node_name

    def stop_instance(self, instance_id):
        if instance_id not in self.machines:
            raise InstanceNotFoundError(instance_id)
        self.meeting.wait()
        self.machines.discard(instance_id)

    def get_ips(self, instance_id):
        return []

    def is_instance_running(self, instance_id):
        return False


class Noting(AbstractSetupProvider):
    """Records its arguments."""

    def __init__(self):
        self.noted = []

    def setup_cluster(self, cluster, extra_args=()):
        return True

    def cleanup(self, cluster):
        self.noted.append(cluster)


def test_instances_are_started_and_stopped_concurrently():
    cloud = Pair()
    cluster = Cluster("pair", cloud_provider=cloud)
    cluster.add_nodes("compute", 2, *KIND)
    cluster.launch([node.name for node in cluster.get_all_nodes()])
    assert cloud.machines == {"pair-compute001", "pair-compute002"}
    cluster.stop()
    assert cloud.machines == set()


def test_setup_provider_cleanup_method_is_passed_the_cluster_if_it_takes_an_argument():
    setup = Noting()
    cluster = Cluster("noted", cloud_provider=Pair(), setup_provider=setup)
    cluster.stop()
    assert setup.noted == [cluster]


class Positional(Pair):
    """Takes positional arguments."""

    def __init__(self, *args):
        super().__init__()


def test_provider_that_cannot_be_stored_prevents_start(tmp_path, snapshot: Snapshot):
    class Local(Pair):
        pass

    for cloud, problem in [
        (Local(), "function"),
        (Positional("a", "b"), "*args"),
    ]:
        cluster = Cluster("lost", cloud_provider=cloud, repository=JsonRepository(str(tmp_path)))
        node = cluster.add_node("compute", *KIND)
        for start in (cluster.start, node.start):
            with pytest.raises(ConfigurationError) as caught:
                start()
            assert caught.value.message == snapshot(problem)
        assert cloud.machines == set()


def test_provider_defined_in_main_module_triggers_a_warning(caplog, monkeypatch, snapshot: Snapshot):
    monkeypatch.setattr(Pair, "__module__", "__main__")
    check_storable(Pair())
    assert caplog.text == snapshot("__main__:Pair")


class Raising(Noting):
    """Raises an error that contains a secret."""

    def __init__(self, api_token):
        super().__init__()
        self.api_token = api_token

    def setup_cluster(self, cluster, extra_args=()):
        raise RuntimeError(f"boom with {self.api_token}")


def test_setup_provider_exception_is_reported_with_secrets_masked(snapshot: Snapshot):
    cluster = Cluster("c", cloud_provider=Pair(), setup_provider=Raising("T0KEN"))
    job = SetupJob(
        cluster=cluster.record, key=KeyPair(name="", public_path="", private_path=""), known_hosts_path=""
    )
    result = Handle.of(cluster).context().setup.setup(job, ignore)
    assert result == SetupResult(error=snapshot("Raising", "RuntimeError: boom with ********"))
