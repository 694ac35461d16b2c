"""Capacity Reservations and Capacity Blocks (EC2 user guide, "Reserve compute capacity")."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from elasticluster.exceptions import CapacityError, CloudProviderError, FlavorError, UnsupportedError
from elasticluster.model import NodeSpec
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.keys import parse_string_list
from elasticluster.providers.ec2_boto import errors
from elasticluster.providers.ec2_boto.client import Cloud

_UPCOMING = ("scheduled", "pending", "payment-pending", "assessing", "delayed")


@dataclass(frozen=True, slots=True, kw_only=True)
class Reservation:
    """A capacity reservation.

    Attributes:
        is_block: whether it is a Capacity Block, whose instances are terminated when it ends.
        is_interruptible: whether its owner can reclaim it, which terminates its instances.
        free: how many more instances it can hold.
        placement_group: the name of the placement group that its instances must be in, if any.
    """

    id: str
    flavor: str
    zone: str
    state: str
    is_block: bool
    is_interruptible: bool
    tenancy: str
    free: int
    total: int
    placement_group: str
    start: datetime | None
    end: datetime | None

    @property
    def market_type(self) -> str:
        """The market type that a launch must specify, if any."""
        if self.is_interruptible:
            return "interruptible-capacity-reservation"
        return "capacity-block" if self.is_block else ""

    def check_spec(self, spec: NodeSpec) -> None:
        """Reject a node that could never use this reservation. The caller checks the zone."""
        subject = f"Reservation '{self.id}' (`reservation`)"
        if other := next((name for name in parse_string_list(spec.flavor) if name != self.flavor), ""):
            raise FlavorError(
                f"{subject} is for {self.flavor}, but '{spec.kind}' nodes have the flavor {other}.",
                hint=f"Set `flavor={self.flavor}`.",
            )
        if self.state not in {"active", *_UPCOMING}:
            raise CloudProviderError(
                f"{subject} is {self.state}.", hint="Name an active reservation, or remove `reservation`."
            )
        if self.tenancy != "default":
            raise UnsupportedError(
                f"{subject} has {self.tenancy} tenancy.", hint="Use a reservation with the default tenancy."
            )
        group = spec.extra.get("placement_group")
        if group and group != self.placement_group and (self.is_block or self.placement_group):
            raise UnsupportedError(
                f"{subject} determines where instances are placed, so they cannot be in the group '{group}'.",
                hint="Remove `placement_group`.",
            )

    def check_room(self, count: int) -> None:
        """Raise :class:`CapacityError` unless `count` more instances fit in now."""
        subject = f"Reservation '{self.id}' (`reservation`)"
        if count and self.state in _UPCOMING:
            start = f"; it starts at {format_time(self.start)}" if self.start else ""
            raise CapacityError(f"{subject} is {self.state}{start}.", hint="Try again once it is active.")
        if count > self.free:
            raise CapacityError(
                f"{subject} has room for {self.free} more of its {self.total} instances, not for {count}.",
                hint="Use fewer nodes, or enlarge the reservation.",
            )


def find_reservation(cloud: Cloud, reservation_id: str) -> Reservation:
    """Look up a reservation. The result is not cached, because its state and free room change."""
    found = []
    with errors.ignore_missing():
        found = cloud.paginate(
            Action.on("look up reservation", reservation_id),
            "describe_capacity_reservations",
            "CapacityReservations",
            CapacityReservationIds=[reservation_id],
        )
    if not found:
        raise CloudProviderError(
            f"Reservation '{reservation_id}' (`reservation`) not found in region '{cloud.region}'.",
            hint="List the reservations with `aws ec2 describe-capacity-reservations`.",
        )
    return _to_reservation(found[0])


def format_time(time: datetime) -> str:
    return f"{time.astimezone(UTC):%Y-%m-%d %H:%M} UTC"


def _to_reservation(found: Mapping[str, Any]) -> Reservation:
    return Reservation(
        id=found["CapacityReservationId"],
        flavor=found["InstanceType"],
        zone=found["AvailabilityZone"],
        state=found["State"],
        is_block=found.get("ReservationType") == "capacity-block",
        is_interruptible=bool(found.get("Interruptible")),
        tenancy=found.get("Tenancy", "default"),
        free=found.get("AvailableInstanceCount", 0),
        total=found.get("TotalInstanceCount", 0),
        placement_group=found.get("PlacementGroupArn", "").partition(":placement-group/")[2],
        start=found.get("StartDate"),
        end=found.get("EndDate"),
    )
