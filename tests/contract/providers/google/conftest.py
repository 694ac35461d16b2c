"""A Google test cloud for each test."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from tests.clouds.google.programs import logged_in
from tests.clouds.google.server import GoogleServer
from tests.support.providers.clouds_under_test import Google
from tests.support.providers.orders import Orders


@pytest.fixture
def server() -> Iterator[GoogleServer]:
    with GoogleServer() as made, logged_in(made):
        yield made


@pytest.fixture
def cloud(server: GoogleServer) -> Google:
    return Google(server=server)


@pytest.fixture
def orders(cloud: Google, tmp_path: Path) -> Orders:
    return Orders(cloud, tmp_path)
