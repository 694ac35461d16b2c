"""Nodes as instances of EC2, or of a cloud that has its API."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from elasticluster.engine.create import tags_of
from elasticluster.engine.events import Listener
from elasticluster.engine.volumes import VOLUME_ZONE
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
)
from elasticluster.providers.common.batch import Batch, Choice
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.keys import settings, texts
from elasticluster.providers.common.lookup import check_boot_disk
from elasticluster.providers.common.machines import Failures, Machine, chunks, in_bulk
from elasticluster.providers.common.provider import USABLE_PERCENT, BatchCloudProvider
from elasticluster.providers.common.releases import release_of
from elasticluster.providers.ec2_boto import instances, prepared
from elasticluster.providers.ec2_boto.catalog import Catalog, Image, boots
from elasticluster.providers.ec2_boto.client import LATE_SECONDS, LISTED_SECONDS, Cloud
from elasticluster.providers.ec2_boto.errors import ID_RE, accused
from elasticluster.providers.ec2_boto.preflight import Preflight
from elasticluster.providers.ec2_boto.shared import Ec2Shared, ElasticIps
from elasticluster.providers.ec2_boto.volumes import Ec2Volumes

_TRANSITION_SECONDS = 300  # one that is being stopped can be started only afterwards
_START_TIMEOUT = 600.0  # seconds, where no cluster says how long a start may take


class BotoCloudProvider(BatchCloudProvider):
    """EC2, and clouds that have its API.

    Machines of a kind are made by one call for up to 500 of them, which carries their tags and a token that
    makes it safe to repeat. A cluster has a security group, unless its template names one for every kind, and
    a key pair of its own, unless it names one.

    Args:
        ec2_url: address of the service; empty: ``EC2_URL``, else as the SDK knows it for the region.
        ec2_region: region; empty: as the SDK finds it.
        ec2_access_key: id of an access key; empty: ``EC2_ACCESS_KEY``, else as the SDK finds credentials.
        ec2_secret_key: the access key itself; empty: ``EC2_SECRET_KEY``.
        storage_path: accepted for older programs; nothing is stored.
        request_floating_ip: whether nodes get a public address where they get none by themselves.
        **config: further keys of the cloud section.
    """

    captures_instances = True
    _images = prepared
    listing_lag = LISTED_SECONDS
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
        self._volumes = Ec2Volumes(cloud, self._machines, LISTED_SECONDS)
        self._account: str | None = None

    def account(self) -> str:
        """Return the account's number with the region; empty where no STS is asked, as elsewhere than on AWS.

        Another region has none of the machines either, and a profile may bring one along. To ask takes no
        permission (STS API reference, "GetCallerIdentity").
        """
        if self._account is None:
            told = self._cloud.ask("sts", lambda sts: str(sts.get_caller_identity()["Account"]))
            self._account = f"{told} ({self._cloud.region})" if told else ""
        return self._account

    @property
    def keeps_volumes(self) -> bool:  # type: ignore[override]
        """Whether a machine finds a volume again: on OpenStack, nobody tells under which name."""
        return not self._cloud.is_openstack

    def preflight(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        if any(request.names for request in requests):
            # All with one call, before single ones are asked for.
            self._catalog.flavors([one for request in requests for one in texts(request.spec.flavor)])
            same = [
                replace(one, spec=self._near(self._same_image(one.spec, cluster.uuid, self._catalog.image)))
                for one in requests
            ]
            Preflight(self._cloud, self._catalog, self._shared, self.config, tell).check(cluster, same)

    def _size(self, flavor: str) -> Mapping[str, int]:
        """Return ``cpus``, ``memory_mb`` and ``gpus`` of a flavor; nothing where the cloud does not tell.

        A machine's system sees less memory than its flavor has; 95 % of it is what AWS ParallelCluster
        tells Slurm, too (its documentation, "SchedulableMemory").
        """
        found = self._catalog.flavors([flavor]).get(flavor)
        if not found:
            return {}
        return {
            "cpus": found["VCpuInfo"]["DefaultVCpus"],
            "memory_mb": found["MemoryInfo"]["SizeInMiB"] * USABLE_PERCENT // 100,
            "gpus": sum(one.get("Count", 0) for one in found.get("GpuInfo", {}).get("Gpus", ())),
        }

    def _fits(self, image: Image, spec: NodeSpec) -> bool:
        flavors = self._catalog.flavors(texts(spec.flavor)[:1]).values()
        return all(boots(one, image) for one in flavors)

    def list_all_images(self) -> list[PreparedImage]:
        return [*super().list_all_images(), *prepared.list_orphaned_snapshots(self._cloud)]

    def check_boot(self, spec: NodeSpec) -> None:
        check_boot_disk(settings(spec, self.config), spec.image_id, self._catalog.image(spec).disk_size)

    def image_base(self, spec: NodeSpec) -> str:
        return self._catalog.image(spec).id

    def os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        return release_of(self._catalog.image(spec).name)

    def _near(self, spec: NodeSpec) -> NodeSpec:
        """Return a node in the zone of its cluster's volumes, whatever other ones its template names."""
        zone = str(spec.extra.get(VOLUME_ZONE) or "")
        named = texts(spec.extra.get("network_ids"))
        subnets = (
            [one.id for one in self._catalog.subnets(named) if one.zone == zone] if zone and named else []
        )
        if zone and named and not subnets:
            raise SubnetError(
                f"The cluster's volumes are in the zone '{zone}', and no subnet in `network_ids` is.",
                hint="Name a subnet of that zone, too, or other volumes.",
            )
        place = {"network_ids": subnets} if subnets else {"availability_zone": zone}
        return replace(spec, extra={**spec.extra, **place}) if zone else spec

    def _batch(self, request: InstanceRequest) -> Batch:
        spec, uuid = self._near(request.spec), request.tags.uuid
        keys = instances.placed(settings(spec, self.config), self._shared.own_name(request.tags))
        flavors = texts(spec.flavor)
        subnets = [one.id for one in self._catalog.subnets(texts(keys.get("network_ids")))]
        cluster = self._prepared.get(uuid)
        timeout = cluster.start_timeout if cluster else _START_TIMEOUT
        base, image = self._find_images(request, self._catalog.image)
        launch = instances.Launch(
            cloud=self._cloud,
            request=request,
            keys=keys,
            image=image,
            base=base.id,
            groups=self._shared.groups_of(spec, uuid, self._catalog.vpc_of([spec], self.config)),
            key=self._shared.key_name(request),
            assigns_addresses=self._cloud.is_aws or (bool(subnets) and not self._cloud.is_openstack),
            tokens=str(keys.get("imdsv2") or ("required" if self._cloud.is_aws else "")),
            deadline=self._cloud.clock.now() + timeout,
        )
        return Batch(
            request=request,
            make=launch.make,
            clock=self._cloud.clock,
            size=instances.BATCH,
            choices=[[Choice(flavor, one) for one in subnets] for flavor in flavors]
            if subnets
            else [[Choice(flavor, zone)] for zone in self._zones(uuid, keys) for flavor in flavors],
            patience=float(keys.get("timeout") or (timeout if instances.is_spot(keys) else 0)),
        )

    def _zones(self, uuid: str, keys: Mapping[str, Json]) -> Sequence[str]:
        """Return the zones to try where no subnet is named, the best first; an empty one: the cloud's choice.

        EC2 would choose one for each call, and traffic between zones is slow and billed. So it is the one
        where the cluster is, else one that offers all of its flavors.
        """
        named, cluster = texts(keys.get("availability_zone")), self._prepared.get(uuid)
        if named or not cluster or not self._cloud.is_aws:
            return named or [""]
        there = Counter(one.place.partition(" ")[0] for one in self._machines.of(uuid))
        flavors = {flavor for node in cluster.nodes for flavor in texts(node.spec.flavor)}
        offers = Counter(zone for zones in self._catalog.zones_of(flavors).values() for zone in zones)
        return sorted(self._catalog.default_zones(), key=lambda one: (-there[one], -offers[one], one)) or [""]

    def _describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        if not ids:
            return instances.to_machines(instances.described(self._cloud, instances.of_cluster(cluster)))
        parts = chunks([one for one in ids if ID_RE.fullmatch(one)], instances.FILTER_VALUES)
        found = (instances.described(self._cloud, {"instance-id": some}) for some in parts)
        return [machine for some in found for machine in instances.to_machines(some)]

    def _destroy(self, ids: Sequence[str]) -> Failures:
        def terminate(some: list[str]) -> None:
            def is_late(error: CloudProviderError) -> bool:
                alive = any(self._machines.was_alive(one) for one in accused(error) if one in some)
                return isinstance(error, InstanceNotFoundError) and alive

            self._cloud.retry(
                lambda: self._change("destroy", some, lambda ec2: ec2.terminate_instances(InstanceIds=some)),
                is_late,
                LATE_SECONDS,
            )

        return in_bulk(terminate, ids, instances.PAGE, accused)

    def _switch(self, ids: Sequence[str], *, on: bool) -> Failures:
        return self._start_again(ids) if on else self._halt(ids)

    def _halt(self, ids: Sequence[str]) -> Failures:
        """Stop machines and keep their disks; spot machines cannot be stopped."""
        kept = [one for one in ids if self._machines.known[one].pausable]
        spot = {
            one: UnsupportedError(f"The machine '{one}' cannot be stopped and kept: it is a spot machine.")
            for one in ids
            if one not in kept
        }

        def stop(some: list[str]) -> None:
            self._change("stop", some, lambda ec2: ec2.stop_instances(InstanceIds=some))

        return spot | in_bulk(stop, kept, instances.PAGE, accused)

    def _start_again(self, ids: Sequence[str]) -> Failures:
        known = self._machines.known
        full: dict[str, CloudProviderError] = {}  # places without room, where others need not be tried

        def start(some: list[str]) -> None:
            places = {known[one].place for one in some}
            if places <= full.keys():
                raise full[places.pop()]
            try:
                self._change("start", some, lambda ec2: ec2.start_instances(InstanceIds=some))
            except (CapacityError, QuotaError) as exc:
                if len(some) == 1:
                    full[places.pop()] = exc
                raise

        def stops(error: CloudProviderError) -> bool:
            there = self._machines.look_up(accused(error)) if type(error) is InstanceError else ()
            throttled = isinstance(error, ThrottledError)  # after a thousand, two a second
            return throttled or any(one.state is InstanceState.STOPPED for one in there)

        return in_bulk(
            lambda some: self._cloud.retry(lambda: start(some), stops, _TRANSITION_SECONDS),
            sorted(ids, key=lambda one: known[one].place),
            instances.BATCH,
            accused,
        )

    def _change(self, verb: str, ids: Sequence[str], work: Any) -> None:
        named = f"'{ids[0]}'" + (f" and {len(ids) - 1} more" if len(ids) > 1 else "")
        self._cloud.call(Action(f"{verb} machine", f"{verb} the machine {named}"), work, InstanceError)

    def _console(self, instance_id: str) -> str:
        """Return what a machine wrote to its console, up to now where its type can tell."""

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
        own, keys = self._shared.own_name(tags_of(cluster)), (node.spec.extra for node in cluster.nodes)
        if any(instances.placed(one, own).get("placement_group") == own for one in keys):
            self._shared.ensure_placement_group(tags_of(cluster))

    def _network_of(self, cluster: ClusterRecord) -> str:
        return self._catalog.vpc_of([node.spec for node in cluster.nodes], self.config)
