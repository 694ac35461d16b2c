"""Preflight checks for the Docker host."""

from __future__ import annotations

import contextlib
import math
import shutil
from collections.abc import Mapping, Sequence
from typing import Any

from elasticluster._util import host
from elasticluster.engine.events import Listener, Notice, Warned
from elasticluster.exceptions import CapacityError, FlavorError, QuotaError, UnsupportedError
from elasticluster.providers.common.connection import Action
from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.flavors import Flavor
from elasticluster.providers.docker.node import NO_FUSE

_INOTIFY_PER_NODE = 4.5  # measured with Debian 12 and 13: 128 are enough for 28 nodes
_INOTIFY_STEP = 8192
_GIB = 2**30
_MIN_DISK = 2 * _GIB  # a node image and what a few nodes install


def check_host(engine: Engine, sizes: Sequence[Flavor], wanted: int, present: int, tell: Listener) -> bool:
    """Check that the engine and its host can run the requested nodes. Return whether it may have FUSE."""
    with engine.use(Action("get container engine info", "query the container engine")) as api:
        info: Mapping[str, Any] = api.info()
    if info.get("OSType") != "linux":
        raise UnsupportedError(
            f"The container engine runs {info.get('OSType')} containers, but nodes require Linux."
        )
    for flavor in sizes:
        check_flavor(flavor, float(info["NCPU"]), int(info["MemTotal"]))
    limits = {"CpuCfsQuota": "CPU", "MemoryLimit": "memory"}
    missing = [resource for key, resource in limits.items() if not info.get(key, True)]
    if missing:
        tell(
            Warned(
                f"This host's cgroups (version {info.get('CgroupVersion', '1')}) cannot limit "
                f"{' and '.join(missing)} usage, so nodes may exceed their flavor's limits."
            )
        )
    if not host.runs_kernel(str(info.get("KernelVersion"))):
        return True  # this host's limits and devices do not apply to the engine's VM
    directory = str(info["DockerRootDir"])
    if (limit := host.read_inotify_limit()) is not None:
        check_inotify(limit, wanted, present)
    with contextlib.suppress(OSError):  # if unreadable, rely on the engine to report a full disk
        check_disk(directory, shutil.disk_usage(directory).free)
    if not (has_fuse := host.has_fuse()):
        tell(Notice(NO_FUSE))
    return has_fuse


def check_flavor(flavor: Flavor, cpus: float, memory: int) -> None:
    """Check that a single node fits on the host. The cluster as a whole may overcommit it."""
    if flavor.cpus > cpus:
        raise FlavorError(
            f"Flavor '{flavor.name}' requires {flavor.cpus:g} CPUs, but this host has {cpus:g}.",
            hint="Choose a smaller flavor.",
        )
    if flavor.memory > memory:
        raise FlavorError(
            f"Flavor '{flavor.name}' requires {flavor.memory / _GIB:g} GiB of memory, but this host has "
            f"{memory / _GIB:.1f} GiB.",
            hint="Choose a smaller flavor.",
        )


def check_inotify(limit: int, wanted: int, present: int) -> None:
    """Check the inotify instance limit; nodes exit silently when it is exhausted."""
    needed = math.ceil(_INOTIFY_PER_NODE * (wanted + present))
    if needed > limit:
        suggested = (needed // _INOTIFY_STEP + 1) * _INOTIFY_STEP
        raise QuotaError(
            f"{wanted} new and {present} running nodes need about {needed} inotify instances, but the host "
            f"limit is {limit}.",
            hint=f"Raise it with `sudo sysctl -w fs.inotify.max_user_instances={suggested}`; "
            "add the setting to a file in /etc/sysctl.d to make it permanent.",
        )


def check_disk(directory: str, free: int) -> None:
    """Check the free space, in bytes, of the engine's data directory."""
    if free < _MIN_DISK:
        raise CapacityError(
            f"Only {free / _GIB:.1f} GiB free in Docker's data directory {directory}; nodes need at least "
            f"{_MIN_DISK / _GIB:g} GiB.",
            hint="Free some disk space, e.g. with `docker system prune`.",
        )
