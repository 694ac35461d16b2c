"""Options for a cluster's bridge network."""

from __future__ import annotations

from pathlib import Path

_MTU = "com.docker.network.driver.mtu"
_DEFAULT_MTU = 1500


def bridge_options(system: Path = Path("/")) -> dict[str, str]:
    """Return options that limit the bridge's MTU to that of the host's default route.

    Cloud VMs often have a lower MTU, and a mismatch makes downloads hang in containers.
    """
    try:
        routes = [line.split() for line in (system / "proc/net/route").read_text().splitlines()[1:]]
        sizes = [
            int((system / "sys/class/net" / interface / "mtu").read_text())
            for interface, destination, *_ in routes
            if destination == "00000000"
        ]
    except (OSError, ValueError):  # macOS has no such files
        return {}
    return {_MTU: str(min(sizes))} if sizes and min(sizes) < _DEFAULT_MTU else {}
