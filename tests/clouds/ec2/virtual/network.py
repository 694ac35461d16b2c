"""Two network namespaces without a route out: the cloud's, with the VPC's bridge, and its client's.

The client can reach only the services and the instances' public addresses.
"""

from __future__ import annotations

import contextlib
import ctypes
import hashlib
import os
import socket
import subprocess
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from ipaddress import IPv4Address
from pathlib import Path

from tests.clouds.ec2.virtual.addresses import (
    CLIENT,
    DOMAIN,
    METADATA,
    NAME_SERVER,
    PUBLIC,
    SERVICES,
    SUBNETS,
    TIME_SERVER,
    VPC,
)

_BRIDGE = "vpc"
_NAMESPACES = Path("/run/netns")
_CLONE_NEWNET = 0x40000000


@dataclass(frozen=True)
class Opening:
    """A security group's rule on one instance. `ports` is ``FIRST:LAST``, or empty for all."""

    public_ip: str
    private_ip: str
    source: str
    protocol: str
    ports: str


class Network:
    """The network of the cloud that is stored in `directory`. Every failure to change it raises an error."""

    def __init__(self, directory: Path) -> None:
        name = f"ec2-test-{hashlib.sha256(bytes(directory)).hexdigest()[:8]}"
        self.cloud, self.client = f"{name}-cloud", f"{name}-client"
        self._leases = directory / "leases"
        self._openings: set[Opening] | None = None

    def create(self) -> None:
        """Create the namespaces, replacing what an earlier run has left."""
        self.delete()
        for namespace in (self.cloud, self.client):
            subprocess.run(["ip", "netns", "add", namespace], check=True)
        _configure(
            self.cloud,
            "link set lo up",
            *(f"address add {address}/32 dev lo" for address in (METADATA, TIME_SERVER)),
            f"link add {_BRIDGE} address {get_mac(str(VPC[1]))} up type bridge",
            *(f"address add {subnet[1]}/{subnet.prefixlen} dev {_BRIDGE}" for subnet in SUBNETS),
            f"address add {NAME_SERVER}/32 dev {_BRIDGE}",
            f"link add client up type veth peer name cloud netns {self.client}",
            f"address add {SERVICES}/30 dev client",
            f"route add blackhole {PUBLIC}",  # like a security group, it drops what no rule admits
        )
        _configure(
            self.client,
            "link set lo up",
            "link set cloud up",
            f"address add {CLIENT}/30 dev cloud",
            f"route add {PUBLIC} via {SERVICES}",
        )
        with enter(self.cloud):
            Path("/proc/sys/net/ipv4/ip_forward").write_text("1")

    def delete(self) -> None:
        for namespace in (self.cloud, self.client):
            if (_NAMESPACES / namespace).exists():
                subprocess.run(["ip", "netns", "delete", namespace], check=True)

    def build_dnsmasq_command(self) -> list[str]:
        """Return the command that serves DHCP and DNS in the cloud's namespace."""
        self._leases.mkdir(exist_ok=True)
        return [
            *("dnsmasq", "--keep-in-foreground", "--conf-file=/dev/null", "--pid-file=", "--user=root"),
            f"--log-facility={self._leases.with_name('dnsmasq.log')}",
            *(f"--interface={_BRIDGE}", "--no-resolv", "--no-hosts", "--address=/#/"),
            f"--synth-domain={DOMAIN},{VPC},ip-",
            *("--leasefile-ro", "--dhcp-authoritative", "--dhcp-ignore-names", "--dhcp-ignore-clid"),
            f"--dhcp-hostsdir={self._leases}",
            *(f"--dhcp-range={subnet[0]},static,{subnet.netmask},infinite" for subnet in SUBNETS),
            f"--dhcp-option=option:dns-server,{NAME_SERVER}",
            f"--dhcp-option=option:domain-name,{DOMAIN}",
        ]

    def plug(self, private_ip: str) -> str:
        """Reserve an address for its MAC address, and return the name of a tap device on the bridge."""
        (self._leases / private_ip).write_text(f"{get_mac(private_ip)},{private_ip},infinite\n")
        tap = f"tap{IPv4Address(private_ip).packed.hex()}"
        with enter(self.cloud):
            exists = any(name == tap for _, name in socket.if_nameindex())
        if not exists:
            _configure(self.cloud, f"tuntap add {tap} mode tap", f"link set {tap} master {_BRIDGE} up")
        return tap

    def admit(self, openings: Iterable[Opening]) -> None:
        """Translate public addresses into private ones, for exactly this traffic."""
        wanted = {*openings}
        if wanted == self._openings:
            return
        rules = [
            f"-A PREROUTING -s {rule.source} -d {rule.public_ip} -p {rule.protocol} "
            f"{f'--dport {rule.ports}' if rule.ports else ''} -j DNAT --to-destination {rule.private_ip}"
            for rule in wanted
        ]
        table = "\n".join(["*nat", *rules, "COMMIT", ""])
        with enter(self.cloud):
            subprocess.run(["iptables-restore", "--wait"], input=table, text=True, check=True)
        self._openings = wanted


def get_mac(private_ip: str) -> str:
    return f"02:00:{IPv4Address(private_ip).packed.hex(':')}"


@contextlib.contextmanager
def enter(namespace: str | Path) -> Iterator[None]:
    """Move this thread, and the threads and processes that it starts, into a namespace."""
    with Path("/proc/thread-self/ns/net").open("rb") as original, (_NAMESPACES / namespace).open("rb") as new:
        _switch_to(new.fileno())
        try:
            yield
        finally:
            _switch_to(original.fileno())


def _switch_to(descriptor: int) -> None:
    if ctypes.CDLL(None, use_errno=True).setns(descriptor, _CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), f"Cannot enter a namespace: {os.strerror(ctypes.get_errno())}")


def _configure(namespace: str, *commands: str) -> None:
    subprocess.run(
        ["ip", "-netns", namespace, "-batch", "-"], input="\n".join(commands), text=True, check=True
    )
