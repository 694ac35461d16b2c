"""Measure the API calls and time needed to start and stop clusters, compared with a minimal baseline.

All clouds are local test clouds. EC2 is moto behind a proxy that adds 100 ms per call, enforces AWS's
documented token buckets, and makes instances take 30 seconds to boot or terminate. Its timings therefore
reflect concurrency and throttling, plus moto's own overhead (a few seconds for 1000 instances). OpenStack
runs the real services locally. Google is a stand-in server whose instances boot immediately.

`start` runs the engine's preflight checks, creates the security group, key pair, one frontend and the compute
nodes, and polls every five seconds until all are running. SSH is simulated.

The baseline ("floor") makes only the necessary calls. To be safe to rerun, each of its commands first lists
the existing instances. Its `start` looks up the image and flavor (and the quotas on OpenStack, which rejects
excess instances one by one), creates the same resources, and polls at the same interval. Its `stop` does not
need to look up the group or key. Both wait for termination before deleting the group.

Host key requests are counted separately, because they are per instance and part of connecting. So are
OpenStack polling calls, whose number depends on the speed of the host.
"""

from __future__ import annotations

import argparse
import base64
import os
import re
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from measurement import context, verdict, write
from tests.clouds.ec2.server import DEBIAN, Ec2Server
from tests.clouds.google.programs import logged_in
from tests.clouds.google.server import FAMILY, PROJECT, GoogleServer
from tests.clouds.machines import console
from tests.clouds.openstack.cloud import FLAVOR as SMALL
from tests.clouds.openstack.cloud import IMAGE, REGION, OpenStackCloud, Project
from tests.support.fakes import FakeNetwork, FakeSetup

from elasticluster.engine.configure import StartOptions
from elasticluster.engine.operation import Context
from elasticluster.engine.start import start_cluster
from elasticluster.engine.stop import stop_cluster
from elasticluster.model import ClusterRecord, ComponentRef, Login, NodeRecord, NodeSpec, NodeState
from elasticluster.naming import new_uuid
from elasticluster.providers.base import AbstractCloudProvider
from elasticluster.providers.ec2_boto import BotoCloudProvider
from elasticluster.providers.google import GoogleCloudProvider
from elasticluster.providers.openstack import OpenStackCloudProvider
from elasticluster.state.memory import MemoryStore

GOAL = 1.1
SIZES = {"ec2": (10, 100, 1000), "openstack": (10, 100), "google": (10, 100, 1000)}
LATENCY, BOOT, SHUTDOWN, INTERVAL = 0.1, 30.0, 30.0, 5.0
FLAVOR = "t3.micro"
BATCH, PAGE = 500, 1000
SSH_FROM = "192.0.2.1/32"
PER_CALL = 20  # servers per request; Nova schedules all of them or none
_BLOB = b"\0\0\0\x0bssh-ed25519\0\0\0\x20" + bytes(32)
CONSOLE = console("machine", [f"ssh-ed25519 {base64.b64encode(_BLOB).decode()}"])


@dataclass(frozen=True)
class Cost:
    """The cost of one operation.

    Attributes:
        calls: number of API calls.
        seconds: wall time.
        actions: number of calls by action.
        apart: calls counted separately, such as host key requests.
    """

    calls: int
    seconds: float
    actions: dict[str, int]
    apart: int


def cost(calls: Callable[[], list[str]], work: Callable[[], object], apart: re.Pattern[str]) -> Cost:
    """Run an operation and measure its cost.

    Args:
        calls: returns the API calls made since it was last called.
        work: the operation.
        apart: matches the calls to count separately.
    """
    calls()
    began = time.monotonic()
    work()
    seconds = time.monotonic() - began
    made = calls()
    actions = Counter(call for call in made if not apart.search(call))
    return Cost(actions.total(), seconds, dict(actions), len(made) - actions.total())


# -- the floors --------------------------------------------------------------------------------------


@dataclass
class Ec2Floor:
    """Baseline that makes only the necessary EC2 calls."""

    client: Any
    public_key: bytes
    group: str = ""
    ids: tuple[str, ...] = ()

    def start(self, nodes: int) -> None:
        """Create the nodes and wait until all are running."""
        self._states()
        self.client.describe_images(ImageIds=[DEBIAN])
        self.client.describe_instance_types(InstanceTypes=[FLAVOR])
        self.group = self.client.create_security_group(GroupName="floor", Description="floor")["GroupId"]
        inside = {"IpProtocol": "-1", "UserIdGroupPairs": [{"GroupId": self.group}]}
        ssh = {"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "IpRanges": [{"CidrIp": SSH_FROM}]}
        self.client.authorize_security_group_ingress(GroupId=self.group, IpPermissions=[ssh, inside])
        self.client.import_key_pair(KeyName="floor", PublicKeyMaterial=self.public_key)
        for count in (1, *batches(nodes - 1, BATCH)):
            made = self._patiently(self.client.run_instances, **self._launch(count))["Instances"]
            self.ids += tuple(one["InstanceId"] for one in made)
        while self._states() != {"running"}:
            time.sleep(INTERVAL)

    def stop(self) -> None:
        """Destroy everything."""
        self._states()
        for first in range(0, len(self.ids), PAGE):
            self._patiently(self.client.terminate_instances, InstanceIds=[*self.ids[first : first + PAGE]])
        self.client.delete_key_pair(KeyName="floor")
        self._patiently(self.client.delete_security_group, GroupId=self.group)
        self.ids = ()

    def _launch(self, count: int) -> dict[str, Any]:
        tags = [{"ResourceType": "instance", "Tags": [{"Key": "cluster", "Value": "floor"}]}]
        given = {"ImageId": DEBIAN, "InstanceType": FLAVOR, "KeyName": "floor"}
        counts = {"MinCount": 1, "MaxCount": count}
        return given | counts | {"SecurityGroupIds": [self.group], "TagSpecifications": tags}

    def _states(self) -> set[str]:
        pages = self.client.get_paginator("describe_instances").paginate(
            Filters=[{"Name": "tag:cluster", "Values": ["floor"]}], PaginationConfig={"PageSize": PAGE}
        )
        found = [one for page in pages for group in page["Reservations"] for one in group["Instances"]]
        return {one["State"]["Name"] for one in found if one["InstanceId"] in self.ids}

    def _patiently(self, call: Callable[..., Any], **arguments: Any) -> Any:
        """Call the API, retrying while throttled or while instances are still terminating."""
        while True:
            try:
                return call(**arguments)
            except self.client.exceptions.ClientError as error:
                if error.response["Error"]["Code"] not in {"RequestLimitExceeded", "DependencyViolation"}:
                    raise
            time.sleep(INTERVAL)


@dataclass
class OpenStackFloor:
    """Baseline that makes only the necessary OpenStack calls."""

    project: Project
    public_key: bytes

    def start(self, nodes: int) -> None:
        """Create the nodes and wait until all are running."""
        api = self._login()
        self._states(api)
        image = next(api.image.images(name=IMAGE))
        flavor = next(one for one in api.compute.flavors() if one.name == SMALL)
        network = next(one for one in api.network.networks() if one.name == self.project.network)
        api.compute.get_limits()
        api.network.get(f"/quotas/{self.project.id}/details.json")
        # Names are not unique, so check for leftovers from an interrupted run.
        assert not [one for one in api.network.security_groups() if one.name == "floor"]  # noqa: S101 - lookup
        group = api.network.create_security_group(name="floor").id
        for rule in (
            {"ethertype": "IPv4", "remote_ip_prefix": SSH_FROM, "protocol": "tcp", "port_range_min": 22},
            {"ethertype": "IPv4", "remote_group_id": group},
            {"ethertype": "IPv6", "remote_group_id": group},
        ):
            ports = {"port_range_max": 22} if "protocol" in rule else {}
            api.network.create_security_group_rule(
                security_group_id=group, direction="ingress", **rule, **ports
            )
        api.compute.create_keypair(name="floor", public_key=self.public_key.decode())
        for count in (1, *batches(nodes - 1, PER_CALL)):
            api.compute.create_server(
                name="floor",
                image_id=image.id,
                flavor_id=flavor.id,
                networks=[{"uuid": network.id}],
                security_groups=[{"name": group}],
                key_name="floor",
                min_count=1,
                max_count=count,
            )
        while self._states(api) != {"ACTIVE"}:
            time.sleep(INTERVAL)

    def stop(self) -> None:
        """Destroy everything."""
        api = self._login()
        for server in [*api.compute.servers()]:
            api.compute.delete_server(server.id)
        while self._states(api):
            time.sleep(INTERVAL)
        api.compute.delete_keypair("floor")
        api.network.delete_security_group(next(api.network.security_groups(name="floor")).id)

    def _login(self) -> Any:
        import openstack

        return openstack.connect(
            auth_url=self.project.cloud.auth_url,
            username=self.project.username,
            password=self.project.password,
            project_name=self.project.name,
            user_domain_id="default",
            project_domain_id="default",
            region_name=REGION,
            load_yaml_config=False,
            load_envvars=False,
        )

    def _states(self, api: Any) -> set[str]:
        return {one.status for one in api.compute.servers()}


@dataclass
class GoogleFloor:
    """Baseline that makes only the necessary Compute Engine calls."""

    url: str
    rules: tuple[str, ...] = ("ssh", "inside", "others")
    zone: str = "zones/us-central1-a"

    def start(self, nodes: int) -> None:
        """Create the nodes and wait until all are running."""
        self._states()
        for what in ("global/networks/default", "regions/us-central1", f"{self.zone}/machineTypes/e2-small"):
            self._call("GET", what)
        image = self._call("GET", f"global/images/family/{FAMILY}", project="debian-cloud")
        source = f"projects/debian-cloud/global/images/{image['name']}"
        self._call("GET", "global/firewalls")
        for rule in self.rules:
            self._finish(self._call("POST", "global/firewalls", {"name": rule}))
        for first, count in ((0, 1), (1, nodes - 1)):
            names = {f"floor-{number}": {} for number in range(first, first + count)}
            asked = {"count": str(count), "minCount": "1", "perInstanceProperties": names}
            disk = {
                "autoDelete": True,
                "initializeParams": {"sourceImage": source, "labels": {}, "description": ""},
            }
            common = {"machineType": "e2-small", "labels": {"cluster": "floor"}, "metadata": {}, "tags": {}}
            asked["instanceProperties"] = {**common, "disks": [disk], "networkInterfaces": [{}]}
            self._finish(self._call("POST", f"{self.zone}/instances/bulkInsert", asked))
        while {*self._states().values()} != {"RUNNING"}:
            time.sleep(INTERVAL)

    def stop(self) -> None:
        """Destroy everything."""
        for name in self._states():
            self._call("DELETE", f"{self.zone}/instances/{name}")
        while self._states():
            time.sleep(INTERVAL)
        for rule in self.rules:
            self._finish(self._call("DELETE", f"global/firewalls/{rule}"))

    def _call(self, verb: str, path: str, body: Any = None, project: str = PROJECT, **query: str) -> Any:
        import google.auth
        from google.auth.transport.requests import AuthorizedSession

        if not hasattr(self, "session"):
            scopes = ["https://www.googleapis.com/auth/compute"]
            self.session = AuthorizedSession(google.auth.default(scopes=scopes)[0])
        answer = self.session.request(verb, f"{self.url}projects/{project}/{path}", json=body, params=query)
        answer.raise_for_status()
        return answer.json()

    def _finish(self, operation: Any) -> None:
        self._call("POST", f"{operation['selfLink'].partition(f'{PROJECT}/')[2]}/wait")

    def _states(self) -> dict[str, str]:
        found: dict[str, str] = {}
        page = {"filter": "labels.cluster = floor", "maxResults": "500"}
        while True:
            answer = self._call("GET", "aggregated/instances", **page)
            there = [one for zone in answer["items"].values() for one in zone.get("instances", ())]
            found |= {one["name"]: one["status"] for one in there}
            if "nextPageToken" not in answer:
                return found
            page["pageToken"] = answer["nextPageToken"]


def batches(count: int, most: int) -> list[int]:
    """Split a count into batch sizes."""
    return [min(most, count - done) for done in range(0, count, most)]


# -- ours --------------------------------------------------------------------------------------------


@dataclass
class Ours:
    """The real engine and provider, with simulated SSH."""

    provider: Callable[[], AbstractCloudProvider]
    image: str
    flavor: str
    name: str = "api-calls"
    store: MemoryStore = field(default_factory=MemoryStore)

    def start(self, nodes: int) -> None:
        """Start a cluster and wait until all its instances are running."""
        made_of: Any = {"image_id": self.image, "image_user": "admin", "flavor": self.flavor}
        frontend, compute = (NodeSpec(kind=kind, **made_of) for kind in ("frontend", "compute"))
        names = [NodeRecord(name=f"compute{i:04d}", spec=compute) for i in range(1, nodes)]
        cluster = ClusterRecord(
            uuid=new_uuid(),
            name=self.name,
            template=self.name,
            owner="benchmark",
            cloud=ComponentRef(type=""),
            setup=ComponentRef(type=""),
            kinds=("frontend", "compute"),
            login=Login(),
            nodes=(NodeRecord(name="frontend001", spec=frontend), *names),
        )
        report = start_cluster(cluster, self._tools(cluster), StartOptions(configure=False))
        running = sum(node.state is NodeState.REACHABLE for node in report.cluster.nodes)
        if running != nodes:
            sys.exit(f"{running} of {nodes} nodes run: {report.error}")

    def stop(self) -> None:
        """Destroy the cluster."""
        cluster = self.store.load(self.name)
        stop_cluster(cluster, self._tools(cluster))

    def _tools(self, cluster: ClusterRecord) -> Context:
        """Create a fresh context, as each command would in its own process."""
        provider = self.provider()
        provider.adopt(cluster)
        return Context(provider=provider, prober=FakeNetwork(), load_setup=FakeSetup, store=self.store)


def measure_ec2(sizes: Sequence[int]) -> Iterator[tuple[int, dict[str, Cost]]]:
    """Yield each cluster size with the start and stop costs of ElastiCluster and the baseline."""
    apart = re.compile("GetConsoleOutput")
    with Ec2Server(written=CONSOLE) as server:

        def calls() -> list[str]:
            made = server.calls()
            server.forget_calls()
            return made

        def provider() -> BotoCloudProvider:
            login = (server.url, server.region, server.access_key, server.secret_key)
            return BotoCloudProvider(*login, ssh_from=[SSH_FROM])

        for nodes in sizes:
            found: dict[str, Cost] = {}
            programs = {"floor": Ec2Floor(server.client(), new_key()), "ours": Ours(provider, DEBIAN, FLAVOR)}
            for name, program in programs.items():
                server.reset()
                server.set(latency=LATENCY, boot_seconds=BOOT, shutdown_seconds=SHUTDOWN)
                server.set(token_bucket="aws")  # noqa: S106 - not a password
                found |= both(name, program, nodes, calls, apart)
            yield nodes, found


def measure_openstack(sizes: Sequence[int]) -> Iterator[tuple[int, dict[str, Cost]]]:
    apart = re.compile(r"GET \S*/servers/detail|POST \S*/servers/[^/]+/action")
    with OpenStackCloud() as cloud:

        def calls() -> list[str]:
            made = [re.sub(r"[0-9a-f]{8}(-?[0-9a-f]{4}){4}[0-9a-f]{8}", "ID", call) for call in cloud.calls()]
            cloud.proxies.forget_calls()
            return made

        for nodes in sizes:
            project = cloud.new_project(instances=nodes, cores=nodes, ram=-1, port=-1)
            section: Any = {name: value for name, value in project.section.items() if name != "provider"}

            def provider(section: Any = section) -> OpenStackCloudProvider:
                return OpenStackCloudProvider(**section, ssh_from=[SSH_FROM])

            found = both("floor", OpenStackFloor(project, new_key()), nodes, calls, apart)
            yield nodes, found | both("ours", Ours(provider, IMAGE, SMALL), nodes, calls, apart)


def measure_google(sizes: Sequence[int]) -> Iterator[tuple[int, dict[str, Cost]]]:
    apart = re.compile("getGuestAttributes")
    with GoogleServer(public="198.18.0.0/16") as server, logged_in(server):
        server.console = CONSOLE
        server.quotas = {"CPUS": 10**6, "IN_USE_ADDRESSES": 10**6}

        def calls() -> list[str]:
            made = [*server.calls.elements()]
            server.calls.clear()
            return made

        def provider() -> GoogleCloudProvider:
            return GoogleCloudProvider(gce_project_id=PROJECT, gce_url=server.url, ssh_from=[SSH_FROM])

        for nodes in sizes:
            found = both("floor", GoogleFloor(server.url), nodes, calls, apart)
            yield nodes, found | both("ours", Ours(provider, FAMILY, "e2-small"), nodes, calls, apart)


MEASURES = {"ec2": measure_ec2, "openstack": measure_openstack, "google": measure_google}


def both(
    name: str, program: Any, nodes: int, calls: Callable[[], list[str]], apart: re.Pattern[str]
) -> dict[str, Cost]:
    """Measure one implementation's start and stop."""
    start = cost(calls, lambda: program.start(nodes), apart)
    return {f"start, {name}": start, f"stop, {name}": cost(calls, program.stop, apart)}


def total(found: dict[str, Cost], who: str) -> int:
    """Return the combined number of start and stop calls."""
    return sum(found[f"{verb}, {who}"].calls for verb in ("start", "stop"))


def new_key() -> bytes:
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "key")
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(path)], check=True)
        return path.with_name("key.pub").read_bytes()


def main() -> None:
    """Run the benchmark, print and save the results, and exit with status 1 if a target is missed."""
    layout = argparse.RawDescriptionHelpFormatter
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=layout)
    parser.add_argument("nodes", nargs="*", type=int, help="sizes of clusters")
    parser.add_argument("--cloud", choices=[*SIZES], action="append", help="only this cloud")
    given = parser.parse_args()
    os.environ["AWS_EC2_METADATA_DISABLED"] = "true"
    host = context(engine=False)
    results: dict[str, Any] = {}
    good = True
    print(f"{'nodes':>6} {'':<14}{'calls':>7}{'seconds':>9}{'apart':>7}")
    for cloud in given.cloud or SIZES:
        print(cloud)
        for nodes, found in MEASURES[cloud](given.nodes or SIZES[cloud]):
            results.setdefault(cloud, {})[nodes] = {what: asdict(one) for what, one in found.items()}
            for what, one in found.items():
                print(f"{nodes:>6} {what:<14}{one.calls:>7}{one.seconds:>9.1f}{one.apart:>7}")
            ratio = total(found, "ours") / total(found, "floor")
            good &= verdict(f"calls, {cloud}, {nodes} nodes, ours : floor", ratio, GOAL)
        settings = {"latency": LATENCY, "boot_seconds": BOOT, "interval": INTERVAL}
        write(f"api_calls-{cloud}", host | settings | {"nodes": results[cloud]})
    sys.exit(0 if good else 1)


if __name__ == "__main__":
    main()
