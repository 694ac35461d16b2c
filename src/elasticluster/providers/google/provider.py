"""Nodes as instances of Google Compute Engine."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from elasticluster.engine.create import tags_of
from elasticluster.engine.events import Listener
from elasticluster.engine.pool import run_all
from elasticluster.exceptions import CloudProviderError, InstanceError
from elasticluster.model import ClusterRecord, Instance, InstanceRequest, KeyPair, NodeSpec, Resource
from elasticluster.providers.base import attempt_all, errors_of
from elasticluster.providers.common.access import ssh_sources
from elasticluster.providers.common.addresses import WORKERS
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import unless
from elasticluster.providers.common.exposure import (
    warn_ignored_groups,
)
from elasticluster.providers.common.keys import settings, texts
from elasticluster.providers.common.lookup import check_boot_disk
from elasticluster.providers.common.machines import Failures, Machine
from elasticluster.providers.common.provider import USABLE_PERCENT, BatchCloudProvider
from elasticluster.providers.common.public_keys import host_keys
from elasticluster.providers.common.releases import release_of
from elasticluster.providers.google import prepared
from elasticluster.providers.google.catalog import Catalog
from elasticluster.providers.google.client import Cloud, Thing, path_of
from elasticluster.providers.google.errors import is_missing
from elasticluster.providers.google.instances import InstanceBatch, list_instances, to_machine
from elasticluster.providers.google.preflight import Preflight
from elasticluster.providers.google.shared import GoogleShared
from elasticluster.providers.google.volumes import GoogleVolumes

_DELETE_SECONDS = 600  # that Google may take for many machines


class GoogleCloudProvider(BatchCloudProvider):
    """Google Compute Engine.

    Machines of a kind are made by one call for up to 1000 of them. They carry the cluster's UUID as a label,
    and all our tags in their metadata. A cluster has firewall rules of its own; keys are in the metadata.

    Args:
        gce_client_id: OAuth client whose login the older tool has stored; empty: as Google's programs log in.
        gce_client_secret: its secret.
        gce_project_id: id of the project; empty: that of the credentials.
        zone: zones of the machines, the best first.
        network: their network.
        email: service account of the machines; ``default``: none.
        storage_path: folder with the login of the older tool.
        **config: further keys of the cloud section.
    """

    captures_instances = True
    _images = prepared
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
        self._catalog = Catalog(cloud, section)
        self._things = GoogleShared(cloud)
        self._volumes = GoogleVolumes(cloud, self._machines, self._catalog)

    def account(self) -> str:
        return self._cloud.project

    def preflight(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest], tell: Listener) -> None:
        self._catalog = Catalog(self._cloud, self.config)  # an image may have been replaced since
        warn_ignored_groups(requests, tell, "on Google Cloud, use `tags` to apply your own firewall rules.")
        same = [
            replace(one, spec=self._same_image(one.spec, cluster.uuid, self._catalog.image))
            for one in requests
            if one.names
        ]
        if same:
            Preflight(self._cloud, self._catalog, self.config).check(same)

    def check_boot(self, spec: NodeSpec) -> None:
        required = int(self._catalog.image(spec).get("diskSizeGb") or 0)
        check_boot_disk(settings(spec, self.config), spec.image_id, required)

    def image_base(self, spec: NodeSpec) -> str:
        return path_of(self._catalog.image(spec))

    def os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        return release_of(str(self._catalog.image(spec)["name"]))

    def list_instances(self, cluster: str | None = None, filter: str | None = None) -> list[Instance]:  # noqa: A002 - documented
        """Return the machines that carry our tags, or all that pass a filter of the API."""
        if filter is None:
            return super().list_instances(cluster)
        found = self._cloud.listed("list machines", "aggregated/instances", filter=filter)
        return [*map(to_machine, found)]

    def start_instance(self, *args: Any, **kwargs: Any) -> str:
        """Start one instance; `node_name` was once called `instance_name`."""
        if "instance_name" in kwargs:
            kwargs["node_name"] = kwargs.pop("instance_name")
        return super().start_instance(*args, **kwargs)

    def list_resources(self, cluster: str | None = None) -> list[Resource]:
        return self._things.resources(cluster)

    def release(self, cluster: str) -> None:
        self._things.release(cluster)
        super().release(cluster)

    def host_keys(self, ids: Sequence[str]) -> Mapping[str, tuple[str, ...]]:
        """Return the host keys that machines have told Google ("Guest attributes"): a call for each."""

        def look(one: str) -> tuple[str, ...]:
            doing, path = (
                Action("read host keys", f"read the host keys of '{one}'"),
                f"{self._path(one)}/getGuestAttributes",
            )
            found = self._cloud.find(doing, path, queryPath="hostkeys/") or {}
            items = found.get("queryValue", {}).get("items", ())
            return host_keys("\n".join(f"{item['key']} {item['value']}" for item in items))

        found = attempt_all(look, ids, WORKERS)
        return {one: keys for one, keys in found.items() if isinstance(keys, tuple) and keys}

    def _size(self, flavor: str) -> Mapping[str, int]:
        found = self._catalog.flavor(flavor, self._cloud.zones[0])
        return {
            "cpus": found["guestCpus"],
            "memory_mb": found["memoryMb"] * USABLE_PERCENT // 100,
            "gpus": sum(one["guestAcceleratorCount"] for one in found.get("accelerators", ())),
        }

    def _batch(self, request: InstanceRequest) -> InstanceBatch:
        base, image = self._find_images(request, self._catalog.image)
        return InstanceBatch(
            self._cloud,
            request,
            settings(request.spec, self.config),
            network=self._catalog.network(),
            image=path_of(image),
            base=path_of(base),
        )

    def _describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        """Return machines; one without our label is asked for by its name."""
        if not ids:
            return [*map(to_machine, list_instances(self._cloud, cluster))]
        listed = {str(one["name"]): [one] for one in list_instances(self._cloud)} if len(ids) > 1 else {}
        found = run_all(lambda one: listed.get(one) or list_instances(self._cloud, name=one), ids, WORKERS)
        return [to_machine(one) for some in found for one in some]

    def _destroy(self, ids: Sequence[str]) -> Failures:
        """Delete machines; return when they are gone: until then their names and addresses are taken."""

        def delete(one: str) -> None:
            with unless(is_missing):
                doing, path = Action("delete machine", f"delete the machine '{one}'"), self._path(one)
                self._cloud.change(doing, "DELETE", path, None, InstanceError)

        errors = errors_of(attempt_all(delete, ids, WORKERS))
        left = {one for one in ids if one not in errors}

        def gone() -> bool:
            left.intersection_update({str(one["name"]) for one in list_instances(self._cloud)})
            return not left

        self._cloud.wait_until(gone, _DELETE_SECONDS)
        late = {one: InstanceError(f"Google is still deleting the machine '{one}'.") for one in left}
        return {**errors, **late}

    def _switch(self, ids: Sequence[str], *, on: bool) -> Failures:
        """Start or stop machines; all are asked to before the first is waited for: each takes a minute."""
        verb, more = ("start", {}) if on else ("stop", {"discardLocalSsd": "false"})

        def describe(name: str) -> Action:
            return Action(f"{verb} machine", f"{verb} the machine '{name}'")

        def begin(one: str) -> Thing:
            path = f"{self._path(one)}/{verb}"
            return self._cloud.change(describe(one), "POST", path, None, InstanceError, **more)

        def end(one: str) -> None:
            self._cloud.finish(describe(one), begun[one], InstanceError)

        asked = attempt_all(begin, ids, WORKERS)
        begun = {one: answer for one, answer in asked.items() if not isinstance(answer, CloudProviderError)}
        return errors_of(asked) | errors_of(attempt_all(end, [*begun], WORKERS))

    def _console(self, instance_id: str) -> str:
        found = self._cloud.find(
            Action("read console", f"read the console of '{instance_id}'"),
            f"{self._path(instance_id)}/serialPort",
        )
        return str((found or {}).get("contents", ""))

    def _path(self, instance_id: str) -> str:
        known = self._machines.known.get(instance_id)
        zone = known.place.partition(" ")[0] if known else self._cloud.zones[0]
        return f"zones/{zone}/instances/{instance_id}"

    def _share(self, cluster: ClusterRecord, key: KeyPair) -> None:
        ssh_from = texts(self.config.get("ssh_from"))
        sources = ssh_sources(ssh_from, self._cloud.url)
        self._things.ensure_rules(
            tags_of(cluster), self._catalog.network(), sources, configured=bool(ssh_from)
        )
