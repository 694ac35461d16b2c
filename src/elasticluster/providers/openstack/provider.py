"""Nodes as servers of an OpenStack cloud."""

from __future__ import annotations

import base64
import contextlib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from elasticluster.engine.create import tags_of
from elasticluster.engine.events import Listener, Warned
from elasticluster.engine.pool import run_all
from elasticluster.exceptions import CredentialsError, InstanceError, InstanceNotFoundError, UnsupportedError
from elasticluster.model import (
    ClusterRecord,
    InstanceRequest,
    InstanceState,
    KeyPair,
    NodeSpec,
)
from elasticluster.providers.base import attempt_all, errors_of
from elasticluster.providers.common.addresses import WORKERS
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import NoAnswerError
from elasticluster.providers.common.keys import filled, own_tags
from elasticluster.providers.common.machines import Failures, Machine
from elasticluster.providers.common.provider import CONSOLE_LINES, BatchCloudProvider
from elasticluster.providers.common.releases import release_of
from elasticluster.providers.common.tags import IMAGE, image_tag
from elasticluster.providers.openstack import CLOUD_KEYS, prepared
from elasticluster.providers.openstack.catalog import Catalog, gpus_of
from elasticluster.providers.openstack.client import TAGGED, Cloud
from elasticluster.providers.openstack.instances import (
    ANY,
    FLOATING,
    batch_tag,
    boot,
    disk_gb,
    to_machine,
    uuid_tag,
)
from elasticluster.providers.openstack.preflight import Preflight
from elasticluster.providers.openstack.servers import (
    ServerBatch,
    delete_server,
    get_server,
    list_servers,
    not_deleted,
)
from elasticluster.providers.openstack.shared import FloatingIps, OpenStackShared
from elasticluster.providers.openstack.volumes import CinderVolumes

_GOING_OFF = ("powering-off", "shelving")
_PAUSE_SECONDS = 900  # a disk of the host's is copied to an image as a server is shelved

_START_VERBS = {
    "SHUTOFF": "start_server",
    "SUSPENDED": "resume_server",
    "PAUSED": "unpause_server",
    "SHELVED": "unshelve_server",
    "SHELVED_OFFLOADED": "unshelve_server",
}
"""What starts a server again, by how it was stopped (Compute API, "Servers - run an action")."""


class OpenStackCloudProvider(BatchCloudProvider):
    """An OpenStack cloud.

    A server is a node. A cluster has a security group and, unless the user names one, a key pair of its own;
    with ``use_anti_affinity_groups`` a server group for each kind of nodes. A floating IP address is
    allocated for one server and goes with it.

    Args:
        username: user; empty: as the environment or ``clouds.yaml`` says, as for all that follows.
        password: their password.
        project_name: project.
        auth_url: address of the identity service.
        region_name: region.
        storage_path: accepted for older programs; nothing is stored.
        request_floating_ip: whether nodes get a floating IP address.
        **config: further keys of the cloud section.
    """

    captures_instances = True
    _images = prepared
    show_command = "openstack server show {}"
    patience = 90.0
    """Seconds that the cloud may be down, or ask to slow down, before a call of it fails."""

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
        self._volumes = CinderVolumes(cloud, self._machines)

    def account(self) -> str:
        """Return the id of the project that the credentials are for, with the region; logging in tells both.

        Another region has none of the machines either, and an entry of ``clouds.yaml`` may bring one along.
        """
        project = self._cloud.project_id()
        return f"{project} ({self._cloud.region})" if project and self._cloud.region else project

    def preflight(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        for key in CLOUD_KEYS:
            said = str(self.config.get(key.name) or "")
            if key.name.endswith("_api_version") and said not in {"", key.choices[-1]}:
                tell(Warned(f"`{key.name}={said}` counts no more: clouds have version {key.choices[-1]}."))
        self._cloud.project_id()
        if not requests:
            return
        self._catalog = Catalog(self._cloud, self.config)  # an image may have been replaced since
        requests = [
            replace(one, spec=self._same_image(one.spec, cluster.uuid, self._catalog.image))
            for one in requests
        ]
        names = {name for request in requests for name in request.names}
        ids = {node.instance_id: node.name for node in cluster.nodes if node.name in names}
        servers = list_servers(self._cloud, cluster.uuid)
        freed = {ids[one.id]: one for one in servers if one.id in ids}
        checks = Preflight(self._cloud, self._catalog, self._shared, requests, freed)
        checks.check(cluster, tell)
        own_group = any(not request.spec.security_group for request in requests)
        staying = {str(one.id) for one in servers if one.id not in ids}
        addresses = self._addresses.listed(cluster.uuid) if self._wants_addresses(cluster) else []
        checks.check_quotas(
            len([one for one in addresses if one.machine not in staying]),
            new_group=own_group and self._shared.lacks_group(cluster.uuid),
        )
        placed = {request.spec.kind for request in requests if self._is_placed(request.spec)}
        if placed:
            checks.check_server_groups(cluster, sorted(placed))

    def _size(self, flavor: str) -> Mapping[str, int]:
        found = self._catalog.flavor(flavor)
        return {"cpus": found.vcpus, "memory_mb": found.ram, "gpus": gpus_of(found.extra_specs or {})}

    def check_capture(self, spec: NodeSpec) -> None:
        image = self._catalog.image(spec)
        if any(disk_gb(spec, flavor, image) for flavor in self._catalog.flavors(spec)):
            raise UnsupportedError(
                f"Cannot bake an image for nodes of kind '{spec.kind}': they boot from a volume.",
                hint=prepared.BOOT_VOLUME_HINT,
            )

    def check_boot(self, spec: NodeSpec) -> None:
        for flavor in self._catalog.flavors(spec):
            disk_gb(spec, flavor, self._catalog.image(spec))

    def image_base(self, spec: NodeSpec) -> str:
        return str(self._catalog.image(spec).id)

    def os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        image = self._catalog.image(spec)
        return release_of(image.name or "", image.os_distro or "", image.os_version or "")

    def _batch(self, request: InstanceRequest) -> ServerBatch:
        spec, uuid, catalog = request.spec, request.tags.uuid, self._catalog
        spread = self._shared.server_groups(uuid) if self._is_placed(spec) else {}
        groups = self._shared.groups_of(spec, uuid) if catalog.takes_groups(spec) else []
        together = spread.get(spec.kind or "node")
        tags = [ANY, uuid_tag(uuid), batch_tag(request.token)]
        (base, image), floating = self._find_images(request, catalog.image), catalog.external_network(spec)
        written = own_tags(self.config) | {IMAGE: image_tag(base.id, spec.image_id), FLOATING: floating}
        common: dict[str, Any] = {
            "networks": [{"uuid": str(one.id)} for one in catalog.networks(spec)],
            "security_groups": [{"name": group} for group in groups],
            "key_name": self._shared.key_name(request),
            "user_data": base64.b64encode(spec.image_userdata.encode()).decode(),
            "config_drive": spec.extra.get("config_drive"),
            "scheduler_hints": {"group": together} if together else None,
            "tags": tags if self._cloud.offers(TAGGED) else None,
            "metadata": filled(written),
        }
        boots = {str(flavor.id): boot(spec, flavor, image) for flavor in catalog.flavors(spec)}
        return ServerBatch(self._cloud, request, common, boots, catalog.zones(spec))

    def _describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        """Return servers; one that is not listed is asked for by its id.

        Nova leaves out those whose database is down, without a word. Asked for one of them, it tells.
        """
        if not ids:
            return [*map(to_machine, list_servers(self._cloud, cluster))]
        listed = {str(one.id): one for one in list_servers(self._cloud)} if len(ids) > 1 else {}
        found = run_all(lambda one: listed.get(one) or get_server(self._cloud, one), ids, WORKERS)
        return [to_machine(one) for one in found if one]

    def _destroy(self, ids: Sequence[str]) -> Failures:
        """Delete servers; return when they are gone, or after some minutes: until then nobody knows that."""
        faults = {str(one.id): str((one.fault or {}).get("message", "")) for one in list_servers(self._cloud)}
        deleted = attempt_all(lambda one: delete_server(self._cloud, one, faults.get(one, "")), ids, WORKERS)
        errors = errors_of(deleted)
        return errors | not_deleted(self._cloud, {one for one in ids if one not in errors})

    def _switch(self, ids: Sequence[str], *, on: bool) -> Failures:
        servers = {str(one.id): one for one in list_servers(self._cloud)}
        verb: Callable[[Any], None] = self._start_again if on else self._halt
        found = attempt_all(lambda one: verb(servers.get(one) or self._existing(one)), ids, WORKERS)
        errors = errors_of(found)
        return errors if on else errors | self._still_on([one for one in ids if one not in errors])

    def _existing(self, instance_id: str) -> Any:
        server = get_server(self._cloud, instance_id)
        if server is None:
            raise InstanceNotFoundError(f"There is no server '{instance_id}' on this cloud.")
        return server

    def _halt(self, server: Any) -> None:
        """Shelve a server, as a stopped one keeps its place and costs; where that is forbidden, stop it."""
        if server.status in _START_VERBS or str(server.task_state).startswith(_GOING_OFF):
            return
        if self.config.get("shelve", True):
            with contextlib.suppress(CredentialsError, UnsupportedError):
                self._change(server, "shelve_server")
                return
        self._change(server, "stop_server")

    def _start_again(self, server: Any) -> None:
        if str(server.task_state).startswith(_GOING_OFF):
            self._still_on([str(server.id)])
            server = self._existing(str(server.id))
        verb = _START_VERBS.get(str(server.status))
        if verb and not server.task_state:
            self._change(server, verb)

    def _change(self, server: Any, verb: str) -> None:
        self._cloud.call(
            Action(f"{verb.partition('_')[0]} server", f"{verb.partition('_')[0]} the server '{server.id}'"),
            lambda api: getattr(api.compute, verb)(server.id),
            InstanceError,
            repeat=False,
        )

    def _still_on(self, ids: Sequence[str]) -> Failures:
        left = {*ids}

        def all_off() -> bool:
            states = {str(one.id): to_machine(one).state for one in list_servers(self._cloud)}
            on = (InstanceState.RUNNING, InstanceState.PENDING)
            left.intersection_update([one for one in ids if states.get(one) in on])
            return not left

        if ids:
            self._cloud.wait_until(all_off, _PAUSE_SECONDS)
        return {one: InstanceError(f"still on after {_PAUSE_SECONDS} s") for one in left}

    def _console(self, instance_id: str) -> str:
        with contextlib.suppress(InstanceError, NoAnswerError, UnsupportedError):
            answer = self._cloud.call(
                Action("read console", f"read the console of '{instance_id}'"),
                lambda api: api.compute.get_server_console_output(instance_id, length=CONSOLE_LINES),
                InstanceError,
                repeat=False,
            )
            return str((answer or {}).get("output") or "")
        return ""  # it is gone or not booted yet, or its hypervisor keeps no console

    def _share(self, cluster: ClusterRecord, key: KeyPair) -> None:
        super()._share(cluster, key)
        for kind, spec in {node.kind or "node": node.spec for node in cluster.nodes}.items():
            if self._is_placed(spec):
                close = bool(spec.extra.get("close_together"))
                self._shared.ensure_server_group(tags_of(cluster), kind, close=close)

    def _is_placed(self, spec: NodeSpec) -> bool:
        """Return whether it matters on which hosts the machines of a kind are."""
        return bool(spec.extra.get("close_together") or self.config.get("use_anti_affinity_groups"))
