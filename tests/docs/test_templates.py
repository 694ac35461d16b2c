"""Apply each page's `template` blocks to a template that `init` wrote."""

from __future__ import annotations

import argparse
import contextlib
import functools
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from tests.clouds.ec2.server import Ec2Server
from tests.clouds.google import schema
from tests.clouds.google.server import GoogleServer
from tests.clouds.openstack.fixtures import openstack_cloud, openstack_services
from tests.clouds.vendor_config import hide_accounts, log_in_to_aws, log_in_to_google, log_in_to_openstack
from tests.support.docs.blocks import MANUAL, ROOT, Block, claiming
from tests.support.docs.lab import Lab

from elasticluster.config.default import deploy_default

pytestmark = [pytest.mark.integration, pytest.mark.requires("docker")]

__all__ = ["openstack_cloud", "openstack_services"]


class Clouds:
    """Starts each test cloud when an example first needs it."""

    def __init__(self, stack: contextlib.ExitStack) -> None:
        self._stack = stack

    @functools.cached_property
    def ec2(self) -> Ec2Server:
        return self._stack.enter_context(Ec2Server())

    @functools.cached_property
    def google(self) -> GoogleServer:
        return self._stack.enter_context(GoogleServer())


@pytest.fixture(scope="module")
def clouds() -> Iterator[Clouds]:
    schema.document()  # download it before `lab` blocks all requests
    with contextlib.ExitStack() as stack:
        yield Clouds(stack)


@pytest.fixture
def lab(
    request: pytest.FixtureRequest,
    clouds: Clouds,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    closed_port: int,
) -> Lab:
    def log_in(init: argparse.Namespace) -> None:
        if init.vendor == "aws":
            log_in_to_aws(tmp_path, clouds.ec2, init.profile or "default")
            monkeypatch.setenv("AWS_ENDPOINT_URL", clouds.ec2.url)
        elif init.vendor == "google":
            log_in_to_google(tmp_path, clouds.google)
        elif init.vendor == "openstack":
            log_in_to_openstack(tmp_path, request.getfixturevalue("openstack_cloud").new_project())
            clouds_file = tmp_path / ".config/openstack/clouds.yaml"
            monkeypatch.setattr("openstack.config.loader.CONFIG_FILES", [str(clouds_file)])
        else:
            assert init.vendor == "docker", "There is no test cloud for this example."

    hide_accounts(monkeypatch)
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("https_proxy", f"http://127.0.0.1:{closed_port}")  # no request can reach a real cloud
    monkeypatch.setenv("no_proxy", "127.0.0.1,localhost")
    monkeypatch.chdir(tmp_path)
    deploy_default(tmp_path / ".elasticluster/config")
    (tmp_path / ".ssh").mkdir()
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", ".ssh/id_ed25519"], check=True)
    return Lab(tmp_path, log_in)


def uses_openstack(page: Path) -> bool:
    texts = (f"init {block.argument}\n{block.text}" for block in claiming("template", pages=[page]))
    return any(re.search(r"\binit openstack\b", text) for text in texts)


# The parameter `cloud` moves a page to the group that runs OpenStack anyway.
@pytest.mark.parametrize(
    ("page", "cloud"),
    [
        pytest.param(page, "openstack" if uses_openstack(page) else "any", id=str(page.relative_to(ROOT)))
        for page in MANUAL
        if claiming("template", pages=[page])
    ],
)
def test_examples_take_effect_in_a_template_that_init_wrote(lab: Lab, page: Path, cloud: str) -> None:
    for block in claiming("template", "file", pages=[page]):
        lab.follow(block)


@pytest.mark.parametrize(
    ("example", "complaint"),
    [
        ("elasticluster config set lab compute_nodes=2", "changed nothing"),
        ("elasticluster config set lab disk_size=100", "disk_size"),
        ("elasticluster start lab --dryrun", "invalid arguments"),
    ],
)
def test_faulty_example_is_detected(lab: Lab, example: str, complaint: str) -> None:
    with pytest.raises(AssertionError, match=complaint):
        lab.follow(Block(MANUAL[0], 1, "sh", "template", "", example))
