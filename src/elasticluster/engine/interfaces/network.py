"""The optional provider method that describes a node's network."""

from __future__ import annotations

from typing import Protocol, runtime_checkable

from elasticluster.model import NodeSpec


@runtime_checkable
class FirewallInspector(Protocol):
    """A provider whose nodes may share their network with other people's hosts, without a firewall."""

    def has_cloud_firewall(self, spec: NodeSpec) -> bool:
        """Return whether a firewall stands between a node and the other hosts in its subnet.

        If not, the nodes admit each other by address, so adding or removing one updates all others.
        """
