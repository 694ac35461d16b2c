"""Arguments and settings of Ansible that users give."""

from __future__ import annotations

from pathlib import Path

import pytest

from elasticluster.setup.arguments import check_arguments, drop_filters, resolve_paths, split


def test_playbooks_are_separated_from_options_in_any_order() -> None:
    given = ["a.yml", "-bl", "node 1", "--tags", "x", "b.yml", "--diff", "-e@v.yml", "--become"]
    options = ["--become", "--limit=node 1", "--tags=x", "--diff", "--extra-vars=@v.yml", "--become"]
    assert split(given) == (options, ["a.yml", "b.yml"])


def test_unknown_arguments_are_passed_through_to_ansible() -> None:
    assert split(["--frob", "a.yml"]) == (["--frob", "a.yml"], [])


def test_drop_filters_removes_options_that_limit_the_run() -> None:
    given = [
        "-C",
        "-l",
        "x",
        "--list-tasks",
        "--list-hosts",
        "--step",
        "-tx",
        "--skip-tags=x",
        "--diff",
        "-ex=1",
    ]
    assert drop_filters(split(given)[0]) == ["--diff", "--extra-vars=x=1"]


@pytest.mark.parametrize(
    ("given", "problem"),
    [
        (("no.yml",), "'no.yml'"),
        (("-e", "@no.yml"), "'no.yml'"),
        (("--vault-id", "dev@no"), "'no'"),
        (("--vault-password-file=~/no",), "'~/no'"),
        (("--syntax",), "--syntax-check"),
        (("--list-hosts",), "--list-hosts"),
        (("-vh",), "--help"),
        (("--version",), "--version"),
        (("--step",), "--step"),
        (("-K",), "--ask-become-pass"),
        (("--vault-id", "dev@prompt"), "--vault-id=dev@prompt"),
        (("-e", "x=@no", "-i", "host,", "--tags", "no", "-M", "/:~", "/"), ""),
    ],
)
def test_unusable_ansible_arguments_are_rejected(given: tuple[str, ...], problem: str) -> None:
    error = check_arguments(given)
    assert problem in error if problem else not error


@pytest.mark.parametrize(
    ("key", "text", "there"),
    [
        (
            "ansible_extra_args",
            "-e @v.yml 'a b.yml' -t x",
            "'/conf/a b.yml' --extra-vars=@/conf/v.yml --tags=x",
        ),
        ("ansible_extra_args", "--vault-id dev@pass", "--vault-id=dev@/conf/pass"),
        ("ansible_extra_args", "--vault-id prompt", "--vault-id prompt"),
        ("ansible_extra_args", "-t  'x'", "-t  'x'"),
        ("ansible_extra_args", "'x", "'x"),
        ("ansible_command", "./bin/mine -x", "/conf/bin/mine -x"),
        ("ansible_command", "ansible-playbook", "ansible-playbook"),
        ("ansible_roles_path", "roles:/r:~/r", "/conf/roles:/r:~/r"),
        ("ansible_vault_password_file", "../pass", "/pass"),
        ("ansible_ssh_control_path", "%(directory)s/%%h", "%(directory)s/%%h"),
        ("ansible_remote_user", "me", "me"),
    ],
)
def test_paths_resolve_relative_to_the_config_file(key: str, text: str, there: str) -> None:
    assert resolve_paths(key, text, Path("/conf")) == there
