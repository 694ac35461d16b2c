"""Bakes and boots images on each cloud, then pauses and resumes the cluster."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any

import pytest
from tests.clouds.ec2.listing import everything
from tests.clouds.ec2.server import DEBIAN
from tests.clouds.fixtures import ec2_with_machines
from tests.clouds.google.programs import google_with_machines, section
from tests.clouds.openstack import guests
from tests.clouds.openstack.cloud import FLAVOR, IMAGE
from tests.clouds.template import ON_MACHINES, account
from tests.support.e2e.progress import read_task_name

pytestmark = [pytest.mark.e2e, pytest.mark.full]

TEMPLATE = """
{cloud}

[login/mine]
image_user={user}

[setup/slurm]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
{setup}

[cluster/slurm]
cloud={name}
login=mine
setup=slurm
image_id={image}
flavor={flavor}
frontend_nodes=1
compute_nodes=1
"""
Given = tuple[Mapping[str, str], Callable[[], Any]]
"""Template values, and a function that lists the cloud's resources."""


def lines(header: str, keys: Mapping[str, str]) -> str:
    return "\n".join([header, *(f"{name}={value}" for name, value in keys.items())])


@contextmanager
def ec2() -> Iterator[Given]:
    with ec2_with_machines("ec-test-baked") as server:
        cloud = lines("[cloud/ec2]", {"provider": "ec2_boto", **account(server)})
        given = {"cloud": cloud, "name": "ec2", "image": DEBIAN, "flavor": "t3.small", "user": "admin"}
        yield given, lambda: everything(server)


@contextmanager
def google() -> Iterator[Given]:
    with google_with_machines("ec-test-baked") as server:
        given = {"cloud": section(server), "name": "google", "image": "debian-13", "flavor": "e2-small"}
        yield {**given, "user": "debian"}, server.things


@contextmanager
def openstack() -> Iterator[Given]:
    with guests.containers("ec-test-baked") as cloud:
        project = cloud.new_project()
        section_ = lines("[cloud/openstack]", {**project.section, "request_floating_ip": "yes"})
        given = {"cloud": section_, "name": "openstack", "image": IMAGE, "flavor": FLAVOR, "user": "debian"}
        yield given, project.things


@pytest.mark.parametrize("cloud", [ec2, google, openstack], ids=lambda cloud: cloud.__name__)
def test_nodes_boot_from_baked_images(new_user: Any, cloud: Any) -> None:
    with cloud() as (given, things):
        before = things()
        user = new_user("baked")
        setup = "\n".join(f"{name}={value}" for name, value in ON_MACHINES.items())
        user.configure(TEMPLATE.format(setup=setup, **given))
        user.ok("bake", "slurm")
        images = json.loads(user.ok("bake", "slurm", "--list", "--json"))
        assert sorted(kind for image in images for kind in image["kinds"]) == ["compute", "frontend"]
        assert user.ok("list") == "No clusters found.\n"
        started = user.run("start", "slurm", "-v")
        assert started.stdout.endswith("Your cluster `slurm` is ready!\n"), started.stderr
        assert read_task_name("packages-apt", "apt") not in started.stderr
        user.ok("pause", "--yes", "slurm")
        assert user.ok("resume", "slurm").endswith("Your cluster `slurm` is ready!\n")
        assert user.ssh("srun hostname").strip() == "compute001"
        user.ok("stop", "--yes", "slurm")
        user.ok("bake", "slurm", "--remove")
        assert things() == before
