"""The disk types that each machine series supports."""

from __future__ import annotations

from elasticluster.exceptions import UnsupportedError

# Machine series by the oldest disk type they support. Unlisted series are assumed to support Hyperdisk.
_STANDARD_SERIES = {
    "a2",
    "c2",
    "c2d",
    "custom",
    "e2",
    "f1",
    "g1",
    "m1",
    "m2",
    "n1",
    "n2",
    "n2d",
    "t2a",
    "t2d",
}
_BALANCED_SERIES = {"a3", "c3", "c3d", "g2", "h3", "m3", "z3"}
_HYPERDISK_SERIES = {"a4", "c4", "c4a", "c4d", "g4", "h4d", "m4", "n4", "n4a", "n4d", "x4"}
_NO_HYPERDISK_SERIES = {"e2", "f1", "g1", "n1", "t2a"}
DISK_QUOTAS = {"pd-standard": "DISKS_TOTAL_GB", "pd-balanced": "SSD_TOTAL_GB", "pd-ssd": "SSD_TOTAL_GB"}


def choose_boot_type(flavor: str) -> str:
    """Return the boot disk type for a flavor, or an empty string to let Compute Engine choose.

    Older machine series get ``pd-balanced``, because their default disk type is slow.
    """
    return "pd-balanced" if flavor.partition("-")[0] in _STANDARD_SERIES else ""


def choose_volume_type(flavor: str) -> str:
    series = flavor.partition("-")[0]
    if series in _STANDARD_SERIES:
        return "pd-standard"
    return "pd-balanced" if series in _BALANCED_SERIES else "hyperdisk-balanced"


def is_compatible(disk_type: str, flavor: str) -> bool:
    """Return False for the combinations that are known to fail. Compute Engine validates the others."""
    series = flavor.partition("-")[0]
    return not (
        (series in _HYPERDISK_SERIES and disk_type.startswith("pd-"))
        or (series in _BALANCED_SERIES and disk_type == "pd-standard")
        or (series in _NO_HYPERDISK_SERIES and disk_type.startswith("hyperdisk-"))
    )


def check_compatible(name: str, disk_type: str, flavor: str) -> None:
    """Raise UnsupportedError if a volume's disk type is known to be incompatible with a flavor."""
    if not is_compatible(disk_type, flavor):
        raise UnsupportedError(
            f"Volume '{name}' of type {disk_type} cannot be attached to flavor {flavor}.",
            hint=f"Choose another flavor for the node that serves /home, "
            f"or a new {choose_volume_type(flavor)} volume.",
        )
