"""Edge cases in validating list and dictionary variables."""

import pytest

from elasticluster.setup import variables
from elasticluster.setup.contents import validate_contents


def test_validation_error_omits_the_value_of_a_nested_no_log_option():
    spec = {"type": "dict", "options": {"pw": {"type": "int", "no_log": True}}}
    with pytest.raises(ValueError, match=r"^(?!.*hunter2)"):
        validate_contents("mine_db", {"pw": "hunter2"}, spec)


def test_package_list_of_a_custom_role_is_validated_against_its_argument_spec():
    spec = {"type": "list", "elements": "dict", "options": {"name": {"required": True}}}
    with pytest.raises(ValueError, match="name"):
        validate_contents("mine_packages", [{"nam": "x"}], spec)


def test_list_variable_accepts_values_from_its_integer_choices(monkeypatch):
    spec = {"type": "list", "elements": "int", "choices": [1, 2]}
    monkeypatch.setattr(variables, "known_variables", lambda *_folders: {"mine": spec})
    assert [*map(int, variables.convert_value("mine", "1,2"))] == [1, 2]


@pytest.mark.parametrize("users", [{"alice": 0}, {"root": 2001}])
def test_uid_0_is_reserved_for_root(users):
    with pytest.raises(ValueError, match="root"):
        validate_contents("common_users", users, {})
