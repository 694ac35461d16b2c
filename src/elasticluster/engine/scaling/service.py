"""The health of a managed autoscaler."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

from elasticluster.model import ClusterRecord, Identity

EXPIRY_NOTICE = 7 * 86400  # seconds


class ServiceState(StrEnum):
    RUNNING = "running"
    STARTING = "starting"  # its process exists, but has not begun to autoscale
    FAILING = "failing"  # several rounds in a row have failed
    STOPPED = "stopped"
    UNKNOWN = "unknown"  # its node does not answer


@dataclass(frozen=True, slots=True, kw_only=True)
class ServiceStatus:
    """The live status of a managed autoscaler.

    Attributes:
        node: the node that it runs on; empty if it runs on this computer, or is not installed yet.
        error: why its last round failed, or why its state is unknown.
        identity: its cloud identity, if it has one.
        expires_in: seconds until that identity expires, if that is soon and before the end of the cluster's
            lifetime. Negative if it has expired.
    """

    state: ServiceState
    node: str = ""
    error: str = ""
    identity: Identity | None = None
    expires_in: float | None = None

    @property
    def running(self) -> bool:
        return self.state not in (ServiceState.STOPPED, ServiceState.UNKNOWN)

    @property
    def works_remotely(self) -> bool:
        """Whether it works on a node. This computer cannot see its rounds, so one may be in progress."""
        return bool(self.node) and self.running and not self.fault

    @property
    def fault(self) -> str:
        """Why it cannot add or remove workers, or an empty string."""
        if self.expires_in is not None and self.expires_in <= 0:
            return "the managed autoscaler's credential has expired"
        if self.state is ServiceState.FAILING:
            return f"the managed autoscaler keeps failing: {self.error.splitlines()[0]}"
        return "the managed autoscaler is not running" if self.state is ServiceState.STOPPED else ""


def is_managed(cluster: ClusterRecord) -> bool:
    """Return whether a cluster has a managed autoscaler. On a frontend, it runs until a setup removes it."""
    return bool(cluster.autoscaler and (cluster.autoscaler.enabled or cluster.stored_on))


def find_early_expiry(cluster: ClusterRecord, now: float) -> float | None:
    """Return the seconds until the autoscaler's identity expires, if the user should renew it."""
    identity = cluster.autoscaler.identity if cluster.autoscaler else None
    if identity is None or identity.expires is None or identity.expires - now > EXPIRY_NOTICE:
        return None
    outlives_cluster = cluster.timers.expires is not None and identity.expires >= cluster.timers.expires
    return None if outlives_cluster else identity.expires - now
