"""Record the volumes and images that a release creates, and recreate them without our providers."""

from __future__ import annotations

import contextlib
import io
import json
import sys
import tarfile
import tempfile
from collections.abc import Iterator
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

import docker
from tests.support.paths import RELEASED
from tests.support.providers.clouds_under_test import CLOUDS, Ec2, Google, OpenStack
from tests.support.providers.orders import Orders
from tests.support.released.on_clouds import tagged, texts

from elasticluster.model import ImageRequest, VolumeSpec
from elasticluster.naming import name_builder

OWNER = "user@laptop/0123abcd"
VOLUME = VolumeSpec.parse("released:1:/data")
Sample = dict[str, Any]


def select(source: Any, *names: str) -> Sample:
    return {name: source[name] for name in names}


def read_ec2(cloud: Ec2, volume_id: str, image_id: str) -> tuple[Sample, Sample]:
    api = cloud.server.client()
    (volume,) = api.describe_volumes(VolumeIds=[volume_id])["Volumes"]
    (image,) = api.describe_images(ImageIds=[image_id])["Images"]
    return (
        select(volume, "AvailabilityZone", "Size", "VolumeType") | texts(volume),
        select(image, "Name") | texts(image),
    )


@contextlib.contextmanager
def create_ec2(cloud: Ec2, volume: Sample, image: Sample) -> Iterator[None]:
    api = cloud.server.client()
    api.create_volume(**tagged("volume", volume))
    with cloud.stranger() as instance:
        arguments = tagged("image", image)
        arguments["TagSpecifications"] += tagged("snapshot", image)["TagSpecifications"]
        api.create_image(InstanceId=instance, **arguments)
    yield


def read_google(cloud: Google, volume_id: str, image_id: str) -> tuple[Sample, Sample]:
    volume = cloud.server.disks[volume_id.rpartition("/")[2]] | {"users": []}
    text = json.dumps([volume, cloud.server.images[image_id]])
    return tuple(json.loads(text.replace(cloud.server.url, "$URL")))


@contextlib.contextmanager
def create_google(cloud: Google, volume: Sample, image: Sample) -> Iterator[None]:
    for collection, sample in ((cloud.server.disks, volume), (cloud.server.images, image)):
        collection[sample["name"]] = json.loads(json.dumps(sample).replace("$URL", cloud.server.url))
    yield


def read_openstack(cloud: OpenStack, volume_id: str, image_id: str) -> tuple[Sample, Sample]:
    api = cloud.project.connect()
    image = api.image.get_image(image_id)
    return (
        select(api.block_storage.get_volume(volume_id), "name", "size", "metadata"),
        {"name": image.name}
        | {k: v for k, v in image.properties.items() if not k.startswith(("os_", "stores"))},
    )


@contextlib.contextmanager
def create_openstack(cloud: OpenStack, volume: Sample, image: Sample) -> Iterator[None]:
    api = cloud.project.connect()
    api.block_storage.wait_for_status(api.block_storage.create_volume(**volume), "available", interval=0.2)
    if source := image.get("elasticluster.source"):  # Nova sets this field, which is not a property
        image = image | {"instance_uuid": source}
    created = api.image.post("/images", json=image | {"disk_format": "raw", "container_format": "bare"})
    created.raise_for_status()
    headers = {"Content-Type": "application/octet-stream"}
    api.image.put(
        f"/images/{created.json()['id']}/file", data=bytes(1024), headers=headers
    ).raise_for_status()
    yield


def read_docker(_cloud: object, volume_id: str, image_id: str) -> tuple[Sample, Sample]:
    with contextlib.closing(docker.from_env()) as client:
        return (
            {"name": volume_id, "labels": client.volumes.get(volume_id).attrs["Labels"]},
            {"name": image_id, "labels": client.images.get(image_id).labels},
        )


@contextlib.contextmanager
def create_docker(_cloud: object, volume: Sample, image: Sample) -> Iterator[None]:
    empty = io.BytesIO()
    tarfile.open(fileobj=empty, mode="w").close()
    labels = [f"LABEL {name}={json.dumps(value)}" for name, value in image["labels"].items()]
    with contextlib.closing(docker.from_env()) as client:
        try:
            client.volumes.create(**volume)
            client.api.import_image_from_data(empty.getvalue(), *image["name"].split(":"), changes=labels)
            yield
        finally:  # unlike the test clouds, the engine outlives the test
            with contextlib.suppress(docker.errors.NotFound):
                client.api.remove_volume(volume["name"])
            with contextlib.suppress(docker.errors.NotFound):
                client.api.remove_image(image["name"])


READ = {"docker": read_docker, "ec2": read_ec2, "google": read_google, "openstack": read_openstack}
CREATE = {"docker": create_docker, "ec2": create_ec2, "google": create_google, "openstack": create_openstack}


def record(name: str) -> Sample:
    """Create a volume and a worker image; return them as the cloud stores and the provider lists them."""
    with CLOUDS[name]() as cloud, tempfile.TemporaryDirectory() as keys, contextlib.ExitStack() as cleanup:
        provider, orders = cloud.provider(), Orders(cloud, Path(keys))
        afterwards = cleanup.enter_context(contextlib.ExitStack())
        cleanup.callback(orders.undo, provider)
        order = orders.new("released", names=("worker001",))
        order = replace(order, cluster=replace(order.cluster, owner=OWNER, volumes=(VOLUME,)))
        (instance,) = order.bring_up(provider)
        volume = provider.ensure_volume(VOLUME, OWNER, instance.id)
        if name == "docker":
            afterwards.callback(provider.remove_volume, replace(volume, instance=""))
        provider.mark_volume(volume, "formatted")
        tags = replace(order.request.tags, owner=OWNER, node=name_builder(1), batch="")
        order.wait_for_host_keys(provider, [instance.id])
        assert not provider.capture_instances([ImageRequest(instance_id=instance.id, key="0123", tags=tags)])
        (volume,) = [found for found in provider.list_volumes() if found.id == volume.id]
        (image,) = [found for found in provider.list_images() if found.tags.uuid == order.uuid]
        return {
            "stored": READ[name](cloud, volume.id, image.id),
            "volume": select(asdict(volume), "name", "owner", "uuid", "state", "size"),
            "image": select(asdict(image), "key", "tags"),
        }


if __name__ == "__main__":
    target = RELEASED / sys.argv[1] / "resources"
    target.mkdir(exist_ok=True)
    for provider_name in sys.argv[2:] or READ:
        (target / f"{provider_name}.json").write_text(json.dumps(record(provider_name), indent=1) + "\n")
