"""What a text in the configuration means for a role."""

from __future__ import annotations

from pathlib import Path

import pytest

from elasticluster.model import Json
from elasticluster.setup.variables import convert_value, known_variables


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("text", "text"),
        ("42", 42),
        ("-3", -3),
        ("007", "007"),
        ("1.10", "1.10"),
        ("true", True),
        ("yes", "yes"),
        ("[a, 1]", ["a", 1]),
        ('{"a": [1]}', {"a": [1]}),
        ("{{ other }}", "{{ other }}"),
        ("[not closed", "[not closed"),
    ],
)
def test_type_of_an_undeclared_variable_is_inferred_from_its_value(text: str, value: Json) -> None:
    assert convert_value("mine", text) == value


@pytest.mark.parametrize(
    ("name", "text", "value"),
    [
        ("slurm_maxjobcount", "500", 500),
        ("slurm_cluster_name", "42", "42"),
        ("common_packages", "vim, tmux", ["vim", "tmux"]),
        ("common_packages", "[vim, tmux]", ["vim", "tmux"]),
        ("slurm_conf", "{KillWait: 60}", {"KillWait": 60}),
        ("slurm_partitions", "{a: {MaxTime: 12:00:00}, b: null}", {"a": {"MaxTime": "12:00:00"}, "b": None}),
        (
            "slurm_conf",
            "{a: 0700, b: 2026-11-20, c: 0, d: -1}",
            {"a": "0700", "b": "2026-11-20", "c": 0, "d": -1},
        ),
        (
            "slurm_conf",
            "{a: OFF, b: on, c: yes, d: No, e: true, f: False}",
            {"a": "OFF", "b": "on", "c": "yes", "d": "No", "e": True, "f": False},
        ),
        ("slurm_returntoservice", "1", 1),
    ],
)
def test_known_variable_is_converted_to_its_declared_type(name: str, text: str, value: Json) -> None:
    assert convert_value(name, text) == value


@pytest.mark.parametrize(
    ("name", "text", "message"),
    [
        ("slurm_maxjobcount", "many", "'many'"),
        ("slurm_returntoservice", "9", "expected 0, 1, 2, not '9'"),
        ("slurm_conf", "fast", "expected {name: value, …}"),
        ("common_shared_home", "nsf", "expected volume, nfs, none, not 'nsf'"),
    ],
)
def test_value_violating_the_role_spec_is_rejected(name: str, text: str, message: str) -> None:
    with pytest.raises(ValueError) as caught:  # noqa: PT011 - the message is compared below
        convert_value(name, text)
    assert message in str(caught.value)


def test_non_string_value_is_unchanged() -> None:
    assert convert_value("slurm_maxjobcount", 5) == 5


def test_boolean_option_is_loaded_from_a_custom_role_spec(tmp_path: Path) -> None:
    folder = tmp_path / "a/meta"
    folder.mkdir(parents=True)
    spec = "argument_specs: {main: {options: {a_switch: {type: bool}}}}"
    (folder / "argument_specs.yml").write_text(spec)
    assert known_variables((str(tmp_path),))["a_switch"] == {"type": "bool"}


@pytest.mark.parametrize(
    ("kind", "text", "value"),
    [("float", "0.5", 0.5), ("path", "~/x", "~/x"), ("raw", "[1]", [1]), ("bytes", "1M", "1M")],
)
def test_custom_roles_can_use_every_ansible_argument_type(tmp_path, kind, text, value):
    specs = tmp_path / "mine/meta/argument_specs.yml"
    specs.parent.mkdir(parents=True)
    specs.write_text(f"argument_specs:\n  main:\n    options:\n      mine_option: {{type: {kind}}}\n")
    assert convert_value("mine_option", text, folders=(str(tmp_path),)) == value
