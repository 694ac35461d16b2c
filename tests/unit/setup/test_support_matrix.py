"""Every accepted system, OS release and architecture has packages, Python and Java, as the manual says."""

from functools import cache
from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template

from elasticluster.setup.releases import find_image_problems
from elasticluster.setup.settings import Settings
from elasticluster.setup.systems import ROLES, catalog

# What each release ships: its Python, its Java versions (the default first), and systems that it lacks.
DISTRIBUTIONS = {
    "debian 13": (13, [21, 25], {"ganglia"}),
    "debian 12": (11, [17], {"htcondor"}),
    "ubuntu 22.04": (10, [11, 17, 21], {"gridengine", "htcondor"}),
    "ubuntu 24.04": (12, [21, 17], {"gridengine"}),
    "ubuntu 26.04": (14, [25, 21, 17], {"ganglia", "gridengine"}),
    "rhel 9": (9, [17, 21], {"glusterfs", "gridengine", "htcondor"}),
    "rhel 10.3": (12, [21], {"ganglia", "glusterfs", "gridengine", "htcondor"}),
}
SYSTEMS = {system.name: tuple(system.groups) for system in catalog().systems}


def is_accepted(groups, release, architecture="x86_64"):
    name, version = release.split()
    image = {"ID": name, "VERSION_ID": version, "ARCHITECTURE": architecture}
    return not find_image_problems(Settings(groups={"node": groups}), "node", image)


@cache
def load_variables(role):
    paths = (ROLES / role).glob("[dv]*/main.yml")
    files = [DataLoader().load_from_file(str(path), trusted_as_template=True) for path in paths]
    return {name: value for file in files for name, value in file.items()}


def evaluate(role, expression, release, processor="x86_64"):
    family = "redhat" if release.startswith("rhel") else "debian"
    name = f"redhat-{release[5:].partition('.')[0]}" if family == "redhat" else release.replace(" ", "-")
    facts = {"common_system": {"family": family, "name": name, "processor": processor}}
    variables = load_variables(role) | facts | {"hostvars": {"master": facts}, "hadoop_namenode": "master"}
    return Templar(variables=variables).evaluate_expression(trust_as_template(expression))


@pytest.mark.parametrize("release", DISTRIBUTIONS)
def test_software_missing_from_a_distribution_is_accepted_only_with_an_extra_repository(release):
    for system in DISTRIBUTIONS[release][2]:
        has_repository = evaluate(
            system, f"common_system.name in {system}_repositories | default([])", release
        )
        assert is_accepted(SYSTEMS[system], release) == has_repository, system


@pytest.mark.parametrize("release", DISTRIBUTIONS)
def test_every_distribution_gets_supported_python_and_java_versions(release):
    python, javas, _ = DISTRIBUTIONS[release]
    for role, minimum in (("spark", 11), ("ipython", 10)):
        assert int(evaluate(role, f"{role}_python", release).partition(".")[2] or python) >= minimum
    java = evaluate("common", "common_software.java", release).split("-")[1]
    assert (int(java) if java.isdigit() else javas[0]) in {17, 21}.intersection(javas)


def test_future_os_releases_use_a_pinned_java_version():
    assert evaluate("common", "common_software.java", "debian 14") == "openjdk-21-jre-headless"


def test_hadoop_uses_the_arm_archive_on_arm():
    assert evaluate("hadoop", "hadoop_urls[0]", "debian 13", "aarch64").endswith("-aarch64.tar.gz")
    assert evaluate("hadoop", "hadoop_build in hadoop_checksums", "debian 13", "aarch64")


@pytest.mark.parametrize(
    ("group", "release", "architecture", "accepted"),
    [
        ("slurm_master", "rhel 10.1", "x86_64", False),
        ("torque_worker", "rhel 10.2", "", False),
        ("slurm_master", "rhel 10", "x86_64", True),  # the minor version is unknown
        ("condor_worker", "debian 12", "ARM64", False),
        ("condor_worker", "ubuntu 22.04", "aarch64", False),
        ("condor_worker", "debian 12", "", True),
        ("condor_worker", "rhel 11", "x86_64", False),
        ("nfs_server", "rhel 8.10", "", False),
        ("mdce_worker", "ubuntu 18.04", "", False),
        ("mdce_worker", "ubuntu 20.04", "", True),
        ("pvfs2_client", "rhel 9.4", "x86_64", False),
        ("prometheus_server", "rhel 10", "x86_64", True),
    ],
)
def test_software_support_depends_on_os_minor_version_architecture_and_ansible_group(
    group, release, architecture, accepted
):
    assert is_accepted((group,), release, architecture) == accepted


@pytest.mark.parametrize("system", SYSTEMS)
def test_documented_support_matrix_matches_the_code(system):
    lines = (Path(__file__).parents[3] / "docs/support.md").read_text().splitlines()
    (row,) = [line for line in lines if line.startswith("|") and f"`{system}`" in line]
    for release, cell in zip(DISTRIBUTIONS, row.strip("| ").split(" | ")[1:], strict=True):
        rejected = cell == "No" or "servers only" in cell
        assert is_accepted(SYSTEMS[system], release) != rejected, release
        assert is_accepted(SYSTEMS[system], release, "arm64") != (rejected or "x86 only" in cell), release
