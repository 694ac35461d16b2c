"""A cloud whose workers can be reached only through the frontend."""

_CLOUD = '''
"""Containers of which only the frontend shows the port that is published."""

from dataclasses import replace

from elasticluster.engine.ports import Created
from elasticluster.providers.docker import DockerProvider


class InnerCloud(DockerProvider):
    delivers_host_keys = False
    host_key_patience = 0

    def create_instances(self, request):
        created = super().create_instances(request)
        return Created(instances=tuple(map(inner, created.instances)), failures=created.failures)

    def list_instances(self, cluster=None):
        return [inner(instance) for instance in super().list_instances(cluster)]


def inner(instance):
    return instance if instance.tags.kind == "frontend" else replace(instance, public_ip=None, ssh_port=22)
'''


def make_workers_private(user, monkeypatch):
    """Switch the user's configuration to that cloud."""
    config = user.home / ".elasticluster/config"
    config.write_text(config.read_text().replace("provider=docker", "provider=inner_cloud:InnerCloud"))
    (user.home / "inner_cloud.py").write_text(_CLOUD)
    monkeypatch.setenv("PYTHONPATH", str(user.home))
