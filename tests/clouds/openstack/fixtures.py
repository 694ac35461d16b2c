"""Fixtures of the OpenStack test cloud; a conftest imports them."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from tests.clouds.openstack.cloud import OpenStackCloud


@pytest.fixture(scope="session")
def openstack_services() -> Iterator[OpenStackCloud]:
    """The cloud shared by all tests in this process."""
    with OpenStackCloud() as cloud:
        yield cloud


@pytest.fixture
def openstack_cloud(openstack_services: OpenStackCloud) -> Iterator[OpenStackCloud]:
    """The shared cloud, with injected faults cleared."""
    openstack_services.reset()
    yield openstack_services
    openstack_services.reset()
