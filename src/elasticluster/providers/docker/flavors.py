"""Container flavors: sizes such as ``2cpu-4ram``, and custom aliases for them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from elasticluster.exceptions import ConfigurationError, FlavorError

_FLAVOR_RE = re.compile(r"(?P<cpus>\d+(?:\.\d+)?)cpu-(?P<ram>\d+(?:\.\d+)?)ram", re.ASCII)
_GRAMMAR = "flavors specify CPUs and GiB of memory, as in '2cpu-4ram' or '0.5cpu-0.75ram'"
_MIB = 2**20
_MIN_MEMORY = 64 * _MIB  # the minimum for systemd and sshd to start
_MIN_CPUS = 0.01  # Docker's own lower bound


@dataclass(frozen=True, slots=True)
class Flavor:
    """A node size: CPU count (possibly fractional) and memory in bytes."""

    name: str
    cpus: float
    memory: int

    @property
    def memory_mb(self) -> int:
        return self.memory // _MIB


def parse_flavor(name: str, custom: Mapping[str, str]) -> Flavor:
    match = _FLAVOR_RE.fullmatch(custom.get(name, name))
    if not match:
        known = f". Custom flavors: {', '.join(sorted(custom))}" if custom else ""
        raise FlavorError(f"Unknown flavor '{name}'.", hint=f"Docker {_GRAMMAR}{known}.")
    flavor = Flavor(name, float(match["cpus"]), int(float(match["ram"]) * 1024) * _MIB)
    if flavor.memory < _MIN_MEMORY or flavor.cpus < _MIN_CPUS:
        raise FlavorError(
            f"Flavor '{name}' is too small: {flavor.cpus:g} CPUs and {flavor.memory_mb} MiB.",
            hint=f"A node needs at least {_MIN_CPUS} CPUs and {_MIN_MEMORY // _MIB} MiB.",
        )
    return flavor


def custom_flavors(entries: Iterable[str]) -> dict[str, str]:
    """Parse the ``NAME=FLAVOR`` entries of the ``flavors`` setting."""
    custom = {}
    for entry in entries:
        name, equals, size = (part.strip() for part in entry.partition("="))
        if not (name and equals and _FLAVOR_RE.fullmatch(size)):
            raise ConfigurationError(
                f"flavors: expected NAME=FLAVOR, got '{entry}'.",
                hint=f"Example: 'flavors=small=1cpu-0.5ram, big=4cpu-16ram'. Docker {_GRAMMAR}.",
            )
        custom[name] = size
    return custom
