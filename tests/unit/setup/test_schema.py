"""Which groups and variables mean something, to our roles and to playbooks of the user's own."""

from __future__ import annotations

from pathlib import Path

import pytest

from elasticluster.setup.custom_playbooks import find_referenced_groups
from elasticluster.setup.legacy_roles import GROUP_ALTERNATIVES
from elasticluster.setup.schema import SetupSchema
from elasticluster.setup.settings import PLAYBOOKS, Settings, custom_playbook
from elasticluster.setup.systems import catalog

SHIPPED = ", ".join(sorted(catalog().groups.keys()))


@pytest.fixture
def playbook(tmp_path: Path) -> Path:
    return tmp_path / "mine.yml"


def named(playbook: Path, text: str) -> set[str]:
    playbook.write_text(text)
    found = find_referenced_groups([playbook])
    assert found.complete
    return set(found.patterns)


@pytest.mark.parametrize(
    ("hosts", "groups"),
    [
        ("gpu", {"gpu"}),
        ("gpu:store", {"gpu", "store"}),
        ("gpu, store", {"gpu", "store"}),
        ("all:!gpu", {"gpu"}),
        ("gpu:&store[0]:big[1:3]", {"gpu", "store", "big"}),
        ("[gpu, store]", {"gpu", "store"}),
        ("gpu*", {"gpu*"}),
        ("all", set()),
        ('"*"', set()),
        ("localhost", set()),
    ],
)
def test_groups_are_found_in_host_patterns(playbook: Path, hosts: str, groups: set[str]) -> None:
    assert named(playbook, f"- hosts: {hosts}\n") == groups


def test_groups_are_found_in_expressions_and_imported_playbooks(playbook: Path) -> None:
    (playbook.parent / "more.yml").write_text("- hosts: store\n- import_playbook: mine.yml\n")
    text = """
- import_playbook: more.yml
- hosts: all
  tasks:
    - ansible.builtin.command: "true"
      when: "'gpu' in group_names or groups.big | length and groups['head-node']"
"""
    assert named(playbook, text) == {"store", "gpu", "big", "head-node"}


@pytest.mark.parametrize(
    "text",
    [
        "$ANSIBLE_VAULT;1.1;AES256\n6162\n",
        "- hosts: '{{ target }}'\n",
        "- hosts: ~web[0-9]+\n",
        "- import_playbook: '{{ which }}.yml'\n",
        "- import_playbook: gone.yml\n",
        "- hosts: [\n",
    ],
)
def test_playbook_that_cannot_be_analyzed_is_assumed_to_reference_any_group(
    playbook: Path, text: str
) -> None:
    playbook.write_text(text)
    assert "anything" in find_referenced_groups([playbook])


# Groups


def test_groups_are_classified_as_bundled_unsupported_or_unknown(snapshot) -> None:
    schema = SetupSchema(Settings(groups={}))
    assert (schema.group_problem("slurm_clients"), schema.group_warning("slurm_clients")) == ("", "")
    assert schema.group_problem("kubernetes_master") == ""
    assert schema.group_warning("kubernetes_master") == snapshot("kubernetes_master", "common_packages")
    assert all(value in schema.group_problem("zzz") for value in ("'zzz'", SHIPPED))
    assert schema.group_problem("slurm_mster") == snapshot("'slurm_mster'", "'slurm_master'")
    assert schema.group_warning("zzz") == ""


def test_every_known_group_is_bundled_or_triggers_a_warning() -> None:
    schema = SetupSchema(Settings(groups={}))
    for group in GROUP_ALTERNATIVES:
        assert not schema.group_problem(group)
        assert bool(schema.group_warning(group)) is (
            catalog().get_canonical_name(group) not in catalog().groups
        )


def test_groups_referenced_by_an_extra_playbook_are_accepted(playbook: Path, snapshot) -> None:
    playbook.write_text("- hosts: gpu_nodes:kubernetes_master\n")
    schema = SetupSchema(Settings(groups={}, after=str(playbook)))
    assert (schema.group_problem("gpu_nodes"), schema.group_warning("kubernetes_master")) == ("", "")
    assert schema.group_problem("gpu_node") == snapshot("'gpu_node'", "'gpu_nodes'")
    assert all(value in schema.group_problem("other") for value in ("'other'", SHIPPED))


def test_groups_not_mentioned_in_a_custom_main_playbook_are_accepted(playbook: Path) -> None:
    playbook.write_text("- hosts: gpu_nodes\n")
    schema = SetupSchema(Settings(groups={}, playbook=str(playbook)))
    assert not any(map(schema.group_problem, ("gpu_nodes", "other", "kubernetes_master")))
    assert schema.group_warning("kubernetes_master") == ""
    assert "'gpu_nodes'?" in schema.group_problem("gpu_node")


# Variables


def test_unknown_variable_is_a_warning_but_a_typo_is_an_error(playbook: Path) -> None:
    playbook.write_text("- hosts: all\n")
    alone, beside = SetupSchema(Settings(groups={})), SetupSchema(Settings(groups={}, after=str(playbook)))
    assert [schema.variable_problem("colour", "blue") for schema in (alone, beside)] == ["", ""]
    assert alone.variable_warning("colour", "blue")
    assert beside.variable_warning("colour", "blue") == ""
    for schema in (alone, beside):
        assert "'slurm_partition'" in schema.variable_problem("slurm_partitoin", "x")
        assert schema.variable_problem("ansible_port", "22") == ""


def test_variables_referenced_by_a_custom_playbook_are_accepted(playbook: Path) -> None:
    task = playbook.parent / "roles/mine/tasks/main.yml"
    task.parent.mkdir(parents=True)
    task.write_text("- ansible.builtin.debug: {var: slurm_users_list}\n")
    playbook.write_text("- hosts: all\n  vars: {x: '{{ slurm_worker }}'}\n- import_playbook: more.yml\n")
    (playbook.parent / "more.yml").write_text("- hosts: '{{ kubernetes_version }}'\n")
    schema = SetupSchema(Settings(groups={}, before=str(playbook)))
    assert [schema.variable_problem(name, "x") for name in ("slurm_users_list", "slurm_worker")] == ["", ""]
    assert schema.variable_problem("slurm_workres", "x").endswith("'slurm_workers'?")
    assert schema.variable_warning("kubernetes_version", "1") == ""


@pytest.mark.parametrize("name", ["kubernetes_version", "lmod_version"])
def test_variable_for_an_unbundled_role_triggers_a_warning(playbook: Path, name: str) -> None:
    schema = SetupSchema(Settings(groups={}))
    assert schema.variable_problem(name, "1.19") == ""
    assert schema.variable_warning(name, "1") not in ("", schema.variable_warning("colour", "1"))
    assert SetupSchema(Settings(groups={}, playbook=str(playbook))).variable_warning(name, "1") == ""


# Keys


@pytest.mark.parametrize(
    ("key", "meant"),
    [
        ("ansible_ssh_pipelning", "ansible_ssh_pipelining"),
        ("ansible_fork", "ansible_forks"),
        ("ansible_extra_agrs", "ansible_extra_args"),
        ("ansible_comand", "ansible_command"),
        ("ansible_pyton_interpreter", "ansible_python_interpreter"),
    ],
)
def test_misspelled_ansible_key_triggers_a_warning(key: str, meant: str) -> None:
    schema = SetupSchema(Settings(groups={}))
    assert f"'{meant}'" in schema.key_warning(key)
    assert schema.variable_warning(key, "1") == schema.key_warning(key)


@pytest.mark.parametrize(
    "key",
    [
        "ansible_forks",
        "ansible_host_key_checking",
        "ansible_ssh_common_args",
        "ansible_become_pass",
        "ansible_module_dir",
        "ansible_my_own",
        "before",
    ],
)
def test_known_or_unrelated_ansible_key_triggers_no_warning(key: str) -> None:
    assert SetupSchema(Settings(groups={})).key_warning(key) == ""


@pytest.mark.parametrize(
    ("key", "value", "problem"),
    [
        ("ansible_command", "/no/ansible-playbook -v", "'/no/ansible-playbook'"),
        ("ansible_command", "'x", "no closing quotation"),
        ("ansible_extra_args", '--diff "x', "no closing quotation"),
        ("ansible_module_dir", "/no/such", "'/no/such'"),
        ("ansible_command", "true -v", ""),
        ("ansible_extra_args", '--limit "x y"', ""),
        ("ansible_extra_args", "-e @no.yml", "'no.yml'"),
        ("ansible_module_dir", "/", ""),
        ("storage_path", "/no/such", ""),
    ],
)
def test_ansible_setting_values_are_validated(key: str, value: str, problem: str) -> None:
    error = SetupSchema(Settings(groups={})).key_problem(key, value)
    assert problem in error if problem else not error


def test_invalid_playbook_is_reported_for_each_playbook_key(playbook: Path) -> None:
    playbook.write_text("- include: other.yml\n")
    schema = SetupSchema(Settings(groups={}))
    for key in ("playbook_path", "before", "after"):
        error = schema.key_problem(key, str(playbook))
        assert all(value in error for value in (str(playbook), "line 1", "'hosts'"))


@pytest.mark.parametrize("name", ["site.yml", "main.yml"])
def test_bundled_playbook_is_not_treated_as_custom(name: str, playbook: Path) -> None:
    assert custom_playbook(str(PLAYBOOKS / name)) == ""
    assert (PLAYBOOKS / name).is_file()
    assert (custom_playbook(str(playbook)), custom_playbook("")) == (str(playbook), "")


def test_obsolete_variable_triggers_a_warning(playbook: Path) -> None:
    schema = SetupSchema(Settings(groups={}))
    assert schema.variable_problem("slurm_version", "18") == ""
    assert "slurm_packages" in schema.variable_warning("slurm_version", "18")
    assert (
        SetupSchema(Settings(groups={}, playbook=str(playbook))).variable_warning("slurm_version", "18") == ""
    )
