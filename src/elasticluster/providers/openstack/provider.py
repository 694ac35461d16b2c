"""Cloud provider for OpenStack."""

from __future__ import annotations

import base64
import contextlib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from elasticluster._util.pool import run_all
from elasticluster.engine.events import Listener, Warned
from elasticluster.engine.interfaces.limits import PowerOffEffect
from elasticluster.engine.interfaces.quotas import Quota
from elasticluster.engine.interfaces.storage import LocalDisks
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.ports import AutoscalerAccess
from elasticluster.exceptions import (
    CloudProviderError,
    CredentialsError,
    InstanceError,
    InstanceNotFoundError,
    UnsupportedError,
)
from elasticluster.model import (
    ClusterRecord,
    Identity,
    InstanceRequest,
    InstanceState,
    KeyPair,
    NodeRecord,
    NodeSpec,
    Resource,
)
from elasticluster.providers.capabilities import SSH_FROM_HINT, Capabilities
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import WORKERS, Failures, NoAnswerError, run_each
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.keys import drop_empty, parse_custom_tags
from elasticluster.providers.common.provider import CONSOLE_LINES, BatchCloudProvider
from elasticluster.providers.common.tags import IMAGE, image_tag
from elasticluster.providers.openstack import baked_images
from elasticluster.providers.openstack.access_rules import explain_fault
from elasticluster.providers.openstack.catalog import Catalog, count_gpus, get_os_release
from elasticluster.providers.openstack.client import SERVER_TAGS, Cloud
from elasticluster.providers.openstack.credentials import CREDENTIAL_FILES
from elasticluster.providers.openstack.flavors import UNCONFIRMED, Resizes
from elasticluster.providers.openstack.identity import CONSENT_HELP, Identities
from elasticluster.providers.openstack.instances import (
    FLOATING_NETWORK_KEY,
    MANAGED_TAG,
    batch_tag,
    build_boot_args,
    get_boot_volume_size,
    to_machine,
    uuid_tag,
)
from elasticluster.providers.openstack.keys import ACCESS_RULES, CLOUD_KEYS
from elasticluster.providers.openstack.preflight import Preflight, check_open_ports
from elasticluster.providers.openstack.quotas import measure_nodes
from elasticluster.providers.openstack.servers import (
    ServerBatch,
    delete_server,
    get_server,
    list_servers,
    wait_for_deletion,
    wait_for_shelving,
    warn_about_lost_volumes,
)
from elasticluster.providers.openstack.shared import FloatingIps, OpenStackShared
from elasticluster.providers.openstack.volumes import CinderVolumes

_STOPPING_TASKS = ("powering-off", "shelving")
_PAUSE_SECONDS = 900  # shelving copies the server's local disk to an image

_START_METHODS = {
    "SHUTOFF": "start_server",
    "SUSPENDED": "resume_server",
    "PAUSED": "unpause_server",
    "SHELVED": "unshelve_server",
    "SHELVED_OFFLOADED": "unshelve_server",
}
"""The SDK method that restarts a server in each status (Compute API, "Servers - run an action")."""


class OpenStackCloudProvider(BatchCloudProvider):
    """Cloud provider for OpenStack.

    Each node is a Nova server. A cluster gets its own security group and key pair unless they are configured.
    With ``use_anti_affinity_groups``, each node kind also gets a server group. Floating IP addresses are
    allocated per server and released with it.

    Omitted connection arguments are read from the environment or ``clouds.yaml``.

    Args:
        username: user name.
        password: the user's password.
        project_name: project name.
        auth_url: identity service (Keystone) URL.
        region_name: region name.
        storage_path: ignored; accepted for backward compatibility.
        request_floating_ip: whether nodes get a floating IP address.
        **config: other ``[cloud/NAME]`` settings.
    """

    capabilities = Capabilities(
        snapshots_need_instance=True,
        billed=True,
        bills_stopped=True,
        autoscaler_needs="consent",
        autoscaler_help=CONSENT_HELP,
        firewall_hint=SSH_FROM_HINT,
        opens_ports=True,
        account_variables=("OS_CLOUD", "OS_CLIENT_CONFIG_FILE", "OS_REGION_NAME", "OS_CACERT"),
        credential_files=CREDENTIAL_FILES,
        discovery="elasticluster.providers.openstack.discovery:OpenStackDiscovery",
    )
    account_hint = "The account is the project, which OS_CLOUD or an RC file selects."
    captures_instances = True
    grants_identities = True
    show_command = "openstack server show {}"
    patience = 90.0
    """Seconds to keep retrying a call while the cloud is down or throttling requests."""

    def __init__(
        self,
        username: str | None = None,
        password: str | None = None,
        project_name: str | None = None,
        auth_url: str | None = None,
        region_name: str | None = None,
        storage_path: str | None = None,
        request_floating_ip: bool = False,  # noqa: FBT001, FBT002 - documented
        **config: Any,
    ) -> None:
        section = {
            "username": username,
            "password": password,
            "project_name": project_name,
            "auth_url": auth_url,
            "region_name": region_name,
            "request_floating_ip": request_floating_ip,
            **config,
        }
        cloud = Cloud(section, self.patience)
        super().__init__(cloud, **section)
        self._cloud: Cloud = cloud
        self._catalog = Catalog(cloud, section)
        self._addresses: FloatingIps = FloatingIps(cloud)
        self._shared: OpenStackShared = OpenStackShared(cloud, self._addresses)
        self._flavor_changes: Resizes = Resizes(cloud, lambda: self._catalog, self._power_on)
        self._images = baked_images.GlanceImages(cloud)
        self._volumes = CinderVolumes(cloud, self._machines)
        self._identities = Identities(cloud, section)

    def account(self) -> str:
        """Return the authenticated project's ID and the region.

        The region is included because servers are regional and a ``clouds.yaml`` entry can change it.
        """
        project = self._cloud.project_id()
        return f"{project} ({self._cloud.region})" if project and self._cloud.region else project

    def preflight(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        for key in CLOUD_KEYS:
            value = str(self.config.get(key.name) or "")
            if key.name.endswith("_api_version") and value not in {"", key.choices[-1]}:
                tell(Warned(f"Ignoring `{key.name}={value}`: only version {key.choices[-1]} is supported."))
        self._cloud.project_id()
        check_open_ports(cluster, self._catalog)
        if not requests:
            return
        self._catalog = Catalog(self._cloud, self.config)  # drop the cache: images may have been replaced
        requests = self._resolve_requests(requests, self._catalog.image)
        names = {name for request in requests for name in request.names}
        ids = {node.instance_id: node.name for node in cluster.nodes if node.name in names}
        servers = list_servers(self._cloud, cluster.uuid)
        freed = {ids[server.id]: server for server in servers if server.id in ids}
        checks = Preflight(self._cloud, self._catalog, self._shared, requests, freed)
        checks.check(cluster, tell)
        needs_group = any(not request.spec.security_group for request in requests)
        retained = {str(server.id) for server in servers if server.id not in ids}
        addresses = self._addresses.list_all(cluster.uuid) if self._wants_addresses(cluster) else []
        checks.check_quotas(
            len([address for address in addresses if address.machine not in retained]),
            new_group=needs_group and self._shared.lacks_group(cluster.uuid),
        )
        grouped_kinds = {request.spec.kind for request in requests if self._needs_server_group(request.spec)}
        if grouped_kinds:
            checks.check_server_groups(cluster, sorted(grouped_kinds))

    def measure_quotas(self, specs: Sequence[NodeSpec]) -> list[dict[Quota, int]]:
        self._require_flavors(specs)
        return measure_nodes(self._cloud, self._catalog, specs)

    def adopt(self, cluster: ClusterRecord) -> None:
        super().adopt(cluster)
        self._identities.adopt(cluster)

    def plan_identity(self, cluster: ClusterRecord, frontend: NodeRecord) -> Identity:
        return self._identities.plan(cluster, self._catalog)

    def describe_identity(self, cluster: ClusterRecord) -> str:
        return self._identities.describe(cluster)

    def ensure_identity(self, cluster: ClusterRecord, frontend: NodeRecord) -> AutoscalerAccess:
        self._ensure_server_groups(cluster)  # the autoscaler cannot create them
        return self._identities.ensure(cluster, self._catalog)

    def retire_secrets(self, cluster: ClusterRecord) -> None:
        self._identities.retire(cluster)

    def check_launch_access(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest]) -> None:
        self._identities.check_access(cluster, self._catalog)
        for request in requests:
            self._batch(request)  # looks up everything that a launch refers to

    def list_identities(self) -> list[Resource]:
        return self._identities.list_all()

    def release_identity(self, cluster: str) -> None:
        self._identities.release(cluster)

    def _size(self, flavor: str) -> Mapping[str, int]:
        found = self._catalog.flavor(flavor)
        extra_specs = found.extra_specs or {}
        threads = str(extra_specs.get("hw:cpu_threads", ""))
        return {
            "cpus": found.vcpus,
            "threads_per_core": int(threads) if threads.isdecimal() else 0,
            "memory_mb": found.ram,
            "gpus": count_gpus(extra_specs),
        }

    def has_cloud_firewall(self, spec: NodeSpec) -> bool:
        return self._catalog.supports_security_groups(spec)

    def check_capture(self, spec: NodeSpec) -> None:
        image = self._catalog.image(spec)
        if any(get_boot_volume_size(spec, flavor, image) for flavor in self._catalog.flavors(spec)):
            raise UnsupportedError(
                f"Cannot bake an image for nodes of kind '{spec.kind}': they boot from a volume.",
                hint=baked_images.BOOT_VOLUME_HINT,
            )

    def check_boot(self, spec: NodeSpec) -> None:
        for flavor in self._catalog.flavors(spec):
            get_boot_volume_size(spec, flavor, self._catalog.image(spec))

    def describe_power_off(self, spec: NodeSpec) -> PowerOffEffect:
        return PowerOffEffect(
            billing="Many OpenStack clouds keep billing for servers that are powered off, so limits do not "
            "cap the cost until `pause` or a running `autoscale` shelves them."
        )

    local_disks = LocalDisks(label="ephemeral0")  # Nova formats the disk, which looks like any volume

    def explain_missing_disks(self, spec: NodeSpec) -> str:
        for flavor in self._catalog.flavors(spec):
            if not flavor.ephemeral:
                return f"flavor {flavor.name} has no ephemeral disk; `openstack flavor list` shows which have"
        return ""

    def image_base(self, spec: NodeSpec) -> str:
        return str(self._catalog.image(spec).id)

    def os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        return get_os_release(self._catalog.image(spec))

    def _batch(self, request: InstanceRequest) -> ServerBatch:
        spec, uuid, catalog = request.spec, request.tags.uuid, self._catalog
        server_groups = self._shared.server_groups(uuid) if self._needs_server_group(spec) else {}
        groups = self._shared.get_group_ids(spec, uuid) if catalog.supports_security_groups(spec) else []
        server_group = server_groups.get(spec.kind or "node")
        tags = [MANAGED_TAG, uuid_tag(uuid), batch_tag(request.token)]
        (base, image), floating = self._find_images(request, catalog.image), catalog.external_network(spec)
        metadata = parse_custom_tags(self.config) | {
            IMAGE: image_tag(base.id, spec.image_id),
            FLOATING_NETWORK_KEY: floating,
        }
        common: dict[str, Any] = {
            "networks": [{"uuid": str(network.id)} for network in catalog.networks(spec)],
            "security_groups": [{"name": group} for group in groups],
            "key_name": self._shared.key_name(request),
            "user_data": base64.b64encode(spec.image_userdata.encode()).decode(),
            "config_drive": spec.extra.get("config_drive"),
            "scheduler_hints": {"group": server_group} if server_group else None,
            "tags": tags if self._cloud.supports(SERVER_TAGS) else None,
            "metadata": drop_empty(metadata),
        }
        boot_options = {
            str(flavor.id): build_boot_args(spec, flavor, image) for flavor in catalog.flavors(spec)
        }
        return ServerBatch(self._cloud, request, common, boot_options, catalog.zones(spec))

    def _describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        """Describe servers, fetching by ID any that are missing from the listing.

        Nova silently omits servers whose database is down, but returns an error if they are requested by ID.
        """
        if not ids:
            return [*map(self._to_machine, list_servers(self._cloud, cluster))]
        listed = {str(server.id): server for server in list_servers(self._cloud)} if len(ids) > 1 else {}
        found = run_all(lambda id_: listed.get(id_) or get_server(self._cloud, id_), ids, WORKERS)
        return [self._to_machine(server) for server in found if server]

    def _to_machine(self, server: Any) -> Machine:
        machine = to_machine(server)
        has_rules = self._launch_only and self.config.get(ACCESS_RULES.name) is not False
        return replace(machine, reason=explain_fault(machine.reason)) if has_rules else machine

    def _destroy(self, ids: Sequence[str]) -> Failures:
        """Delete servers and wait up to a few minutes to confirm that they are gone."""
        servers = wait_for_shelving(self._cloud, ids, _PAUSE_SECONDS)
        faults = {str(server.id): str((server.fault or {}).get("message", "")) for server in servers}
        if self._launch_only:
            warn_about_lost_volumes(fault for id_, fault in faults.items() if id_ in ids)
            faults = {}
        errors = run_each(lambda id_: delete_server(self._cloud, id_, faults.get(id_, "")), ids)
        return errors | wait_for_deletion(self._cloud, {id_ for id_ in ids if id_ not in errors})

    def reboot_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        def reboot(server: str) -> None:
            action = Action.on("reboot server", server)
            self._cloud.call(
                action, lambda api: api.compute.reboot_server(server, "HARD"), InstanceError, repeat=False
            )

        owned, failures = self._machines.select_owned(ids, self.show_command, must_exist=True)
        return failures | run_each(reboot, owned)

    def _switch(self, ids: Sequence[str], *, on: bool) -> Failures:
        servers = {str(server.id): server for server in list_servers(self._cloud)}
        operation: Callable[[Any], None] = self._power_on if on else self._power_off
        errors = run_each(lambda id_: operation(servers.get(id_) or self._require_server(id_)), ids)
        if on or self._launch_only:  # an autoscaler that is shelving its own node must exit first
            return errors
        return errors | self._wait_until_stopped([id_ for id_ in ids if id_ not in errors])

    def _require_server(self, instance_id: str) -> Any:
        server = get_server(self._cloud, instance_id)
        if server is None:
            raise InstanceNotFoundError(f"Server '{instance_id}' not found.")
        return server

    def _power_off(self, server: Any) -> None:
        """Shelve a server, or stop it if shelving is not allowed. A stopped server is still billed."""
        if server.status in ("RESIZE", UNCONFIRMED):  # until that has finished, Nova accepts neither
            self._flavor_changes.finish(str(server.id))
            server = self._require_server(str(server.id))
        if str(server.status).startswith("SHELVED") or str(server.task_state).startswith(_STOPPING_TASKS):
            return
        if self.config.get("shelve", True) and server.status not in {"PAUSED", "SUSPENDED"}:  # keep their RAM
            with contextlib.suppress(CredentialsError, UnsupportedError):
                self._change_state(server, "shelve_server")
                return
        if server.status not in _START_METHODS:
            self._change_state(server, "stop_server")

    def _power_on(self, server: Any) -> None:
        if str(server.task_state).startswith(_STOPPING_TASKS):
            self._wait_until_stopped([str(server.id)])
            server = self._require_server(str(server.id))
        verb = _START_METHODS.get(str(server.status))
        if verb and not server.task_state:
            self._change_state(server, verb)

    def _change_state(self, server: Any, verb: str) -> None:
        self._cloud.call(
            Action.on(verb.replace("_", " "), server.id),
            lambda api: getattr(api.compute, verb)(server.id),
            InstanceError,
            repeat=False,
        )

    def _wait_until_stopped(self, ids: Sequence[str]) -> Failures:
        remaining = {*ids}

        def all_stopped() -> bool:
            states = {str(server.id): to_machine(server).state for server in list_servers(self._cloud)}
            active = (InstanceState.RUNNING, InstanceState.PENDING)
            remaining.intersection_update([id_ for id_ in ids if states.get(id_) in active])
            return not remaining

        if ids:
            self._cloud.wait_until(all_stopped, _PAUSE_SECONDS)
        return {id_: InstanceError(f"still running after {_PAUSE_SECONDS} s") for id_ in remaining}

    def _console(self, instance_id: str) -> str:
        with contextlib.suppress(InstanceError, NoAnswerError, UnsupportedError):
            response = self._cloud.call(
                Action("read console", f"read the console of '{instance_id}'"),
                lambda api: api.compute.get_server_console_output(instance_id, length=CONSOLE_LINES),
                InstanceError,
                repeat=False,
            )
            return str((response or {}).get("output") or "")
        return ""  # the server is deleted or has not booted, or its hypervisor has no console log

    def _share(self, cluster: ClusterRecord, key: KeyPair) -> None:
        super()._share(cluster, key)
        self._ensure_server_groups(cluster)

    def _ensure_server_groups(self, cluster: ClusterRecord) -> None:
        for kind, spec in {spec.kind or "node": spec for spec in cluster.specs}.items():
            if self._needs_server_group(spec):
                close = bool(spec.extra.get("close_together"))
                self._shared.ensure_server_group(build_cluster_tags(cluster), kind, close=close)

    def _needs_server_group(self, spec: NodeSpec) -> bool:
        return bool(spec.extra.get("close_together") or self.config.get("use_anti_affinity_groups"))
