"""Fixtures for contract tests: clouds and a private PostgreSQL server."""

from __future__ import annotations

import itertools
import os
import pwd
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from tests.support.providers.clouds_under_test import CLOUDS, CloudUnderTest, params
from tests.support.providers.orders import Orders, Standing

from elasticluster.engine.ports import CloudProvider
from elasticluster.model import InstanceState


@pytest.fixture(scope="module", params=params())
def cloud(request: pytest.FixtureRequest) -> Iterator[CloudUnderTest]:
    """Each cloud in turn; use `on` to select a subset."""
    with CLOUDS[request.param]() as test_cloud:
        yield test_cloud


@pytest.fixture
def provider(cloud: CloudUnderTest) -> CloudProvider:
    return cloud.provider()


@pytest.fixture
def orders(cloud: CloudUnderTest, provider: CloudProvider, tmp_path: Path) -> Iterator[Orders]:
    """A cluster factory that cleans up after the test."""
    factory = Orders(cloud, tmp_path)
    yield factory
    factory.undo(provider)


@pytest.fixture(scope="module")
def standing(cloud: CloudUnderTest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Standing]:
    """A running cluster shared by read-only tests."""
    provider, orders = cloud.provider(), Orders(cloud, tmp_path_factory.mktemp("standing"))
    try:
        order = orders.new()
        created = order.place(provider)
        yield Standing(provider, order, created, order.wait_for(provider, InstanceState.RUNNING))
    finally:
        orders.undo(provider)


def program(name: str) -> str:
    """Locate a PostgreSQL binary, which Debian does not put on the PATH."""
    directories = [
        os.environ["PATH"],
        *map(str, sorted(Path("/usr/lib/postgresql").glob("*/bin"), reverse=True)),
    ]
    found = shutil.which(name, path=os.pathsep.join(directories))
    assert found, f"these tests need PostgreSQL's server: {name} is missing"
    return found


def unprivileged(directory: Path, *command: str) -> None:
    """Run a PostgreSQL binary as a non-root user, as it requires."""
    user = {"user": "postgres", "group": "postgres", "extra_groups": []} if os.geteuid() == 0 else {}
    with (directory / "log").open("ab") as log:
        subprocess.run(command, cwd=directory, stdout=log, stderr=log, check=True, **user)  # type: ignore[call-overload]


@pytest.fixture(scope="session")
def postgres() -> Iterator[Path]:
    """Start a server that trusts the user ``tests``, and yield its socket directory."""
    directory = Path(tempfile.mkdtemp())  # the postgres user cannot access tmp_path
    data = directory / "data"
    if os.geteuid() == 0:
        os.chown(directory, *pwd.getpwnam("postgres")[2:4])
    try:
        unprivileged(directory, program("initdb"), "--auth=trust", "--username=tests", "--no-sync", str(data))
        options = f"-c listen_addresses='' -c fsync=off -k {directory}"
        unprivileged(directory, program("pg_ctl"), "start", "--wait", "-D", str(data), "-o", options)
        try:
            yield directory
        finally:
            unprivileged(directory, program("pg_ctl"), "stop", "--wait", "-m", "immediate", "-D", str(data))
    finally:
        shutil.rmtree(directory)


@pytest.fixture
def new_database(postgres: Path) -> Callable[[], str]:
    """Return a function that creates a database and returns its URL."""

    def make() -> str:
        name = f"clusters{next(_numbers)}"
        server = f"host={postgres} user=tests dbname=postgres"
        subprocess.run(
            [program("psql"), server, "-qc", f"CREATE DATABASE {name}"], check=True, capture_output=True
        )
        return f"postgresql://tests@/{name}?host={postgres}"

    return make


_numbers = itertools.count()
