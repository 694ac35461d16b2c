"""Workers that fail after their controller point to it."""

from elasticluster.cluster import Cluster
from elasticluster.engine.events import TaskDone, TaskStatus
from elasticluster.engine.ports import SetupJob
from elasticluster.model import Failure, Layer, SetupResult
from elasticluster.providers import ansible_provider


def test_worker_failure_is_attributed_to_its_controller_only_if_the_controller_failed_first(monkeypatch):
    tasks = {
        "engine001": "disk",
        "head001": "pip",
        "engine002": "pip",
        "engine003": "image_id",
        "other001": "apt",
    }
    failures = {name: Failure(layer=Layer.SETUP, message=task, evidence=task) for name, task in tasks.items()}

    def run_ansible(_settings, _job, emit):
        for name, task in tasks.items():
            emit(TaskDone(name, task, TaskStatus.FAILED, task))
        return SetupResult(failures=failures)

    monkeypatch.setattr(ansible_provider, "configure_nodes", run_ansible)
    provider = ansible_provider.AnsibleSetupProvider(
        {"head": ["ipython_controller"], "engine": ["ipython_engine"]}
    )
    cluster, events = Cluster("c"), []
    for name in tasks:
        cluster.add_node(name[:-3], "image", "user", "flavor", "default")
    result = provider.setup(SetupJob(cluster=cluster.record, key=None, known_hosts_path=""), events.append)
    assert [name for name in tasks if result.failures[name] != failures[name]] == ["engine003"]
    assert "head001" in result.failures["engine003"].message
    assert "image_id" not in repr(result)
    assert [event.node for event in events if "head001" in event.message] == ["engine003"]
