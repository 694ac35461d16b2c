"""Start a generated template and the multi-cloud example on OpenStack and run a job."""

import subprocess

import pytest
from tests.clouds.openstack import guests
from tests.clouds.template import configure_three_clouds
from tests.clouds.vendor_config import (
    hide_accounts,
    log_in_to_openstack,
    run_first_cluster,
)

# CI deploys Slurm on EC2, and resizes and stops a cluster on this cloud in `released/test_clouds.py`.
pytestmark = [pytest.mark.e2e, pytest.mark.full]

CLUSTER = "slurm-on-openstack"


@pytest.fixture
def project():
    with guests.containers("ec-test-openstack") as cloud:
        yield cloud.new_project()


@pytest.fixture
def owner(new_user, project):
    """Return a user with a key pair and the multi-cloud template configured for the test cloud."""
    user = new_user("openstack")
    private = user.home / "mine"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(private)], check=True)
    login = {
        "user_key_name": "mine",
        "user_key_private": str(private),
        "user_key_public": f"{private}.pub",
    }
    configure_three_clouds(user, {"cloud/openstack": project.section, "login/openstack": login})
    return user


def test_template_generated_by_init_runs_a_job_and_leaves_no_resources(project, new_user, monkeypatch):
    user = new_user("first")
    hide_accounts(monkeypatch)
    log_in_to_openstack(user.home, project)
    run_first_cluster(user, "openstack", workers=2)
    assert not project.things()


def test_bundled_template_runs_job_and_keeps_user_resources(project, owner):
    user = project.connect()
    user.network.create_security_group(name="of-the-user")
    user.compute.create_keypair(name="of-the-user", public_key=(owner.home / "mine.pub").read_text())
    public = user.network.find_network("public")
    address = user.network.create_ip(floating_network_id=public.id).floating_ip_address
    before = project.things()
    assert before == {
        "key pair": ["of-the-user"],
        "security group": ["of-the-user"],
        "floating IP": [address],
    }

    assert owner.ok("start", CLUSTER).endswith(f"Your cluster `{CLUSTER}` is ready!\n")
    output = owner.ssh("srun --nodes 2 hostname", cluster=CLUSTER)
    assert sorted(output.split()) == ["compute001", "compute002"]
    during = project.things()
    assert len(during["server"]) == 3
    assert len(during["floating IP"]) == 4
    assert len(during["security group"]) == 2

    owner.ok("stop", "--yes", CLUSTER)
    # A key pair that the user named is never deleted.
    assert project.things() == before | {"key pair": ["mine", "of-the-user"]}
