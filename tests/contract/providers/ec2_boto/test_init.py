"""`init aws`."""

import re
from fnmatch import fnmatchcase

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.ec2.server import DEBIAN
from tests.clouds.vendor_config import (
    hide_accounts,
    log_in_to_aws,
)
from tests.support.providers.init_command import init

from elasticluster.cli.app import main
from elasticluster.conf import make_creator

pytestmark = pytest.mark.integration


__all__ = ["init"]


@pytest.fixture(autouse=True)
def endpoint(isolate_aws_config, init, ec2, monkeypatch):
    hide_accounts(monkeypatch)
    monkeypatch.setenv("AWS_ENDPOINT_URL", ec2.url)


def test_init_writes_the_aws_profile_and_region_to_the_template(init, ec2, monkeypatch):
    log_in_to_aws(init.home, ec2, "research")
    assert_mentions(init.fail(2, "aws"), "--profile", "research")
    monkeypatch.setenv("AWS_PROFILE", "research")
    expected = {
        "ec2_profile": "research",
        "ec2_region": ec2.region,
        "image_user": "admin",
        "flavor": "t3.small",
        "pause_when_idle": "auto",
    }
    assert init.ok("aws").items() >= expected.items()
    assert {call for call in ec2.calls() if call and not call.startswith(("Describe", "Get"))} == set()


def test_classroom_gets_a_frontend_with_room_for_the_roster(init, ec2, monkeypatch):
    log_in_to_aws(init.home, ec2)
    monkeypatch.chdir(init.home)
    (init.home / "roster.csv").write_text("".join(f"s{number}@example.org\n" for number in range(30)))
    settings = [
        "global_var_common_guests=roster.csv",
        "volumes=physics:50:/home",
        "open_ports_from=0.0.0.0/0",
    ]
    options = ["--name=physics", "--system=classroom", "--max-workers=10"]
    init.ok("aws", *options, *(f"--set={setting}" for setting in settings))
    monkeypatch.chdir("/")
    template = make_creator(init.home / ".elasticluster/config").configuration.template("physics")
    assert [kind.spec.flavor for kind in template.kinds.values()] == ["m7i-flex.large", "t3.small"]
    assert (template.open_ports.kinds, template.open_ports.sources) == (
        {"frontend": ("443/tcp",)},
        ("0.0.0.0/0",),
    )
    assert not template.warnings


def test_environment_credentials_are_not_written_to_config(init, ec2, monkeypatch):
    assert "aws configure" in init.fail(77, "aws")
    monkeypatch.setenv("AWS_ACCESS_KEY_ID", ec2.access_key)
    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", ec2.secret_key)
    assert "--region" in init.fail(2, "aws")
    settings = init.ok("aws", "--region", ec2.region, "--system=hadoop")
    assert settings["flavor"] == "c7i-flex.large"
    assert not {ec2.access_key, ec2.secret_key} & {*settings.values()}


def test_init_requires_the_subnet_option_if_the_account_has_no_default_subnets(init, ec2, subnets):
    log_in_to_aws(init.home, ec2)
    api = ec2.client()
    for subnet in subnets.values():
        api.delete_subnet(SubnetId=subnet)
    assert "create-default-vpc" in init.fail(69, "aws")
    vpc = api.create_vpc(CidrBlock="10.1.0.0/16")["Vpc"]["VpcId"]
    created = api.create_subnet(VpcId=vpc, CidrBlock="10.1.1.0/24", AvailabilityZone="us-east-1a")
    subnet = created["Subnet"]["SubnetId"]
    assert_mentions(init.fail(2, "aws"), "--subnet", subnet)
    assert init.ok("aws", "--subnet", subnet)["network_ids"] == subnet


def test_error_for_an_unknown_zone_names_the_setting_and_lists_valid_zones(init, ec2):
    log_in_to_aws(init.home, ec2)
    assert_mentions(init.fail(69, "aws", "--zone=nope"), "'nope'", "availability_zone", f"{ec2.region}a")


def test_elastic_template_has_a_minimum_of_zero_workers(init, ec2):
    log_in_to_aws(init.home, ec2)
    settings = init.ok("aws", "--system=elastic")
    assert (settings["compute_nodes"], settings["compute_nodes_max"]) == ("0", "1")


@pytest.mark.parametrize(("vcpus", "allowed"), [(5, 1), (3, 0), (41, 19), (42, None)])
def test_init_and_start_report_how_many_workers_the_quota_allows(init, ec2, capsys, vcpus, allowed):
    log_in_to_aws(init.home, ec2)
    ec2.set(vcpu_limit=vcpus)
    init.ok("aws", "--name=lab", "--max-workers=20")
    assert main(["start", "--dry-run", "lab"]) == 0
    for output in (init.notes, capsys.readouterr().err):
        found = re.findall(
            r"allows only (\d+) of the 20 'compute' nodes.*L-1216C47A", " ".join(output.split())
        )
        assert found == ([] if allowed is None else [str(allowed)])


def test_workers_allowed_by_the_quota_include_its_own_and_exclude_other_instances(init, ec2, new):
    log_in_to_aws(init.home, ec2)
    ec2.set(vcpu_limit=16)
    ec2.client().stop_instances(InstanceIds=new(count=3).ids()[:1])
    init.ok("aws", "--max-workers=20", "--set=compute_nodes=2")
    assert "allows only 5 of the 20" in init.notes


def test_init_chooses_an_image_with_the_driver_for_the_fast_network(init, ec2):
    log_in_to_aws(init.home, ec2)
    settings = init.ok("aws", "--flavor=c5n.18xlarge", "--set=fast_network=yes", "--set=close_together=yes")
    assert (settings["image_id"].partition("/")[0], settings["image_user"]) == ("ubuntu", "ubuntu")


def test_status_and_stop_report_expired_credentials(init, ec2, monkeypatch, capsys):
    log_in_to_aws(init.home, ec2)
    init.ok("aws", "--name=lab")
    cluster = make_creator(init.home / ".elasticluster/config").create_cluster("lab")
    cluster.repository.save_or_update(cluster)
    monkeypatch.setenv("AWS_ACCESS_KEY_ID", ec2.access_key)
    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", ec2.secret_key)
    monkeypatch.setenv("AWS_CREDENTIAL_EXPIRATION", "2020-01-01T00:00:00Z")
    assert main(["status", "lab"]) == 77
    assert "compute001" in capsys.readouterr().out
    assert main(["stop", "--yes", "lab"]) == 77
    assert "aws sso login" in capsys.readouterr().err


def test_older_debian_image_is_chosen_if_the_software_requires_it(init, ec2):
    log_in_to_aws(init.home, ec2)
    arm = "--flavor=t4g.small"  # for which the test cloud has only Debian 13
    assert_mentions(init.fail(2, "aws", "--system=ganglia", arm), "--image", "ganglia")
    ec2.client().copy_image(
        SourceImageId=DEBIAN, SourceRegion=ec2.region, Name="debian-12-amd64-20260810-2201"
    )
    assert init.ok("aws", "--system=ganglia")["image_id"] == "debian-12-amd64-*"


@pytest.mark.parametrize("system", ["slurm", "hadoop"])
def test_default_flavor_can_be_launched_on_the_aws_free_plan(init, ec2, new, system):
    log_in_to_aws(init.home, ec2)
    ec2.set(free_plan=True)
    assert new().with_spec(flavor=init.ok("aws", "--system", system)["flavor"]).ids()


def test_error_for_a_flavor_outside_the_aws_free_plan_explains_how_to_list_free_flavors(ec2, new):
    ec2.set(free_plan=True)
    failures = new().with_spec(flavor="t3.medium").create().failures
    assert_mentions(str(failures["compute001"]), "Free Tier", "free-tier-eligible")


def test_max_workers_option_enables_autoscaler_on_a_large_enough_frontend(init, ec2):
    log_in_to_aws(init.home, ec2)
    settings = init.ok("aws", "--max-workers=3", "--flavor=t3.nano", "--system=htcondor", "--name=grid")
    assert settings["bake_workers"] == "yes"
    expected = {"compute_nodes": "0", "compute_nodes_max": "3", "autoscaler": "managed"}
    assert settings.items() >= expected.items()
    kinds = make_creator(init.home / ".elasticluster/config").load_template("grid").kinds
    assert (kinds["frontend"].spec.flavor, kinds["compute"].spec.flavor) == ("t3.small", "t3.nano")
    assert "--max-workers" in init.fail(2, "aws", "--max-workers=0")
    assert "autoscaler" not in init.fail(78, "aws", "--max-workers=3", "--set=global_var_common_guests=typo")


def publish(ec2, name, architecture="x86_64"):
    ec2.client().register_image(Name=name, Architecture=architecture, RootDeviceName="/dev/sda1")


@pytest.mark.parametrize(
    ("release", "name", "user"),
    [
        ("debian-12", "debian-12-amd64-20260810-2201", "admin"),
        ("ubuntu-22.04", "ubuntu/images/hvm-ssd/ubuntu-jammy-22.04-amd64-server-20261017", "ubuntu"),
        ("ubuntu-24.04", "ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-amd64-server-20261017", "ubuntu"),
        ("rocky-9", "Rocky-9-EC2-Base-9.6-20250531.0.x86_64", "rocky"),
        ("almalinux-9", "AlmaLinux OS 9.6.20250522 x86_64", "ec2-user"),
    ],
)
def test_release_selects_the_vendors_image_and_login_user(init, ec2, release, name, user):
    log_in_to_aws(init.home, ec2)
    publish(ec2, name)
    settings = init.ok("aws", f"--image={release}")
    assert (fnmatchcase(name, settings["image_id"]), settings["image_user"]) == (True, user)


def test_release_selects_the_architecture_of_the_flavor(init, ec2):
    log_in_to_aws(init.home, ec2)
    assert init.ok("aws", "--image=debian-13", "--flavor=t4g.small")["image_id"] == "debian-13-arm64-*"
    error = init.fail(69, "aws", "--name=other", "--image=rocky-10", "--flavor=t4g.small")
    assert_mentions(error, "rocky-10", "t4g.small")


def test_own_image_takes_precedence_over_the_release_of_that_name(init, ec2):
    log_in_to_aws(init.home, ec2)
    publish(ec2, "debian-13")
    assert init.ok("aws", "--image=debian-13")["image_id"] == "debian-13"
