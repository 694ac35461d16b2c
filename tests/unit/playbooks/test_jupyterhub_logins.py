"""A student whose way of logging in changes is logged out, and nobody else is."""

import json

import pytest

from elasticluster.playbooks.software.roles.jupyterhub.files import logins, oidc

ADDRESSES = {"ada@example.org": "ada", "tutor@example.org": "tutor"}
ISSUER = "https://login.example.org"


@pytest.fixture
def set_up(tmp_path, monkeypatch):
    """Return a function that applies settings, and returns the users who were logged out."""
    monkeypatch.setattr(oidc, "SETTINGS", tmp_path / "settings.json")
    monkeypatch.setattr(logins, "PEOPLE_FILE", tmp_path / "people.json")
    monkeypatch.setattr(logins, "IDENTITIES", tmp_path / "identities.json")
    monkeypatch.setattr(logins, "list_users", lambda: ["ada", "alan", "debian", "tutor"])

    def set_up(issuer, addresses=ADDRESSES, new_users=(), reset=None):
        oidc.SETTINGS.write_text(json.dumps({"oidc": {"issuer": issuer} if issuer else {}}))
        people = {"addresses": addresses, "groups": {"students": ["ada", "alan"]}}
        logins.PEOPLE_FILE.write_text(json.dumps(people))
        names = []
        monkeypatch.setattr(logins, "reset_passwords", reset or names.extend)
        logins.main(*new_users)
        return names

    return set_up


def test_each_change_of_the_provider_logs_its_students_out_once(set_up):
    issuers = ["", ISSUER, ISSUER, "https://other.example.org", "", ""]
    assert [*map(set_up, issuers)] == [[], ["ada"], [], ["ada"], ["ada"], []]


def test_new_student_is_left_alone_until_their_address_changes(set_up):
    assert not set_up(ISSUER, new_users=["ada", "alan"])
    assert set_up(ISSUER, {**ADDRESSES, "alan@example.org": "alan"}) == ["alan"]
    assert set_up(ISSUER, {**ADDRESSES, "turing@example.org": "alan"}) == ["alan"]


def test_interrupted_logout_is_repeated(set_up):
    def interrupt(_names):
        raise InterruptedError

    with pytest.raises(InterruptedError):
        set_up(ISSUER, reset=interrupt)
    assert set_up(ISSUER) == ["ada"]
