"""Reboot the nodes that have outlived the server of their ``/home``.

Every login on such a node hangs on the NFS mount, so only the cloud can reach it. After a reboot the mount
fails, logins use the local ``/home``, and setup mounts the new server's.
"""

from __future__ import annotations

from collections.abc import Collection

from elasticluster.engine.limits.checks import find_home_server
from elasticluster.engine.operation import Operation
from elasticluster.engine.plan import StartPlan
from elasticluster.model import InstanceState
from elasticluster.naming import format_names


def find_survivors(operation: Operation, plan: StartPlan) -> tuple[str, ...]:
    """Return the names of the running nodes if the plan replaces the node that serves ``/home``."""
    cluster = operation.cluster
    if not (plan.replaced and cluster.home_server) or cluster.uses_existing_hosts:
        return ()
    if find_home_server(cluster, operation.context.setup) not in plan.replaced:
        return ()
    return tuple(name for name, item in plan.present.items() if item.state is InstanceState.RUNNING)


def reboot_survivors(operation: Operation, plan: StartPlan) -> Collection[str]:
    """Reboot the nodes in ``plan.reboot``, and return the names of those that are rebooting.

    This must precede the request for the new server, after which a repeated command would see no need for it.
    """
    ids = {name: plan.present[name].id for name in plan.reboot}
    if not ids:
        return ()
    operation.warn(f"Rebooting {format_names([*ids])} to drop the old mount of /home. This ends their jobs.")
    errors = operation.context.provider.reboot_instances([*ids.values()])
    for name in (name for name, instance in ids.items() if instance in errors):
        operation.warn(
            f"Node {name} could not be rebooted: {errors[ids[name]].message} If it does not respond, reboot "
            f"instance {ids[name]} with the cloud's tools, and rerun this command."
        )
    return [name for name, instance in ids.items() if instance not in errors]
