"""Where SSH is let in from: what the template says, else this computer."""

from __future__ import annotations

import contextlib
import ipaddress
import socket
from collections.abc import Callable, Sequence
from typing import TypeAlias
from urllib.parse import urlsplit

from elasticluster.exceptions import CloudProviderError, ConfigurationError

Address: TypeAlias = ipaddress.IPv4Address | ipaddress.IPv6Address

ECHO_URL = "https://checkip.amazonaws.com"
"""Service that answers with the address that it is asked from (EC2 user guide, "Security group rules")."""

_IPV4, _IPV6 = 4, 6
_ANY_PORT = 9
_TIMEOUT = 5  # seconds
_LONGEST = 64  # more than any address has
_HINT = (
    "Set `ssh_from` in the section of the cloud to the networks that you connect from, like 203.0.113.0/24."
)


def ssh_sources(ssh_from: Sequence[str], endpoint: str, echo_url: str = ECHO_URL) -> tuple[str, ...]:
    """Return the networks that a cluster's own security group lets SSH in from.

    Args:
        ssh_from: as configured: networks or single addresses; empty: this computer.
        endpoint: URL of the cloud. What this computer is called on the way there is what the cloud's machines
            see, too, unless its address is translated on the way to the public internet.
        echo_url: service that answers with the address that it is asked from; asked only in that case.

    Returns:
        networks with prefix lengths (CIDR), each once.
    """
    if ssh_from:
        return tuple(dict.fromkeys(_network(entry) for entry in ssh_from))
    own = own_addresses(_resolved(endpoint), echo_url)
    if not own:
        raise CloudProviderError(f"There is no way from this computer to {endpoint}.", hint=_HINT)
    return _networks(own)


def sources_towards(address: str) -> tuple[str, ...]:
    """Return the networks that a machine sees this computer in, by its address; none if there is no way."""
    return _networks(own_addresses([_parsed(address)]))


def own_addresses(
    places: Sequence[Address],
    echo_url: str = ECHO_URL,
    *,
    route: Callable[[Address], Address | None] | None = None,
) -> list[Address]:
    """Return this computer's addresses as a cloud sees them: one of each version by which it can be reached.

    The cloud's machines often have IPv4 addresses only, also where the cloud itself is reached by IPv6.
    `route` returns the source address for a destination; by default the kernel's routing table is used.
    """
    found = [own for own in map(route or _own_address, places) if own]
    by_version = {own.version: own for own in reversed(found)}
    if any(address.is_global for address in places):
        seen = {version: own for version, own in by_version.items() if own.is_global}
        if _IPV4 not in seen and (_IPV4 in by_version or not seen):
            public = public_address(echo_url)
            seen[public.version] = public
        by_version = seen
    return [by_version[version] for version in sorted(by_version)]


def public_address(url: str = ECHO_URL) -> Address:
    """Return the address that a service on the internet sees, past any proxy: SSH takes none."""
    from urllib.request import ProxyHandler, build_opener

    try:
        with build_opener(ProxyHandler({})).open(url, timeout=_TIMEOUT) as answer:
            return ipaddress.ip_address(answer.read(_LONGEST).decode("ascii").strip())
    except (OSError, ValueError) as exc:
        raise CloudProviderError(
            f"This computer's public address is not known: {url} does not tell it ({exc}).", hint=_HINT
        ) from exc


def _network(entry: str) -> str:
    try:
        return str(ipaddress.ip_network(entry.strip(), strict=False))
    except ValueError as exc:
        raise ConfigurationError(
            f"`ssh_from`: '{entry}' is no network.",
            hint="Write networks as 203.0.113.0/24 or 2001:db8::/48, and everywhere as 0.0.0.0/0.",
        ) from exc


def _networks(own: Sequence[Address]) -> tuple[str, ...]:
    return tuple(str(ipaddress.ip_network((one, _prefix(one)), strict=False)) for one in own)


def _prefix(own: Address) -> int:
    """Return how many bits of an address stay: computers change the others of IPv6 every day (RFC 8981)."""
    return 64 if own.version == _IPV6 and own.is_global else own.max_prefixlen


def _resolved(endpoint: str) -> list[Address]:
    """Return the addresses of a service, the best one first."""
    try:
        found = socket.getaddrinfo(urlsplit(endpoint).hostname, None, type=socket.SOCK_DGRAM)
    except OSError as exc:
        raise CloudProviderError(
            f"The address of {endpoint} cannot be found: {exc.strerror or exc}.",
            hint="Correct the address of the service in the section of the cloud.",
        ) from exc
    return [_parsed(str(one[4][0])) for one in found]


def _own_address(there: Address) -> Address | None:
    """Return this computer's address on the way to another: connecting a datagram socket sends nothing."""
    family = socket.AF_INET if there.version == _IPV4 else socket.AF_INET6
    with contextlib.suppress(OSError), socket.socket(family, socket.SOCK_DGRAM) as probe:
        probe.connect((str(there), _ANY_PORT))
        return _parsed(str(probe.getsockname()[0]))
    return None


def _parsed(text: str) -> Address:
    """Return an address without the scope that one of the own link may have."""
    return ipaddress.ip_address(text.partition("%")[0])
