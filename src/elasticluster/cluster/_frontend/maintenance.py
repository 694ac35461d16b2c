"""Work on the frontend that needs only the record, and no lock there."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from elasticluster._util.remote import RemoteCommand, isolate
from elasticluster.cluster._frontend import requests
from elasticluster.cluster._frontend.bundle import bundle_software
from elasticluster.engine.managed.placement import find_frontend
from elasticluster.engine.operation import Context
from elasticluster.engine.ports import ClusterStore
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ClusterError, ReadinessError
from elasticluster.model import ClusterRecord, Json, NodeRecord
from elasticluster.setup.formats import is_template
from elasticluster.setup.settings import custom_playbook
from elasticluster.setup.systems import ROLES

_BOOTSTRAP_TIMEOUT = 1800  # seconds; it waits for cloud-init


def protect_identity(record: ClusterRecord, context: Context) -> None:
    """Let only root reach the frontend's metadata service, until the autoscaler's account exists.

    Raises:
        ClusterError: that has failed. The frontend may have its identity already, so no user may be created.
    """
    node, store = find_frontend(record, context.setup), context.store
    if not node.usable:
        return
    target = build_ssh_target(record, node, store.key_pair(record))
    args, setup = {"proxy": find_proxy(record, node)}, record.setup
    try:
        try:
            requests.send(target, "protect", args)
        except ReadinessError:  # installing nftables may need the package mirror
            if setup.type != "ansible" or custom_playbook(setup.args.get("playbook_path") or ""):
                raise
            context.prober.output(target, build_bootstrap(record, node), _BOOTSTRAP_TIMEOUT)
            requests.send(target, "protect", args)
    except (ReadinessError, OSError) as error:
        raise ClusterError(
            f"Could not install the metadata rule on {node.name}: {error}\n"
            "Setup has not begun, because the users that it creates could use the autoscaler's identity.",
            hint=f"The rule needs the package nftables. Fix the problem, or install that on {node.name} "
            "yourself, and run the command again.",
        ) from error


def build_bootstrap(record: ClusterRecord, node: NodeRecord) -> RemoteCommand:
    """Return the first step of a setup, which makes the package manager work and creates no user."""
    variables = _get_variables(record, node)
    names = ("package_mirror", "security_mirror", "epel_mirror", "ca_certificate")
    values = (find_proxy(record, node), *(variables.get(f"common_{name}", "") for name in names))
    proxy, mirror, security, epel, certificate = ("" if is_template(text) else str(text) for text in values)
    files = (ROLES / "common/files" / name for name in ("settings.sh", "certificates.sh", "bootstrap.sh"))
    script = "\n".join(path.read_text(encoding="utf-8") for path in files)
    args = [node.name, "sudo", proxy, mirror, security, "", "0", epel, node.spec.image_user]
    return RemoteCommand(
        isolate(["sh", "-c", script, "bootstrap.sh", *args, "yes" if certificate else ""]),
        root=True,
        stdin=Path(certificate).expanduser().read_bytes() if certificate else b"",
    )


def _get_variables(record: ClusterRecord, node: NodeRecord) -> Mapping[str, Json]:
    return {**(record.setup.args.get("environment_vars") or {}).get(node.kind, {})}


def find_proxy(record: ClusterRecord, node: NodeRecord) -> str:
    variables = _get_variables(record, node)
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
