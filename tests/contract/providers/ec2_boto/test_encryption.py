"""Disks are encrypted by default on AWS, but not on compatible clouds, which may be unable to."""

import pytest

from elasticluster.model import VolumeSpec

pytestmark = pytest.mark.integration

VOLUME = VolumeSpec.parse("results:10:/data")
AWS, COMPATIBLE = {"ec2_url": ""}, {}


@pytest.fixture(autouse=True)
def endpoint(ec2, monkeypatch):
    monkeypatch.setenv("AWS_ENDPOINT_URL", ec2.url)


def add_volume(cluster, instance):
    cluster.provider.check_volumes({VOLUME: None}, cluster.record.nodes[0])
    return cluster.provider.ensure_volume(VOLUME, "owner", instance)


def list_encryption(ec2, instance):
    filters = [{"Name": "attachment.instance-id", "Values": [instance]}]
    return [disk["Encrypted"] for disk in ec2.client().describe_volumes(Filters=filters)["Volumes"]]


@pytest.mark.parametrize(
    ("cloud", "keys", "is_encrypted"),
    [
        (AWS, {}, True),
        (AWS, {"boot_disk_encrypted": False}, False),
        (COMPATIBLE, {}, False),
        (COMPATIBLE, {"boot_disk_encrypted": True}, True),
    ],
)
def test_boot_disk_and_volume_are_encrypted_on_aws_or_on_request(new, ec2, cloud, keys, is_encrypted):
    cluster = new(count=1, config=cloud).with_spec(**keys)
    (instance,) = cluster.ids()
    add_volume(cluster, instance)
    assert list_encryption(ec2, instance) == [is_encrypted] * 2


def test_new_volume_of_a_node_from_an_earlier_release_is_encrypted(new, ec2):
    (instance,) = new(count=1, config=AWS).with_spec(boot_disk_encrypted=False).ids()
    assert add_volume(new(count=1, config=AWS), instance).encrypted
