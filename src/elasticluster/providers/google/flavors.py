"""Change an instance's machine type (Compute Engine docs, "Edit the machine type of a compute instance")."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from elasticluster.engine.launch.quotas import sum_demand
from elasticluster.exceptions import InstanceError
from elasticluster.model import InstanceState, Json
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.flavors import FlavorChanges, Restart
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.keys import merge_settings
from elasticluster.providers.common.lookup import check_quotas
from elasticluster.providers.google.catalog import Catalog, can_boot
from elasticluster.providers.google.client import Cloud, to_path
from elasticluster.providers.google.disk_types import is_compatible
from elasticluster.providers.google.instances import list_instances
from elasticluster.providers.google.quotas import measure_nodes


class MachineTypes(FlavorChanges):
    def __init__(self, cloud: Cloud, get_catalog: Callable[[], Catalog], config: Mapping[str, Json]) -> None:
        self._cloud, self._get_catalog, self._config = cloud, get_catalog, config

    def is_alias(self, name: str, actual: str) -> bool:
        return "custom" in name and self._get_catalog().flavor(name)["name"] == actual

    def check(self, restarts: Sequence[Restart]) -> None:
        for restart in restarts:
            if restart.changes:
                self._check_compatible(restart)
        running = [restart for restart in restarts if restart.machine.state is not InstanceState.STOPPED]
        sizes = [*((r.flavor, r.spec) for r in restarts), *((r.machine.flavor, r.spec) for r in running)]
        # The disks exist, so their size, for which the image would be looked up, is of no account.
        specs = [
            replace(spec, flavor=name, extra={**spec.extra, "boot_disk_size": 1}) for name, spec in sizes
        ]
        catalog = self._get_catalog()
        demands = measure_nodes(catalog, catalog.region(), self._config, specs)
        needed = sum_demand(demands, [1] * len(restarts) + [-1] * len(running))
        check_quotas({quota: amount for quota, amount in needed.items() if "CPUS" in quota.name})

    def _check_compatible(self, change: Restart) -> None:
        catalog, machine = self._get_catalog(), change.machine
        new = catalog.flavor(change.flavor)
        if not catalog.find_flavor(change.flavor, machine.zone):
            raise change.reject(f"it is not offered in their zone, {machine.zone}", "Choose another flavor.")
        old = catalog.find_flavor(machine.flavor, machine.zone) or {}
        if not can_boot(new, old):
            raise change.reject(
                f"their disks are for {old['architecture']}, but it requires {new['architecture']}",
                "Choose a flavor with the same architecture.",
            )
        if merge_settings(change.spec, self._config).get("reservation"):
            raise change.reject("their reservation is for the old flavor", "Replace the nodes instead.")
        instances = list_instances(self._cloud, name=machine.id)
        for source in (disk.get("source") for item in instances for disk in item.get("disks", ())):
            disk = source and self._cloud.find(Action.on("look up disk", source), to_path(source))
            disk_type = str((disk or {}).get("type", "")).rpartition("/")[2]
            if not is_compatible(disk_type, change.flavor):
                raise change.reject(
                    f"it does not support their disk of type {disk_type}",
                    "Choose a flavor of their current machine series.",
                )

    def change(self, machine: Machine, flavor: str) -> None:
        self._cloud.complete(
            Action("change flavor", f"change the machine type of instance '{machine.id}' to {flavor}"),
            "POST",
            f"zones/{machine.zone}/instances/{machine.id}/setMachineType",
            {"machineType": f"zones/{machine.zone}/machineTypes/{flavor}"},
            InstanceError,
        )
