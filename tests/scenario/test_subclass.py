"""Workflows use what a subclass of `Cluster` overrides."""

from tests.simulation.world import create_world

from elasticluster import Cluster


def test_resize_and_with_block_use_overridden_steps_and_providers(tmp_path):
    calls = []

    class Audited(Cluster):
        @property
        def cloud_provider(self):
            return template.cloud_provider

        def grow(self, names, options):
            calls.append(names)
            return super().grow(names, options)

        def stop(self, force=False, wait=False):  # noqa: FBT002
            calls.append("stop")
            super().stop(force, wait)

    with create_world("fake", tmp_path) as world:
        world.ok("list")  # writes the configuration
        template = world.creator().create_cluster("a", counts={"compute": 1})
        with Audited.from_record(template.record, template.repository, stored=False) as cluster:
            cluster.start()
            assert cluster.setup()
            cluster.resize(compute=2)
        assert (calls, world.records()) == ([["compute002"], "stop"], {})
        assert cluster._handle.providers.cloud is None
