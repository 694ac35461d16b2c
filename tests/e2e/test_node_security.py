"""The firewall, archives and secrets of the role common, as used by a custom role."""

from __future__ import annotations

import hashlib
import re
import shutil
import subprocess
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
from docker import DockerClient
from tests.support.e2e.images import slurm_image
from tests.support.e2e.nodes import container
from tests.support.e2e.outsider import PROBE, create_outsider, run_in

pytestmark = [pytest.mark.e2e, pytest.mark.integration]

CONFIGURATION = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[setup/web]
frontend_groups=web_master
compute_groups=web_worker
global_var_web_url=http://127.0.0.1:{port}/my file(1).tar.xz?sig=hush-hush
global_var_web_sum=sha256:{checksum}
frontend_var_web_debs=["http://{gateway}:{port}/my pkg.deb?sig=hush-hush#sha256={package_checksum}"]

[cluster/web]
cloud=local
login=local
setup=web
image_id={image}
flavor=1cpu-1ram
frontend_nodes=1
compute_nodes=1
"""
SERVICE = """
class: data
groups: {web_master: {nodes: 1}, web_worker: {}}
answers: web_master
unauthenticated_ports: [7000]
"""
TASKS = """
- ansible.builtin.include_role: {name: common, tasks_from: archive}
  vars:
    common_archive:
      name: web
      version: 1 (beta)
      urls: ["{{ web_url }}"]
      checksum: "{{ web_sum }}"
      server: frontend001
      build: install -D page "$DESTDIR$1/page"
      build_packages: [tar]
- ansible.builtin.include_role: {name: common, tasks_from: packages}
  vars: {common_own_packages: "{{ web_debs }}"}
  when: web_debs is defined
- ansible.builtin.raw: >-
    systemctl is-active web || systemd-run -u web python3 -m http.server -d /opt/web -b::0 7000
  changed_when: false
"""
CONTROL = "Package: web-extra\nVersion: 1\nArchitecture: all\nMaintainer: test\nDescription: test\n"
IPV6_HOST = """
ip netns add six
ip link add six type veth peer name eth0 netns six
unshare --mount-proc sh -c 'cd /proc/sys/net/ipv6/conf && echo 0 | tee lo/disable_ipv6 six/disable_ipv6'
ip address add fd00:7::1/64 dev six nodad
ip link set six up
ip -n six address add fd00:7::2/64 dev eth0 nodad
ip -n six link set eth0 up
"""
LIST_RULES = "nft --stateless list table inet elasticluster"


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


def run_verbosely(user: Any, *arguments: str) -> dict[str, int]:
    """Run a command, which must not log the secret; return the number of changes on each node it touched."""
    done = user.run("-vvv", *arguments)
    output = done.stdout + done.stderr
    assert done.returncode == 0, output[-5000:]
    assert not [line for line in output.splitlines() if "hush-hush" in line]
    changes = re.findall(r"^(\w+) +: ok=\d+ +changed=(\d+)", output, re.MULTILINE)
    delegated = dict.fromkeys(re.findall(r"\[\w+ -> (compute\d+)", output), 1)
    return delegated | {node: int(count) for node, count in changes}


@pytest.fixture(scope="module")
def cluster(new_user: Any, engine: DockerClient, gateway: str) -> Iterator[Any]:
    """Start a cluster whose archive only the local host can download."""
    user = new_user("security")
    served = user.home / "served"
    write(served / "web/page", "hello")
    write(served / "package/DEBIAN/control", CONTROL)
    archive = Path(shutil.make_archive(str(served / "my file(1)"), "xztar", served, "web"))
    subprocess.run(["dpkg-deb", "-Zgzip", "--build", "package", "my pkg.deb"], cwd=served, check=True)
    write(user.home / ".elasticluster/roles/web/meta/service.yml", SERVICE)
    write(user.home / ".elasticluster/roles/web/tasks/main.yml", TASKS)
    handler = partial(SimpleHTTPRequestHandler, directory=str(served))
    with (
        ThreadingHTTPServer(("127.0.0.1", 0), handler) as local,
        ThreadingHTTPServer((gateway, local.server_port), handler) as shared,
    ):
        for server in (local, shared):
            Thread(target=server.serve_forever, daemon=True).start()
        user.configure(
            CONFIGURATION.format(
                port=local.server_port,
                gateway=gateway,
                checksum=hashlib.sha256(archive.read_bytes()).hexdigest(),
                package_checksum=hashlib.sha256((served / "my pkg.deb").read_bytes()).hexdigest(),
                image=slurm_image(engine.api),
            )
        )
        try:
            run_verbosely(user, "start", "web")
            yield user
        finally:
            user.run("stop", "--yes", "--force", "web")
            local.shutdown()
            shared.shutdown()


def test_installing_from_a_signed_url_does_not_leak_its_token(cluster: Any, engine: DockerClient) -> None:
    frontend = container(engine, cluster, "frontend001")
    assert run_in(container(engine, cluster, "compute001"), "cat /opt/web/page") == "hello"
    assert run_in(frontend, "dpkg-query --show web-extra").split() == ["web-extra", "1"]
    assert "hush-hush" not in run_in(frontend, "journalctl --no-pager; find /var/cache/elasticluster")
    assert "404" in run_in(
        frontend, "bash -c \"exec 3<>/dev/tcp/127.0.0.1/8099; echo -e 'GET /\\n' >&3; cat <&3\""
    )


@pytest.mark.full
def test_second_setup_changes_nothing(cluster: Any) -> None:
    assert set(run_verbosely(cluster, "setup", "web").values()) == {0}


def test_firewall_also_filters_ipv6_traffic(cluster: Any, engine: DockerClient) -> None:
    node = container(engine, cluster, "compute001")
    run_in(node, IPV6_HOST)
    probe = ["sh", "-c", PROBE, "sh", "fd00:7::1", "22", "7000"]
    assert set(run_in(node, '"$@"', *probe).split()) == {"22", "7000"}
    assert run_in(node, 'nsenter --net=/run/netns/six "$@"', *probe).split() == ["22"]


@pytest.mark.full
def test_firewall_rules_survive_firewalld_and_nftables_restarts(cluster: Any, engine: DockerClient) -> None:
    node = container(engine, cluster, "compute001")
    before = run_in(node, LIST_RULES)
    run_in(node, "apt-get -qq update; apt-get -qq install --no-install-recommends firewalld")
    try:
        for service in ("firewalld", "nftables"):
            for verb in ("start", "reload", "restart", "disable --now"):
                run_in(node, f"systemctl {verb} {service}")
                assert run_in(node, LIST_RULES) == before, (service, verb)
    finally:
        node.restart()  # nftables.service has flushed the rules for Docker's DNS
        cluster.ok("start", "web")


@pytest.mark.full
def test_cifs_password_is_readable_only_by_root(cluster: Any, engine: DockerClient) -> None:
    """Nothing serves the share, so the mount itself may fail."""
    variables = cluster.home / "mounts.yml"
    variables.write_text('common_mounts: ["//127.0.0.1/a /a cifs user=me,password=hush-hush,nofail"]')
    done = cluster.run("-vvv", "setup", "web", "--", "--extra-vars", f"@{variables}")
    node = container(engine, cluster, "compute001")
    assert "hush-hush" not in done.stdout + done.stderr + run_in(node, "journalctl --all")
    (path,) = run_in(node, "grep -rl hush-hush /etc").split()
    assert run_in(node, f"stat -c %a%U {path}") == "600root\n"
    assert done.returncode or f"credentials={path}" in run_in(node, "cat /etc/fstab")
    cluster.ok("start", "web")
    assert "credentials=" not in run_in(node, "cat /etc/fstab")


@pytest.mark.full
def test_adding_a_node_updates_firewalls_on_existing_workers_only_if_its_subnet_is_new(
    cluster: Any, engine: DockerClient
) -> None:
    assert run_verbosely(cluster, "resize", "--add", "1:compute", "web").keys() == {
        "frontend001",
        "compute002",
    }
    # Containers share one subnet, so store another one as the only one that the nodes know of.
    edit = """sed -i 's|"subnets": [^]]*]|"subnets": ["10.250.0.0/24"]|' /etc/elasticluster/firewall.json"""
    run_in(container(engine, cluster, "frontend001"), edit)
    assert "compute001" in run_verbosely(cluster, "resize", "--add", "1:compute", "web")
    assert "10.250.0.0/24" in run_in(container(engine, cluster, "compute001"), LIST_RULES)


def test_firewall_can_be_turned_off_and_on(cluster: Any, engine: DockerClient) -> None:
    node = container(engine, cluster, "compute001")
    with create_outsider(engine, node) as outsider:
        cluster.ok("setup", "web", "--", "--extra-vars", "common_firewall=no")
        assert outsider.connect(node, {22, 7000}) == {22, 7000}
        cluster.ok("setup", "web")
        assert outsider.connect(node, {22, 7000}) == {22}
