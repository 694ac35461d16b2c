"""A host in another network, with a route to the nodes of a cluster."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from docker import DockerClient

NETWORK = "10.251.7.0/24"  # exists only inside the router's container
_ROUTER = """
ip netns add outside
ip link add inside type veth peer name eth0 netns outside
ip address add 10.251.7.1/24 dev inside
ip link set inside up
ip -n outside address add 10.251.7.2/24 dev eth0
ip -n outside link set eth0 up
ip -n outside route add default via 10.251.7.1
"""
PROBE = """
address=$1
shift
for port; do (timeout 3 bash -c "</dev/tcp/$address/$port" 2>/dev/null && echo "$port") & done
wait
"""
"""A shell script that prints the ports that accept a connection. Arguments: the address, and the ports."""


def run_in(container: Any, script: str, *arguments: str) -> str:
    """Run a shell script as root in a container; return its output."""
    status, output = container.exec_run(["sh", "-ec", script, "sh", *arguments])
    assert status == 0, output
    return str(output.decode())


def get_address(container: Any) -> str:
    container.reload()
    (network,) = container.attrs["NetworkSettings"]["Networks"].values()
    return str(network["IPAddress"])


def list_listening_ports(node: Any) -> set[int]:
    """Return the TCP ports on which a node listens, other than on loopback."""
    sockets = (line.split()[3].rpartition(":") for line in run_in(node, "ss -Hltn").splitlines())
    return {int(port) for host, _, port in sockets if "127.0." not in host and host != "[::1]"}


@dataclass
class Outsider:
    router: Any

    def connect(self, node: Any, ports: set[int]) -> set[int]:
        """Return the ports of a node that accept a connection from the other network."""
        run_in(node, f"ip route replace {NETWORK} via {get_address(self.router)}")
        command = ["sh", "-c", PROBE, "sh", get_address(node), *map(str, ports)]
        return set(map(int, run_in(self.router, 'nsenter --net=/run/netns/outside "$@"', *command).split()))


@contextmanager
def create_outsider(engine: DockerClient, node: Any) -> Iterator[Outsider]:
    """Attach a router to the network of a node; the outside host is a network namespace behind it."""
    (network,) = node.attrs["NetworkSettings"]["Networks"]
    router = engine.containers.run(
        node.image.id,
        entrypoint=["sleep", "infinity"],
        network=network,
        cap_add=["NET_ADMIN", "SYS_ADMIN"],
        security_opt=node.attrs["HostConfig"]["SecurityOpt"],
        sysctls={"net.ipv4.ip_forward": "1"},
        detach=True,
    )
    try:
        run_in(router, _ROUTER)
        yield Outsider(router)
    finally:
        router.remove(force=True, v=True)
