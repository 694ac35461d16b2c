"""Each role declares what it leaves on a host, so that releasing the host can undo it."""

import re
from fnmatch import fnmatchcase
from pathlib import Path

import pytest

from elasticluster.model import ClusterRecord, ComponentRef, NodeRecord, NodeSpec
from elasticluster.setup.footprint import list_footprints
from elasticluster.setup.settings import Settings
from elasticluster.setup.systems import ROLES, catalog

SYSTEMS = [system for system in catalog().systems if system.folder.parent == ROLES or system.pages]


def get_footprints(groups=(), **variables):
    kinds = ("frontend", "compute")
    specs = [NodeSpec(kind=kind, image_id="", image_user="me", flavor="") for kind in kinds]
    ref = ComponentRef(type="")
    nodes = tuple(NodeRecord(name=spec.kind, spec=spec) for spec in specs)
    cluster = ClusterRecord(uuid="", name="a", template="a", cloud=ref, setup=ref, kinds=kinds, nodes=nodes)
    settings = Settings(groups=dict.fromkeys(kinds, groups), kind_vars=dict.fromkeys(kinds, variables))
    return list_footprints(settings, cluster)


@pytest.mark.parametrize("system", SYSTEMS, ids=lambda system: system.name)
def test_footprint_lists_every_file_and_service_that_a_role_changes(system):
    footprints = get_footprints(tuple(system.groups), jupyterhub_https="yes").values()
    files, services = (
        [item for f in footprints for item in getattr(f, key)] for key in ("files", "services")
    )
    own = "".join(path.read_text() for path in system.folder.glob("tasks/*.yml"))
    common = [
        path for path in ROLES.glob("common/tasks/*.yml") if path.stem != "reverse-names" or path.stem in own
    ]
    tasks = re.sub(r"{{.*?}}", "X", own + "".join(path.read_text() for path in common))
    paths = re.findall(r"(?:path|dest): (/etc/[\w./@-]+)", tasks)
    paths += re.findall(r"path: (/usr/local/bin/[\w-]+)", own)
    units = re.findall(r"elasticluster_service:\n +name: (?!systemd-)([\w.-]+)", tasks)
    units = [unit if "." in unit else f"{unit}.service" for unit in units]
    assert paths
    for path in map(Path, paths):
        assert any(fnmatchcase(str(part), glob) for part in (path, *path.parents) for glob in files), path
    for unit in units:
        assert any(fnmatchcase(unit, glob) for glob in services), unit


@pytest.mark.parametrize(("variables", "accounting"), [({}, True), ({"slurm_accounting": "no"}, False)])
def test_summary_of_host_changes_lists_only_services_that_will_run(variables, accounting):
    footprint = get_footprints(("slurm_master",), **variables)["frontend"]
    (line,) = (change for change in footprint.changes if change.startswith("slurm:"))
    assert ("slurmdbd" in line, "mariadb" in line, "mariadb.service" in footprint.services) == (
        accounting,
    ) * 3
    assert "slurmctld" in line
    assert "slurmstepd" not in line
    assert "*slurmstepd.scope" in footprint.services


def test_custom_variable_can_share_a_name_with_a_variable_of_an_unused_role():
    assert get_footprints(cuda_open_modules="modules.txt") == get_footprints()


def test_slurm_workers_run_no_accounting_service():
    assert "slurmdbd" not in str(get_footprints(("slurm_worker",))["compute"].changes)


def test_home_is_mounted_only_on_workers_and_only_when_shared():
    assert [footprint.mounts for footprint in get_footprints().values()] == [(), ("/home",)]
    assert get_footprints(common_shared_home="none")["compute"].mounts == ()


def test_summary_of_host_changes_includes_mounts_users_and_files_added_by_variables():
    footprint = get_footprints(
        common_mounts='["nas:/data /data nfs defaults"]',
        common_users="{ann: 2001}",
        common_disable_selinux="yes",
    )["frontend"]
    assert (footprint.mounts, footprint.users) == (("/data",), {"ann": 2001})
    assert "/etc/selinux/config" in footprint.files
    assert "/etc/selinux/config" not in get_footprints(common_disable_selinux="no")["frontend"].files


def test_summary_of_host_changes_includes_configured_groups_and_administrators():
    variables = {"common_users": "{ann: null}", "common_groups": "{lab: {gid: 3000}}", "common_admins": "ann"}
    footprint = get_footprints(**variables)["frontend"]
    assert (footprint.users, footprint.groups) == ({}, {"lab": 3000})
    assert "sudo without a password: ann" in footprint.changes
    assert "/etc/sudoers.d/elasticluster-admins" in footprint.files
