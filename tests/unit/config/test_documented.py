"""Sections are validated for all bundled clouds, and left alone for the unsupported ones."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.conf import Creator
from elasticluster.config.legacy_keys import UNSUPPORTED_PROVIDERS
from elasticluster.exceptions import ConfigurationError
from elasticluster.providers.registry import CLOUDS, cloud_keys

TABLES = {name: cloud_keys(name) for name in CLOUDS}

SECTIONS = {
    "ec2_boto": (
        (
            "ec2_url=https://ec2.eu-west-1.amazonaws.com\nec2_region=eu-west-1\nec2_access_key=a\n"
            "ec2_secret_key=b\nvpc=mine\nrequest_floating_ip=yes\nprice=0.08\ntimeout=60\ninstance_profile=p"
        ),
        (
            "network_ids=a,b\navailability_zone=eu-west-1a\nboot_disk_size=20\nboot_disk_type=gp3\nboot_disk_device=/dev/sda1\n"
            "boot_disk_iops=100\nplacement_group=near\nprice=0.1\ntimeout=0"
        ),
    ),
    "google": (
        (
            "gce_project_id=p\ngce_client_id=i\ngce_client_secret=s\nnoauth_local_webserver=yes\n"
            "network=default\nzone=europe-west6-a"
        ),
        (
            "boot_disk_size=10\nboot_disk_type=pd-ssd\naccelerator_count=1\naccelerator_type=t4\n"
            "min_cpu_platform=x\ntags=a,b\nscheduling=preemptible\nallow_project_ssh_keys=no\n"
            "local_ssd_count=1\nlocal_ssd_interface=NVME"
        ),
    ),
    "openstack": (
        (
            "auth_url=https://cloud.example.org:5000/v3\nusername=u\npassword=50%off\ntenant_name=lab\n"
            "user_domain_name=default\nproject_domain_name=default\nregion_name=r\navailability_zone=z\n"
            "nova_api_version=2\nimage_api_version=2\nnetwork_api_version=2.0\nvolume_api_version=3\n"
            "identity_api_version=3\nuse_anti_affinity_groups=yes\nbuild_timeout=30\nrequest_floating_ip=True"
        ),
        (
            "network_ids=n\nrequest_floating_ip=no\nfloating_network_id=f\nboot_disk_size=20\n"
            "boot_disk_type=ssd\navailability_zone=z\nmax_wait=300"
        ),
    ),
}
"""For each provider: all keys of its section, and all of its own keys of nodes."""


def configuration(good: str, provider: str) -> str:
    cloud, node = SECTIONS[provider]
    return good.replace("provider=toy\nregion=north", f"provider={provider}\n{cloud}") + node + "\n"


@pytest.mark.parametrize("provider", SECTIONS)
def test_all_documented_cloud_keys_are_accepted(files: SimpleNamespace, provider: str) -> None:
    configured = files.read(configuration(files.good, provider))
    template = configured.template("slurm")
    assert configured.problems() == []
    assert template.cloud.type == provider
    assert template.cloud_available


@pytest.mark.parametrize("provider", SECTIONS)
def test_unknown_key_for_a_documented_cloud_is_an_error(
    files: SimpleNamespace, provider: str, snapshot: Snapshot
) -> None:
    text = configuration(files.good, provider).replace("[login", "providr=1\n[login", 1) + "flavr=1\n"
    assert [line.partition(" ")[2] for line in files.problems(text)] == [
        snapshot("[cloud/here]", "providr", "provider"),
        snapshot("[cluster/slurm]", "flavr", "flavor"),
    ]


@pytest.mark.parametrize("provider", SECTIONS)
def test_keys_with_environment_fallbacks_are_optional(files: SimpleNamespace, provider: str) -> None:
    text = files.good.replace("provider=toy\nregion=north", f"provider={provider}")
    assert files.read(text).problems() == []


@pytest.mark.parametrize("provider", UNSUPPORTED_PROVIDERS)
def test_unsupported_provider_causes_one_error_whatever_its_keys(
    files: SimpleNamespace, provider: str
) -> None:
    text = files.good + (
        f"[cloud/old]\nprovider={provider}\nendpoint=?\nanything=1\n"
        + files.good[files.good.index("[cluster/slurm]") :].replace("cluster/slurm", "cluster/old")
    ).replace("cloud=here", "cloud=old")
    creator = Creator(lambda: files.read(text + "boot_disk_size=big\n"))
    assert creator.load_template("slurm").cloud.section == "here"
    with pytest.raises(ConfigurationError, match=f"'{provider}', which is not supported"):
        creator.load_template("old")


def test_all_cloud_secret_keys_are_marked_secret() -> None:
    tables = [table for table in TABLES.values() if table]
    keys = [key for cloud, node in tables for key in (*cloud, *node)]
    words = ("secret", "password", "token")
    looks = {key.name for key in keys if any(word in key.name for word in words)}
    assert {key.name for key in keys if key.secret} == looks


def test_key_tables_have_no_duplicates() -> None:
    names = [[key.name for key in keys] for tables in TABLES.values() for keys in tables or ()]
    assert [one for one in names if len(one) != len(set(one))] == []
