"""The hub admits the users who have a password, unless their account is locked."""

import hashlib
import json

import pytest

from elasticluster.playbooks.software.roles.jupyterhub.files import passwords
from elasticluster.playbooks.software.roles.jupyterhub.files.elasticluster_hub import credentials, people

SHADOW = """\
ada:!*:20000::::::
alan:!*:20000:::::1:
grace:*:20000:0:99999:7::99999:
"""


@pytest.fixture(autouse=True)
def accounts(tmp_path, monkeypatch):
    monkeypatch.setattr(credentials, "PASSWORDS", tmp_path)
    monkeypatch.setattr(credentials, "SHADOW", tmp_path / ".shadow")
    credentials.SHADOW.write_text(SHADOW)
    for name in ("ada", "alan", "grace", "directory-user"):
        (tmp_path / name).write_text("secret\n")


@pytest.mark.parametrize("name", ["ada", "grace", "directory-user"])
def test_user_needs_neither_a_unix_password_nor_a_local_account(name):
    assert credentials.read_password(name) == b"secret"


def test_locked_user_has_no_password_although_setup_has_not_deleted_it():
    assert not credentials.read_password("alan")


def test_passwords_work_if_the_hub_cannot_read_the_accounts():
    credentials.SHADOW.unlink()
    assert credentials.read_password("ada") == b"secret"


@pytest.mark.parametrize("name", ["", "unknown", ".shadow", "./ada", "ada\0", "\ud800"])
def test_other_names_have_no_password(name):
    assert not credentials.read_password(name)


def test_chosen_password_is_stored_as_a_hash_and_never_printed(tmp_path, monkeypatch):
    scrypt = hashlib.scrypt
    monkeypatch.setattr(hashlib, "scrypt", lambda text, **options: scrypt(text, **options | {"n": 2}))
    monkeypatch.setattr(passwords, "PASSWORDS", tmp_path)
    credentials.store_password("ada", credentials.hash_password("caf\u00e9 au lait"))
    stored = credentials.read_password("ada")
    assert b"lait" not in stored
    assert credentials.is_correct("cafe\u0301 au lait", stored)
    for wrong in ("secret", "", "\ud800", stored.decode()):
        assert not credentials.is_correct(wrong, stored)
    assert [passwords.read_printable_password(name) for name in ("ada", "grace")] == ["", "secret"]


@pytest.mark.parametrize("is_first_setup", [True, False])
def test_setup_names_the_users_whose_passwords_are_missing_from_an_earlier_handout(
    tmp_path, monkeypatch, capsys, is_first_setup
):
    monkeypatch.setattr(passwords, "PASSWORDS", tmp_path / "new" if is_first_setup else tmp_path)
    monkeypatch.setattr(passwords, "list_accounts", lambda cluster: None)
    monkeypatch.setattr(passwords, "write_password", lambda user: None)
    passwords.update("physics", "1024", "ada", "alan", "grace", "directory-user", "edsger")
    notices = json.loads(capsys.readouterr().out)["elasticluster_summary"]["notices"]
    assert [notice.partition(": ")[2] for notice in notices] == ([] if is_first_setup else ["edsger."])


def test_user_without_a_password_cannot_log_in_with_an_empty_one():
    assert not credentials.is_correct("", credentials.read_password("alan"))


@pytest.mark.parametrize(
    ("typed", "name"),
    [
        ("ada", "ada"),
        (" Ada.Lovelace@Example.edu ", "ada"),
        ("Directory.User", "directory-user"),
        ("ada@other.example", "ada@other-example"),
    ],
)
def test_login_form_accepts_a_name_or_the_address_in_the_roster(tmp_path, monkeypatch, typed, name):
    monkeypatch.setattr(people, "PEOPLE_FILE", tmp_path / ".people")
    people.PEOPLE_FILE.write_text(
        json.dumps({"addresses": {"ada.lovelace@example.edu": "ada"}, "groups": {}})
    )
    assert people.find_user_name(typed) == name
