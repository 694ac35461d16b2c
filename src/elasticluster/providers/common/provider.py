"""Base classes that implement the full provider interface on top of four cloud-specific operations."""

from __future__ import annotations

import contextlib
import logging
import re
import threading
from abc import abstractmethod
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, TypeVar

from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.ports import Created, RevocationError
from elasticluster.exceptions import (
    CloudProviderError,
    FlavorError,
    ImageError,
    InstanceError,
    InstanceNotFoundError,
    UnsupportedError,
)
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    ImageRequest,
    Instance,
    InstanceRequest,
    InstanceState,
    Json,
    KeyPair,
    Login,
    NodeRecord,
    NodeSpec,
    PreparedImage,
    Resource,
    Tags,
    Volume,
    VolumeSpec,
)
from elasticluster.naming import new_uuid
from elasticluster.providers.base import AbstractCloudProvider
from elasticluster.providers.common.access import find_source_networks, ssh_sources
from elasticluster.providers.common.addresses import Addresses
from elasticluster.providers.common.baked_images import BakedImages
from elasticluster.providers.common.batch import Batch
from elasticluster.providers.common.connection import CloudClient
from elasticluster.providers.common.errors import Failures, attempt_all, run_each
from elasticluster.providers.common.firewall import SSH_PORT
from elasticluster.providers.common.flavors import FlavorChanges, Restart
from elasticluster.providers.common.instances import InstanceTracker, Machine, record_instances
from elasticluster.providers.common.keys import drop_empty, merge_settings, parse_string_list
from elasticluster.providers.common.public_keys import parse_console_host_keys
from elasticluster.providers.common.shared import SharedResources
from elasticluster.providers.common.tags import image_tag
from elasticluster.providers.common.volumes import STATE, Volumes

R = TypeVar("R")

log = logging.getLogger("elasticluster")

CONSOLE_LINES = 200
USABLE_PERCENT = 95
"""Estimated share of an instance's memory that is left after firmware and kernel reservations."""
_STARTING_STATES = (InstanceState.PENDING, InstanceState.STOPPED)  # resuming instances may show as stopped
_AUTOSCALER_HINT = (
    "The autoscaler's identity has expired, was deleted, or does not allow this call. "
    "`elasticluster setup CLUSTER` renews it, and reports any rights that an administrator must grant."
)
_CONTROL_RE = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]|\r")  # ANSI escapes and carriage returns


class CommonCloudProvider(AbstractCloudProvider):
    """Base class for clouds that support tags and bulk operations.

    Subclasses implement :meth:`create_instances`, :meth:`_describe`, :meth:`_destroy` and :meth:`_switch`.
    Shared resources, floating IPs, console access and preflight checks are optional. Instances launched with
    :meth:`start_instance` belong to an implicit, unsaved cluster, one per provider object.

    With the argument ``launch_only=True``, the provider only launches and deletes instances, as a managed
    autoscaler must. It uses the shared resources as they are, and allocates and releases no floating IP.
    """

    polling_interval = 5.0
    tags_instances = True
    host_key_patience = 15  # seconds; cloud-init prints host keys in its final stage, after SSH is up

    untagged = True
    """Whether the cloud may have untagged instances created by version 1.x."""

    show_command = "show {}"
    """Cloud CLI command that shows an instance, with ``{}`` for the ID."""

    _images: BakedImages | None = None
    _shared: SharedResources | None = None
    _addresses: Addresses | None = None
    _volumes: Volumes | None = None
    _flavor_changes: FlavorChanges | None = None

    def __init__(self, cloud: CloudClient[Any], **config: Any) -> None:
        super().__init__(**config)
        self._cloud = cloud
        self._unrevoked: RevocationError | None = None  # raised once `prepare` has done everything else
        self._launch_only = bool(config.get("launch_only"))
        if self._launch_only:
            cloud.denial_hint = _AUTOSCALER_HINT
        self._recorded: dict[str, Tags] = {}
        self._machines = InstanceTracker(
            cloud, self._describe, self._recorded, self.listing_lag, untagged=self.untagged
        )
        self._guard = threading.Lock()
        self._prepared: dict[str, ClusterRecord] = {}
        self._uuid = new_uuid()  # identifies the implicit cluster
        self._ssh_sources: dict[str, set[str]] = {}  # local networks with SSH access, by cluster UUID
        self._lost_images: set[str] = set()  # images in use that can no longer be launched
        self._starting: list[str] = []  # tokens of start_instance() calls in progress

    # Cloud-specific operations

    @abstractmethod
    def _describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        """Fetch the instances with the given IDs.

        If `ids` is empty, fetch the instances of the cluster with UUID `cluster`, or of all clusters if
        `cluster` is None.
        """

    @abstractmethod
    def _destroy(self, ids: Sequence[str]) -> Failures:
        """Terminate instances; return errors by instance ID."""

    @abstractmethod
    def _switch(self, ids: Sequence[str], *, on: bool) -> Failures:
        """Power instances on or off, keeping their disks; return errors by instance ID."""

    def _size(self, flavor: str) -> Mapping[str, int]:
        """Return a flavor's CPU, memory and GPU sizes. :meth:`node_vars` omits any that are zero."""
        return {}

    def _fits(self, image: Any, spec: NodeSpec) -> bool:
        """Return whether an image matches a node's CPU architecture."""
        return True

    def _console(self, instance_id: str) -> str:
        return ""

    def _read_host_keys(self, instance_id: str) -> tuple[str, ...]:
        return parse_console_host_keys(self._console(instance_id))

    def _find_network(self, cluster: ClusterRecord) -> str:
        """Return the ID of the cluster's network, on clouds that scope security groups to a network."""
        return ""

    # CloudProvider interface

    def adopt(self, cluster: ClusterRecord) -> None:
        record_instances(cluster, self._recorded)
        self._machines.expect(cluster)

    def prepare(self, cluster: ClusterRecord, key: KeyPair) -> None:
        """Create any missing shared resources, and release the floating IPs of deleted instances."""
        with self._guard:  # prevents duplicate resources
            self._prepared[cluster.uuid] = cluster
            if self._launch_only:
                return
            self._share(cluster, key)
            if self._addresses and self._wants_addresses(cluster):
                idle = {ip.machine for ip in self._addresses.list_all(cluster.uuid) if not ip.attachment}
                gone = idle - {machine.id for machine in self._machines.look_up(idle)}
                self._addresses.release(dict.fromkeys(gone, cluster.uuid))
            error, self._unrevoked = self._unrevoked, None
            if error:
                raise error

    def node_vars(self, node_flavor: str) -> Mapping[str, Json]:
        """Return the smallest CPU, memory and GPU sizes among a node's candidate flavors.

        The result is empty if a flavor is unknown. It has ``threads_per_core`` only if every flavor is known
        to have more than one.
        """
        sizes = [self._size(flavor) for flavor in parse_string_list(node_flavor)] or [{}]
        smallest = drop_empty({name: min(size.get(name, 0) for size in sizes) for name in sizes[0]})
        return {name: value for name, value in smallest.items() if (name, value) != ("threads_per_core", 1)}

    def list_instances(self, cluster: str | None = None) -> list[Instance]:
        """List tagged instances, except those that this provider terminated.

        While a cluster is starting, this also attaches its floating IPs.
        """
        found = self._add_floating_ips(self._machines.list_all(cluster))
        if cluster in self._ssh_sources:
            self._allow_private_ssh(cluster, found)
        return [*found]

    def stop_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Terminate instances and release their floating IPs, ignoring instances that no longer exist."""
        owned, failures = self._machines.select_owned(ids, self.show_command)
        errors = self._destroy(owned) if owned else {}
        failed = {id_: error for id_, error in errors.items() if not isinstance(error, InstanceNotFoundError)}
        terminated = [instance_id for instance_id in owned if instance_id not in failed]
        self._machines.destroyed.update(terminated)
        with_floating_ip = {
            instance_id: machine.tags.uuid
            for instance_id in terminated
            if (machine := self._machines.known.get(instance_id))
            and machine.address_from
            and not self._launch_only
        }
        return failures | failed | (self._addresses.release(with_floating_ip) if self._addresses else {})

    def pause_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        return self._switch_owned(ids, on=False)

    def resume_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        return self._switch_owned(ids, on=True)

    def _switch_owned(self, ids: Sequence[str], *, on: bool) -> Mapping[str, CloudProviderError]:
        owned, failures = self._machines.select_owned(ids, self.show_command, must_exist=True)
        errors = self._switch(owned, on=on) if owned else {}
        # A cloud may report a deleted instance only as being in the wrong state.
        unexplained = [id_ for id_, error in errors.items() if type(error) is InstanceError]
        return failures | errors | self._machines.look_up_missing(unexplained)

    def can_change_flavors(self) -> bool:
        return self._flavor_changes is not None

    def read_flavor(self, instance: Instance, expected: str) -> str:
        changes, names = self._get_flavor_changes(), parse_string_list(expected)
        actual = changes.read(instance) if isinstance(instance, Machine) else ""
        matches = actual and (actual in names or any(changes.is_alias(name, actual) for name in names))
        return expected if matches else actual

    def check_flavors(self, specs: Mapping[str, NodeSpec]) -> None:
        self._require_flavors(specs.values())
        restarts = []
        for instance_id, spec in specs.items():
            machine = self._machines.known[instance_id]
            changes = self.read_flavor(machine, spec.flavor) != spec.flavor
            flavor = parse_string_list(spec.flavor)[0] if changes else machine.flavor
            restarts.append(Restart(machine, spec, flavor, changes))
        self._get_flavor_changes().check(restarts)

    def change_flavor(self, instance_id: str, flavor: str) -> None:
        """Give an instance the first of a list of flavors, unless it has one of them."""

        def has_flavor() -> bool:
            return any(self.read_flavor(m, flavor) == flavor for m in self._machines.look_up([instance_id]))

        changes = self._get_flavor_changes()
        for error in self._machines.select_owned([instance_id], self.show_command, must_exist=True)[
            1
        ].values():
            raise error
        changes.finish(instance_id)
        if has_flavor():
            return
        machine = self._machines.known[instance_id]
        if changes.needs_stop and machine.state is not InstanceState.STOPPED:
            for error in self._switch([instance_id], on=False).values():
                raise error
        changes.change(machine, parse_string_list(flavor)[0])
        if self.listing_lag:  # otherwise, the old flavor could be read back
            self._cloud.wait_until(has_flavor, self.listing_lag)

    def list_resources(self, cluster: str | None = None) -> list[Resource]:
        return self._shared.resources(cluster) if self._shared else []

    def capture_instances(self, requests: Sequence[ImageRequest]) -> Mapping[str, CloudProviderError]:
        images = self._images
        if not self.captures_instances or not images:
            return super().capture_instances(requests)
        by_instance = {request.instance_id: request for request in requests}
        owned, failures = self._machines.select_owned([*by_instance], self.show_command, must_exist=True)
        return failures | run_each(lambda instance_id: images.capture(by_instance[instance_id]), owned)

    def list_images(self) -> list[PreparedImage]:
        return [image for image in self._images.list_all() if image.key] if self._images else []

    def list_all_images(self) -> list[PreparedImage]:
        """Return baked images, plus incomplete images and snapshots left by interrupted commands."""
        return self._images.list_all() if self._images else []

    def remove_images(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        return run_each(self._images.delete, ids) if self._images else {}

    @property
    def keeps_volumes(self) -> bool:  # type: ignore[override]
        return self._volumes is not None

    def list_volumes(self) -> list[Volume]:
        return self._volumes.list_all() if self._volumes else []

    def check_volumes(self, wanted: Mapping[VolumeSpec, Volume | None], server: NodeRecord) -> None:
        if self._volumes:
            self._volumes.check(wanted, server)

    def ensure_volume(self, spec: VolumeSpec, owner: str, instance_id: str) -> Volume:
        if not self._volumes:
            return super().ensure_volume(spec, owner, instance_id)
        return self._volumes.ensure(spec, owner, instance_id)

    def mark_volume(self, volume: Volume, state: str) -> None:
        if self._volumes:
            self._volumes.set_tag(volume, STATE, state)

    def resize_volume(self, volume: Volume, size: int) -> None:
        if self._volumes:
            self._volumes.resize(volume, size)

    def adopt_volume(self, volume: Volume, owner: str) -> None:
        if self._volumes:
            self._volumes.adopt(volume, owner)

    def remove_volume(self, volume: Volume) -> None:
        if self._volumes:
            self._volumes.delete(volume)

    def release(self, cluster: str) -> None:
        """Delete a cluster's shared resources once no instance uses them. `cluster` is its UUID."""
        if self._shared and not self._launch_only:
            self._shared.release(cluster)
        self._prepared.pop(cluster, None)
        self._ssh_sources.pop(cluster, None)

    def host_keys(self, ids: Sequence[str]) -> Mapping[str, tuple[str, ...]]:
        found = attempt_all(self._read_host_keys, ids)
        return {instance_id: keys for instance_id, keys in found.items() if isinstance(keys, tuple) and keys}

    def console_output(self, instance_id: str) -> str:
        with contextlib.suppress(InstanceNotFoundError):
            text = _CONTROL_RE.sub("", self._console(instance_id))
            return "\n".join(text.splitlines()[-CONSOLE_LINES:])
        return ""

    # Single-instance API

    def start_instance(
        self,
        key_name: str,
        public_key_path: str,
        private_key_path: str,
        security_group: str,
        flavor: str,
        image_id: str,
        image_userdata: str,
        username: str | None = None,
        node_name: str | None = None,
        **kwargs: Any,
    ) -> str:
        """Launch a standalone instance. All instances launched this way share one implicit cluster."""
        token = new_uuid()
        cluster_name = str(kwargs.pop("cluster_name", "single"))
        name = node_name or f"node-{token[:8]}"
        spec = NodeSpec(
            kind="",
            image_id=image_id,
            image_user=username or "root",
            flavor=flavor,
            security_group=security_group,
            image_userdata=image_userdata,
            extra=kwargs,
        )
        no_provider = ComponentRef(type="")
        login = Login(
            user_key_name=key_name, user_key_public=public_key_path, user_key_private=private_key_path
        )
        cluster = ClusterRecord(
            uuid=self._uuid,
            name=cluster_name,
            template="",
            cloud=no_provider,
            setup=no_provider,
            login=login,
            nodes=(NodeRecord(name=name, spec=spec),),
        )
        key = KeyPair(name=key_name, public_path=public_key_path, private_path=private_key_path)
        request = InstanceRequest(
            token=token, spec=spec, names=(name,), tags=build_cluster_tags(cluster), key=key
        )
        self._starting.append(token)
        try:
            try:
                self.prepare(cluster, key)
                result = self.create_instances(request)
            finally:
                self._starting.remove(token)
            for error in result.failures.values():
                raise error
        except CloudProviderError:
            with contextlib.suppress(CloudProviderError):
                self._release_unused(cluster.uuid)
            raise
        return result.instances[0].id

    def stop_instance(self, instance_id: str) -> None:
        """Terminate an instance.

        If it was the last standalone instance, the shared resources are deleted too.
        """
        instance = self._find(instance_id)
        for error in self.stop_instances([instance_id]).values():
            raise error
        if instance and instance.tags.uuid and not instance.tags.template:
            self._release_unused(instance.tags.uuid)

    def get_ips(self, instance_id: str) -> list[str]:
        """Return an instance's public and private addresses.

        The public address includes the SSH port if that port is not the default.
        """
        instance = self._find(instance_id)
        if not instance:
            raise InstanceNotFoundError(
                f"Instance '{instance_id}' does not exist or was not created by ElastiCluster."
            )
        port = "" if instance.ssh_port == SSH_PORT else f":{instance.ssh_port}"
        public = f"{instance.public_ip}{port}" if instance.public_ip else ""
        return [address for address in (public, instance.private_ip) if address]

    def is_instance_running(self, instance_id: str) -> bool:
        instance = self._find(instance_id)
        return instance is not None and instance.state is InstanceState.RUNNING

    def _release_unused(self, cluster: str) -> None:
        """Delete a cluster's shared resources if it has no instances and none is being launched."""
        alive = (instance.state is not InstanceState.TERMINATED for instance in self.list_instances(cluster))
        if not self._starting and not any(alive):
            self.release(cluster)

    # Helpers

    def _get_flavor_changes(self) -> FlavorChanges:
        if not self._flavor_changes:
            raise UnsupportedError("This cloud provider cannot change the flavor of an instance.")
        return self._flavor_changes

    def _build_launch_only_ref(
        self, cluster: ClusterRecord, keep: Collection[str], **args: Json
    ) -> ComponentRef:
        """Return a managed autoscaler's provider, with only `args` and the settings that `keep` names."""
        kept = {name: self.config[name] for name in keep if self.config.get(name) is not None}
        return ComponentRef(type=cluster.cloud.type, args={**kept, **args, "launch_only": True})

    def _share(self, cluster: ClusterRecord, key: KeyPair) -> None:
        """Create the cluster's key pair and security group.

        The security group is skipped if every node specifies its own.
        """
        if not self._shared:
            return
        if not cluster.nodes or any(not spec.security_group for spec in cluster.specs):
            ssh_from = parse_string_list(self.config.get("ssh_from"))
            networks = ssh_sources(ssh_from, self._cloud.url)
            self._unrevoked = self._shared.prepare_group(
                cluster, networks, self._find_network(cluster), configured=bool(ssh_from)
            )
            if not ssh_from:
                self._ssh_sources[cluster.uuid] = {*networks}
        self._shared.prepare_key(cluster, key)

    def _allow_ssh(self, cluster: str, networks: Sequence[str]) -> None:
        if self._shared:
            self._shared.allow_ssh(cluster, networks)

    def _allow_private_ssh(self, cluster: str, machines: Sequence[Machine]) -> None:
        """If a cluster has only private IPs, allow SSH from the local address used to reach them.

        That address can differ from the one used to reach the API, for example over a VPN. Some clouds report
        public IPs only for running instances, so nothing is done until one instance of each kind is running.
        """
        running = [machine for machine in machines if machine.state is InstanceState.RUNNING]
        kinds = {machine.tags.kind for machine in running}
        starting = any(
            machine.state in _STARTING_STATES and machine.tags.kind not in kinds for machine in machines
        )
        private_ip = next((machine.private_ip for machine in running if machine.private_ip), "")
        is_public = any(machine.public_ip for machine in machines)
        if private_ip and not starting and not is_public:
            missing = {*find_source_networks(private_ip)} - self._ssh_sources[cluster]
            self._ssh_sources[cluster] |= missing
            try:
                self._allow_ssh(cluster, sorted(missing))
            except CloudProviderError as exc:  # the existing rules may be enough
                log.warning("%s", exc.message)

    def _pin_image(self, spec: NodeSpec, cluster: str, find: Callable[[NodeSpec], object]) -> NodeSpec:
        """Pin a new node to the image used by existing nodes with the same ``image_id``.

        The name may now resolve to a newer image, which is used only if the original is unavailable.

        Args:
            find: resolves a node's image, or raises :class:`ImageError`.
        """
        used = {
            machine.image.partition(" ")[0]: machine.image for machine in self._machines.list_cached(cluster)
        }
        candidates = [image for image, tag in used.items() if tag == image_tag(image, spec.image_id)]
        unavailable = []
        for image in candidates:
            pinned = replace(spec, image_id=image)
            try:
                if image not in self._lost_images and self._fits(find(pinned), spec):
                    return pinned
            except ImageError:
                unavailable.append(image)
        if unavailable:
            find(spec)  # raises a clearer error if the name no longer resolves at all
            self._lost_images.update(unavailable)
            log.warning(
                "Image '%s', used by the existing nodes, is no longer available. New nodes will use the "
                "current version of '%s'.",
                unavailable[0],
                spec.image_id,
            )
        return spec

    def _resolve_requests(
        self, requests: Sequence[InstanceRequest], find: Callable[[NodeSpec], object]
    ) -> list[InstanceRequest]:
        """Prepare requests for the preflight: require a flavor, and apply :meth:`_pin_image`."""
        self._require_flavors(request.spec for request in requests if request.names)
        return [replace(item, spec=self._pin_image(item.spec, item.tags.uuid, find)) for item in requests]

    def _require_flavors(self, specs: Iterable[NodeSpec]) -> None:
        for spec in specs:
            if not parse_string_list(spec.flavor):
                raise FlavorError(f"`flavor={spec.flavor}` of '{spec.kind}' nodes names no flavor.")

    def _find_images(self, request: InstanceRequest, find: Callable[[NodeSpec], R]) -> tuple[R, R]:
        """Return a node's base image and the image to boot it from.

        The boot image is the requested baked image if it still exists, and the base image otherwise.
        """
        base = find(self._pin_image(request.spec, request.tags.uuid, find))
        with contextlib.suppress(ImageError):
            return base, find(replace(request.spec, image_id=request.image)) if request.image else base
        return base, base

    def _wants_addresses(self, cluster: ClusterRecord) -> bool:
        return any(
            merge_settings(node.spec, self.config).get("request_floating_ip") for node in cluster.nodes
        )

    def _add_floating_ips(self, machines: list[Machine]) -> list[Machine]:
        starting = () if self._launch_only else self._prepared
        return self._addresses.complete(machines, starting) if self._addresses else machines

    def _find(self, instance_id: str) -> Instance | None:
        """Return an instance if we own it and it is not terminated."""
        for found in self._machines.look_up([instance_id]):
            if self._machines.is_ours(found) and found.state is not InstanceState.TERMINATED:
                return self._add_floating_ips([found])[0]
        return None


class BatchCloudProvider(CommonCloudProvider):
    """Base class for clouds that launch instances through a :class:`Batch`."""

    @abstractmethod
    def _batch(self, request: InstanceRequest) -> Batch:
        """Return a :class:`Batch` that will launch the requested instances."""

    def create_instances(self, request: InstanceRequest) -> Created:
        try:
            batch = self._batch(request)
            created = batch.run()
        except CloudProviderError as exc:
            return Created(failures=dict.fromkeys(request.names, exc))
        self._machines.add_created(batch.found.values())
        return created
