"""Cloud provider for Amazon EC2 and EC2-compatible clouds."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from elasticluster.engine.events import Listener
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.limits.ports import PowerOffEffect
from elasticluster.exceptions import (
    CapacityError,
    CloudProviderError,
    InstanceError,
    InstanceNotFoundError,
    QuotaError,
    SubnetError,
    ThrottledError,
    UnsupportedError,
)
from elasticluster.model import (
    ClusterRecord,
    InstanceRequest,
    InstanceState,
    Json,
    KeyPair,
    NodeSpec,
    PreparedImage,
    Price,
)
from elasticluster.providers.capabilities import SSH_FROM_HINT, Capabilities
from elasticluster.providers.common.batch import Batch, Choice
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import Failures
from elasticluster.providers.common.instances import Machine, call_in_bulk, chunks
from elasticluster.providers.common.keys import merge_settings, parse_string_list
from elasticluster.providers.common.lookup import check_boot_disk
from elasticluster.providers.common.provider import USABLE_PERCENT, BatchCloudProvider
from elasticluster.providers.common.releases import infer_os_release
from elasticluster.providers.ec2_boto import baked_images, instances, prices
from elasticluster.providers.ec2_boto.catalog import Catalog, Image, can_boot
from elasticluster.providers.ec2_boto.client import CONSISTENCY_SECONDS, LISTING_LAG_SECONDS, Cloud
from elasticluster.providers.ec2_boto.errors import ID_RE, extract_instance_ids
from elasticluster.providers.ec2_boto.preflight import Preflight
from elasticluster.providers.ec2_boto.shared import Ec2Shared, ElasticIps
from elasticluster.providers.ec2_boto.volumes import Ec2Volumes

_TRANSITION_SECONDS = 300  # an instance must finish stopping before it can be started
_START_TIMEOUT = 600.0  # seconds; used when there is no cluster record


class BotoCloudProvider(BatchCloudProvider):
    """Cloud provider for Amazon EC2 and EC2-compatible clouds.

    Each idempotent API call launches and tags up to 500 instances of one node kind. A cluster gets its own
    security group unless every node kind specifies one, and its own key pair unless one is configured.

    Args:
        ec2_url: endpoint URL; defaults to ``EC2_URL``, then to the region's AWS endpoint.
        ec2_region: region name; defaults to boto3's configured region.
        ec2_access_key: access key ID; defaults to ``EC2_ACCESS_KEY``, then to the AWS credential chain.
        ec2_secret_key: secret access key; defaults to ``EC2_SECRET_KEY``.
        storage_path: ignored; accepted for backward compatibility.
        request_floating_ip: whether to request a public IP address for nodes that would not get one.
        **config: other ``[cloud/NAME]`` settings.
    """

    capabilities = Capabilities(
        billed=True,
        firewall_hint=SSH_FROM_HINT,
        account_variables=(
            "AWS_PROFILE",
            "AWS_REGION",
            "AWS_DEFAULT_REGION",
            "AWS_CONFIG_FILE",
            "AWS_SHARED_CREDENTIALS_FILE",
        ),
        discovery="elasticluster.providers.ec2_boto.discovery:Ec2Discovery",
    )
    account_hint = "AWS_PROFILE selects the profile."
    captures_instances = True
    listing_lag = LISTING_LAG_SECONDS
    show_command = "aws ec2 describe-instances --instance-ids {}"

    def __init__(
        self,
        ec2_url: str = "",
        ec2_region: str = "",
        ec2_access_key: str | None = None,
        ec2_secret_key: str | None = None,
        storage_path: str | None = None,
        request_floating_ip: bool = False,  # noqa: FBT001, FBT002 - documented
        **config: Any,
    ) -> None:
        section = {
            "ec2_url": ec2_url,
            "ec2_region": ec2_region,
            "ec2_access_key": ec2_access_key,
            "ec2_secret_key": ec2_secret_key,
            "request_floating_ip": request_floating_ip,
            **config,
        }
        cloud = Cloud(section)
        super().__init__(cloud, **section)
        self._cloud: Cloud = cloud
        self._catalog = Catalog(cloud)
        self._addresses: ElasticIps = ElasticIps(cloud)
        self._shared: Ec2Shared = Ec2Shared(cloud, self._catalog, self._addresses, self._machines)
        self._images = baked_images.Ec2Images(cloud)
        self._volumes = Ec2Volumes(cloud, self._machines, LISTING_LAG_SECONDS)
        self._account: str | None = None

    def account(self) -> str:
        """Return the account ID and region, or an empty string if the cloud has no STS service.

        The region is included because instances are regional and switching profiles can change it. The call
        requires no permissions (STS API reference, "GetCallerIdentity").
        """
        if self._account is None:
            account_id = self._cloud.query_service(
                "sts", lambda sts: str(sts.get_caller_identity()["Account"])
            )
            self._account = f"{account_id} ({self._cloud.region})" if account_id else ""
        return self._account

    @property
    def keeps_volumes(self) -> bool:  # type: ignore[override]
        """Whether persistent volumes are supported.

        They are not supported on OpenStack's ``ec2-api``, whose device names are unreliable.
        """
        return not self._cloud.is_openstack

    def preflight(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        if any(request.names for request in requests):
            # Prefetch all flavors in one call.
            self._catalog.flavors(
                [name for request in requests for name in parse_string_list(request.spec.flavor)]
            )
            pinned = self._resolve_requests(requests, self._catalog.image)
            resolved = [replace(request, spec=self._pin_to_volume_zone(request.spec)) for request in pinned]
            Preflight(self._cloud, self._catalog, self._shared, self.config, tell).check(cluster, resolved)

    def _size(self, flavor: str) -> Mapping[str, int]:
        """Return a flavor's ``cpus``, ``threads_per_core``, ``memory_mb`` and ``gpus``; empty if unknown.

        The operating system sees less than the nominal memory, so report 95% of it, as AWS ParallelCluster
        does for Slurm (see "SchedulableMemory" in its documentation).
        """
        info = self._catalog.flavors([flavor]).get(flavor)
        if not info:
            return {}
        return {
            "cpus": info["VCpuInfo"]["DefaultVCpus"],
            "threads_per_core": info["VCpuInfo"].get("DefaultThreadsPerCore", 0),
            "memory_mb": info["MemoryInfo"]["SizeInMiB"] * USABLE_PERCENT // 100,
            "gpus": sum(gpu.get("Count", 0) for gpu in info.get("GpuInfo", {}).get("Gpus", ())),
        }

    def _fits(self, image: Image, spec: NodeSpec) -> bool:
        flavors = self._catalog.flavors(parse_string_list(spec.flavor)[:1]).values()
        return all(can_boot(flavor, image) for flavor in flavors)

    def list_all_images(self) -> list[PreparedImage]:
        return [*super().list_all_images(), *baked_images.list_orphaned_snapshots(self._cloud)]

    def check_boot(self, spec: NodeSpec) -> None:
        check_boot_disk(merge_settings(spec, self.config), spec.image_id, self._catalog.image(spec).disk_size)

    def has_prices(self) -> bool:
        return not self._cloud.has_custom_url

    def get_price(self, spec: NodeSpec) -> Price | None:
        keys = merge_settings(spec, self.config)
        return prices.look_up_price(self._cloud, self._catalog, spec.flavor, keys)

    def is_price_too_low(self, spec: NodeSpec, price: Price) -> bool:
        return prices.omits_credits(spec.flavor, price)

    def describe_power_off(self, spec: NodeSpec) -> PowerOffEffect:
        spot = instances.is_spot(merge_settings(spec, self.config))
        effect = PowerOffEffect(loss="Spot Instances are terminated" if spot else "", remedy="spot=no")
        billing = (
            "AWS keeps billing for the disks and Elastic IP addresses of instances that are powered off."
        )
        return replace(effect, billing=billing) if self._cloud.is_aws else effect

    def has_local_disks(self, spec: NodeSpec) -> bool:
        flavors = self._catalog.flavors(parse_string_list(spec.flavor)).values()
        return any(flavor.get("InstanceStorageSupported") for flavor in flavors)

    def image_base(self, spec: NodeSpec) -> str:
        return self._catalog.image(spec).id

    def os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        image = self._catalog.image(spec)
        return infer_os_release(image.name, architecture=image.architecture)

    def _pin_to_volume_zone(self, spec: NodeSpec) -> NodeSpec:
        """Restrict a node to the zone of its cluster's volumes, overriding the template."""
        if not (zone := spec.volume_zone):
            return spec
        configured = parse_string_list(spec.extra.get("network_ids"))
        subnets = [subnet.id for subnet in self._catalog.subnets(configured) if subnet.zone == zone]
        if configured and not subnets:
            raise SubnetError(
                f"No subnet in `network_ids` is in zone '{zone}', where the cluster's volumes are.",
                hint="Add a subnet in that zone, or use different volumes.",
            )
        placement = {"network_ids": subnets} if subnets else {"availability_zone": zone}
        return replace(spec, extra={**spec.extra, **placement})

    def _batch(self, request: InstanceRequest) -> Batch:
        spec, uuid = self._pin_to_volume_zone(request.spec), request.tags.uuid
        keys = instances.resolve_placement_group(
            merge_settings(spec, self.config), self._shared.build_resource_name(request.tags)
        )
        flavors = parse_string_list(spec.flavor)
        subnets = [subnet.id for subnet in self._catalog.subnets(parse_string_list(keys.get("network_ids")))]
        cluster = self._prepared.get(uuid)
        timeout = cluster.start_timeout if cluster else _START_TIMEOUT
        base, image = self._find_images(request, self._catalog.image)
        launch = instances.Launch(
            cloud=self._cloud,
            request=request,
            keys=keys,
            image=image,
            base=base.id,
            groups=self._shared.get_group_ids(spec, uuid, self._catalog.resolve_vpc([spec], self.config)),
            key=self._shared.key_name(request),
            assigns_addresses=self._cloud.is_aws or (bool(subnets) and not self._cloud.is_openstack),
            tokens=str(keys.get("imdsv2") or ("required" if self._cloud.is_aws else "")),
            deadline=self._cloud.clock.now() + timeout,
        )
        return Batch(
            request=request,
            make=launch.run,
            clock=self._cloud.clock,
            size=instances.BATCH_SIZE,
            choices=[[Choice(flavor, subnet) for subnet in subnets] for flavor in flavors]
            if subnets
            else [[Choice(flavor, zone)] for zone in self._rank_zones(uuid, keys) for flavor in flavors],
            patience=float(keys.get("timeout") or (timeout if instances.is_spot(keys) else 0)),
        )

    def _rank_zones(self, uuid: str, keys: Mapping[str, Json]) -> Sequence[str]:
        """Return the zones to try, best first, for a node with no subnet. An empty name lets EC2 choose.

        EC2 chooses a zone per call, and cross-zone traffic is slower and billed. Prefer the zone that the
        cluster already uses, then one that offers all of its flavors.
        """
        configured, cluster = parse_string_list(keys.get("availability_zone")), self._prepared.get(uuid)
        if configured or not cluster or not self._cloud.is_aws:
            return configured or [""]
        usage = Counter(machine.zone for machine in self._machines.list_cached(uuid))
        flavors = {flavor for node in cluster.nodes for flavor in parse_string_list(node.spec.flavor)}
        offers = Counter(zone for zones in self._catalog.get_flavor_zones(flavors).values() for zone in zones)
        return sorted(
            self._catalog.default_zones(), key=lambda zone: (-usage[zone], -offers[zone], zone)
        ) or [""]

    def _describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        if not ids:
            return instances.to_machines(
                instances.describe_instances(self._cloud, instances.build_cluster_filter(cluster))
            )
        parts = chunks([id_ for id_ in ids if ID_RE.fullmatch(id_)], instances.MAX_FILTER_VALUES)
        found = (instances.describe_instances(self._cloud, {"instance-id": chunk}) for chunk in parts)
        return [machine for chunk in found for machine in instances.to_machines(chunk)]

    def _destroy(self, ids: Sequence[str]) -> Failures:
        def terminate(chunk: list[str]) -> None:
            def is_propagating(error: CloudProviderError) -> bool:
                alive = any(
                    self._machines.was_alive(id_) for id_ in extract_instance_ids(error) if id_ in chunk
                )
                return isinstance(error, InstanceNotFoundError) and alive

            self._cloud.retry(
                lambda: self._change_state(
                    "destroy", chunk, lambda ec2: ec2.terminate_instances(InstanceIds=chunk)
                ),
                is_propagating,
                CONSISTENCY_SECONDS,
            )

        return call_in_bulk(terminate, ids, instances.PAGE_SIZE, extract_instance_ids)

    def _switch(self, ids: Sequence[str], *, on: bool) -> Failures:
        return self._power_on(ids) if on else self._power_off(ids)

    def _power_off(self, ids: Sequence[str]) -> Failures:
        """Stop instances, keeping their disks. Spot Instances cannot be stopped."""
        pausable = [id_ for id_ in ids if self._machines.known[id_].pausable]
        spot = {
            id_: UnsupportedError(f"Cannot pause instance '{id_}': it is a Spot Instance.")
            for id_ in ids
            if id_ not in pausable
        }

        def stop(chunk: list[str]) -> None:
            self._change_state("stop", chunk, lambda ec2: ec2.stop_instances(InstanceIds=chunk))

        return spot | call_in_bulk(stop, pausable, instances.PAGE_SIZE, extract_instance_ids)

    def _power_on(self, ids: Sequence[str]) -> Failures:
        known = self._machines.known
        exhausted: dict[tuple[str, str], CloudProviderError] = {}  # capacity errors by zone and flavor

        def start(chunk: list[str]) -> None:
            pools = {(known[id_].zone, known[id_].flavor) for id_ in chunk}
            if pools <= exhausted.keys():
                raise exhausted[pools.pop()]
            try:
                self._change_state("start", chunk, lambda ec2: ec2.start_instances(InstanceIds=chunk))
            except (CapacityError, QuotaError) as exc:
                if len(chunk) == 1:
                    exhausted[pools.pop()] = exc
                raise

        def should_retry(error: CloudProviderError) -> bool:
            machines = (
                self._machines.look_up(extract_instance_ids(error)) if type(error) is InstanceError else ()
            )
            throttled = isinstance(error, ThrottledError)  # EC2 allows a burst of 1000, then two per second
            return throttled or any(machine.state is InstanceState.STOPPED for machine in machines)

        return call_in_bulk(
            lambda chunk: self._cloud.retry(lambda: start(chunk), should_retry, _TRANSITION_SECONDS),
            sorted(ids, key=lambda id_: (known[id_].zone, known[id_].flavor)),
            instances.BATCH_SIZE,
            extract_instance_ids,
        )

    def _change_state(self, verb: str, ids: Sequence[str], operation: Any) -> None:
        label = f"'{ids[0]}'" + (f" and {len(ids) - 1} more" if len(ids) > 1 else "")
        self._cloud.call(Action(f"{verb} machine", f"{verb} instance {label}"), operation, InstanceError)

    def _console(self, instance_id: str) -> str:
        """Return an instance's console output.

        The latest output is requested if the instance type supports that option.
        """

        def read(**latest: bool) -> str:
            return self._cloud.call(
                Action("read console", f"read the console of '{instance_id}'"),
                lambda ec2: ec2.get_console_output(InstanceId=instance_id, **latest).get("Output", ""),
            )

        try:
            return read(Latest=True)
        except UnsupportedError:
            return read()

    def _share(self, cluster: ClusterRecord, key: KeyPair) -> None:
        super()._share(cluster, key)
        tags = build_cluster_tags(cluster)
        name = self._shared.build_resource_name(tags)
        settings = (instances.resolve_placement_group(node.spec.extra, name) for node in cluster.nodes)
        if any(keys["placement_group"] == name for keys in settings):
            self._shared.ensure_placement_group(tags)

    def _find_network(self, cluster: ClusterRecord) -> str:
        return self._catalog.resolve_vpc([node.spec for node in cluster.nodes], self.config)
