"""Start a generated template and the multi-cloud example on EC2 and run a job."""

import subprocess

import pytest
from tests.clouds.ec2.listing import everything
from tests.clouds.ec2.server import DEBIAN
from tests.clouds.fixtures import ec2_with_machines
from tests.clouds.template import account, configure_three_clouds
from tests.clouds.vendor_config import (
    hide_accounts,
    log_in_to_aws,
    run_first_cluster,
)

pytestmark = [pytest.mark.e2e, pytest.mark.integration]

CLUSTER = "slurm-on-ec2"


@pytest.fixture
def ec2():
    with ec2_with_machines("ec-test-ec2") as server:
        yield server


@pytest.fixture
def owner(new_user, ec2):
    """Return a user with a key pair and the multi-cloud template configured for the test cloud."""
    user = new_user("ec2")
    private = user.home / "mine"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(private)], check=True)
    login = {
        "user_key_name": "mine",
        "user_key_private": str(private),
        "user_key_public": f"{private}.pub",
    }
    values = {
        "cloud/ec2": account(ec2),
        "login/ec2": login,
        f"cluster/{CLUSTER}": {"image_id": DEBIAN, "flavor": "t3.small"},
    }
    configure_three_clouds(user, values)
    return user


def test_template_generated_by_init_runs_a_job_and_leaves_no_resources(ec2, new_user, monkeypatch):
    user = new_user("first")
    hide_accounts(monkeypatch)
    log_in_to_aws(user.home, ec2)
    run_first_cluster(user, "aws", workers=1)
    assert not everything(ec2)


@pytest.mark.full
def test_bundled_template_runs_job_and_keeps_user_resources(ec2, owner):
    client = ec2.client()
    group = client.create_security_group(GroupName="of-the-user", Description="d")["GroupId"]
    client.import_key_pair(KeyName="of-the-user", PublicKeyMaterial=(owner.home / "mine.pub").read_bytes())
    address = client.allocate_address(Domain="vpc")["PublicIp"]
    before = everything(ec2)
    assert before == {"groups": ["of-the-user"], "keys": ["of-the-user"], "addresses": [address]}

    assert owner.ok("start", CLUSTER).endswith(f"Your cluster `{CLUSTER}` is ready!\n")
    output = owner.ssh("srun --nodes 2 hostname", cluster=CLUSTER)
    assert sorted(output.split()) == ["compute001", "compute002"]
    during = everything(ec2)
    assert len(during["instances"]) == 3
    assert len(during["groups"]) == 2

    owner.ok("stop", "--yes", CLUSTER)
    # A key pair that the user named is never deleted.
    assert everything(ec2) == before | {"keys": ["mine", "of-the-user"]}
    client.delete_security_group(GroupId=group)
    client.close()
