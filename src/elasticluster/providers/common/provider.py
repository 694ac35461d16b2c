"""A cloud provider with the whole of the engine's port, for a cloud that brings four verbs."""

from __future__ import annotations

import contextlib
import logging
import re
import threading
from abc import abstractmethod
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any, TypeVar

from elasticluster.engine.create import tags_of
from elasticluster.engine.ports import Created
from elasticluster.exceptions import CloudProviderError, ImageError, InstanceNotFoundError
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
    Volume,
    VolumeSpec,
)
from elasticluster.naming import new_uuid
from elasticluster.providers.base import SSH_PORT, AbstractCloudProvider, attempt_all, errors_of
from elasticluster.providers.common.access import sources_towards, ssh_sources
from elasticluster.providers.common.addresses import WORKERS, Addresses
from elasticluster.providers.common.batch import Batch
from elasticluster.providers.common.connection import CloudClient
from elasticluster.providers.common.images import (
    ImageApi,
    delete_image,
)
from elasticluster.providers.common.keys import filled, settings, texts
from elasticluster.providers.common.machines import Failures, Machine, Machines
from elasticluster.providers.common.public_keys import host_keys_of_console
from elasticluster.providers.common.shared import Shared
from elasticluster.providers.common.tags import image_tag
from elasticluster.providers.common.volumes import STATE, Volumes

R = TypeVar("R")

log = logging.getLogger("elasticluster")

CONSOLE_LINES = 200
USABLE_PERCENT = 95
"""Of a machine's memory, where nothing more precise is known: the rest is the firmware's and the kernel's."""
_COMING = (InstanceState.PENDING, InstanceState.STOPPED)  # clouds may call those stopped that start again
_CONTROL_RE = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]|\r")  # colours, and line ends of a terminal


class CommonCloudProvider(AbstractCloudProvider):
    """A cloud whose machines carry our tags, and are made, listed and destroyed many at a time.

    A subclass has :meth:`create_instances` and three verbs: :meth:`_describe` tells what there is,
    :meth:`_destroy` and :meth:`_switch` change it. It may have :attr:`_shared` and :attr:`_addresses`, a
    console and a preflight. Instances that the documented verb :meth:`start_instance` makes belong to a
    cluster that is stored nowhere, one for each object.
    """

    polling_interval = 5.0
    tags_instances = True
    host_key_patience = 15  # seconds; cloud-init shows them on the console in its last stage, after SSH is up

    listing_lag = 0.0
    """Seconds for which a listing may lack what there is."""

    untagged = True
    """Whether the original program has made machines there, which writes no tags."""

    show_command = "show {}"
    """Command of the cloud's own program that shows a machine."""

    _images: ImageApi | None = None
    _shared: Shared | None = None
    _addresses: Addresses | None = None
    _volumes: Volumes | None = None

    def __init__(self, cloud: CloudClient[Any], **config: Any) -> None:
        super().__init__(**config)
        self._cloud = cloud
        self._machines = Machines(
            cloud, self._describe, self._known, self.listing_lag, untagged=self.untagged
        )
        self._guard = threading.Lock()
        self._prepared: dict[str, ClusterRecord] = {}
        self._uuid = new_uuid()  # of the cluster that is stored nowhere
        self._let_in: dict[str, set[str]] = {}  # addresses of this computer, by clusters that it reaches
        self._lost_images: set[str] = set()  # ids of images that machines have and no new one can get
        self._starting: list[str] = []  # calls of :meth:`start_instance` that threads are in

    # -- verbs of a cloud ------------------------------------------------------------------------------

    @abstractmethod
    def _describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        """Return the machines with some ids; without ids, those with the tags of a cluster, or of any."""

    @abstractmethod
    def _destroy(self, ids: Sequence[str]) -> Failures:
        """Destroy machines for good; return the errors by machine."""

    @abstractmethod
    def _switch(self, ids: Sequence[str], *, on: bool) -> Failures:
        """Start stopped machines, or stop them and keep their disks; return the errors by machine."""

    def _size(self, flavor: str) -> Mapping[str, int]:
        """Return what :meth:`node_vars` tells of a single flavor; 0 is not told."""
        return {}

    def _fits(self, image: Any, spec: NodeSpec) -> bool:
        """Return whether an image is for the processors of a node, where one name stands for several."""
        return True

    def _console(self, instance_id: str) -> str:
        return ""

    def _network_of(self, cluster: ClusterRecord) -> str:
        """Return the id of the virtual network of a cluster, where security groups are in one."""
        return ""

    # -- the engine's port -----------------------------------------------------------------------------

    def adopt(self, cluster: ClusterRecord) -> None:
        super().adopt(cluster)
        self._machines.expect(cluster)

    def prepare(self, cluster: ClusterRecord, key: KeyPair) -> None:
        """Make what the cluster's machines share, unless it exists.

        Public addresses of machines that somebody else has destroyed are given back.
        """
        with self._guard:  # two threads would find nothing and make two
            self._prepared[cluster.uuid] = cluster
            self._share(cluster, key)
            if self._addresses and self._wants_addresses(cluster):
                idle = {one.machine for one in self._addresses.listed(cluster.uuid) if not one.attachment}
                gone = idle - {one.id for one in self._machines.look_up(idle)}
                self._addresses.release(dict.fromkeys(gone, cluster.uuid))

    def node_vars(self, node_flavor: str) -> Mapping[str, Json]:
        """Return what is true of all flavors that a node may have; nothing if its flavor is not known."""
        sizes = [self._size(flavor) for flavor in texts(node_flavor)] or [{}]
        return filled({name: min(one.get(name, 0) for one in sizes) for name in sizes[0]})

    def list_instances(self, cluster: str | None = None) -> list[Instance]:
        """Return all machines that carry our tags, without those that this object has destroyed.

        Machines of a cluster that is being started get the public address that they are to have.
        """
        found = self._complete(self._machines.listed(cluster))
        if cluster in self._let_in:
            self._open(cluster, found)
        return [*found]

    def stop_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        """Destroy machines, and give their public addresses back; one that is gone counts as destroyed."""
        owned, failures = self._machines.owned(ids, self.show_command)
        refused = self._destroy(owned) if owned else {}
        left = {one: error for one, error in refused.items() if not isinstance(error, InstanceNotFoundError)}
        gone = [one for one in owned if one not in left]
        self._machines.destroyed.update(gone)
        addressed = {
            one: machine.tags.uuid
            for one in gone
            if (machine := self._machines.known.get(one)) and machine.address_from
        }
        return failures | left | (self._addresses.release(addressed) if self._addresses else {})

    def pause_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        owned, failures = self._machines.owned(ids, self.show_command, must_exist=True)
        return failures | (self._switch(owned, on=False) if owned else {})

    def resume_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        owned, failures = self._machines.owned(ids, self.show_command, must_exist=True)
        return failures | (self._switch(owned, on=True) if owned else {})

    def list_resources(self, cluster: str | None = None) -> list[Resource]:
        return self._shared.resources(cluster) if self._shared else []

    def capture_instances(self, requests: Sequence[ImageRequest]) -> Mapping[str, CloudProviderError]:
        images = self._images
        if not self.captures_instances or not images:
            return super().capture_instances(requests)
        wanted = {one.instance_id: one for one in requests}
        owned, failures = self._machines.owned([*wanted], self.show_command, must_exist=True)
        return failures | errors_of(
            attempt_all(lambda one: images.capture(self._cloud, wanted[one]), owned, WORKERS)
        )

    def list_images(self) -> list[PreparedImage]:
        return [image for image in self._images.listed(self._cloud) if image.key] if self._images else []

    def list_all_images(self) -> list[PreparedImage]:
        """Return baked images, and the incomplete images and snapshots of interrupted commands."""
        return self._images.listed(self._cloud) if self._images else []

    def remove_images(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        images = self._images
        if not images:
            return {}
        return errors_of(attempt_all(lambda image: delete_image(images, self._cloud, image), ids, WORKERS))

    def check_capture(self, spec: NodeSpec) -> None:
        """Raise :class:`UnsupportedError` if no image can be created from such a node."""

    def check_boot(self, spec: NodeSpec) -> None:
        """Raise :class:`FlavorError` or :class:`ImageError` if a node cannot boot its image."""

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
        """Remove what the cluster of that UUID has of its own, as soon as no machine uses it any more."""
        if self._shared:
            self._shared.release(cluster)
        self._prepared.pop(cluster, None)
        self._let_in.pop(cluster, None)

    def host_keys(self, ids: Sequence[str]) -> Mapping[str, tuple[str, ...]]:
        """Return the host keys that cloud-init has written to the consoles: a call for each machine."""
        found = attempt_all(self._console, ids, WORKERS)
        return filled(
            {one: host_keys_of_console(text) for one, text in found.items() if isinstance(text, str)}
        )

    def console_output(self, instance_id: str) -> str:
        with contextlib.suppress(InstanceNotFoundError):
            text = _CONTROL_RE.sub("", self._console(instance_id))
            return "\n".join(text.splitlines()[-CONSOLE_LINES:])
        return ""

    # -- the documented verbs for one instance ---------------------------------------------------------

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
        """Start one instance outside of any stored cluster; those of one object share what a cluster's do."""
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
        none = ComponentRef(type="")
        login = Login(
            user_key_name=key_name, user_key_public=public_key_path, user_key_private=private_key_path
        )
        cluster = ClusterRecord(
            uuid=self._uuid,
            name=cluster_name,
            template="",
            cloud=none,
            setup=none,
            login=login,
            nodes=(NodeRecord(name=name, spec=spec),),
        )
        key = KeyPair(name=key_name, public_path=public_key_path, private_path=private_key_path)
        request = InstanceRequest(token=token, spec=spec, names=(name,), tags=tags_of(cluster), key=key)
        self._starting.append(token)
        try:
            try:
                self.prepare(cluster, key)
                made = self.create_instances(request)
            finally:
                self._starting.remove(token)
            for error in made.failures.values():
                raise error
        except CloudProviderError:
            with contextlib.suppress(CloudProviderError):
                self._release_unused(cluster.uuid)
            raise
        return made.instances[0].id

    def stop_instance(self, instance_id: str) -> None:
        """Destroy an instance; with the last one of :meth:`start_instance` also what they share."""
        found = self._find(instance_id)
        for error in self.stop_instances([instance_id]).values():
            raise error
        if found and found.tags.uuid and not found.tags.template:
            self._release_unused(found.tags.uuid)

    def get_ips(self, instance_id: str) -> list[str]:
        """Return an instance's addresses, the public one first, with the port of SSH if it is not 22."""
        found = self._find(instance_id)
        if not found:
            raise InstanceNotFoundError(f"There is no instance '{instance_id}' made by ElastiCluster.")
        port = "" if found.ssh_port == SSH_PORT else f":{found.ssh_port}"
        public = f"{found.public_ip}{port}" if found.public_ip else ""
        return [address for address in (public, found.private_ip) if address]

    def is_instance_running(self, instance_id: str) -> bool:
        found = self._find(instance_id)
        return found is not None and found.state is InstanceState.RUNNING

    def _release_unused(self, cluster: str) -> None:
        """Release what instances of a cluster share, unless it has some or is just getting one."""
        there = (one.state is not InstanceState.TERMINATED for one in self.list_instances(cluster))
        if not self._starting and not any(there):
            self.release(cluster)

    # -- parts of these --------------------------------------------------------------------------------

    def _share(self, cluster: ClusterRecord, key: KeyPair) -> None:
        """Make the cluster's own security group, unless all kinds name others, and its key pair."""
        if not self._shared:
            return
        if not cluster.nodes or any(not node.spec.security_group for node in cluster.nodes):
            named = texts(self.config.get("ssh_from"))
            networks = ssh_sources(named, self._cloud.url)
            self._shared.prepare_group(cluster, networks, self._network_of(cluster), configured=bool(named))
            if not named:
                self._let_in[cluster.uuid] = {*networks}
        self._shared.prepare_key(cluster, key)

    def _open(self, cluster: str, machines: Sequence[Machine]) -> None:
        """Let SSH in from the address that this computer has on the way to machines without a public one.

        That way may be another one than the way to the cloud: through a VPN, or within their network.
        Clouds may tell public addresses only of machines that run, so one of each kind has to run before.
        """
        running = [one for one in machines if one.state is InstanceState.RUNNING]
        kinds = {one.tags.kind for one in running}
        coming = any(one.state in _COMING and one.tags.kind not in kinds for one in machines)
        inner = next((one.private_ip for one in running if one.private_ip), "")
        if self._shared and inner and not coming and not any(one.public_ip for one in machines):
            missing = {*sources_towards(inner)} - self._let_in[cluster]
            self._let_in[cluster] |= missing
            try:
                self._shared.let_in(cluster, sorted(missing))
            except CloudProviderError as exc:  # the other way may do
                log.warning("%s", exc.message)

    def _same_image(self, spec: NodeSpec, cluster: str, find: Callable[[NodeSpec], object]) -> NodeSpec:
        """Return a node with the id of the image that the cluster's others have, if they name it alike.

        The name may stand for a newer image by now. That one is taken where the old one cannot be used.

        Args:
            find: returns the image that a node names, or raises an :class:`ImageError`.
        """
        known = {one.image.partition(" ")[0]: one.image for one in self._machines.of(cluster) if one.image}
        alike = [one for one, tag in known.items() if tag == image_tag(one, spec.image_id)]
        lost = []
        for image in alike:
            pinned = replace(spec, image_id=image)
            try:
                if image not in self._lost_images and self._fits(find(pinned), spec):
                    return pinned
            except ImageError:
                lost.append(image)
        if lost:
            find(spec)  # its error tells more where the name stands for nothing any more
            self._lost_images.update(lost)
            log.warning(
                "The image '%s' of the cluster's other nodes cannot be used any more: new nodes get what "
                "'%s' means now.",
                lost[0],
                spec.image_id,
            )
        return spec

    def _find_images(self, request: InstanceRequest, find: Callable[[NodeSpec], R]) -> tuple[R, R]:
        """Return the image that a node names, and the one to boot: a prepared one, unless that is gone."""
        base = find(self._same_image(request.spec, request.tags.uuid, find))
        with contextlib.suppress(ImageError):
            return base, find(replace(request.spec, image_id=request.image)) if request.image else base
        return base, base

    def _wants_addresses(self, cluster: ClusterRecord) -> bool:
        return any(settings(node.spec, self.config).get("request_floating_ip") for node in cluster.nodes)

    def _complete(self, machines: list[Machine]) -> list[Machine]:
        return self._addresses.complete(machines, self._prepared) if self._addresses else machines

    def _find(self, instance_id: str) -> Instance | None:
        """Return a machine that carries our tags, or that a record knows which was made without."""
        for found in self._machines.look_up([instance_id]):
            if self._machines.is_meant(found) and found.state is not InstanceState.TERMINATED:
                return self._complete([found])[0]
        return None


class BatchCloudProvider(CommonCloudProvider):
    """A cloud that makes the machines of a request by a :class:`Batch`; this is its fourth verb."""

    @abstractmethod
    def _batch(self, request: InstanceRequest) -> Batch:
        """Return what makes the machines of a request."""

    def create_instances(self, request: InstanceRequest) -> Created:
        try:
            batch = self._batch(request)
            created = batch.run()
        except CloudProviderError as exc:
            return Created(failures=dict.fromkeys(request.names, exc))
        self._machines.made(batch.found.values())
        return created
