"""`open_ports` on real nodes: a host outside the cluster opens Ganglia's page by its URL."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator
from typing import Any

import pytest
from docker import DockerClient
from tests.clouds import machines
from tests.clouds.openstack import guests
from tests.clouds.openstack.cloud import FLAVOR, Project
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.outsider import NETWORK, Outsider, create_outsider, get_address, run_in

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/openstack]
{cloud}
ssh_from={ssh_from}

[login/debian]
image_user=debian

[setup/ganglia]
frontend_groups=ganglia_master
compute_groups=ganglia_monitor
global_var_common_shared_home=volume

[cluster/ganglia]
cloud=openstack
login=debian
setup=ganglia
image_id=debian-12
flavor={flavor}
frontend_nodes=1
compute_nodes=0

[cluster/ganglia/frontend]
open_ports={frontend}

[cluster/ganglia/compute]
open_ports={compute}
"""
FETCH = "import sys, urllib.request; print(urllib.request.urlopen(sys.argv[1], timeout=30).read().decode())"
LISTEN = "for port in 80 8000; do systemd-run python3 -m http.server -d /var/empty $port; done"


class Site:
    """A user, and the project and containers of the user's cluster."""

    def __init__(self, user: Any, project: Project, engine: DockerClient, subnet: str) -> None:
        self.user, self.project, self._engine = user, project, engine
        self._gateway = str(ipaddress.ip_network(subnet)[1])

    def configure(self, *, frontend: str, compute: str) -> None:
        cloud = "\n".join(f"{key}={value}" for key, value in self.project.section.items())
        ssh_from = f"{self._gateway}, {NETWORK}"
        values = {"cloud": cloud, "ssh_from": ssh_from, "frontend": frontend, "compute": compute}
        self.user.configure(CONFIGURATION.format(flavor=FLAVOR, **values))

    def node(self, name: str) -> Any:
        (server,) = (item for item in self.project.cloud.servers(self.project) if item.name.endswith(name))
        (container,) = self._engine.containers.list(filters={"name": server.id[:8]})
        return container

    def list_admitted_ports(self) -> set[int]:
        """Return the ports that the cloud's firewall opens to the outside host."""
        rules = self.project.connect().network.security_group_rules(remote_ip_prefix=NETWORK)
        return {rule.port_range_min for rule in rules}

    def run(self, *arguments: str) -> str:
        done = self.user.run(*arguments, timeout=1500)
        assert done.returncode == 0, done.stdout + done.stderr
        return str(done.stdout + done.stderr)


@pytest.fixture
def site(new_user: Any, engine: DockerClient, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    monkeypatch.setattr(machines, "slurm_image", lambda _: "debian-12")
    with machines.Machines("ec-test-ports") as nodes, guests.backed_by(nodes) as cloud:
        site = Site(new_user("ports"), cloud.new_project(), engine, nodes.subnet)
        yield site
        site.user.run("stop", "--yes", "--force", "ganglia")


def fetch(outsider: Outsider, url: str) -> str:
    return run_in(outsider.router, 'nsenter --net=/run/netns/outside python3 -c "$@"', FETCH, url)


def test_ganglia_web_page_is_reachable_only_while_the_open_ports_setting_lists_its_port(
    site: Site, engine: DockerClient
) -> None:
    site.configure(frontend="80", compute="8000, 60000-61000/udp")
    site.run("start", "ganglia")
    site.run("resize", "--add", "1:compute", "ganglia")
    frontend, worker = site.node("frontend001"), site.node("compute001")
    run_in(worker, LISTEN)
    with create_outsider(engine, frontend) as outsider:
        assert site.list_admitted_ports() == {22, 80, 8000, 60000}
        assert outsider.connect(frontend, {22, 80, 8651}) == {22, 80}
        wait_for(lambda: "compute001" in fetch(outsider, f"http://{get_address(frontend)}/ganglia/"))
        wait_for(lambda: outsider.connect(worker, {80, 8000}) == {8000})
        assert re.findall(r"changed=(\d+)", site.run("setup", "-v", "ganglia")) == ["0", "0"]

        site.configure(frontend="", compute="8000")
        site.run("start", "ganglia")
        assert site.list_admitted_ports() == {22, 8000}
        assert outsider.connect(frontend, {22, 80}) == {22}
        assert outsider.connect(worker, {80, 8000}) == {8000}
