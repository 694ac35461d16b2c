"""Options for a cluster's bridge network."""

import pytest

from elasticluster.providers.docker.node import bridge_options

pytestmark = pytest.mark.requires("linux")

ROUTES = "Iface\tDestination\tGateway\nens3\t00000000\t0100000A\ndocker0\t000011AC\t00000000\n"


@pytest.fixture
def host(tmp_path):
    """Return a factory for a fake root directory whose network interface has a given MTU."""

    def make(mtu):
        (tmp_path / "proc/net").mkdir(parents=True)
        (tmp_path / "proc/net/route").write_text(ROUTES)
        for name, size in (("ens3", mtu), ("docker0", 1400)):
            (tmp_path / "sys/class/net" / name).mkdir(parents=True)
            (tmp_path / "sys/class/net" / name / "mtu").write_text(f"{size}\n")
        return tmp_path

    return make


def test_bridge_mtu_matches_a_smaller_host_mtu(host):
    assert bridge_options(host(1450)) == {"com.docker.network.driver.mtu": "1450"}


def test_larger_host_mtu_needs_no_bridge_option(host):
    assert bridge_options(host(9001)) == {}


def test_unknown_host_mtu_needs_no_bridge_option(tmp_path):
    assert bridge_options(tmp_path) == {}
