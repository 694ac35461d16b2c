"""Launching, listing and parsing Compute Engine instances."""

from __future__ import annotations

import itertools
import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from uuid import NAMESPACE_URL, uuid5

from elasticluster.engine.limits.userdata import needs_cloud_init
from elasticluster.exceptions import CloudProviderError, CredentialsError, InstanceError
from elasticluster.model import InstanceRequest, InstanceState, Json
from elasticluster.naming import NODE_DOMAIN, object_name
from elasticluster.providers.common.batch import Batch, Choice
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import ExistsError, suppress_if
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.keys import drop_empty, parse_string_list
from elasticluster.providers.common.markets import ON_DEMAND, RESERVED, SPOT
from elasticluster.providers.common.ownership import is_owned
from elasticluster.providers.common.public_keys import PublicKey
from elasticluster.providers.common.tags import IMAGE, image_tag, shared_name, to_strings, to_tags
from elasticluster.providers.google.capacity import Capacity, list_markets
from elasticluster.providers.google.catalog import get_region
from elasticluster.providers.google.client import CLOUD_SCOPE, ApiResource, Cloud, get_resource_path
from elasticluster.providers.google.disk_types import choose_boot_type

UUID = "elasticluster_uuid"
"""Label that holds the cluster UUID on instances, disks and images."""

TAGS = "elasticluster"
"""Metadata key that holds an instance's tags, which are not valid as label values."""

USER_DATA_BYTES = 256 * 1024
"""Maximum size of user data (Compute Engine docs, "About VM metadata")."""

_BATCH_SIZE = 1000
# Linux limits hostnames to 64 characters; a node with a longer one falls back to "localhost".
_MAX_NODE_NAME = 64 - len(NODE_DOMAIN) - 1

_NO_MIGRATION_RE = re.compile(r"[ag]\d|h4d-|.*-metal")  # built-in GPUs, H4D and bare metal
_TERMINATE_REQUIRED_RE = re.compile(r"on_?host_?maintenance.*TERMINATE|support live migration", re.IGNORECASE)
_TOKEN_PREFIX = 8  # characters of the batch token at the start of each request ID

_STATES = {
    "RUNNING": InstanceState.RUNNING,
    "PENDING_STOP": InstanceState.STOPPED,
    "STOPPING": InstanceState.STOPPED,
    "STOPPED": InstanceState.STOPPED,
    "SUSPENDING": InstanceState.STOPPED,
    "SUSPENDED": InstanceState.STOPPED,
    "TERMINATED": InstanceState.STOPPED,  # stopped or preempted; the disk still exists
    "DEPROVISIONING": InstanceState.TERMINATED,
}
"""States by API status ("Compute Engine instance lifecycle"). Any other status means pending."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LaunchOptions:
    """What the provider decides about a launch.

    Attributes:
        zones: zones in order of preference.
        images: the image that ``image_id`` resolves to, and the boot image, which may be a baked one.
        prefix: the start of the instances' names.
        patience: seconds to wait for capacity.
        address: the reserved address of a single instance.
    """

    zones: Sequence[str]
    images: tuple[ApiResource, ApiResource]
    prefix: str = ""
    patience: float = 0
    address: ApiResource | None = None


class InstanceBatch(Batch):
    """Launches the instances of one request. Names are chosen in advance, which prevents duplicates."""

    def __init__(self, request: InstanceRequest, capacity: Capacity, options: LaunchOptions) -> None:
        self._cloud, self._catalog, self._keys = capacity.cloud, capacity.catalog, capacity.keys
        flavors = parse_string_list(request.spec.flavor)
        zones = [capacity.zone] if capacity.reservation else options.zones
        choices = [Choice(flavor, zone) for zone in zones for flavor in flavors]
        offered = [[choice] for choice in choices if self._catalog.find_flavor(choice.flavor, choice.zone)]
        super().__init__(
            request=request,
            make=self._launch,
            clock=self._cloud.clock,
            size=_BATCH_SIZE,
            choices=offered or [choices[:1]],
            markets=list_markets(self._keys),
            patience=options.patience,
        )
        self._capacity, self._address = capacity, options.address
        self._no_migration = {flavor for flavor in flavors if _NO_MIGRATION_RE.match(flavor)}
        base, self._image = map(get_resource_path, options.images)
        self._tag = image_tag(base, request.spec.image_id)
        self._ids = [instance_name(request, name, options.prefix) for name in request.names]
        self._calls = itertools.count()

    def rehearse(self) -> None:
        """Send a launch request whose minimum exceeds its maximum, so that it can create nothing.

        Raises:
            CredentialsError: Google does not authorize the request.
        """
        choice = self.choices[0][0]._replace(market=self.markets[0])
        body = {**self._build_body([0], choice), "minCount": "2"}
        action = Action("check launch", f"create '{self.request.spec.kind}' instances")
        with suppress_if(lambda error: not isinstance(error, CredentialsError)):
            self._cloud.change(action, "POST", f"zones/{choice.zone}/instances/bulkInsert", body)

    def _launch(self, indexes: Sequence[int], choice: Choice) -> list[Machine]:
        """Request instances, retrying without live migration if the flavor does not support it.

        The API reveals this limitation only by rejecting the request.
        """
        try:
            return self._bulk_insert(indexes, choice)
        except CloudProviderError as exc:
            if choice.flavor in self._no_migration or not _TERMINATE_REQUIRED_RE.search(str(exc.__cause__)):
                raise
        self._no_migration.add(choice.flavor)
        return self._bulk_insert(indexes, choice)

    def _bulk_insert(self, indexes: Sequence[int], choice: Choice) -> list[Machine]:
        """Request instances in one call, which creates as many as capacity allows."""
        names = [self.request.names[index] for index in indexes]
        kind = self.request.tags.kind or "node"
        action = Action(
            "create instances", f"create {len(names)} '{kind}' instance{'s' if names[1:] else ''}"
        )
        # A bulk request cannot assign a reserved address.
        body = (
            self._build_instance(indexes[0], choice) if self._address else self._build_body(indexes, choice)
        )
        # A repeated request ID returns the earlier outcome, so each retry for capacity needs its own.
        call = [self.request.token, next(self._calls), choice, body]
        digest = uuid5(NAMESPACE_URL, json.dumps(call, sort_keys=True))
        request_id = self.request.token[:_TOKEN_PREFIX] + str(digest)[_TOKEN_PREFIX:]
        try:
            path = f"zones/{choice.zone}/instances{'' if self._address else '/bulkInsert'}"
            operation = self._cloud.change(action, "POST", path, body, InstanceError, requestId=request_id)
            result = self._cloud.finish(action, operation, InstanceError)
            if (1 if self._address else _count_created(result)) == len(names):
                return [self._build_machine(index, choice) for index in indexes]
        except ExistsError:  # an interrupted command already created some
            self._find_created()
        except CloudProviderError:
            self._find_created()
            raise
        else:
            self._find_created()
            self._raise_instance_error(action, choice.zone, result)
        return []

    def _raise_instance_error(self, action: str, zone: str, bulk: ApiResource) -> None:
        """Raise the first per-instance error, which the bulk operation itself does not report."""
        group = f"operationGroupId = {bulk.get('operationGroupId')}"
        for operation in self._cloud.list_all("list operations", f"zones/{zone}/operations", filter=group):
            self._cloud.finish(action, operation, InstanceError)

    def _build_body(self, indexes: Sequence[int], choice: Choice) -> ApiResource:
        return {
            "count": str(len(indexes)),
            "minCount": "1",
            "perInstanceProperties": {
                self._ids[index]: _build_hostname_property(self.request.names[index]) for index in indexes
            },
            "instanceProperties": self._build_properties(choice),
        }

    def _build_instance(self, index: int, choice: Choice) -> ApiResource:
        """Return the request for one instance, which needs paths where a bulk request has names."""
        zone, body = f"zones/{choice.zone}", self._build_properties(choice)

        def locate(item: ApiResource, key: str) -> ApiResource:
            return {**item, key: f"{zone}/{key}s/{item[key]}"} if key in item else item

        lists = {
            "disks": [
                {**disk, "initializeParams": locate(disk["initializeParams"], "diskType")}
                for disk in body["disks"]
            ],
            "guestAccelerators": [
                locate(item, "acceleratorType") for item in body.get("guestAccelerators", ())
            ],
            "resourcePolicies": [
                f"regions/{get_region(choice.zone)}/resourcePolicies/{name}"
                for name in body.get("resourcePolicies", ())
            ],
        }
        names = {"name": self._ids[index], **_build_hostname_property(self.request.names[index])}
        return locate(body, "machineType") | drop_empty(lists) | names

    def _build_properties(self, choice: Choice) -> ApiResource:
        """Return the ``instanceProperties`` shared by all instances in the batch."""
        reserved = self._address or {}
        nat = drop_empty({"natIP": reserved.get("address"), "networkTier": reserved.get("networkTier")})
        access = [{"type": "ONE_TO_ONE_NAT", "name": "External NAT", **nat}] if is_public(self._keys) else []
        subnet = self._catalog.subnet(self.request.spec, choice.zone)
        interface = {"subnetwork": subnet} if subnet else {"network": self._cloud.network}
        if self._keys.get("fast_network"):
            interface["nicType"] = "GVNIC"
        gpus = int(self._keys.get("accelerator_count") or 0)
        migrates = not gpus and choice.flavor not in self._no_migration
        account = self.request.identity or str(self._keys.get("service_account") or "")
        properties: ApiResource = {
            "machineType": choice.flavor,
            "labels": self._labels,
            "disks": self._build_disks(choice.flavor),
            "networkInterfaces": [{**interface, "accessConfigs": access}],
            "metadata": {
                "items": [{"key": name, "value": text} for name, text in self._build_metadata().items()]
            },
            "tags": {"items": [shared_name(self.request.tags), *parse_string_list(self._keys.get("tags"))]},
            **self._capacity.build_properties(self.request.tags, choice.market, migrates=migrates),
            "guestAccelerators": [
                {"acceleratorCount": gpus, "acceleratorType": self._keys.get("accelerator_type")}
            ]
            if gpus
            else [],
            "minCpuPlatform": self._keys.get("min_cpu_platform"),
            "serviceAccounts": [{"email": account, "scopes": [CLOUD_SCOPE]}] if account else [],
        }
        return drop_empty(properties)

    @property
    def _labels(self) -> dict[str, str]:
        return {**self._cloud.labels, UUID: self.request.tags.uuid}

    def _build_disks(self, flavor: str) -> list[ApiResource]:
        size = self._keys.get("boot_disk_size")
        params = {
            "sourceImage": self._image,
            "diskSizeGb": str(size) if size else None,
            "diskType": self._keys.get("boot_disk_type") or choose_boot_type(flavor),
            "labels": self._labels,
            "description": self._tags_json,
        }
        boot = {"boot": True, "autoDelete": True, "initializeParams": drop_empty(params)}
        scratch = {
            "type": "SCRATCH",
            "autoDelete": True,
            "interface": str(self._keys.get("local_ssd_interface") or "SCSI"),
            "initializeParams": {"diskType": "local-ssd"},
        }
        return [boot, *[scratch] * int(self._keys.get("local_ssd_count") or 0)]

    @property
    def _tags_json(self) -> str:
        tags = replace(self.request.tags, batch=self.request.token)
        return json.dumps(to_strings(tags) | {IMAGE: self._tag})

    def _build_metadata(self) -> dict[str, str]:
        """Return the instance metadata (Compute Engine docs, "Predefined metadata keys")."""
        spec = self.request.spec
        script = spec.image_userdata.lstrip()
        user_data = {"user-data" if needs_cloud_init(script) else "startup-script": script} if script else {}
        if self.request.timer_script:  # many images have no cloud-init, and would ignore it in user-data
            user_data.setdefault("startup-script", self.request.timer_script)
        return {
            TAGS: self._tags_json,
            "ssh-keys": f"{spec.image_user}:{PublicKey.read(self.request.key.public_path).line}",
            "enable-oslogin": "FALSE",  # OS Login would disable the key above
            "enable-guest-attributes": "TRUE",  # lets the instance publish its host keys
            "block-project-ssh-keys": "FALSE" if self._keys.get("allow_project_ssh_keys") else "TRUE",
            **user_data,
        }

    def _build_machine(self, index: int, choice: Choice) -> Machine:
        name = self.request.names[index]
        return Machine(
            id=self._ids[index],
            state=InstanceState.PENDING,
            tags=replace(self.request.tags, batch=self.request.token, node=name),
            zone=choice.zone,
            flavor=choice.flavor,
            image=self._tag,
            market=choice.market,
        )

    def _find_created(self) -> None:
        names = {name: index for index, name in enumerate(self._ids)}
        existing = map(to_machine, list_instances(self._cloud, self.request.tags.uuid))
        self.found |= {names[machine.id]: machine for machine in existing if machine.id in names}


def wait_for_launches(cloud: Cloud, tokens: Iterable[str]) -> None:
    """Wait for any launch operations with these batch tokens to finish.

    Until then, the instances may be missing from listings.
    """
    prefixes = tuple(token[:_TOKEN_PREFIX] for token in tokens)
    for zone in cloud.zones if prefixes else ():
        path = f"zones/{zone}/operations"
        for operation in cloud.list_all("list operations", path, filter="operationType = bulkInsert"):
            if operation.get("clientOperationId", "").startswith(prefixes):
                cloud.wait("wait for an interrupted launch", operation)


def list_instances(cloud: Cloud, cluster: str | None = None, name: str = "") -> list[ApiResource]:
    """List instances in all zones, by name or by cluster UUID (None for all clusters)."""
    query = f"name = {name}" if name else build_cluster_filter(cluster)
    found = cloud.list_all("list instances", "aggregated/instances", filter=query)
    if name:
        return [instance for instance in found if instance["name"] == name]
    return [instance for instance in found if is_owned(get_cluster_label(instance), cluster)]


def get_cluster_label(resource: ApiResource) -> str:
    """Return the cluster UUID in a resource's labels, or an empty string."""
    return str(resource.get("labels", {}).get(UUID, ""))


def build_cluster_filter(cluster: str | None) -> str:
    """Return a label filter for one cluster (by UUID) or for all clusters."""
    return f"labels.{UUID} = {cluster}" if cluster else f"labels.{UUID}:*"


def to_machine(instance: ApiResource) -> Machine:
    items = {item["key"]: item.get("value", "") for item in instance.get("metadata", {}).get("items", ())}
    raw_tags = parse_tags_json(items.get(TAGS, ""))
    tags = to_tags(raw_tags)
    node = str(instance["name"]).partition(f"-{tags.batch[:8]}-")[2] if tags.batch else ""
    network: ApiResource = next(iter(instance.get("networkInterfaces", ())), {})
    access: ApiResource = next(iter(network.get("accessConfigs", ())), {})
    state = _STATES.get(str(instance["status"]), InstanceState.PENDING)
    started, stopped = instance.get("lastStartTimestamp"), instance.get("lastStopTimestamp")
    zone, flavor = (str(instance[key]).rpartition("/")[2] for key in ("zone", "machineType"))
    return Machine(
        id=str(instance["name"]),
        state=state,
        tags=replace(tags, node=node, uuid=tags.uuid or get_cluster_label(instance)),
        public_ip=access.get("natIP") or None,
        private_ip=network.get("networkIP") or None,
        reason=""
        if state in {InstanceState.PENDING, InstanceState.RUNNING}
        else instance.get("statusMessage", ""),
        zone=zone,
        flavor=flavor,
        image=raw_tags.get(IMAGE, ""),
        started_at=datetime.fromisoformat(started).timestamp() if started else 0,
        stopped_at=datetime.fromisoformat(stopped).timestamp() if stopped else 0,
        market=_get_market(instance),
    )


def _get_market(instance: ApiResource) -> str:
    if instance.get("reservationAffinity", {}).get("consumeReservationType") == "SPECIFIC_RESERVATION":
        return RESERVED
    scheduling = instance.get("scheduling", {})
    return (
        SPOT if scheduling.get("provisioningModel") == "SPOT" or scheduling.get("preemptible") else ON_DEMAND
    )


def _count_created(operation: ApiResource) -> int:
    """Return the number of instances that a bulk operation created."""
    locations = operation.get("instancesBulkInsertOperationMetadata", {}).get("perLocationStatus", {})
    return sum(int(status.get("createdVmCount", 0)) for status in locations.values())


def is_public(keys: Mapping[str, Json]) -> bool:
    """Return whether instances get a public IP address, which is the default."""
    return bool(keys.get("request_floating_ip", True) or keys.get("floating_ip"))


def instance_name(request: InstanceRequest, node: str, prefix: str = "") -> str:
    """Return an instance name that is unique to this request.

    A name cannot be reused until the previous instance has been fully deleted.
    """
    return object_name(prefix + request.tags.name, request.token, node)


def parse_tags_json(text: str) -> dict[str, str]:
    """Parse tags from untrusted JSON; return an empty dict if it is invalid."""
    try:
        data = json.loads(text)
    except ValueError:
        return {}
    return {str(name): str(value) for name, value in data.items()} if isinstance(data, dict) else {}


def _build_hostname_property(node: str) -> dict[str, str]:
    """Return the ``hostname`` property, if the node name is a valid hostname (RFC 1035)."""
    fits = node[0].isalpha() and len(node) <= _MAX_NODE_NAME
    return {"hostname": f"{node}.{NODE_DOMAIN}"} if fits else {}
