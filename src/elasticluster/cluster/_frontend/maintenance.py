"""Work on the frontend that needs only the record, and no lock there."""

from __future__ import annotations

from elasticluster.cluster._frontend import requests
from elasticluster.cluster._frontend.bundle import bundle_software
from elasticluster.engine.events import Warned
from elasticluster.engine.managed.placement import find_frontend
from elasticluster.engine.operation import Context
from elasticluster.engine.ports import ClusterStore
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ClusterError, ReadinessError
from elasticluster.model import ClusterRecord, NodeRecord


def protect_identity(record: ClusterRecord, context: Context) -> None:
    """Let only root reach the frontend's metadata service, until the autoscaler's account exists."""
    node, store = find_frontend(record, context.setup), context.store
    if not node.usable:
        return
    target = build_ssh_target(record, node, store.key_pair(record))
    try:
        requests.send(target, "protect", {"proxy": find_proxy(record, node)})
    except ReadinessError as error:  # the setup may provide what is missing, such as a package mirror
        context.tell(
            Warned(
                f"Could not install the metadata rule on {node.name}: {error.message}\n"
                "Until a setup succeeds, all its users may be able to use the autoscaler's identity."
            )
        )


def find_proxy(record: ClusterRecord, node: NodeRecord) -> str:
    variables = (record.setup.args.get("environment_vars") or {}).get(node.kind, {})
    return str(variables.get("common_proxy_url", variables.get("proxy_url", "")))


def reinstall(mirror: ClusterRecord, store: ClusterStore) -> None:
    """Replace the frontend's software if it is broken, keeping its record. This needs no lock there."""
    node, software = find_frontend(mirror, None), bundle_software(mirror.cloud.type)
    target = build_ssh_target(mirror, node, store.key_pair(mirror))
    args = {"software": software.digest, "proxy": find_proxy(mirror, node)}
    try:
        requests.send(target, "repair", args, software)
    except ReadinessError as error:
        raise ClusterError(
            f"Could not reinstall the autoscaler on {node.name}: {error.message}",
            hint="Fix that, and run the command again.",
        ) from error
