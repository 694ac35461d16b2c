"""TCP and UDP port ranges, written as ``80``, ``8030-8033`` or ``8649/udp``."""

from __future__ import annotations

import re
from ipaddress import ip_address
from typing import NamedTuple, Self

_PORTS_RE = re.compile(r"([0-9]{1,5})(?:-([0-9]{1,5}))?(?:/(tcp|udp))?")
_MAX_PORT = 65535


class PortRange(NamedTuple):
    """An inclusive range of ports.

    >>> str(PortRange.parse("80-80")), PortRange.parse("80").overlaps(PortRange.parse("1-99/udp"))
    ('80/tcp', False)
    """

    protocol: str
    first: int
    last: int

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse a port or range, whose protocol defaults to TCP. Raise ValueError if it is invalid."""
        if match := _PORTS_RE.fullmatch(text):
            first, last = int(match[1]), int(match[2] or match[1])
            if 0 < first <= last <= _MAX_PORT:
                return cls(match[3] or "tcp", first, last)
        raise ValueError(f"expected a port or range such as 8088, 8030-8033 or 8649/udp, not '{text}'")

    @property
    def numbers(self) -> str:
        return str(self.first) if self.first == self.last else f"{self.first}-{self.last}"

    def overlaps(self, other: PortRange) -> bool:
        return self.protocol == other.protocol and self.first <= other.last and other.first <= self.last

    def __str__(self) -> str:
        return f"{self.numbers}/{self.protocol}"


def split_address(text: str) -> tuple[str, str]:
    """Split ``[ADDRESS:]PORTS``. Raise ValueError if the address is invalid.

    >>> split_address("[::1]:443"), split_address("443")
    (('::1', '443'), ('', '443'))
    """
    address, colon, ports = text.rpartition(":")
    try:
        return str(ip_address(address.strip("[]"))) if colon else "", ports
    except ValueError:
        raise ValueError(f"expected an IP address before the port, as in 0.0.0.0:443, not '{text}'") from None
