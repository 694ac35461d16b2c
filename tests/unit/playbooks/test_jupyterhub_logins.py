"""A student whose way of logging in changes is logged out, and nobody else is."""

import json

import pytest

from elasticluster.playbooks.software.roles.jupyterhub.files import logins, oidc
from elasticluster.playbooks.software.roles.jupyterhub.files.elasticluster_hub import discovery, sign_ins

ADDRESSES = {"ada@example.org": "ada", "tutor@example.org": "tutor"}
ISSUER = "https://login.example.org"


@pytest.fixture
def set_up(tmp_path, monkeypatch):
    """Return a function that applies settings, and returns the users who were logged out."""
    monkeypatch.setattr(oidc, "SETTINGS", tmp_path / "settings.json")
    monkeypatch.setattr(logins, "PEOPLE_FILE", tmp_path / "people.json")
    for module in (logins, sign_ins):
        monkeypatch.setattr(module, "IDENTITIES", tmp_path / "identities.json")
    monkeypatch.setattr(sign_ins, "FAILURES", tmp_path / "failures.json")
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


def test_student_keeps_their_password_until_the_provider_has_worked_for_them(set_up):
    issuers = ["", ISSUER, ISSUER, "https://other.example.org", ""]
    assert [*map(set_up, issuers)] == [[]] * 5
    assert not sign_ins.list_switched()


def test_each_change_of_the_provider_logs_out_once_the_students_who_have_switched(set_up):
    sign_ins.record_switch("ada", ISSUER, "ada@example.org")
    issuers = [ISSUER, "https://other.example.org", "https://other.example.org", "", ""]
    assert [*map(set_up, issuers)] == [[], ["ada"], [], ["ada"], []]


def test_new_student_has_no_password_and_is_left_alone_until_their_address_changes(set_up):
    assert not set_up(ISSUER, new_users=["ada", "alan"])
    assert sign_ins.list_switched() == {"ada"}
    assert not set_up(ISSUER, {**ADDRESSES, "alan@example.org": "alan"})
    assert set_up(ISSUER, {"lovelace@example.org": "ada"}) == ["ada"]


def test_interrupted_logout_is_repeated(set_up):
    def interrupt(_names):
        raise InterruptedError

    set_up(ISSUER, new_users=["ada"])
    with pytest.raises(InterruptedError):
        set_up("", reset=interrupt)
    assert set_up("") == ["ada"]


def test_failed_sign_ins_are_reported_with_a_remedy_until_they_are_outdated(set_up):
    provider = {"issuer": ISSUER}
    for name in ("ada", "alan", "removed"):
        sign_ins.record_outcome(provider, name, discovery.UNVERIFIED)
    sign_ins.record_outcome(provider, sign_ins.EVERYONE, discovery.CLIENT_REJECTED)
    set_up(ISSUER)
    rejected, unverified = oidc.describe_failures()
    assert "jupyterhub_oidc_client_secret" in rejected
    assert unverified.startswith("ada, alan could not")
    assert "Trust Email" in unverified
    assert "jupyterhub_oidc_allow_unverified" in unverified

    sign_ins.record_outcome(provider, "ada")
    assert [text.split()[0] for text in oidc.describe_failures()] == ["alan"]
    set_up("https://other.example.org")
    assert not oidc.describe_failures()
