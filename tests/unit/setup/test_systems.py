"""What users are told of a mistake in a role of their own."""

from __future__ import annotations

from pathlib import Path

import pytest

from elasticluster.exceptions import ConfigurationError
from elasticluster.model import ClusterRecord
from elasticluster.setup.check import check_setup, find_problems
from elasticluster.setup.settings import Settings
from elasticluster.setup.systems import catalog

SERVICE = "class: data\ngroups: {mine_master: null, mine_worker: null}\nanswers: mine_master\n"


@pytest.fixture
def role(tmp_path: Path) -> Path:
    (tmp_path / "mine/meta").mkdir(parents=True)
    (tmp_path / "mine/meta/service.yml").write_text(SERVICE)
    return tmp_path / "mine"


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("group_sets: {mine: [mine_master, mine_wrker]}", "group_sets.mine"),
        ("pages: {web: {group: mine_wrker, port: 80}}", "pages.web.group"),
    ],
)
def test_unknown_group_is_reported_with_file_and_key(role: Path, text: str, key: str) -> None:
    (role / "meta/service.yml").write_text(SERVICE + text)
    with pytest.raises(ConfigurationError) as caught:
        catalog((str(role.parent),))
    assert caught.value.message.startswith(f"{role}/meta/service.yml: {key}: ")
    assert "'mine_wrker'" in caught.value.message


def test_role_can_reference_groups_from_other_roles(role: Path) -> None:
    (role / "meta/service.yml").write_text(SERVICE + "group_sets: {all_of_mine: [mine_master, slurm_worker]}")
    assert catalog((str(role.parent),)).expand_aliases(["all_of_mine"]) == ("mine_master", "slurm_worker")


def test_broken_checks_module_is_reported_with_its_path(role: Path, cluster: ClusterRecord) -> None:
    (role / "meta/checks.py").write_text("def kind_problem(kind):\n    return kind +\n")
    groups = {"frontend": ("mine_master",), "compute": ("mine_worker",)}
    settings = Settings(groups=groups, ansible={"ansible_roles_path": str(role.parent)})
    with pytest.raises(ConfigurationError) as caught:
        check_setup(settings, cluster)
    assert find_problems(settings, cluster) == [caught.value.message]
    assert f"{role}/meta/checks.py" in caught.value.message
    assert "SyntaxError" in caught.value.message
    assert "line 2" in caught.value.message


def test_unauthenticated_ports_listed_without_a_protocol_default_to_tcp(role: Path) -> None:
    (role / "meta/service.yml").write_text(SERVICE + "unauthenticated_ports: [80, 90-99, 53/udp]")
    system = catalog((str(role.parent),)).groups["mine_master"]
    assert system.unauthenticated_ports == ("80/tcp", "90-99/tcp", "53/udp")


@pytest.mark.parametrize("port", ["0", "65536", "99-90", "80/sctp", "http"])
def test_invalid_port_is_rejected(role: Path, port: str) -> None:
    (role / "meta/service.yml").write_text(SERVICE + f"unauthenticated_ports: [{port}]")
    with pytest.raises(ConfigurationError, match=f"unauthenticated_ports.*'{port}'"):
        catalog((str(role.parent),))
