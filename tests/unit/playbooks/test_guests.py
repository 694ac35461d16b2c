"""Guests keep their account names and UIDs through edits of the roster, and from one cluster to the next."""

import io
import json
import os
import shutil

import pytest

from elasticluster.playbooks.roles.common.files import guests
from elasticluster.playbooks.software.roles.jupyterhub.files import passwords
from elasticluster.setup.guests import convert_guests

JOSE, JOSE_2 = "José García", "Jose Garcia"


@pytest.fixture
def home(tmp_path, monkeypatch):
    monkeypatch.setattr(guests, "HOME", tmp_path)
    return tmp_path


@pytest.fixture
def assign(home, monkeypatch, capsys):
    """Return a function that applies a roster's lines or a count, and returns the current guests' UIDs."""

    def apply(value, cluster="first", **options):
        request = {"login": "root", "users": {}, "former_users": {}, "groups": {}, "is_setup": True}
        request |= {"guests": convert_guests(value), "is_enabled": True, **options}
        monkeypatch.setattr("sys.stdin", io.StringIO(json.dumps(request)))
        guests.main("assign", cluster)
        apply.output = capsys.readouterr().out
        return guests.list_accounts(cluster)["current"]

    return apply


def test_count_can_grow_and_shrink(assign):
    two = assign(2)
    assert [*two] == ["guest01", "guest02"]
    assert assign(120).items() > two.items()
    assert assign(2) == two


def test_colliding_names_keep_their_accounts_through_edits(assign):
    first = assign([JOSE])
    both = assign([JOSE_2, JOSE])
    assert both == {**first, "jose-garcia2": first["jose-garcia"] + 1}
    assert assign([JOSE, JOSE_2]) == both
    assert [*assign([JOSE_2])] == ["jose-garcia2"]
    assert guests.list_accounts("first")["former"] == first
    assert assign([JOSE, JOSE_2]) == both


def test_removed_guests_name_and_uid_go_to_nobody_else(assign):
    (old,) = assign(["Wei Li,wei@a.example"]).values()
    assert assign(["Wei Li,wei@b.example"]) == {"wei2": old + 1}
    assert assign(["Username,Email", "wei,wei@c.example"]) == {"wei3": old + 2}


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (["Jon Doe,jd@a.example"], ["John Doe,jd@a.example"]),
        ([JOSE_2], ["Name", f'"{", ".join(reversed(JOSE.split()))}"']),
        ([JOSE], [f"{JOSE},jg@a.example"]),
        ([JOSE], ["jose.garcia@a.example"]),
        (["Name,Email,ID", "A,a@a.example,0012345"], ["Name,Email,ID", "B,b@a.example,12345"]),
        (["A,typo@a.example"], ["Name,Email,Username", "A,right@a.example,typo"]),
    ],
)
def test_corrected_entry_keeps_its_account(assign, before, after):
    assert assign(before) == assign(after)


def test_changed_address_is_reported_and_the_advice_restores_the_account(assign):
    before = assign(["Ada Lovelace,al@old.example"])
    assert [*assign(["Ada Lovelace,ada@new.example"])] == ["ada"]
    assert "enter al in a `Username` column" in assign.output
    assert assign(["Name,Email,Username", "Ada Lovelace,ada@new.example,al"]) == before
    assert assign(["Ada Lovelace,ada@new.example"]) == before


def test_user_name_does_not_take_the_account_of_a_listed_namesake(assign):
    accounts = assign(["Wei Li,wei@a.example", "Wei Li,b@a.example"])
    assert assign(["Name,Email,Username", "Wei Li,wei@a.example,", "Wei Li,b@a.example,wei"]) == accounts
    assert guests.load(guests.PEOPLE)["wei"]["email"] == "wei@a.example"


def test_entry_that_fits_two_accounts_is_rejected_until_it_names_one(assign):
    accounts = assign(["Wei Li,a@a.example", "Wei Li,b@a.example"])
    with pytest.raises(SystemExit, match="a or b"):
        assign(["Wei Li"])
    assert guests.list_accounts("first")["current"] == accounts
    assert [*assign(["Name,Username", "Wei Li,b"])] == ["b"]


def test_guest_never_gets_a_system_account_or_that_of_another_user(assign):
    options = {"users": {"ta": 20001}, "former_users": {"old": 20002}, "groups": {"lab": {"gid": 20003}}}
    accounts = assign(["root", "admin", "slurm", "ta", "old", "lab", "ta2"], **options)
    assert [*accounts] == ["admin2", "lab2", "old2", "root2", "slurm2", "ta2", "ta3"]
    assert min(accounts.values()) == 20004
    with pytest.raises(SystemExit, match="belongs to the guest ta2"):
        assign(1, users={"bob": accounts["ta2"]})


def test_new_cluster_on_the_same_volume_keeps_the_assignments(assign):
    assign([JOSE, "Ada"])
    accounts = assign([JOSE, JOSE_2])
    later = assign(["Alan", JOSE_2], cluster="second", is_setup=False)
    assert later == {"jose-garcia2": accounts["jose-garcia2"], "alan": max(accounts.values()) + 1}


@pytest.mark.requires("root")
def test_uids_are_read_from_the_owners_of_home_directories(assign, home):
    assign(["Grace"])
    shutil.rmtree(home / guests.DIRECTORY)
    for name, uid in (("ada", 3456), ("gone", 20001), ("shared", 0)):
        (home / name).mkdir()
        os.chown(home / name, uid, uid)
    assert assign(["Ada", "Alan", "Shared"]) == {"ada": 3456, "alan": 20002, "shared2": 20003}


def test_resize_with_an_older_roster_locks_nobody(assign):
    assert assign(3) == assign(2, is_setup=False)


def test_other_nodes_can_read_the_uids_but_not_the_people(assign, home):
    assign(["Ada Lovelace,ada@a.example"])
    public = [path for path in (home / guests.DIRECTORY).iterdir() if path.stat().st_mode & 0o077]
    assert [path.name for path in public] == [guests.ACCOUNTS]
    assert "Lovelace" not in public[0].read_text()
    with pytest.raises(SystemExit, match="must share /home"):
        guests.main("list", "another cluster")


def test_hub_lists_passwords_where_nfs_denies_root_the_people(home, monkeypatch, capsys):
    def deny(path, scandir=os.scandir):
        if path == home / guests.DIRECTORY:
            raise PermissionError(path)
        return scandir(path)

    (home / "passwords").mkdir()
    (home / "passwords/ada").write_text("secret\n")
    monkeypatch.setattr(passwords, "PASSWORDS", home / "passwords")
    monkeypatch.setattr(guests.os, "scandir", deny)
    passwords.main("list")
    assert json.loads(capsys.readouterr().out)["users"] == [
        {"user": "ada", "password": "secret", "name": "", "email": ""}
    ]
