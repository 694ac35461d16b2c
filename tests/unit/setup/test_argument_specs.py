"""Edge cases in validating list and dictionary variables."""

import pytest

from elasticluster.setup import variables
from elasticluster.setup.contents import validate_contents


def test_nested_secret_is_not_shown():
    spec = {"type": "dict", "options": {"pw": {"type": "int", "no_log": True}}}
    with pytest.raises(ValueError, match=r"^(?!.*hunter2)"):
        validate_contents("mine_db", {"pw": "hunter2"}, spec)


def test_custom_package_list_follows_its_spec():
    spec = {"type": "list", "elements": "dict", "options": {"name": {"required": True}}}
    with pytest.raises(ValueError, match="name"):
        validate_contents("mine_packages", [{"nam": "x"}], spec)


def test_list_accepts_numeric_choices(monkeypatch):
    spec = {"type": "list", "elements": "int", "choices": [1, 2]}
    monkeypatch.setattr(variables, "known_variables", lambda *_folders: {"mine": spec})
    assert [*map(int, variables.convert_value("mine", "1,2"))] == [1, 2]


@pytest.mark.parametrize("users", [{"alice": 0}, {"root": 2001}])
def test_uid_0_is_reserved_for_root(users):
    with pytest.raises(ValueError, match="root"):
        validate_contents("common_users", users, {})
