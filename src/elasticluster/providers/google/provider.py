"""The Google Compute Engine provider class."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from elasticluster._util.pool import run_all
from elasticluster.engine.events import Listener
from elasticluster.engine.interfaces.limits import PowerOffEffect
from elasticluster.engine.interfaces.quotas import Quota
from elasticluster.engine.interfaces.storage import IdentityKey, LocalDisks
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.ports import AutoscalerAccess
from elasticluster.exceptions import CloudProviderError, InstanceError
from elasticluster.model import (
    ClusterRecord,
    Identity,
    Instance,
    InstanceRequest,
    InstanceState,
    KeyPair,
    NodeRecord,
    NodeSpec,
    Resource,
    Tags,
)
from elasticluster.providers.capabilities import SSH_FROM_HINT, Capabilities
from elasticluster.providers.common.access import ssh_sources
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import (
    WORKERS,
    Failures,
    attempt_all,
    collect_errors,
    run_each,
    suppress_if,
)
from elasticluster.providers.common.firewall import warn_ignored_groups
from elasticluster.providers.common.fixed_ips import get_fixed_ip
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.keys import merge_settings, parse_string_list
from elasticluster.providers.common.lookup import check_boot_disk
from elasticluster.providers.common.markets import SPOT
from elasticluster.providers.common.provider import USABLE_PERCENT, BatchCloudProvider
from elasticluster.providers.common.public_keys import host_keys
from elasticluster.providers.common.releases import infer_os_release
from elasticluster.providers.google import baked_images, placement
from elasticluster.providers.google.capacity import Capacity, list_markets
from elasticluster.providers.google.catalog import Catalog, can_boot, count_threads_per_core
from elasticluster.providers.google.client import ApiResource, Cloud, get_resource_path
from elasticluster.providers.google.errors import is_missing
from elasticluster.providers.google.fixed_ips import find_address, select_zones
from elasticluster.providers.google.flavors import MachineTypes
from elasticluster.providers.google.identity import ServiceAccount, get_name_prefix
from elasticluster.providers.google.instances import (
    InstanceBatch,
    LaunchOptions,
    list_instances,
    to_machine,
    wait_for_launches,
)
from elasticluster.providers.google.keys import CLOUD_KEYS
from elasticluster.providers.google.preflight import Preflight
from elasticluster.providers.google.quotas import measure_nodes
from elasticluster.providers.google.roles import get_worker_prefix
from elasticluster.providers.google.shared import GoogleShared
from elasticluster.providers.google.volumes import GoogleVolumes

_DELETE_TIMEOUT = 600  # seconds; deleting many instances is slow
_LOGIN_KEYS = {"gce_client_id", "gce_client_secret", "noauth_local_webserver"}


class GoogleCloudProvider(BatchCloudProvider):
    """Runs cluster nodes on Google Compute Engine.

    Instances of the same kind are created in batches of up to 1000. Each is labeled with the cluster UUID and
    has its tags and SSH key in its metadata. Each cluster gets its own firewall rules.

    Args:
        gce_client_id: OAuth client ID of credentials saved by version 1.x. If omitted, Application Default
            Credentials are used.
        gce_client_secret: OAuth client secret.
        gce_project_id: project ID; defaults to the project of the credentials.
        zone: comma-separated zones, in order of preference.
        network: VPC network name.
        email: service account to attach to instances; ``default`` attaches none.
        storage_path: directory with credentials saved by version 1.x.
        **config: other settings from the cloud section.
    """

    capabilities = Capabilities(
        snapshots_need_instance=True,
        billed=True,
        firewall_hint=SSH_FROM_HINT,
        opens_ports=True,
        account_variables=("GOOGLE_APPLICATION_CREDENTIALS", "CLOUDSDK_CONFIG"),
        credential_files=(
            "$GOOGLE_APPLICATION_CREDENTIALS",
            *(
                f"{directory}/{name}"
                for directory in ("$CLOUDSDK_CONFIG", "~/.config/gcloud")
                for name in ("application_default_credentials.json", "legacy_credentials/*/adc.json")
            ),
            *("$storage_path/*.oauth.dat", "~/.elasticluster/storage/*.oauth.dat"),
        ),
        discovery="elasticluster.providers.google.discovery:GoogleDiscovery",
        token_endpoints={"gce_url": r"https://[a-z0-9.-]+\.googleapis\.com/"},
        autoscaler_needs="identity",
        autoscaler_help="On Google Cloud, an administrator must create the autoscaler's service account. "
        "With `autoscaler=managed`, `start --dry-run` prints the `gcloud` commands.",
    )
    grants_identities = True
    captures_instances = True
    show_command = "gcloud compute instances describe {}"

    def __init__(
        self,
        gce_client_id: str | None = None,
        gce_client_secret: str | None = None,
        gce_project_id: str | None = None,
        zone: str = "us-central1-a",
        network: str = "default",
        email: str = "default",
        storage_path: str | None = None,
        **config: Any,
    ) -> None:
        section = {
            "gce_client_id": gce_client_id,
            "gce_client_secret": gce_client_secret,
            "gce_project_id": gce_project_id,
            "zone": zone,
            "network": network,
            "service_account": None if email == "default" else email,
            **config,
        }
        cloud = Cloud(section, storage_path or "")
        super().__init__(cloud, **section)
        self._cloud: Cloud = cloud
        self._catalog = Catalog(cloud)
        self._resources = GoogleShared(cloud)
        self._has_policies: dict[str, bool] = {}  # by cluster UUID; saves most clusters a call in `release`
        self._flavor_changes = MachineTypes(cloud, lambda: self._catalog, self.config)
        self._images = baked_images.GoogleImages(cloud)
        self._volumes = GoogleVolumes(cloud, self._machines, self._catalog)

    def account(self) -> str:
        return self._cloud.project

    def preflight(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        self._catalog = Catalog(self._cloud)  # drop cached images, which may be outdated
        if not cluster.cloud.section:  # a template's warnings are shown when it is read
            warn_ignored_groups(
                requests, tell, "on Google Cloud, use `tags` to apply your own firewall rules."
            )
        if pinned := self._resolve_requests([item for item in requests if item.names], self._catalog.image):
            Preflight(self._cloud, self._catalog, self.config, tell).check(cluster, pinned)

    def measure_quotas(self, specs: Sequence[NodeSpec]) -> list[dict[Quota, int]]:
        self._require_flavors(specs)
        return measure_nodes(self._catalog, self._catalog.region(), self.config, specs)

    def adopt(self, cluster: ClusterRecord) -> None:
        super().adopt(cluster)
        if not self._has_policies.get(cluster.uuid):
            self._has_policies[cluster.uuid] = placement.may_have_policies(cluster)

    def prepare(self, cluster: ClusterRecord, key: KeyPair) -> None:
        super().prepare(cluster, key)
        stopped = any(m.state is InstanceState.STOPPED for m in self._machines.list_cached(cluster.uuid))
        if stopped and not self._launch_only:
            self._get_service_account(cluster).update_stopped_frontend()

    def plan_identity(self, cluster: ClusterRecord, frontend: NodeRecord) -> Identity:
        return self._get_service_account(cluster).plan(frontend)

    def describe_identity(self, cluster: ClusterRecord) -> str:
        account = self._get_service_account(cluster).email
        return (
            f"The autoscaler uses the service account {account}. With the documented roles, it can list and "
            f"launch instances, and delete those named {get_worker_prefix(account)}*: the elastic workers "
            "of the clusters that use this service account."
        )

    def ensure_identity(self, cluster: ClusterRecord, frontend: NodeRecord) -> AutoscalerAccess:
        identity = self.plan_identity(cluster, frontend)
        for kind in cluster.elastic.values():
            self._ensure_policy(build_cluster_tags(cluster), self._get_capacity(kind.spec))
        cloud = self._build_launch_only_ref(
            cluster,
            keep={"service_account", *(key.name for key in CLOUD_KEYS)} - _LOGIN_KEYS,
            gce_project_id=self._cloud.project,
            gce_url=self._cloud.url,
            attached_account=identity.name,
        )
        # The client certificate for the metadata server's HTTPS endpoint is readable only by root.
        return AutoscalerAccess(
            identity=identity, cloud=cloud, environment={"GCE_METADATA_MTLS_MODE": "none"}
        )

    def check_launch_access(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest]) -> None:
        self.list_instances(cluster.uuid)
        self.list_images()
        self.list_volumes()
        self._catalog.region()
        self._catalog.network([request.spec for request in requests])
        for request in requests:
            self._build_batch(request, cluster).rehearse()
        self._get_service_account(cluster).check_workers()

    def describe_grants(self, cluster: ClusterRecord) -> str:
        return self._get_service_account(cluster).describe_grants()

    def detach_identity(self, cluster: ClusterRecord, frontend: NodeRecord) -> str:
        return self._get_service_account(cluster).describe_attachment(frontend)

    def check_boot(self, spec: NodeSpec) -> None:
        required = int(self._catalog.image(spec).get("diskSizeGb") or 0)
        check_boot_disk(merge_settings(spec, self.config), spec.image_id, required)

    def describe_power_off(self, spec: NodeSpec) -> PowerOffEffect:
        has_ssd = int(merge_settings(spec, self.config).get("local_ssd_count") or 0)
        return PowerOffEffect(
            billing="Google keeps billing for the disks of instances that are powered off.",
            loss="local SSDs are erased" if has_ssd else "",
            remedy="local_ssd_count=0",
        )

    def has_local_disks(self, spec: NodeSpec) -> bool:
        flavors = map(self._catalog.flavor, parse_string_list(spec.flavor))
        return any(flavor.get("bundledLocalSsds", {}).get("partitionCount") for flavor in flavors)

    # SCSI and NVMe. Persistent disks report PersistentDisk and nvme_card-pd.
    local_disks = LocalDisks(models=("EphemeralDisk", "nvme_card", "nvme_card[0-9]*"))

    def explain_missing_disks(self, spec: NodeSpec) -> str:
        if int(merge_settings(spec, self.config).get("local_ssd_count") or 0):
            return ""
        for name in parse_string_list(spec.flavor):
            if not self._catalog.flavor(name).get("bundledLocalSsds", {}).get("partitionCount"):
                return (
                    f"flavor {name} includes no local SSD; set `local_ssd_count`, or choose an -lssd flavor"
                )
        return ""

    def find_identity_key(self, spec: NodeSpec, service: str) -> IdentityKey | None:
        is_set = bool(merge_settings(spec, self.config).get("service_account"))
        key = IdentityKey(name="service_account", is_set=is_set, per_kind=True)
        return key if service == "gs" else None

    def is_own_key(self, key_id: str) -> bool:
        return key_id == self._cloud.api.service_account

    def image_base(self, spec: NodeSpec) -> str:
        return get_resource_path(self._catalog.image(spec))

    def os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        image = self._catalog.image(spec)
        architecture = image.get("architecture", "").removeprefix("ARCHITECTURE_UNSPECIFIED")
        return infer_os_release(image["name"], architecture=architecture)

    def list_instances(self, cluster: str | None = None, filter: str | None = None) -> list[Instance]:  # noqa: A002 - documented
        """List ElastiCluster's instances, or all instances that match an API `filter`."""
        if filter is None:
            wait_for_launches(self._cloud, self._machines.get_pending_batches(cluster))
            return super().list_instances(cluster)
        found = self._cloud.list_all("list instances", "aggregated/instances", filter=filter)
        return [*map(to_machine, found)]

    def start_instance(self, *args: Any, **kwargs: Any) -> str:
        """Launch one instance. `instance_name` is a legacy alias for `node_name`."""
        if "instance_name" in kwargs:
            kwargs["node_name"] = kwargs.pop("instance_name")
        return super().start_instance(*args, **kwargs)

    def list_resources(self, cluster: str | None = None) -> list[Resource]:
        return [*self._resources.resources(cluster), *placement.list_policies(self._cloud, cluster)]

    def release(self, cluster: str) -> None:
        if not self._launch_only:
            self._resources.release(cluster)
            if self._has_policies.get(cluster, True):
                placement.delete_policies(self._cloud, cluster)
        super().release(cluster)

    def _read_host_keys(self, instance_id: str) -> tuple[str, ...]:
        action = Action("read host keys", f"read the host keys of '{instance_id}'")
        path = f"{self._get_instance_path(instance_id)}/getGuestAttributes"
        found = self._cloud.find(action, path, queryPath="hostkeys/") or {}
        items = found.get("queryValue", {}).get("items", ())
        return host_keys("\n".join(f"{item['key']} {item['value']}" for item in items))

    def _size(self, flavor: str) -> Mapping[str, int]:
        machine_type = self._catalog.flavor(flavor)
        return {
            "cpus": machine_type["guestCpus"],
            "threads_per_core": count_threads_per_core(machine_type),
            "memory_mb": machine_type["memoryMb"] * USABLE_PERCENT // 100,
            "gpus": sum(
                accelerator["guestAcceleratorCount"] for accelerator in machine_type.get("accelerators", ())
            ),
        }

    def _fits(self, image: ApiResource, spec: NodeSpec) -> bool:
        return all(can_boot(self._catalog.flavor(name), image) for name in parse_string_list(spec.flavor))

    def _batch(self, request: InstanceRequest) -> InstanceBatch:
        self._ensure_policy(request.tags, self._get_capacity(request.spec))
        return self._build_batch(request, self._prepared.get(request.tags.uuid))

    def _build_batch(self, request: InstanceRequest, cluster: ClusterRecord | None) -> InstanceBatch:
        capacity = self._get_capacity(request.spec)
        # Traffic between zones is slower and billed, so prefer the zone that the cluster already uses.
        usage = Counter(machine.zone for machine in self._machines.list_cached(request.tags.uuid))
        zones = parse_string_list(request.spec.volume_zone) or sorted(
            self._cloud.zones, key=lambda zone: -usage[zone]
        )
        waits = cluster and capacity.keys.get("spot") and list_markets(capacity.keys) == (SPOT,)
        timeout = capacity.keys.get("timeout")
        address = find_address(self._cloud, request.spec) if get_fixed_ip(request.spec) else None
        options = LaunchOptions(
            zones=select_zones(address, zones) if address else zones,
            address=address,
            images=self._find_images(request, self._catalog.image),
            prefix=get_name_prefix(cluster, request.spec.kind),
            patience=float(timeout or (cluster.start_timeout if cluster and waits else 0)),
        )
        return InstanceBatch(request, capacity, options)

    def _get_capacity(self, spec: NodeSpec) -> Capacity:
        return Capacity(self._cloud, self._catalog, spec, merge_settings(spec, self.config))

    def _get_service_account(self, cluster: ClusterRecord) -> ServiceAccount:
        return ServiceAccount(self._cloud, self._catalog, self.config, cluster)

    def _ensure_policy(self, tags: Tags, capacity: Capacity) -> None:
        if not self._launch_only and capacity.needs_policy:
            self._has_policies[tags.uuid] = True
            placement.ensure_policy(self._cloud, tags, capacity.spec.kind, capacity.zone)

    def _describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        """Fetch instances, falling back to a lookup by name for unlabeled ones."""
        if not ids:
            return [*map(to_machine, list_instances(self._cloud, cluster))]
        listed = {item["name"]: [item] for item in list_instances(self._cloud)} if len(ids) > 1 else {}
        found = run_all(lambda name: listed.get(name) or list_instances(self._cloud, name=name), ids, WORKERS)
        return [to_machine(instance) for matches in found for instance in matches]

    def _destroy(self, ids: Sequence[str]) -> Failures:
        """Delete instances and wait until they are gone, which frees their names and addresses."""

        def delete(name: str) -> None:
            with suppress_if(is_missing):
                action = Action.on("delete instance", name)
                self._cloud.change(action, "DELETE", self._get_instance_path(name), None, InstanceError)

        errors = run_each(delete, ids)
        remaining = {name for name in ids if name not in errors}

        def all_deleted() -> bool:
            remaining.intersection_update({str(instance["name"]) for instance in list_instances(self._cloud)})
            return not remaining

        self._cloud.wait_until(all_deleted, _DELETE_TIMEOUT)
        timeouts = {
            name: InstanceError(f"Timed out waiting for instance '{name}' to be deleted.")
            for name in remaining
        }
        return {**errors, **timeouts}

    def reboot_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        owned, failures = self._machines.select_owned(ids, self.show_command, must_exist=True)
        return failures | self._change_state("reset", owned)

    def _switch(self, ids: Sequence[str], *, on: bool) -> Failures:
        return (
            self._change_state("start", ids)
            if on
            else self._change_state("stop", ids, discardLocalSsd="false")
        )

    def _change_state(self, verb: str, ids: Sequence[str], **params: str) -> Failures:
        """Start, stop or reset instances.

        Each operation takes about a minute, so all requests are sent before waiting for any of them.
        """

        def describe(name: str) -> Action:
            return Action(f"{verb} instance", f"{verb} instance '{name}'")

        def submit(instance_id: str) -> ApiResource:
            path = f"{self._get_instance_path(instance_id)}/{verb}"
            return self._cloud.change(describe(instance_id), "POST", path, None, InstanceError, **params)

        def wait(instance_id: str) -> None:
            self._cloud.finish(describe(instance_id), operations[instance_id], InstanceError)

        results = attempt_all(submit, ids, WORKERS)
        operations = {name: result for name, result in results.items() if isinstance(result, dict)}
        return collect_errors(results) | run_each(wait, [*operations])

    def _console(self, instance_id: str) -> str:
        known = self._machines.known.get(instance_id)
        if known and known.state not in (InstanceState.PENDING, InstanceState.RUNNING):
            return ""  # Google serves the console only while the instance runs
        found = self._cloud.find(
            Action("read console", f"read the console of '{instance_id}'"),
            f"{self._get_instance_path(instance_id)}/serialPort",
        )
        return str((found or {}).get("contents", ""))

    def _get_instance_path(self, instance_id: str) -> str:
        known = self._machines.known.get(instance_id)
        zone = known.zone if known else self._cloud.zones[0]
        return f"zones/{zone}/instances/{instance_id}"

    def _share(self, cluster: ClusterRecord, key: KeyPair) -> None:
        ssh_from = parse_string_list(self.config.get("ssh_from"))
        sources = ssh_sources(ssh_from, self._cloud.url)
        self._ensure_rules(cluster, sources, configured=bool(ssh_from))
        if not ssh_from:
            self._ssh_sources[cluster.uuid] = {*sources}

    def _allow_ssh(self, cluster: str, networks: Sequence[str]) -> None:
        if networks:
            self._ensure_rules(self._prepared[cluster], networks, configured=False)

    def _ensure_rules(self, cluster: ClusterRecord, sources: Sequence[str], *, configured: bool) -> None:
        network = self._catalog.network([node.spec for node in cluster.nodes if node.spec.flavor])
        self._resources.ensure_rules(
            build_cluster_tags(cluster),
            network,
            sources,
            configured=configured,
            open_ports=cluster.open_ports,
        )
