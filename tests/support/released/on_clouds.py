"""Clusters on each cloud as a version stores them, with what they have on their cloud.

See tests/released/README.md.

``python -m tests.support.released.on_clouds COMMIT`` makes the samples with the version that is imported.
"""

from __future__ import annotations

import contextlib
import json
import sys
import tempfile
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

from tests.clouds.ec2.listing import everything
from tests.clouds.ec2.server import DEBIAN, Ec2Server
from tests.clouds.fixtures import ec2_with_stand_in
from tests.clouds.google.programs import google_with_stand_in, section
from tests.clouds.google.server import PROJECT, GoogleServer
from tests.clouds.openstack import guests
from tests.clouds.openstack.cloud import FLAVOR, IMAGE, REGION, Project
from tests.clouds.template import NO_SETUP, quick, quick_on_openstack
from tests.support.paths import RELEASED
from tests.support.released.record import Home

NAME = "slurm"
GOOGLE_TEMPLATE = f"""
[login/mine]
image_user=admin

[setup/mine]
{NO_SETUP}
frontend_groups=front
compute_groups=work

[cluster/{NAME}]
cloud=google
login=mine
setup=mine
image_id=debian-13
flavor=e2-small
frontend_nodes=1
compute_nodes=1
"""


class Account(ABC):
    """An account on a test cloud whose machines are all one, with an SSH server.

    Attributes:
        template: configuration with the template of a cluster of two nodes, which are not set up.
        place: what a record says of where the cloud is.
        name: what the cloud calls the account; empty if it does not tell.
    """

    template: str
    place: Mapping[str, str]
    name: str = ""

    @abstractmethod
    def contents(self) -> Mapping[str, Any]:
        """Return everything that somebody made."""

    @abstractmethod
    def described(self) -> dict[str, Any]:
        """Return names and tags of a cluster's group, key pair and machines, the latter by their ids."""

    @abstractmethod
    def make(self, described: Mapping[str, Any], public_key: str) -> dict[str, str]:
        """Make the same again with another key; return the new ids of the machines by the old ones."""


class Ec2(Account):
    """EC2."""

    def __init__(self, server: Ec2Server) -> None:
        self.server = server
        self.template = quick(server)
        self.place = {"ec2_url": server.url}

    def contents(self) -> Mapping[str, Any]:
        return everything(self.server)

    def described(self) -> dict[str, Any]:
        api = self.server.client()
        groups = [group for group in api.describe_security_groups()["SecurityGroups"] if group.get("Tags")]
        found = api.describe_instances()["Reservations"]
        key = api.describe_key_pairs()["KeyPairs"][0]
        return {
            "group": {name: groups[0][name] for name in ("GroupName", "Description")} | texts(groups[0]),
            "key": {"KeyName": key["KeyName"]} | texts(key),
            "machines": {
                instance["InstanceId"]: texts(instance) for each in found for instance in each["Instances"]
            },
        }

    def make(self, described: Mapping[str, Any], public_key: str) -> dict[str, str]:
        api = self.server.client()
        group = api.create_security_group(**tagged("security-group", described["group"]))["GroupId"]
        named = tagged("key-pair", described["key"])
        key = api.import_key_pair(**named, PublicKeyMaterial=public_key.encode())["KeyName"]

        def machine(its: Mapping[str, Any]) -> str:
            answer = api.run_instances(
                ImageId=DEBIAN,
                InstanceType="t3.micro",
                MinCount=1,
                MaxCount=1,
                KeyName=key,
                SecurityGroupIds=[group],
                **tagged("instance", its),
            )
            return str(answer["Instances"][0]["InstanceId"])

        return {old: machine(its) for old, its in described["machines"].items()}


def texts(thing: Any) -> dict[str, Any]:
    """Return the tags of something on EC2, to be made again by :func:`tagged`."""
    return {"tags": {tag["Key"]: tag["Value"] for tag in thing["Tags"]}}


def tagged(kind: str, described: Mapping[str, Any]) -> dict[str, Any]:
    """Return what makes a thing of a kind with its tags."""
    tags = [{"Key": name, "Value": value} for name, value in described["tags"].items()]
    others = {name: value for name, value in described.items() if name != "tags"}
    return others | {"TagSpecifications": [{"ResourceType": kind, "Tags": tags}]}


class OpenStack(Account):
    """A project on OpenStack."""

    def __init__(self, project: Project) -> None:
        self.project = project
        self.template = quick_on_openstack(project, {})
        self.place = {name: project.section[name] for name in ("auth_url", "username", "project_name")}
        self.name = f"{project.id} ({REGION})"

    def contents(self) -> Mapping[str, Any]:
        return self.project.things()

    def described(self) -> dict[str, Any]:
        api = self.project.connect()
        (group,) = [group for group in api.network.security_groups() if group.name != "default"]
        return {
            "group": {"name": group.name, "description": group.description},
            "key": {"name": next(api.compute.keypairs()).name},
            "machines": {
                server.id: {"name": server.name, "metadata": server.metadata, "tags": server.tags}
                for server in api.compute.servers()
            },
        }

    def make(self, described: Mapping[str, Any], public_key: str) -> dict[str, str]:
        api = self.project.connect()
        api.compute.default_microversion = "2.67"  # with tags
        group = api.network.create_security_group(**described["group"])
        key = api.compute.create_keypair(**described["key"], public_key=public_key)
        made_of = {
            "image_id": api.image.find_image(IMAGE).id,
            "flavor_id": api.compute.find_flavor(FLAVOR).id,
            "networks": [{"uuid": self.project.network_id}],
            "security_groups": [{"name": group.id}],
            "key_name": key.name,
        }
        made = {
            old: api.compute.create_server(**its, **made_of) for old, its in described["machines"].items()
        }
        return {
            old: str(api.compute.wait_for_server(server, interval=0.2).id) for old, server in made.items()
        }


class Google(Account):
    """A project on Google Compute Engine."""

    def __init__(self, server: GoogleServer) -> None:
        self.server = server
        self.template = section(server) + GOOGLE_TEMPLATE
        self.place = {"gce_url": server.url}
        self.name = PROJECT

    def contents(self) -> Mapping[str, Any]:
        return self.server.things()

    def described(self) -> dict[str, Any]:
        resources = {name: getattr(self.server, name) for name in ("instances", "disks", "firewalls")}
        return json.loads(json.dumps(resources).replace(self.server.url, "$URL"))

    def make(self, described: Mapping[str, Any], public_key: str) -> dict[str, str]:
        resources = json.loads(json.dumps(described).replace("$URL", self.server.url))
        used: set[str] = set()
        for instance in resources["instances"].values():
            private, public = self.server._free(0, used), self.server._free(1, used)
            used |= {private, public}
            (interface,) = instance["networkInterfaces"]
            interface["networkIP"] = private
            for access in interface.get("accessConfigs", ()):
                access["natIP"] = public
        for name, collection in resources.items():
            getattr(self.server, name).update(collection)
        return {name: name for name in resources["instances"]}


@contextlib.contextmanager
def google() -> Iterator[Google]:
    with google_with_stand_in("ec-test-released") as server:
        yield Google(server)


@contextlib.contextmanager
def ec2() -> Iterator[Ec2]:
    with ec2_with_stand_in("ec-test-released") as server:
        yield Ec2(server)


@contextlib.contextmanager
def openstack() -> Iterator[OpenStack]:
    with guests.stand_in("ec-test-released") as servers:
        yield OpenStack(servers.new_project())


CLOUDS: Mapping[str, Callable[[], AbstractContextManager[Account]]] = {
    "ec2": ec2,
    "google": google,
    "openstack": openstack,
}


def configured(folder: Path, account: Account) -> Home:
    """Return the home directory of somebody with an account."""
    home = Home(folder)
    (folder / ".elasticluster/config").write_text(account.template)
    return home


def record(samples: Path, folder: Path) -> None:
    """Start a cluster on each cloud, and write down what is stored of it and what there is on the cloud."""
    samples.mkdir(exist_ok=True)
    for name, cloud in CLOUDS.items():
        if (samples / f"{name}.json").exists():
            continue
        (folder / name).mkdir()
        with cloud() as account:
            home = configured(folder / name, account)
            started = home.run(f"elasticluster start {NAME}")
            stored = json.loads((home.path / f".elasticluster/storage/{NAME}.json").read_text())
            sample = {"stored": stored, "made": account.described()}
            (samples / f"{name}.json").write_text(json.dumps(sample) + "\n")
            home.run(f"elasticluster stop --yes {NAME}")
            assert started.returncode == 0, started.stderr
            assert not account.contents()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        record(RELEASED / sys.argv[1] / "clouds", Path(directory))
