"""Threads per core of Google and OpenStack flavors."""

from types import SimpleNamespace

import pytest
from openstack.compute.v2.flavor import Flavor

from elasticluster.providers.google.provider import GoogleCloudProvider
from elasticluster.providers.openstack.provider import OpenStackCloudProvider


def get_threads(provider_class, flavor):
    provider = provider_class.__new__(provider_class)
    provider._catalog = SimpleNamespace(flavor=lambda _: flavor)
    return provider.node_vars("flavor").get("threads_per_core")


@pytest.mark.parametrize(
    ("name", "cpus", "architecture", "threads"),
    [
        ("e2-small", 2, "X86_64", 2),
        ("n2d-standard-8", 8, "X86_64", 2),
        ("n1-standard-1", 1, "X86_64", None),
        ("t2d-standard-4", 4, "X86_64", None),
        ("h3-standard-88", 88, "X86_64", None),
        ("c4a-standard-4", 4, None, None),
        ("c9a-standard-4", 4, "ARM64", None),
    ],
)
def test_google_threads_per_core_depend_on_the_machine_series(name, cpus, architecture, threads):
    flavor = {"name": name, "guestCpus": cpus, "memoryMb": 2048, "architecture": architecture}
    assert get_threads(GoogleCloudProvider, flavor) == threads


@pytest.mark.parametrize(("value", "threads"), [("2", 2), ("1", None), ("two", None), (None, None)])
def test_openstack_threads_per_core_come_from_extra_specs(value, threads):
    flavor = Flavor(vcpus=4, ram=2048, extra_specs={"hw:cpu_threads": value} if value else {})
    assert get_threads(OpenStackCloudProvider, flavor) == threads
