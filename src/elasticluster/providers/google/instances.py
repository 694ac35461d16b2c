"""Instances: what they are asked for with, and what Google says of them."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from uuid import NAMESPACE_URL, uuid5

from elasticluster.engine.volumes import VOLUME_ZONE
from elasticluster.exceptions import CloudProviderError, InstanceError
from elasticluster.model import InstanceRequest, InstanceState, Json
from elasticluster.naming import NODE_DOMAIN, object_name
from elasticluster.providers.common.batch import Batch, Choice
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import ExistsError
from elasticluster.providers.common.keys import filled, texts
from elasticluster.providers.common.machines import Machine
from elasticluster.providers.common.ownership import is_owned
from elasticluster.providers.common.public_keys import PublicKey
from elasticluster.providers.common.tags import IMAGE, image_tag, shared_name, to_strings, to_tags
from elasticluster.providers.google.client import Cloud, Thing

UUID = "elasticluster_uuid"
"""Label of all machines, disks and images of ours: the cluster's UUID."""

TAGS = "elasticluster"
"""Item of the metadata of a machine with all its tags, which labels do not take."""

USER_DATA_BYTES = 256 * 1024
"""Most user data that a machine takes ("About VM metadata")."""

_BATCH = 1000
_MOST_OF_NAME = (
    64 - len(NODE_DOMAIN) - 1
)  # Linux takes no longer host name; systems then fall back to "localhost"

_WITH_GPUS_RE = re.compile(r"[ag]\d")  # families of flavors that bring theirs: A2, A3, G2 …

_STATES = {
    "RUNNING": InstanceState.RUNNING,
    "PENDING_STOP": InstanceState.STOPPED,
    "STOPPING": InstanceState.STOPPED,
    "STOPPED": InstanceState.STOPPED,
    "SUSPENDING": InstanceState.STOPPED,
    "SUSPENDED": InstanceState.STOPPED,
    "TERMINATED": InstanceState.STOPPED,  # by its owner, or as a Spot machine: its disk is there
    "DEPROVISIONING": InstanceState.TERMINATED,
}
"""States by Google's status ("Compute Engine instance lifecycle"); with any other one is on its way."""


class InstanceBatch(Batch):
    """The instances of one request.

    They have their names before they are asked for, so none can be made twice.

    Args:
        keys: what the configuration says of such nodes.
        network: path of their network.
        image: path of what they boot.
        base: path of the image that ``image_id`` stands for; a prepared one is made of it.
    """

    def __init__(
        self,
        cloud: Cloud,
        request: InstanceRequest,
        keys: Mapping[str, Json],
        *,
        network: str,
        image: str,
        base: str,
    ) -> None:
        zones = texts(keys.get(VOLUME_ZONE)) or cloud.zones
        choices = [[Choice(flavor, zone)] for zone in zones for flavor in texts(request.spec.flavor)]
        super().__init__(request=request, make=self._ask, clock=cloud.clock, size=_BATCH, choices=choices)
        self._cloud = cloud
        self._keys = keys
        self._network = network
        self._image = image
        self._tag = image_tag(base, request.spec.image_id)

    def _ask(self, places: Sequence[int], choice: Choice) -> list[Machine]:
        """Ask for the instances of some places with one call, which makes as many as there is room for."""
        names = [self.request.names[place] for place in places]
        kind = self.request.tags.kind or "node"
        doing = Action(
            "make machines", f"make {len(names)} machine{'s' if names[1:] else ''} of kind '{kind}'"
        )
        body = {
            "count": str(len(names)),
            "minCount": "1",
            "perInstanceProperties": {instance_name(self.request, name): _own(name) for name in names},
            "instanceProperties": self._properties(choice),
        }
        again = uuid5(NAMESPACE_URL, json.dumps([self.request.token, choice, body], sort_keys=True))
        try:
            path = f"zones/{choice.zone}/instances/bulkInsert"
            begun = self._cloud.change(doing, "POST", path, body, InstanceError, requestId=str(again))
            done = self._cloud.finish(doing, begun, InstanceError)
            if _created(done) == len(names):
                return [self._made(place, choice) for place in places]
        except ExistsError:  # a command that was killed has made some
            self._look_for_them()
        except CloudProviderError:
            self._look_for_them()
            raise
        else:
            self._look_for_them()
            self._raise_reason(doing, choice.zone, done)
        return []

    def _raise_reason(self, doing: str, zone: str, done: Thing) -> None:
        """Raise the error of a machine that was not made; the operation for all of them has none."""
        group = f"operationGroupId = {done.get('operationGroupId')}"
        for one in self._cloud.listed("list operations", f"zones/{zone}/operations", filter=group):
            self._cloud.finish(doing, one, InstanceError)

    def _properties(self, choice: Choice) -> Thing:
        """Return what is the same for all (``instanceProperties``)."""
        access = [{"type": "ONE_TO_ONE_NAT", "name": "External NAT"}] if is_public(self._keys) else []
        subnet = str(self._keys.get("subnetwork") or "")
        region = choice.zone.rpartition("-")[0]
        interface = (
            {"subnetwork": f"regions/{region}/subnetworks/{subnet}"} if subnet else {"network": self._network}
        )
        gpus = int(self._keys.get("accelerator_count") or 0)
        account = str(self._keys.get("service_account") or "")
        given: Thing = {
            "machineType": choice.flavor,
            "labels": self._labels,
            "disks": self._disks(),
            "networkInterfaces": [{**interface, "accessConfigs": access}],
            "metadata": {"items": [{"key": name, "value": text} for name, text in self._metadata().items()]},
            "tags": {"items": [shared_name(self.request.tags), *texts(self._keys.get("tags"))]},
            "scheduling": _scheduling(choice.flavor, spot=bool(self._keys.get("scheduling")), gpus=gpus),
            "guestAccelerators": [
                {"acceleratorCount": gpus, "acceleratorType": self._keys.get("accelerator_type")}
            ]
            if gpus
            else [],
            "minCpuPlatform": self._keys.get("min_cpu_platform"),
            "serviceAccounts": [
                {"email": account, "scopes": ["https://www.googleapis.com/auth/cloud-platform"]}
            ]
            if account
            else [],
        }
        return filled(given)

    @property
    def _labels(self) -> dict[str, str]:
        return {**self._cloud.labels, UUID: self.request.tags.uuid}

    def _disks(self) -> list[Thing]:
        size = self._keys.get("boot_disk_size")
        asked = {
            "sourceImage": self._image,
            "diskSizeGb": str(size) if size else None,
            "diskType": self._keys.get("boot_disk_type"),
            "labels": self._labels,
            "description": self._written,
        }
        boot = {"boot": True, "autoDelete": True, "initializeParams": filled(asked)}
        scratch = {
            "type": "SCRATCH",
            "autoDelete": True,
            "interface": str(self._keys.get("local_ssd_interface") or "SCSI"),
            "initializeParams": {"diskType": "local-ssd"},
        }
        return [boot, *[scratch] * int(self._keys.get("local_ssd_count") or 0)]

    @property
    def _written(self) -> str:
        tags = replace(self.request.tags, batch=self.request.token)
        return json.dumps(to_strings(tags) | {IMAGE: self._tag})

    def _metadata(self) -> dict[str, str]:
        """Return the metadata: texts that programs in the image read ("Predefined metadata keys")."""
        spec = self.request.spec
        script = spec.image_userdata
        others = (
            {"user-data" if script.startswith("#cloud-config") else "startup-script": script}
            if script
            else {}
        )
        return {
            TAGS: self._written,
            "ssh-keys": f"{spec.image_user}:{PublicKey.read(self.request.key.public_path).line}",
            "enable-oslogin": "FALSE",  # it would turn the key off
            "enable-guest-attributes": "TRUE",  # by which a machine tells its host keys
            "block-project-ssh-keys": "FALSE" if self._keys.get("allow_project_ssh_keys", True) else "TRUE",
            **others,
        }

    def _made(self, place: int, choice: Choice) -> Machine:
        name = self.request.names[place]
        return Machine(
            id=instance_name(self.request, name),
            state=InstanceState.PENDING,
            tags=replace(self.request.tags, batch=self.request.token, node=name),
            place=f"{choice.zone} {choice.flavor}",
            image=self._tag,
        )

    def _look_for_them(self) -> None:
        names = {instance_name(self.request, name): place for place, name in enumerate(self.request.names)}
        there = map(to_machine, list_instances(self._cloud, self.request.tags.uuid))
        self.found |= {names[one.id]: one for one in there if one.id in names}


def list_instances(cloud: Cloud, cluster: str | None = None, name: str = "") -> list[Thing]:
    """Return the instances of a cluster, in any zone; without one, all that are ours, or that of a name."""
    wanted = f"name = {name}" if name else ours(cluster)
    found = cloud.listed("list machines", "aggregated/instances", filter=wanted)
    if name:
        return [instance for instance in found if instance["name"] == name]
    return [instance for instance in found if is_owned(get_cluster_label(instance), cluster)]


def get_cluster_label(resource: Thing) -> str:
    """Return the cluster UUID in a resource's labels, or an empty string."""
    return str(resource.get("labels", {}).get(UUID, ""))


def ours(cluster: str | None) -> str:
    """Return a filter for what carries our label: of the cluster of that UUID, or of any."""
    return f"labels.{UUID} = {cluster}" if cluster else f"labels.{UUID}:*"


def to_machine(found: Thing) -> Machine:
    """Return an instance as the API describes it."""
    items = {one["key"]: one.get("value", "") for one in found.get("metadata", {}).get("items", ())}
    written = texts_of(items.get(TAGS, ""))
    tags = to_tags(written)
    node = str(found["name"]).partition(f"-{tags.batch[:8]}-")[2] if tags.batch else ""
    network: Thing = next(iter(found.get("networkInterfaces", ())), {})
    access: Thing = next(iter(network.get("accessConfigs", ())), {})
    state = _STATES.get(str(found["status"]), InstanceState.PENDING)
    zone, flavor = (str(found[key]).rpartition("/")[2] for key in ("zone", "machineType"))
    return Machine(
        id=str(found["name"]),
        state=state,
        tags=replace(tags, node=node, uuid=tags.uuid or get_cluster_label(found)),
        public_ip=access.get("natIP") or None,
        private_ip=network.get("networkIP") or None,
        reason=""
        if state in {InstanceState.PENDING, InstanceState.RUNNING}
        else found.get("statusMessage", ""),
        place=f"{zone} {flavor}",
        image=written.get(IMAGE, ""),
    )


def _created(operation: Thing) -> int:
    """Return how many machines an operation for many has made."""
    places = operation.get("instancesBulkInsertOperationMetadata", {}).get("perLocationStatus", {})
    return sum(int(one.get("createdVmCount", 0)) for one in places.values())


def is_public(keys: Mapping[str, Json]) -> bool:
    """Return whether machines get a public address, as they do unless the user says otherwise."""
    return bool(keys.get("request_floating_ip", True))


def instance_name(request: InstanceRequest, node: str) -> str:
    """Return the name of a node's instance: another one each time that it is made.

    Google takes a name again only when the last machine of that name is gone.
    """
    return object_name(request.tags.name, request.token, node)


def texts_of(text: str) -> dict[str, str]:
    """Return texts by name that were written as JSON; anybody may have changed them."""
    try:
        found = json.loads(text)
    except ValueError:
        return {}
    return {str(name): str(value) for name, value in found.items()} if isinstance(found, dict) else {}


def _own(node: str) -> dict[str, str]:
    """Return what a node has for itself: its host name, where Google takes it (RFC 1035)."""
    fits = node[0].isalpha() and len(node) <= _MOST_OF_NAME
    return {"hostname": f"{node}.{NODE_DOMAIN}"} if fits else {}


def _scheduling(flavor: str, *, spot: bool, gpus: int) -> Thing:
    """Return when a machine may be stopped: with GPUs it cannot move to another host."""
    stays = {"onHostMaintenance": "TERMINATE"}
    if spot:
        return stays | {
            "provisioningModel": "SPOT",
            "instanceTerminationAction": "STOP",
            "automaticRestart": False,
        }
    return stays if gpus or _WITH_GPUS_RE.match(flavor) else {}
