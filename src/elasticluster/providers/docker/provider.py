"""Nodes as containers on one's own computer."""

from __future__ import annotations

import contextlib
import logging
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from elasticluster.engine.create import tags_of
from elasticluster.engine.events import Listener
from elasticluster.engine.pool import run_all
from elasticluster.engine.ports import Created
from elasticluster.exceptions import CloudProviderError, ImageError, InstanceError
from elasticluster.model import (
    ClusterRecord,
    Instance,
    InstanceRequest,
    InstanceState,
    Json,
    KeyPair,
    NodeSpec,
    Resource,
    Tags,
)
from elasticluster.providers.base import attempt_all, created, errors_of
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.exposure import (
    warn_ignored_groups,
)
from elasticluster.providers.common.machines import Failures, Machine
from elasticluster.providers.common.ownership import delete_owned, is_owned
from elasticluster.providers.common.provider import CommonCloudProvider
from elasticluster.providers.common.public_keys import host_keys
from elasticluster.providers.common.tags import to_strings, to_tags
from elasticluster.providers.docker import checks, images, labels, node, prepared
from elasticluster.providers.docker.client import CONFLICT, Engine, unless_missing
from elasticluster.providers.docker.files import os_release, read_file
from elasticluster.providers.docker.flavors import Flavor, custom_flavors, parse_flavor
from elasticluster.providers.docker.network import bridge_options
from elasticluster.providers.docker.volumes import DockerVolumes

if TYPE_CHECKING:
    from docker import APIClient

log = logging.getLogger("elasticluster")

WORKERS = 4
"""Calls at a time: the engine sets up one network connection after the other, more only wait."""

_CONSOLE_LINES = 100
_STOP_TIMEOUT = 30  # seconds that the services of a node have to end; then it is killed
_REMOVAL_TIMEOUT = 60  # seconds that a removal begun by somebody else may take


class DockerProvider(CommonCloudProvider):
    """The container engine on one's own computer, used as a cloud.

    A node is a container with systemd and an SSH server that is reached through a port of 127.0.0.1.
    A cluster has a network and a volume, its ``/home``, of its own. Nodes get what a cloud gives to a
    machine on its first boot: the user with the key, SSH host keys of its own, user data.

    Containers are not virtual machines: whoever is root in a node is close to root on this computer.

    Args:
        docker_host: address of the engine as in ``DOCKER_HOST``; empty: where the ``docker`` command
            would find it.
        flavors: flavors of your own, each ``NAME=2cpu-4ram``.
        **config: further keys of the cloud section, kept as they are.

    Raises:
        ConfigurationError: an entry of `flavors` cannot be understood.
    """

    polling_interval = 0.5
    delivers_host_keys = True
    shares_kernel = True
    captures_instances = True
    _images = prepared
    untagged = False
    show_command = "docker inspect {}"

    def __init__(self, docker_host: str = "", flavors: Iterable[str] = (), **config: Any) -> None:
        listed = tuple(flavors)
        self._engine = Engine(docker_host)
        super().__init__(self._engine, docker_host=docker_host, flavors=listed, **config)
        self._custom = custom_flavors(listed)
        self._volumes: DockerVolumes = DockerVolumes(self._engine, self._machines)
        self._mounts: dict[str, dict[str, str]] = {}  # volumes of clusters by mount point
        self._as_made: dict[str, Tags] = {}  # of what the nodes of a cluster share
        self._resumed: set[str] = set()
        self._account: str | None = None

    def account(self) -> str:
        """Return the engine's own id: another engine has none of the containers.

        Empty for Podman, which answers with a new id each time.
        """
        if self._account is None:
            with self._engine.use(
                Action("ask container engine who it is", "ask the container engine who it is")
            ) as api:
                info = api.info()
            self._account = "" if "BuildahVersion" in info else str(info.get("ID") or "")
        return self._account

    def preflight(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        # Callers of the Python API have to name a group, and pass "default" if they have none.
        named = [request for request in requests if request.spec.security_group != "default"]
        warn_ignored_groups(named, tell, "containers have no security groups.")
        sizes = [parse_flavor(request.spec.flavor, self._custom) for request in requests]
        present = sum(one.state is InstanceState.RUNNING for one in self.list_instances())
        wanted = sum(len(request.names) for request in requests)
        if wanted:
            checks.check_machine(self._engine, sizes, wanted, present, tell)

    def provide_images(self, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        for image_id in dict.fromkeys(request.spec.image_id for request in requests if not request.image):
            images.ensure(self._engine, image_id, tell)

    def create_instances(self, request: InstanceRequest) -> Created:
        """Make and start one container for each name; each that fails leaves the others alone."""
        try:
            flavor = parse_flavor(request.spec.flavor, self._custom)
            image = request.image or images.ensure(self._engine, request.spec.image_id)
        except CloudProviderError as exc:
            return Created(failures=dict.fromkeys(request.names, exc))
        workers = min(request.max_parallel or WORKERS, WORKERS)
        made = attempt_all(lambda name: self._make(request, name, flavor, image), request.names, workers)
        return created(made)

    def list_resources(self, cluster: str | None = None) -> list[Resource]:
        with self._engine.use("list networks and volumes") as api:
            return _list_resources(api, cluster, network_key="Name")

    def release(self, cluster: str) -> None:
        """Remove the network and the ``/home`` of the cluster of that UUID."""
        with self._engine.use(
            Action("remove cluster's network and volume", "remove the cluster's network and volume")
        ) as api:
            resources = _list_resources(api, cluster, network_key="Id")  # names may be ambiguous
            delete_owned(resources, cluster, lambda resource: _delete_resource(api, resource))

    def host_keys(self, ids: Sequence[str]) -> Mapping[str, tuple[str, ...]]:
        """Return the host keys that nodes made on their first boot, read through the engine."""
        found = zip(ids, run_all(self._host_keys, ids, WORKERS), strict=True)
        return {one: keys for one, keys in found if keys}

    def image_base(self, spec: NodeSpec) -> str:
        """Return the reference of the node image; empty if its base has to be fetched first."""
        return images.node_reference(self._engine, spec.image_id)

    def os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        if spec.image_id in images.RELEASES:
            name, release = spec.image_id.split("-")
            return {"ID": name, "VERSION_ID": release}
        return os_release(self._engine, spec.image_id)

    def node_vars(self, node_flavor: str) -> Mapping[str, Json]:
        """Return ``cpus`` and ``memory_mb`` of a flavor, and that names and ``/home`` are shared.

        A container sees all processors and all memory of the computer; what it may use is told here.
        """
        shared = {"shared_home": "volume", "resolver": "provider"}
        if not node_flavor:  # an adopted node, of a kind that no template knows
            return shared
        flavor = parse_flavor(node_flavor, self._custom)
        whole = max(1, int(flavor.cpus))  # schedulers count so
        return {"cpus": whole, "memory_mb": flavor.memory_mb, **shared}

    def _describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        """Return containers: one call, and one more for each that went down."""
        asked = {labels.short_id(one): one for one in ids}  # the engine takes whole ids, too
        with self._engine.use("list containers") as api:
            wanted = {"id": [*asked]} if ids else labels.cluster_filter(cluster)
            found = [self._to_machine(summary) for summary in api.containers(all=True, filters=wanted)]
        return [replace(one, id=asked.get(one.id, one.id)) for one in found]

    def _destroy(self, ids: Sequence[str]) -> Failures:
        return errors_of(attempt_all(self._remove, ids, WORKERS))

    def _switch(self, ids: Sequence[str], *, on: bool) -> Failures:
        """Stop containers as their systemd wants it, or start them; the ports that lead to them change."""
        return errors_of(attempt_all(self._start_again if on else self._halt, ids, WORKERS))

    def _console(self, instance_id: str) -> str:
        """Return the end of what the container wrote at boot, and of its journal if it runs."""
        with self._engine.use(Action("read console", f"read the console of '{instance_id}'")) as api:
            text = api.logs(instance_id, tail=_CONSOLE_LINES) + _journal(api, instance_id)
        return text.decode(errors="replace")

    def _share(self, cluster: ClusterRecord, key: KeyPair) -> None:
        """Make the cluster's network and its ``/home``; does nothing where they exist."""
        tags = tags_of(cluster)
        with self._engine.use(Action("make network", f"make the network '{node.network_name(tags)}'")) as api:
            there = api.networks(filters=labels.cluster_filter(tags.uuid))
            if there:  # a cluster that was adopted or imported may be called something else since
                tags = to_tags(there[0]["Labels"])
            else:
                name = node.network_name(tags)
                own = bridge_options() if self._engine.address.url.startswith("unix:") else {}
                api.create_network(
                    name, driver="bridge", options=own, check_duplicate=True, labels=to_strings(tags)
                )
        self._as_made[tags.uuid] = tags
        self._mounts[tags.uuid] = {"/home": node.volume_name(tags), **self._volumes.prepare(cluster)}
        volume = node.volume_name(tags)
        with self._engine.use(Action("make volume", f"make the volume '{volume}'")) as api:
            api.create_volume(volume, labels=to_strings(tags))  # one of that name is left as it is

    def _make(self, request: InstanceRequest, name: str, flavor: Flavor, image: str) -> Instance:
        """Make and start one container, without the prepared image if somebody has removed that meanwhile."""
        try:
            return self._make_of(request, name, flavor, image)
        except ImageError:
            if not request.image:
                raise
        log.warning("The image '%s' is gone: node '%s' is set up from the beginning.", image, name)
        return self._make_of(request, name, flavor, images.ensure(self._engine, request.spec.image_id))

    def _make_of(self, request: InstanceRequest, name: str, flavor: Flavor, image: str) -> Instance:
        """Make and start one container; a second call with the same token finds the first one's."""
        tags = replace(request.tags, node=name, batch=request.token)
        with self._engine.use(
            Action("make container", f"make a container for node '{name}'"), InstanceError
        ) as api:
            shared = self._as_made.get(tags.uuid, tags)
            mounts = self._mounts.get(tags.uuid, {"/home": node.volume_name(shared)})
            options = node.container_options(api, image, flavor, tags, shared, mounts)
            found = _create_or_find(api, options, tags)
            if found.state is InstanceState.RUNNING:
                return found
            try:
                api.put_archive(found.id, "/", node.first_boot_files(found.id, name, request))
                api.start(found.id)
            except BaseException:
                unless_missing(api.remove_container, found.id, v=True, force=True)
                raise
        return replace(found, state=InstanceState.PENDING, reason="")

    def _remove(self, instance_id: str) -> None:
        with self._engine.use(
            Action("remove container", f"remove the container '{instance_id}'"), InstanceError
        ) as api:
            _remove_container(api, instance_id)

    def _halt(self, instance_id: str) -> None:
        with self._engine.use(
            Action("stop container", f"stop the container '{instance_id}'"), InstanceError
        ) as api:
            api.stop(instance_id, timeout=_STOP_TIMEOUT)

    def _start_again(self, instance_id: str) -> None:
        self._resumed.add(instance_id)
        with self._engine.use(
            Action("start container", f"start the container '{instance_id}'"), InstanceError
        ) as api:
            if api.inspect_container(instance_id)["State"]["Paused"]:  # by hand: it was frozen as it ran
                api.unpause(instance_id)
            else:
                api.start(instance_id)

    def _to_machine(self, summary: Mapping[str, Any]) -> Machine:
        """Return a container as a machine.

        One that was up before has not failed at boot: this computer, or its engine, went down at once. It can
        be started again with all that is on it. If it ends so as soon as we have started it, it is broken.
        """
        found = labels.to_machine(summary)
        if found.state is InstanceState.RUNNING:
            self._resumed.discard(found.id)
        went_down = labels.init_failed(summary) and found.id not in self._resumed
        if went_down and self._host_keys(found.id):
            return replace(found, state=InstanceState.STOPPED, reason="")
        return found

    def _host_keys(self, instance_id: str) -> tuple[str, ...]:
        with self._engine.use(Action("read host keys", f"read the host keys of '{instance_id}'")) as api:
            return host_keys(read_file(api, instance_id, f"{node.STATE_DIR}/{instance_id}/host_keys"))


def _create_or_find(api: APIClient, options: Mapping[str, Any], tags: Tags) -> Instance:
    """Make a container, or return the one that the same create call has made before."""
    from docker.errors import APIError

    try:
        made = labels.short_id(api.create_container(**options)["Id"])
    except APIError as exc:
        if exc.status_code != CONFLICT:
            raise
        name = options["name"]
        for summary in api.containers(all=True, filters={"name": f"^/{name}$"}):
            found = labels.to_machine(summary)
            if (found.tags.uuid, found.tags.node, found.tags.batch) == (tags.uuid, tags.node, tags.batch):
                return found
        raise InstanceError(
            f"A container called '{name}' exists, and it is not the one that was asked for.",
            hint=f"Look at it with `docker inspect {name}`; remove it if nobody needs it.",
        ) from exc
    return Instance(id=made, state=InstanceState.PENDING, tags=tags)


def _remove_container(api: APIClient, instance_id: str) -> None:
    from docker.errors import APIError

    try:
        unless_missing(api.remove_container, instance_id, v=True, force=True)
    except APIError as exc:
        if exc.status_code != CONFLICT:
            raise
        # Somebody else is removing it.
        unless_missing(api.wait, instance_id, timeout=_REMOVAL_TIMEOUT, condition="removed")


def _list_resources(api: APIClient, cluster: str | None, *, network_key: str) -> list[Resource]:
    """Return the networks and volumes of a cluster, or of all; `network_key` selects a network's ID field."""
    wanted = labels.cluster_filter(cluster)
    found = [("network", one[network_key], one["Labels"]) for one in api.networks(filters=wanted)]
    found += [("volume", one["Name"], one["Labels"]) for one in api.volumes(filters=wanted)["Volumes"] or []]
    resources = [Resource(type=kind, id=name, tags=to_tags(given or {})) for kind, name, given in found]
    return [resource for resource in resources if is_owned(resource.tags.uuid, cluster)]


def _delete_resource(api: APIClient, resource: Resource) -> None:
    if resource.type == "network":
        _remove_network(api, resource.id)
    else:
        unless_missing(api.remove_volume, resource.id)


def _remove_network(api: APIClient, network: str) -> None:
    """Remove a network, and first whatever hangs on to it: it may belong to a container half gone."""
    from docker.errors import NotFound

    with contextlib.suppress(NotFound):
        for container in api.inspect_network(network).get("Containers") or {}:
            unless_missing(api.disconnect_container_from_network, container, network, force=True)
        api.remove_network(network)


def _journal(api: APIClient, instance_id: str) -> bytes:
    from docker.errors import APIError

    command = ["journalctl", "--boot", "--no-pager", f"--lines={_CONSOLE_LINES}"]
    try:
        run = api.exec_create(instance_id, command)
        output: bytes = api.exec_start(run["Id"])
    except APIError:
        return b""  # it does not run
    return output
