"""Setup tells the hub who is a student, and who may manage the students' servers."""

import io
import json

import pytest

from elasticluster.playbooks.software.roles.jupyterhub.files import passwords, people

GUESTS = {
    "ada": {"email": "Ada@Example.org"},
    "alan": {"email": "family@example.org"},
    "emmy": {"email": "family@example.org"},
    "grace": {},
}


@pytest.fixture(autouse=True)
def guests(tmp_path, monkeypatch):
    monkeypatch.setattr(people, "PEOPLE_FILE", tmp_path / ".people.json")
    monkeypatch.setattr(people, "load", lambda _name: GUESTS)
    monkeypatch.setattr(people, "list_accounts", lambda _cluster: {"current": GUESTS})
    monkeypatch.setattr(people.shutil, "which", str)


@pytest.fixture
def record(monkeypatch, capsys):
    def record(teachers, sudoers=()):
        request = {"users": ["debian", "colleague", "tutor"], "teachers": teachers, "admins": ["debian"]}
        monkeypatch.setattr("sys.stdin", io.StringIO(json.dumps(request)))
        monkeypatch.setattr(people, "has_sudo", lambda user: user in sudoers)
        people.main("cluster")
        warnings = json.loads(capsys.readouterr().out)["elasticluster_summary"]["warnings"]
        return json.loads(people.PEOPLE_FILE.read_text()), warnings

    return record


def test_teachers_manage_only_guests_who_are_neither_teachers_nor_administrators(record):
    stored, warnings = record(["tutor", "grace"], sudoers=["emmy"])
    assert stored["groups"] == {
        "admins": ["debian", "emmy"],
        "teachers": ["grace", "tutor"],
        "students": ["ada", "alan"],
    }
    assert not warnings


def test_teacher_is_found_by_an_address_that_nobody_shares(record):
    stored, (warning,) = record(["ada@EXAMPLE.org", "family@example.org"])
    assert stored["groups"]["teachers"] == ["ada"]
    assert "no user family@example.org" in warning


def test_unknown_teachers_and_those_with_sudo_get_warnings(record):
    stored, warnings = record(["debian", "tutor", "nobody"], sudoers=["tutor"])
    assert not stored["groups"]["teachers"]
    causes = ["no user nobody", "debian may use sudo", "tutor may use sudo"]
    assert [cause in warning for cause, warning in zip(causes, warnings, strict=True)] == [True] * 3


def test_only_an_address_that_identifies_one_guest_is_stored_and_only_for_root(record):
    assert record([])[0]["addresses"] == {"ada@example.org": "ada"}
    assert not people.PEOPLE_FILE.stat().st_mode & 0o077


@pytest.mark.parametrize(("address", "reset"), [("ADA@example.org", ["ada"]), ("family@example.org", [])])
def test_password_is_reset_by_address(tmp_path, monkeypatch, address, reset):
    for user in GUESTS:
        (tmp_path / user).write_text("secret")
    written = []
    monkeypatch.setattr(passwords, "PASSWORDS", tmp_path)
    monkeypatch.setattr(passwords, "write_password", written.append)
    for name in ("log_out", "run", "print_passwords"):
        monkeypatch.setattr(passwords, name, lambda *_args, **_options: None)
    passwords.main("reset", address)
    assert written == reset
