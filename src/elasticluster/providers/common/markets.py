"""The markets in which instances are bought, and the keys that select them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from elasticluster._keys.key import Key
from elasticluster.engine.events import Listener, Warned
from elasticluster.model import InstanceRequest, Json

SPOT, ON_DEMAND, RESERVED = "spot", "on-demand", "reserved"

PREFER = "prefer"
"""The value of ``spot`` that falls back to on-demand instances."""


def find_market_conflict(keys: Mapping[str, Json], *, implies_spot: bool = False) -> str:
    """Return why a node's ``reservation`` cannot be used, or an empty string."""
    spot = keys.get("spot")
    conflict = keys.get("reservation") and (implies_spot if spot is None else spot)
    return "cannot be combined with Spot instances; set spot=no for this node kind" if conflict else ""


SPOT_KEY = Key(
    "spot",
    "bool",
    words=(PREFER,),
    reclaimable=True,
    help="whether to use Spot instances; `prefer` falls back to on-demand ones when Spot has no capacity. "
    "A kind that holds data or the queue uses them only if its own section says so",
)
RESERVATION = Key(
    "reservation",
    "str",
    help="capacity reservation to launch the instances in",
    check=lambda _, values: find_market_conflict(values),
)
FAST_NETWORK = Key("fast_network", "bool", help="whether to use the cloud's fast network interface for MPI")


def select_markets(keys: Mapping[str, Json], *, implies_spot: bool = False) -> tuple[str, ...]:
    """Return the markets to try for a node, in order. Cost estimates must use the last, the most expensive.

    Args:
        implies_spot: whether another key, such as a maximum price, selects Spot if ``spot`` is unset.

    >>> select_markets({"spot": "prefer"})
    ('spot', 'on-demand')
    """
    spot = keys.get("spot")
    if keys.get("reservation"):
        return (RESERVED,)
    if spot == PREFER:
        return SPOT, ON_DEMAND
    return (SPOT,) if (implies_spot if spot is None else spot) else (ON_DEMAND,)


def warn_about_spot_frontend(request: InstanceRequest, markets: Sequence[str], tell: Listener) -> None:
    """Warn if the request is for the node of a managed autoscaler, and the cloud could reclaim it."""
    if request.identity and SPOT in markets:
        tell(
            Warned(
                f"The autoscaler's node, {request.names[0]}, would be a Spot instance. If the cloud reclaims "
                "it, idle workers keep running and are billed. Set `spot=no` in "
                f"[cluster/{request.tags.template}/{request.spec.kind}]."
            )
        )
