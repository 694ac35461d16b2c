"""Throttling, outages and console output."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.ec2.server import Ec2Server
from tests.support.fakes import FakeClock
from tests.support.providers.ec2_clusters import Cluster

from elasticluster.exceptions import CloudProviderError

pytestmark = pytest.mark.integration


New = Callable[..., Cluster]
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBvB3Ad1rLJ4QqSHkVIdSVC6Z4uBy2yC0ecBpP3oN2xU"
CONSOLE = f"""\x1b[0mDebian GNU/Linux 13\r
-----BEGIN SSH HOST KEY KEYS-----\r
{KEY} root@compute001\r
-----END SSH HOST KEY KEYS-----\r
login: """


def test_unreachable_endpoint_is_reported_with_its_url(new: New) -> None:
    cluster = new(clock=FakeClock(), config={"ec2_url": "http://127.0.0.1:1"})
    with pytest.raises(CloudProviderError) as caught:
        cluster.provider.list_instances()
    assert_mentions(caught.value.message, "http://127.0.0.1:1", "Connection refused")


def test_host_keys_are_read_from_console_output(new: New, ec2: Ec2Server) -> None:
    cluster = new()
    first, second = cluster.ids()
    ec2.console(first, CONSOLE)
    assert cluster.provider.host_keys([first, second, "i-0123456789abcdef0"]) == {first: (KEY,)}


def test_console_output_is_stripped_of_control_characters(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=1)
    (machine,) = cluster.ids()
    ec2.console(machine, CONSOLE)
    assert cluster.provider.console_output(machine).splitlines()[0] == "Debian GNU/Linux 13"
    assert not cluster.provider.console_output("i-0123456789abcdef0")


def test_console_falls_back_to_buffered_output_if_latest_is_unsupported(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=1)
    (machine,) = cluster.ids()
    ec2.console(machine, CONSOLE)
    ec2.inject("GetConsoleOutput", "UnsupportedOperation", message="This instance type does not support it")
    assert "Debian" in cluster.provider.console_output(machine)
