"""The Docker provider class."""

from __future__ import annotations

import contextlib
import logging
import platform
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any

from elasticluster._util.forks import ThreadLock
from elasticluster._util.pool import run_all
from elasticluster.engine.events import Listener
from elasticluster.engine.evidence import WITHOUT_SUDO
from elasticluster.engine.images.keys import is_cache_key
from elasticluster.engine.interfaces.limits import PowerOffEffect
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.ports import Created
from elasticluster.exceptions import CloudProviderError, ImageError, InstanceError, InstanceNotFoundError
from elasticluster.model import (
    ClusterRecord,
    Instance,
    InstanceRequest,
    InstanceState,
    Json,
    KeyPair,
    NodeSpec,
    PreparedImage,
    Resource,
    Tags,
)
from elasticluster.naming import is_builder
from elasticluster.providers.capabilities import Capabilities
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import Failures, attempt_all, collect_created, run_each
from elasticluster.providers.common.firewall import warn_ignored_groups
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.ownership import delete_owned, is_owned
from elasticluster.providers.common.provider import CommonCloudProvider
from elasticluster.providers.common.public_keys import host_keys
from elasticluster.providers.common.tags import to_strings, to_tags
from elasticluster.providers.docker import baked_images, checks, images, labels, node, ports
from elasticluster.providers.docker.client import CONFLICT, Engine, call_ignoring_not_found
from elasticluster.providers.docker.files import archive, os_release, read_file
from elasticluster.providers.docker.flavors import Flavor, custom_flavors, parse_flavor
from elasticluster.providers.docker.resize import ContainerLimits
from elasticluster.providers.docker.volumes import DockerVolumes

if TYPE_CHECKING:
    from docker import APIClient

log = logging.getLogger("elasticluster")

WORKERS = 4
"""Maximum concurrent calls. More would not help: the engine attaches containers to networks serially."""

_CONSOLE_LINES = 100
_STOP_TIMEOUT = 30  # seconds to shut down before the container is killed
_REMOVAL_TIMEOUT = 60  # seconds to wait for a removal that is already in progress

_fuse_lock = ThreadLock()  # for one warning, however many nodes are starting


class DockerProvider(CommonCloudProvider):
    """Runs cluster nodes as containers on the local host.

    Each node runs systemd and an SSH server, published on a port of 127.0.0.1. Each cluster has its own
    network and ``/home`` volume. On first boot, a node creates the login user, generates SSH host keys and
    runs the user data, as a cloud instance would.

    Containers are not virtual machines: root on a node is nearly equivalent to root on the host.

    Args:
        docker_host: engine address in ``DOCKER_HOST`` format; defaults to the engine that ``docker`` uses.
        flavors: custom flavors, in the form ``NAME=2cpu-4ram``.
        **config: other settings from the cloud section, such as ``image_cache_gb``.

    Raises:
        ConfigurationError: an entry in `flavors` is invalid.
    """

    capabilities = Capabilities(
        billed=False,
        local_autoscaler=True,
        shares_home=True,
        opens_ports=True,
        discovery="elasticluster.providers.docker.discovery:DockerDiscovery",
        account_variables=(
            "DOCKER_HOST",
            "DOCKER_CONTEXT",
            "DOCKER_CONFIG",
            "DOCKER_CERT_PATH",
            "DOCKER_TLS_VERIFY",
        ),
    )
    polling_interval = 0.5
    delivers_host_keys = True
    shares_kernel = True
    account_hint = "The account is the engine ID that `docker info` shows; check DOCKER_HOST."
    captures_instances = True
    untagged = False
    show_command = "docker inspect {}"

    def __init__(self, docker_host: str = "", flavors: Iterable[str] = (), **config: Any) -> None:
        entries = tuple(flavors)
        self._engine = Engine(docker_host)
        super().__init__(self._engine, docker_host=docker_host, flavors=entries, **config)
        self._custom_flavors = custom_flavors(entries)
        self._flavor_changes = ContainerLimits(self._engine, self._custom_flavors)
        self._images: baked_images.DockerImages = baked_images.DockerImages(self._engine)
        self._volumes: DockerVolumes = DockerVolumes(self._engine, self._machines)
        self._mounts: dict[str, dict[str, str]] = {}  # cluster UUID -> mount point -> volume
        self._shared_tags: dict[str, Tags] = {}  # tags of each cluster's network and /home volume
        self._resumed: set[str] = set()
        self._account: str | None = None
        self._has_fuse = True  # until the preflight check or the engine shows otherwise

    def account(self) -> str:
        """Return the engine's ID, or an empty string for Podman, whose ID changes on every call."""
        if self._account is None:
            with self._engine.use(Action("get container engine ID", "read the container engine's ID")) as api:
                info = api.info()
            self._account = "" if "BuildahVersion" in info else str(info.get("ID") or "")
        return self._account

    def preflight(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        self.get_cache_limit()  # rejects an invalid limit
        # Callers of the Python API have to name a group, and pass "default" if they have none.
        named = [request for request in requests if request.spec.security_group != "default"]
        if not cluster.cloud.section:  # a template's warnings are shown when it is read
            warn_ignored_groups(named, tell, "containers have no security groups.")
        sizes = [parse_flavor(request.spec.flavor, self._custom_flavors) for request in requests]
        running = sum(instance.state is InstanceState.RUNNING for instance in self.list_instances())
        requested = sum(len(request.names) for request in requests)
        if requested:
            self._has_fuse &= checks.check_host(self._engine, sizes, requested, running, tell)

    def provide_images(self, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        for image_id in dict.fromkeys(request.spec.image_id for request in requests if not request.image):
            images.ensure(self._engine, image_id, tell)

    def create_instances(self, request: InstanceRequest) -> Created:
        """Start one container per requested name. A failure does not affect the other containers."""
        try:
            flavor = parse_flavor(request.spec.flavor, self._custom_flavors)
            image = request.image or images.ensure(self._engine, request.spec.image_id)
        except CloudProviderError as exc:
            return Created(failures=dict.fromkeys(request.names, exc))
        workers = min(request.max_parallel or WORKERS, WORKERS)
        launch = partial(self._launch_with_fallback, request, flavor=flavor, image=image)
        return collect_created(attempt_all(launch, request.names, workers))

    def list_resources(self, cluster: str | None = None) -> list[Resource]:
        with self._engine.use("list networks and volumes") as api:
            return _list_resources(api, cluster, network_key="Name")

    def release(self, cluster: str) -> None:
        """Delete a cluster's network and ``/home`` volume. `cluster` is its UUID."""
        with self._engine.use(
            Action("remove cluster's network and volume", "remove the cluster's network and volume")
        ) as api:
            resources = _list_resources(api, cluster, network_key="Id")  # names may be ambiguous
            delete_owned(resources, cluster, lambda resource: _delete_resource(api, resource))

    def host_keys(self, ids: Sequence[str]) -> Mapping[str, tuple[str, ...]]:
        """Read the SSH host keys that nodes generated on first boot, using the Docker API."""
        found = zip(ids, run_all(self._read_host_keys, ids, WORKERS), strict=True)
        return {instance_id: keys for instance_id, keys in found if keys}

    def image_base(self, spec: NodeSpec) -> str:
        """Return the node image's tag, or an empty string if the base image has not been pulled."""
        return images.build_node_image_tag(self._engine, spec.image_id)

    def list_images(self) -> list[PreparedImage]:
        return [image for image in super().list_images() if not is_cache_key(image.key)]

    def get_cache_limit(self) -> int:
        """Return the size limit of the image cache in bytes, which is 0 if the cache is turned off."""
        return baked_images.parse_cache_limit(self.config.get("image_cache_gb"))

    def list_cached_images(self) -> list[PreparedImage]:
        return [image for image in self.list_all_images() if is_cache_key(image.key)]

    def is_image_in_use(self, image_id: str) -> bool:
        return bool(self._images.list_users(image_id))

    def get_builder_flavor(self, flavor: str) -> str:
        """Return a flavor with the same memory and all of the host's CPUs."""
        with self._engine.use("query the container engine") as api:
            cpus = api.info()["NCPU"]
        return f"{cpus}cpu-{parse_flavor(flavor, self._custom_flavors).memory_mb / 1024}ram"

    def os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        host = {"ARCHITECTURE": platform.machine()}  # the engine is always local
        if spec.image_id in images.RELEASES:
            name, release = spec.image_id.split("-")
            return {"ID": name, "VERSION_ID": release, **host}
        fields = os_release(self._engine, spec.image_id)
        return {**fields, **host} if fields else {}

    def explain_missing_disks(self, spec: NodeSpec) -> str:
        return ""  # scratch space is a plain directory

    def describe_power_off(self, spec: NodeSpec) -> PowerOffEffect:
        return PowerOffEffect(billing="")

    def node_vars(self, node_flavor: str) -> Mapping[str, Json]:
        """Return a flavor's ``cpus`` and ``memory_mb``, and declare that Docker provides DNS and ``/home``.

        Roles need these limits because a container sees all of the host's CPUs and memory.
        """
        shared = {"shared_home": "volume", "resolver": "provider"}
        if not node_flavor:  # an adopted node whose kind is not in any template
            return shared
        flavor = parse_flavor(node_flavor, self._custom_flavors)
        cpus = max(1, int(flavor.cpus))  # schedulers need an integer
        return {"cpus": cpus, "memory_mb": flavor.memory_mb, **shared}

    def _describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        """List containers, using one API call plus an extra call for each crashed container."""
        requested = {labels.short_id(id_): id_ for id_ in ids}  # callers may pass full IDs
        with self._engine.use("list containers") as api:
            filters = {"id": [*requested]} if ids else labels.cluster_filter(cluster)
            machines = [self._to_machine(summary) for summary in api.containers(all=True, filters=filters)]
        return [replace(machine, id=requested.get(machine.id, machine.id)) for machine in machines]

    def _destroy(self, ids: Sequence[str]) -> Failures:
        return run_each(self._remove, ids, WORKERS)

    def _switch(self, ids: Sequence[str], *, on: bool) -> Failures:
        """Start containers or shut them down cleanly. Published ports change on restart."""
        return run_each(self._resume if on else self._halt, ids, WORKERS)

    def _console(self, instance_id: str) -> str:
        """Return the tail of a container's boot log and, if it is running, of its journal."""
        with self._engine.use(Action("read console", f"read the console of '{instance_id}'")) as api:
            text = api.logs(instance_id, tail=_CONSOLE_LINES) + _read_journal(api, instance_id)
        return text.decode(errors="replace")

    def _share(self, cluster: ClusterRecord, key: KeyPair) -> None:
        """Create the cluster's network and ``/home`` volume if they are missing."""
        tags = build_cluster_tags(cluster)
        with self._engine.use(Action.on("create network", node.network_name(tags))) as api:
            existing = api.networks(filters=labels.cluster_filter(tags.uuid))
            if existing:  # an adopted or imported cluster may have been renamed
                tags = to_tags(existing[0]["Labels"])
            else:
                name = node.network_name(tags)
                options = node.bridge_options() if self._engine.address.url.startswith("unix:") else {}
                api.create_network(
                    name, driver="bridge", options=options, check_duplicate=True, labels=to_strings(tags)
                )
        self._shared_tags[tags.uuid] = tags
        self._mounts[tags.uuid] = {"/home": node.volume_name(tags), **self._volumes.prepare(cluster)}
        volume = node.volume_name(tags)
        with self._engine.use(Action.on("create volume", volume)) as api:
            api.create_volume(volume, labels=to_strings(tags))  # no-op if it exists

    def _launch_with_fallback(
        self, request: InstanceRequest, name: str, flavor: Flavor, image: str
    ) -> Instance:
        """Launch a container, falling back to the base image if the baked image was deleted."""
        try:
            return self._launch(request, name, flavor, image)
        except ImageError:
            if not request.image:
                raise
        log.warning("Image '%s' no longer exists; node '%s' will be set up from scratch.", image, name)
        return self._launch(request, name, flavor, images.ensure(self._engine, request.spec.image_id))

    def _launch(self, request: InstanceRequest, name: str, flavor: Flavor, image: str) -> Instance:
        """Launch a container with a FUSE device if the engine has one, which only trying reveals."""
        if self._has_fuse:
            try:
                return self._run_container(request, name, flavor, image, fuse=True)
            except InstanceError as error:
                if str(node.FUSE) not in error.message:
                    raise
            with _fuse_lock:
                if self._has_fuse:
                    log.warning(node.NO_FUSE)
                self._has_fuse = False
        return self._run_container(request, name, flavor, image, fuse=False)

    def _run_container(
        self, request: InstanceRequest, name: str, flavor: Flavor, image: str, *, fuse: bool
    ) -> Instance:
        """Create and start a container. Idempotent for the same request token."""
        tags = replace(request.tags, node=name, batch=request.token)
        with self._engine.use(
            Action("create container", f"create a container for node '{name}'"), InstanceError
        ) as api:
            shared = self._shared_tags.get(tags.uuid, tags)
            mounts = self._mounts.get(tags.uuid, {"/home": node.volume_name(shared)})
            if is_builder(name):  # preparing it for imaging would delete the users' keys in a shared /home
                mounts = {}
            options = node.container_options(api, image, flavor, tags, shared, mounts)
            ports.publish(options, request.spec)
            if not fuse:
                del options["host_config"]["Devices"]
            container = _create_or_find(api, options, tags)
            if container.state is InstanceState.RUNNING:
                return container
            try:
                files = node.build_first_boot_files(container.id, name, request) | node.build_reboot_files()
                api.put_archive(container.id, "/", archive(files))  # each call starts a slow helper process
                api.start(container.id)
            except BaseException:
                call_ignoring_not_found(api.remove_container, container.id, v=True, force=True)
                raise
        return replace(container, state=InstanceState.PENDING, reason="")

    def _use_container(self, verb: str, name: str) -> contextlib.AbstractContextManager[APIClient]:
        return self._engine.use(Action(f"{verb} container", f"{verb} container '{name}'"), InstanceError)

    def _remove(self, instance_id: str) -> None:
        with self._use_container("remove", instance_id) as api:
            _remove_container(api, instance_id)

    def _halt(self, instance_id: str) -> None:
        with self._use_container("stop", instance_id) as api:
            api.stop(instance_id, timeout=_STOP_TIMEOUT)

    def _resume(self, instance_id: str) -> None:
        self._resumed.add(instance_id)
        with self._use_container("start", instance_id) as api:
            if api.inspect_container(instance_id)["State"]["Paused"]:  # frozen by `docker pause`
                api.unpause(instance_id)
            else:
                api.put_archive(instance_id, "/", archive(node.build_reboot_files()))  # missing before 2.2
                api.start(instance_id)

    def _to_machine(self, summary: Mapping[str, Any]) -> Machine:
        """Convert a container to an instance, distinguishing host crashes from boot failures.

        A container with host keys has booted before, so it is reported as stopped and can be resumed. If it
        exits again right after resuming, it is reported as failed.
        """
        machine = labels.to_machine(summary)
        if machine.state is InstanceState.RUNNING:
            self._resumed.discard(machine.id)
        crashed = labels.init_failed(summary) and machine.id not in self._resumed
        if crashed and self._read_host_keys(machine.id):
            return replace(machine, state=InstanceState.STOPPED, reason="")
        if summary["Status"].startswith("Exited (137)"):  # SIGKILL
            with contextlib.suppress(InstanceNotFoundError), self._engine.use("inspect container") as api:
                if api.inspect_container(machine.id)["State"].get("OOMKilled"):
                    return replace(machine, reason="it ran out of memory")
        return machine

    def _read_host_keys(self, instance_id: str) -> tuple[str, ...]:
        with self._engine.use(Action("read host keys", f"read the host keys of '{instance_id}'")) as api:
            return host_keys(read_file(api, instance_id, f"{node.STATE_DIR}/{instance_id}/host_keys"))


def _create_or_find(api: APIClient, options: Mapping[str, Any], tags: Tags) -> Instance:
    """Create a container, or return the one from an earlier attempt at the same request."""
    from docker.errors import APIError

    try:
        container_id = labels.short_id(api.create_container(**options)["Id"])
    except APIError as exc:
        if exc.status_code != CONFLICT:
            raise
        name = options["name"]
        for summary in api.containers(all=True, filters={"name": f"^/{name}$"}):
            found = labels.to_machine(summary)
            if (found.tags.uuid, found.tags.node, found.tags.batch) == (tags.uuid, tags.node, tags.batch):
                return found
        raise InstanceError(
            f"The name '{name}' is already in use by another container.",
            hint=f"Check it with `docker inspect {name}` and remove it if it is no longer needed.",
        ) from exc
    return Instance(id=container_id, state=InstanceState.PENDING, tags=tags)


def _remove_container(api: APIClient, instance_id: str) -> None:
    from docker.errors import APIError

    try:
        call_ignoring_not_found(api.remove_container, instance_id, v=True, force=True)
    except APIError as exc:
        if exc.status_code != CONFLICT:
            raise
        # Removal is already in progress.
        call_ignoring_not_found(api.wait, instance_id, timeout=_REMOVAL_TIMEOUT, condition="removed")


def _list_resources(api: APIClient, cluster: str | None, *, network_key: str) -> list[Resource]:
    """List the networks and volumes of one cluster or of all clusters.

    `network_key` names the API field to use as a network's ID.
    """
    filters = labels.cluster_filter(cluster)
    found = [("network", item[network_key], item["Labels"]) for item in api.networks(filters=filters)]
    found += [
        ("volume", item["Name"], item["Labels"]) for item in api.volumes(filters=filters)["Volumes"] or []
    ]
    resources = [Resource(type=kind, id=name, tags=to_tags(tags or {})) for kind, name, tags in found]
    return [resource for resource in resources if is_owned(resource.tags.uuid, cluster)]


def _delete_resource(api: APIClient, resource: Resource) -> None:
    if resource.type == "network":
        _remove_network(api, resource.id)
    else:
        call_ignoring_not_found(api.remove_volume, resource.id)


def _remove_network(api: APIClient, network: str) -> None:
    """Delete a network after disconnecting any containers, including partially removed ones."""
    from docker.errors import NotFound

    with contextlib.suppress(NotFound):
        for container in api.inspect_network(network).get("Containers") or {}:
            call_ignoring_not_found(api.disconnect_container_from_network, container, network, force=True)
        api.remove_network(network)


def _read_journal(api: APIClient, instance_id: str) -> bytes:
    from docker.errors import APIError

    script = f"journalctl --boot --no-pager --lines=3000 | {WITHOUT_SUDO} | tail -n {_CONSOLE_LINES}"
    try:
        run = api.exec_create(instance_id, ["sh", "-c", script])
        output: bytes = api.exec_start(run["Id"])
    except APIError:
        return b""  # the container is not running
    return output
