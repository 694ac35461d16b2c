"""Change a container's CPU and memory limits."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from elasticluster.exceptions import InstanceError
from elasticluster.model import InstanceState
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.flavors import FlavorChanges, Restart
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.docker.checks import check_flavor
from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.flavors import parse_flavor

_NANO, _GIB = 1_000_000_000, 2**30


class ContainerLimits(FlavorChanges):
    def __init__(self, engine: Engine, custom: Mapping[str, str]) -> None:
        self._engine, self._custom = engine, custom

    def read(self, machine: Machine) -> str:
        """A listing has no limits. To save calls, running containers are trusted to have the stored ones."""
        if machine.state in (InstanceState.RUNNING, InstanceState.PENDING):
            return ""
        with self._engine.use("inspect container") as api:
            limits = api.inspect_container(machine.id)["HostConfig"]
        cpus, memory = limits.get("NanoCpus"), limits.get("Memory")  # 0 if the host cannot enforce one
        return _format_size(cpus, memory) if cpus and memory else ""

    def is_alias(self, name: str, actual: str) -> bool:
        flavor = parse_flavor(name, self._custom)
        return _format_size(int(flavor.cpus * _NANO), flavor.memory) == actual

    def check(self, restarts: Sequence[Restart]) -> None:
        flavors = [parse_flavor(restart.flavor, self._custom) for restart in restarts if restart.changes]
        with self._engine.use("query the container engine") as api:
            info = api.info()
        for flavor in flavors:
            check_flavor(flavor, float(info["NCPU"]), int(info["MemTotal"]))

    def change(self, machine: Machine, flavor: str) -> None:
        size = parse_flavor(flavor, self._custom)
        limits = {"NanoCpus": int(size.cpus * _NANO), "Memory": size.memory, "MemorySwap": size.memory}
        with self._engine.use(Action.on("update container", machine.id), InstanceError) as api:
            # The SDK's `update_container` lacks NanoCpus, which the engine does not mix with a CPU quota.
            url = f"{api.base_url}/v{api.api_version}/containers/{machine.id}/update"
            response = api.post(url, json=limits, timeout=api.timeout)
        if not response.ok:
            raise InstanceError(f"Cannot update container '{machine.id}': {response.text.strip()}")


def _format_size(nano_cpus: int, memory: int) -> str:
    return f"{nano_cpus / _NANO:.10g}cpu-{memory / _GIB:.14g}ram"
