"""What setup changes on a node, and the optional provider methods for existing hosts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Protocol, runtime_checkable

from elasticluster.exceptions import CloudProviderError, InstanceError
from elasticluster.model import ClusterRecord, InstanceRequest


class HostUnreachableError(InstanceError):
    """An existing host does not accept a login."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Footprint:
    """The changes that must be undone when an existing host is released.

    Attributes:
        services: systemd units to return to their previous state, as glob patterns.
        files: files and directories to back up and restore, as glob patterns.
        data: directories that must be empty at first, and whose contents are moved aside afterwards.
        mounts: mount points.
        links: symbolic links that setup may point to another target.
        users: the UIDs of the accounts that setup creates, by name. They are not deleted.
        groups: likewise, the GIDs of the groups.
        shares_home: whether the node shares ``/home`` with the others.
        changes: a description of the changes, for the user to confirm.
    """

    services: tuple[str, ...] = ()
    files: tuple[str, ...] = ()
    data: tuple[str, ...] = ()
    mounts: tuple[str, ...] = ()
    links: tuple[str, ...] = ()
    users: Mapping[str, int] = field(default_factory=dict)
    groups: Mapping[str, int] = field(default_factory=dict)
    shares_home: bool = False
    changes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class HostPlan:
    """An existing host that has been inspected and can become a node.

    Attributes:
        flavor: the flavor to record for the node, which the provider's ``node_vars`` understands.
        details: facts and changes that are specific to this host.
        changes: the changes that it has in common with similar nodes.
    """

    node: str
    host: str
    os_release: Mapping[str, str]
    cpus: int
    memory_mb: int
    container: bool
    flavor: str = ""
    details: tuple[str, ...] = ()
    changes: tuple[str, ...] = ()


@runtime_checkable
class HostProvider(Protocol):
    """A cloud provider that claims and releases existing hosts instead of creating and destroying them."""

    def inspect_hosts(
        self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], footprints: Mapping[str, Footprint]
    ) -> Sequence[HostPlan]:
        """Check that the requested hosts can be used, without changing them.

        Raises:
            CloudProviderError: some cannot; the message names each host and the cause.
        """

    def check_claimed_hosts(self, cluster: ClusterRecord, footprints: Mapping[str, Footprint]) -> None:
        """Check that new footprints fit the named nodes' hosts, skipping those that are unreachable.

        Raises:
            CloudProviderError: some do not; the message names each host and the cause.
        """

    def back_up_hosts(
        self, cluster: ClusterRecord, footprints: Mapping[str, Footprint]
    ) -> Mapping[str, CloudProviderError]:
        """Save whatever setup is about to replace on the named nodes; return errors by node name."""

    def describe_manual_release(self, host: str) -> str:
        """Return a sentence on how to release a host that no cluster record refers to."""
