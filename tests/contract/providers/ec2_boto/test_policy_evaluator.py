"""The manual's policy and the autoscaler's, as an independent evaluator judges them."""

import pytest
from botocore.exceptions import ClientError
from tests.clouds.ec2.cloud import ACCOUNT
from tests.clouds.ec2.second_opinion import decide, find_disagreements, read_checks, vary
from tests.clouds.ec2.server import Ec2Server
from tests.support.providers.ec2_clusters import public_key
from tests.support.providers.ec2_managed import Managed, create_profile, follow_hint, read_documented_policy

from elasticluster.exceptions import CredentialsError, UnsupportedError
from elasticluster.model import ImageRequest

pytestmark = [pytest.mark.full, pytest.mark.requires("npm", "registry")]

FAST = {"flavor": "c5n.18xlarge", "fast_network": True, "image_id": "ubuntu/images/*-amd64-server-*"}
RESERVATION = {"instanceType": "c5n.18xlarge", "availabilityZone": "us-east-1b"}
KEY = f"arn:aws:kms:us-east-1:{ACCOUNT}:key/1234abcd-12ab-34cd-56ef-1234567890ab"


@pytest.fixture
def ec2():
    """Run a separate server, because the shared one is in a network namespace without the registry."""
    with Ec2Server() as server:
        yield server


def use_own_roles(managed):
    """Go through the life of clusters whose roles we create, and attempt what the roles must not do."""
    first = managed(workers={**FAST, "close_together": True}).start()
    second = managed(workers={**FAST, "reservation": "cr-0123"}).start()
    first.work()
    second.work()
    (foreign,) = second.launch(second.provider)
    provider = first.on_frontend()
    assert len(provider.stop_instances([first.frontend.instance_id])) == 1
    assert len(provider.stop_instances([foreign])) == 1
    with pytest.raises(ClientError, match="UnauthorizedOperation"):
        provider._cloud.api.create_tags(Resources=[foreign], Tags=[{"Key": "a", "Value": "b"}])
    first.edit_workers(flavor="p4d.24xlarge")
    with pytest.raises(CredentialsError):
        first.launch(provider)
    first.stop()
    second.stop()


def use_administrators_role(ec2, managed):
    """Launch Spot workers with a profile, an encrypted disk and a baked image."""
    create_profile(ec2, "workers")
    workers = {"spot": True, "boot_disk_encrypted": True, "boot_disk_kms_key": KEY}
    cluster = managed(config={"instance_profile": "workers"}, workers=workers)
    with pytest.raises(UnsupportedError) as conflict:
        cluster.start()
    cluster.use_identity(follow_hint(ec2, conflict.value.hint)).start()
    capture = ImageRequest(instance_id=cluster.frontend.instance_id, key="key", tags=cluster.tags)
    assert not cluster.provider.capture_instances([capture])
    (baked,) = cluster.provider.list_images()
    cluster.launch(cluster.on_frontend(), image=baked.id)
    cluster.work()


def test_independent_evaluator_agrees_with_every_authorization_check(ec2, tmp_path, monkeypatch):
    monkeypatch.setenv("AWS_ENDPOINT_URL", ec2.url)
    key, log = public_key(tmp_path), tmp_path / "checks"

    def managed(**options):
        return Managed(ec2, key, monkeypatch, **options)

    ec2.set(authorization_log=str(log), reservations={"cr-0123": RESERVATION}, vcpu_limit=1000)
    ec2.set(user_policy=read_documented_policy())
    use_own_roles(managed)
    ec2.set(user_policy=read_documented_policy(without="AutoscalerRoles"))
    with pytest.raises(CredentialsError):
        managed().start()
    ec2.set(user_policy=None)
    use_administrators_role(ec2, managed)

    checks = [*vary(read_checks(log))]
    assert find_disagreements(checks, tmp_path / "evaluator") == []
    actions = {allowed: {c["access"]["action"] for c in checks if decide(c) == allowed} for allowed in (1, 0)}
    assert {"ec2:RunInstances", "ec2:CreateTags", "iam:PassRole", "kms:Decrypt"} <= actions[1] <= actions[0]
