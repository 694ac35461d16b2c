"""Test cloud fixtures; each ``conftest.py`` imports the ones it needs."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from tests.clouds.ec2.server import Ec2Server
from tests.clouds.machines import Machines, Wanted, console
from tests.clouds.stand_in import StandIn


@pytest.fixture(scope="session")
def ec2_server() -> Iterator[Ec2Server]:
    """Run one EC2 server per test process, without backing containers; see :func:`ec2`."""
    with Ec2Server() as server:
        yield server


@pytest.fixture
def ec2(ec2_server: Ec2Server) -> Iterator[Ec2Server]:
    """Return the shared EC2 server in a clean state."""
    ec2_server.reset()
    yield ec2_server
    ec2_server.reset()


@contextmanager
def ec2_with_machines(prefix: str, **server_options: str) -> Iterator[Ec2Server]:
    """Run an EC2 server that backs each instance with a container.

    Args:
        prefix: name prefix for Docker resources.
        **server_options: passed to :class:`Ec2Server`.
    """
    with Machines(prefix) as machines:

        def look() -> list[Wanted]:
            return [Wanted(**machine) for machine in server.machines()]

        with (
            Ec2Server(public=machines.public, vpc=machines.subnet, **server_options) as server,
            machines.following(look, server.console),
        ):
            yield server


@contextmanager
def ec2_with_stand_in(prefix: str) -> Iterator[Ec2Server]:
    """Run an EC2 server that backs all instances with a single container."""
    with StandIn(prefix) as machine:
        public = [*ipaddress.ip_network(machine.subnet).subnets(new_prefix=19)][3]
        written = console("machine", [machine.host_key])
        with Ec2Server(public=str(public), vpc=machine.subnet, written=written) as server:
            yield server
