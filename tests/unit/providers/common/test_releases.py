"""Inferring the operating system from an image name."""

import pytest

from elasticluster.providers.common.releases import infer_os_release


@pytest.mark.parametrize(
    ("name", "system"),
    [
        ("debian-12-amd64-20250316-2053", "debian 12"),
        ("Debian 13 (trixie)", "debian 13"),
        ("ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-amd64-server-20250305", "ubuntu 24.04"),
        ("Ubuntu 22.04 LTS", "ubuntu 22.04"),
        ("Rocky-9-EC2-Base-9.5-20241118.0.x86_64", "rocky 9.5"),
        ("AlmaLinux OS 9.5.20241120 x86_64", "almalinux 9.5"),
        ("CentOS Stream 9 x86_64 20250401", "centos 9"),
        ("RHEL-8.10.0_HVM-20240521-x86_64-1-Hourly2-GP3", "rhel 8.10"),
        ("RHEL-10.1_HVM-20251111-x86_64-0-Hourly2-GP3", "rhel 10.1"),
        ("hpc-rocky-linux-8-v20250311", "rocky 8"),
        ("CC-Ubuntu22.04", "ubuntu 22.04"),
        ("Deep Learning Base GPU AMI (Ubuntu 22.04) 20250311", "ubuntu 22.04"),
        ("ubuntu-minimal/images/hvm-ssd-gp3/ubuntu-noble-24.04-amd64-minimal-20250304", "ubuntu 24.04"),
        ("ubuntu-2404-noble-amd64-v20250313", "ubuntu 24.04"),
        ("ubuntu-minimal-2210-kinetic-amd64-v20230126", "ubuntu 22.10"),
        ("debian-12-bookworm-v20250311", "debian 12"),
        ("rocky-linux-9-optimized-gcp-v20250311", "rocky 9"),
        ("almalinux-9-v20250311", "almalinux 9"),
        ("centos-stream-9-v20250311", "centos 9"),
        ("rhel-9-v20250311", "rhel 9"),
        ("al2023-ami-2023.6.20250303.0-kernel-6.1-x86_64", "amzn 2023"),
    ],
)
def test_distribution_is_inferred_from_the_image_name(name, system):
    assert infer_os_release(name)["PRETTY_NAME"] == system


@pytest.mark.parametrize(
    "name", ["", "our golden image 2", "my-debian-2", "ubuntu-2024-backup", "debian", "slurm on debian-12"]
)
def test_unrecognized_image_name_yields_no_release(name):
    assert infer_os_release(name) == {}


def test_image_metadata_takes_precedence_over_the_name():
    assert infer_os_release("debian-12", "rocky", "9.4", "arm64") == {
        "ARCHITECTURE": "arm64",
        "ID": "rocky",
        "ID_LIKE": "rhel",
        "VERSION_ID": "9.4",
        "PRETTY_NAME": "rocky 9.4",
    }


def test_name_is_used_if_the_metadata_is_not_recognized():
    assert infer_os_release("Debian 12", "debian", "bookworm")["VERSION_ID"] == "12"
    assert infer_os_release("Debian 12", "debian", "13")["VERSION_ID"] == "13"
