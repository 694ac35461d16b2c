"""Configurations in the style of version 1.x load, and their mistakes are reported with a file and line."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.config.configuration import Configuration
from elasticluster.config.template import Template
from elasticluster.exceptions import ConfigurationError
from elasticluster.setup.legacy_roles import GROUP_ALTERNATIVES
from elasticluster.setup.systems import catalog

SHARED = """\
[DEFAULT]
login=scientist
cloud=campus
flavor=lab.small
image_id=ami-00001ab5
security_group=lab

[login/scientist]
user_key_public=~/.ssh/lab.pub
user_key_private=~/.ssh/lab
user_key_name=lab-key
image_sudo=True
image_user=scientist
image_user_sudo=root

[login/admin]
user_key_public=~/.ssh/lab.pub
user_key_private=~/.ssh/lab
user_key_name=lab-key
image_user=admin

[cloud/campus]
provider=ec2_boto
auto_ip_assignment=True
ec2_region=lab-east
ec2_access_key=** your key ID **
ec2_secret_key=** your secret **
ec2_url=http://cloud.example.org:8773/services/Cloud

[cloud/ireland]
provider=ec2_boto
ec2_region=eu-west-1
ec2_access_key=** your key ID **
ec2_secret_key=** your secret **
ec2_url=https://ec2.eu-west-1.amazonaws.com

[cloud/gce]
provider=google
gce_project_id=** your project **
gce_client_id=** your client **
gce_client_secret=** your secret **
"""


class Example(NamedTuple):
    """A template named ``lab``, with the count and groups of each node kind."""

    nodes: dict[str, tuple[int, str]]
    settings: str = "ssh_to=head"
    ssh_to: str = "head"
    count_suffix: str = "_nodes"
    setup: str = ""

    @property
    def text(self) -> str:
        groups = "".join(f"{kind}_groups={names}\n" for kind, (_, names) in self.nodes.items())
        counts = "".join(f"{kind}{self.count_suffix}={count}\n" for kind, (count, _) in self.nodes.items())
        return (
            f"\n[setup/lab_software]\n{self.setup}{groups}"
            f"\n[cluster/lab]\nsetup_provider=lab_software\n{counts}{self.settings}\n"
        )


SLURM = {"head": (1, "slurm_master"), "work": (3, "slurm_clients")}

EXAMPLES = {
    "slurm": Example(SLURM),
    "frontend_class": Example(
        SLURM, "# The old name of ssh_to\nfrontend_class=head", setup="provider=ansible\n"
    ),
    "counts without a suffix": Example(SLURM, "login=admin\ncloud=ireland", ssh_to="", count_suffix=""),
    "kind section": Example(SLURM, "flavor=lab.fast\n\n[cluster/lab/head]\nflavor=lab.storage", ssh_to=""),
    "slurm with ganglia": Example(
        {"head": (1, "ganglia_master,slurm_master"), "work": (6, "ganglia_monitor,slurm_clients")}
    ),
    "slurm with a monitored head": Example(
        {
            "head": (1, "ganglia_monitor,ganglia_master,slurm_master"),
            "work": (4, "ganglia_monitor,slurm_clients"),
        }
    ),
    "gridengine": Example({"head": (1, "gridengine_master"), "work": (7, "gridengine_clients")}),
    "gridengine with ganglia": Example(
        {"head": (1, "ganglia_master,gridengine_master"), "work": (3, "ganglia_monitor,gridengine_clients")}
    ),
    "torque": Example(
        {"head": (1, "maui_master,pbs_master"), "work": (4, "pbs_clients")},
        "frontend_class=head\nimage_id=ami-00002bc6",
    ),
    "matlab": Example(
        {
            "head": (1, "ganglia_master,ganglia_monitor,mdce_master,mdce_worker"),
            "work": (8, "ganglia_monitor,mdce_worker"),
        },
        "ssh_to=head\nimage_userdata=\nflavor=lab.large\nimage_id=ami-00003cd7",
    ),
    "condor": Example({"head": (1, "condor_master"), "work": (6, "condor_workers")}),
    "ipython": Example(
        {"notebook": (1, "ipython_engine,ipython_controller"), "engine": (3, "ipython_engine")},
        "ssh_to=notebook",
        ssh_to="notebook",
    ),
    "hadoop": Example(
        {
            "hdfs-index": (1, "hadoop_namenode"),
            "mr-tracker": (1, "hadoop_jobtracker"),
            "mr-and-hdfs": (6, "hadoop_datanode,hadoop_tasktracker"),
        },
        "ssh_to=hdfs-index",
        ssh_to="hdfs-index",
    ),
    "slurm with pvfs2": Example(
        {
            "head": (1, "pvfs2_client,slurm_master"),
            "work": (8, "pvfs2_client,slurm_clients"),
            "disk-nodes": (4, "pvfs2_data,pvfs2_meta"),
        }
    ),
}


@pytest.fixture(autouse=True)
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HOME", str(tmp_path))
    (tmp_path / ".ssh").mkdir()
    for name in ("lab", "lab.pub"):
        (tmp_path / ".ssh" / name).touch()


def configuration(directory: Path, text: str) -> Configuration:
    """Parse a configuration using the real provider, group and variable definitions."""
    path = directory / "config"
    path.write_text(text)
    return Configuration.read(path)


def template(directory: Path, name: str) -> Template:
    return configuration(directory, SHARED + EXAMPLES[name].text).template("lab")


@pytest.mark.parametrize("name", EXAMPLES)
def test_legacy_example_has_the_expected_nodes_and_groups(tmp_path: Path, name: str) -> None:
    found = template(tmp_path, name)
    groups = found.setup.args["groups"]
    assert isinstance(groups, dict)
    nodes = {kind: (kinds.count, ",".join(groups[kind])) for kind, kinds in found.kinds.items()}
    assert list(nodes.items()) == list(EXAMPLES[name].nodes.items())
    assert found.ssh_to == EXAMPLES[name].ssh_to


@pytest.mark.parametrize("name", EXAMPLES)
def test_legacy_example_loads_with_warnings_for_its_unsupported_ansible_groups(
    tmp_path: Path, name: str
) -> None:
    read = configuration(tmp_path, SHARED + EXAMPLES[name].text)
    groups = {group for _, names in EXAMPLES[name].nodes.values() for group in names.split(",")}
    unsupported = {
        group for group in groups if not {*catalog().expand_aliases([group])} <= catalog().groups.keys()
    }
    messages = [warning.message for warning in read.warnings() if warning.section.startswith("setup")]
    assert read.problems() == []
    assert {
        group
        for group in groups & GROUP_ALTERNATIVES.keys()
        if any(GROUP_ALTERNATIVES[group] in m for m in messages)
    } == unsupported
    assert (catalog().notes["pbs_master"] in messages) is ("pbs_master" in groups)


def test_unsupported_group_warning_includes_file_line_and_key(tmp_path: Path, snapshot: Snapshot) -> None:
    text = SHARED + EXAMPLES["matlab"].text.replace("=ganglia_monitor,", "=kubernetes_worker,")
    line = text.splitlines().index("work_groups=kubernetes_worker,mdce_worker") + 1
    warnings = configuration(tmp_path, text).template("lab").warnings
    where = f"{tmp_path}/config:{line}: [setup/lab_software] work_groups:"
    assert snapshot(where, "kubernetes_worker", GROUP_ALTERNATIVES["kubernetes_worker"]) in map(str, warnings)


def test_template_uses_its_cloud_section(tmp_path: Path) -> None:
    campus = template(tmp_path, "slurm")
    amazon = template(tmp_path, "counts without a suffix")
    google = configuration(tmp_path, SHARED + Example(SLURM, "cloud=gce").text).template("lab")
    assert (campus.cloud.type, campus.cloud.section, campus.cloud_available) == ("ec2_boto", "campus", True)
    assert campus.cloud.args["ec2_region"] == "lab-east"
    assert (amazon.cloud.section, amazon.cloud.args["ec2_region"]) == ("ireland", "eu-west-1")
    assert google.cloud.args["zone"] == "us-central1-a"


@pytest.mark.parametrize("automatic", [True, False])
def test_auto_ip_assignment_is_the_inverse_of_request_floating_ip(tmp_path: Path, *, automatic: bool) -> None:
    text = SHARED.replace("auto_ip_assignment=True", f"auto_ip_assignment={automatic}")
    cloud = configuration(tmp_path, text + EXAMPLES["slurm"].text).template("lab").cloud
    assert cloud.args["request_floating_ip"] is not automatic


def test_template_uses_its_login_section(tmp_path: Path) -> None:
    campus = template(tmp_path, "slurm")
    assert campus.kinds["work"].spec.image_user == "scientist"
    assert template(tmp_path, "counts without a suffix").kinds["work"].spec.image_user == "admin"
    assert campus.login.user_key_name == "lab-key"
    assert campus.login.user_key_private == str(tmp_path / ".ssh" / "lab")
    assert campus.login.user_key_public == str(tmp_path / ".ssh" / "lab.pub")
    assert (campus.login.image_sudo, campus.login.image_user_sudo) == (True, "root")


def test_nodes_inherit_the_cluster_settings(tmp_path: Path) -> None:
    specs = [template(tmp_path, name).kinds["head"].spec for name in ("torque", "matlab")]
    assert [(spec.image_id, spec.flavor) for spec in specs] == [
        ("ami-00002bc6", "lab.small"),
        ("ami-00003cd7", "lab.large"),
    ]
    assert [spec.security_group for spec in specs] == ["lab", "lab"]
    assert specs[1].image_userdata == ""


def test_node_kind_section_applies_only_to_its_kind(tmp_path: Path) -> None:
    kinds = template(tmp_path, "kind section").kinds
    assert {kind: nodes.spec.flavor for kind, nodes in kinds.items()} == {
        "head": "lab.storage",
        "work": "lab.fast",
    }


def test_node_kind_variable_applies_only_to_its_kind(tmp_path: Path) -> None:
    text = SHARED + Example(SLURM, setup="work_var_slurm_maxarraysize=50\n").text
    args = configuration(tmp_path, text).template("lab").setup.args
    assert args["environment_vars"] == {"head": {}, "work": {"slurm_maxarraysize": "50"}}


def test_template_name_may_contain_a_plus_sign(tmp_path: Path) -> None:
    text = SHARED + EXAMPLES["slurm"].text.replace("lab_software", "a+b").replace("/lab]", "/jobs+files]")
    assert list(configuration(tmp_path, text).template("jobs+files").kinds) == ["head", "work"]


@pytest.mark.parametrize(
    ("example", "original", "mistake", "reported_line", "expected"),
    [
        ("matlab", "login=scientist\n", "", "[cluster/lab]", ["[cluster/lab] login"]),
        (
            "slurm with pvfs2",
            "disk-nodes_nodes=4",
            "disks-nodes=4",
            "disks-nodes=4",
            ["[cluster/lab] disks-nodes", "disk-nodes_nodes"],
        ),
        ("hadoop", "ssh_to=hdfs-index\n", "ssh_to=hdfs-index\n...\n", "...", ["[cluster/lab]", "KEY=VALUE"]),
    ],
    ids=["missing login", "misspelled count", "ellipsis"],
)
def test_error_in_a_legacy_config_is_reported_with_its_line_number(
    tmp_path: Path,
    example: str,
    original: str,
    mistake: str,
    reported_line: str,
    expected: list[str],
    snapshot: Snapshot,
) -> None:
    text = (SHARED + EXAMPLES[example].text).replace(original, mistake, 1)
    line = text.splitlines().index(reported_line) + 1
    with pytest.raises(ConfigurationError) as caught:
        configuration(tmp_path, text).template("lab")
    assert caught.value.message == snapshot(f"{tmp_path}/config:{line}", *expected)
