"""Flavors of containers."""

from __future__ import annotations

import pytest
from tests.clouds.assertions import assert_mentions

from elasticluster.exceptions import ConfigurationError, FlavorError
from elasticluster.providers.docker import DockerProvider
from elasticluster.providers.docker.checks import check_flavor
from elasticluster.providers.docker.flavors import custom_flavors, parse_flavor

GIB = 2**30


@pytest.mark.parametrize(
    ("name", "cpus", "memory"),
    [("2cpu-4ram", 2, 4 * GIB), ("1cpu-0.5ram", 1, GIB // 2), ("0.5cpu-16ram", 0.5, 16 * GIB)],
)
def test_flavor_name_is_parsed_into_cpu_count_and_memory(name: str, cpus: float, memory: int) -> None:
    flavor = parse_flavor(name, {})
    assert (flavor.cpus, flavor.memory) == (cpus, memory)


@pytest.mark.parametrize("name", ["m1.small", "2cpu", "cpu-4ram", "2cpu-4gb", "-2cpu-4ram", "2cpu-4ram ", ""])
def test_malformed_flavor_is_rejected(name: str) -> None:
    with pytest.raises(FlavorError) as caught:
        parse_flavor(name, {"big": "4cpu-16ram", "all": "8cpu-64ram"})
    assert_mentions(caught.value.message, f"'{name}'")
    assert_mentions(caught.value.hint, "2cpu-4ram", "all, big")


def test_flavor_too_small_for_systemd_is_rejected() -> None:
    with pytest.raises(FlavorError) as caught:
        parse_flavor("1cpu-0.01ram", {})
    assert_mentions(caught.value.message, "'1cpu-0.01ram'", "1", "10")
    assert_mentions(caught.value.hint, "0.01", "64")


def test_custom_flavor_is_found_by_its_name() -> None:
    provider = DockerProvider(flavors=["small=0.5cpu-0.5ram", " big = 4cpu-16ram "])
    shared = {"shared_home": "volume", "resolver": "provider"}
    assert provider.node_vars("small") == {"cpus": 1, "memory_mb": 512, **shared}
    assert provider.node_vars("big") == {"cpus": 4, "memory_mb": 16384, **shared}


@pytest.mark.parametrize("entry", ["small", "small=", "=1cpu-1ram", "small=tiny"])
def test_malformed_custom_flavor_is_rejected(entry: str) -> None:
    with pytest.raises(ConfigurationError) as caught:
        custom_flavors(["ok=1cpu-1ram", entry])
    assert_mentions(caught.value.message, "flavors", f"'{entry}'", "NAME=FLAVOR")


def test_flavor_exceeding_host_cpus_is_rejected() -> None:
    with pytest.raises(FlavorError) as caught:
        check_flavor(parse_flavor("4cpu-1ram", {}), 2, 8 * GIB)
    assert_mentions(str(caught.value), "'4cpu-1ram'", "4", "2")


def test_flavor_exceeding_host_memory_is_rejected() -> None:
    with pytest.raises(FlavorError) as caught:
        check_flavor(parse_flavor("1cpu-16ram", {}), 2, int(7.64 * GIB))
    assert_mentions(str(caught.value), "'1cpu-16ram'", "16", "7.6")
