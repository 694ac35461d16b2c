"""A volume's files go to nobody who has their owner's ID by chance. The files and their owners are real."""

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from elasticluster.playbooks.roles.common.files import guests, owners
from elasticluster.setup.guests import convert_guests

pytestmark = pytest.mark.requires("linux", "root")

ADA, BOB = "Ada King,ada@a.example", "Bob Moore,bob@a.example"
GUEST, SPARE, TEAM = owners.FIRST_GUEST_UID, owners.FIRST_SPARE_ID, 3000


class Site:
    def __init__(self, directory):
        self.home, self.data, self.users = directory / "home", directory / "data", {}
        self.data.mkdir()
        self.cluster = 0
        self.start_cluster()

    def start_cluster(self):
        shutil.rmtree(self.home, ignore_errors=True)
        (self.home / guests.DIRECTORY).mkdir(parents=True)
        self.cluster += 1
        self.users.clear()

    def set_up(self, roster, *volumes, team=()):
        request = {"login": "root", "users": {}, "former_users": {}, "guests": convert_guests(roster)}
        request |= {"volumes": [*map(str, volumes)], "groups": {"team1": {"gid": TEAM, "members": team}}}
        result = guests.assign(str(self.cluster), request)
        self.users.update(guests.list_accounts(str(self.cluster))["current"])
        return " ".join(result["elasticluster_summary"]["warnings"])

    def admit(self, **users):
        request = {"login": "debian", "users": users}
        return " ".join(guests.admit_volume(str(self.cluster), request, self.data, self.data))

    def write(self, uid, gid=None, name="essay"):
        path = self.data / name
        path.touch()
        os.chown(path, uid, uid if gid is None else gid)
        return path


def get_ids(path):
    return path.lstat().st_uid, path.lstat().st_gid


@pytest.fixture
def site(tmp_path, monkeypatch):
    site = Site(tmp_path)
    monkeypatch.setattr(guests, "HOME", site.home)
    monkeypatch.setattr(guests, "list_users", lambda: {**site.users})
    return site


@pytest.mark.parametrize(
    ("before", "after"), [([ADA], [BOB]), (["Wei Li,wei@a.example"], ["Wei Wu,wei@b.example"]), (1, 1)]
)
@pytest.mark.parametrize("keeps_home", [False, True])
@pytest.mark.parametrize("is_mounted", [False, True])
def test_guest_does_not_get_the_files_of_an_earlier_guest(site, before, after, keeps_home, is_mounted):
    site.set_up(before, site.data, *[site.home] * keeps_home)
    essay = site.write(GUEST)
    site.start_cluster()
    site.set_up(after)
    warning = site.set_up(after, site.data) if is_mounted else site.admit()
    assert get_ids(essay) == (SPARE, SPARE)
    assert f"(now {SPARE})" in warning
    own = site.write(GUEST, name="own")
    assert not site.set_up(after, site.data)
    assert (get_ids(own), [*site.users.values()]) == ((GUEST, GUEST), [GUEST])


@pytest.mark.parametrize("roster", [[ADA, BOB], ["Ada King", "Bob Moore"]])
def test_same_students_keep_their_files_and_their_group(site, roster):
    team = ["ada", "ada-king"]
    site.set_up(roster, site.data, team=team)
    essay = site.write(GUEST, TEAM)
    site.start_cluster()
    site.set_up(roster, team=team)
    assert not site.admit() + site.set_up(roster, site.data, team=team)
    assert get_ids(essay) == (GUEST, TEAM)


def test_earlier_guest_gets_their_files_when_they_join(site):
    site.set_up([ADA], site.data)
    essay = site.write(GUEST)
    site.start_cluster()
    site.set_up([BOB])
    site.admit()
    site.set_up([ADA, BOB], site.data)
    assert site.users == {"ada": get_ids(essay)[0], "bob": GUEST}


def test_advice_gives_the_files_to_their_owners_new_account(site):
    site.set_up([BOB], site.data)
    essay = site.write(GUEST)
    site.start_cluster()
    site.set_up([ADA, BOB])
    command = re.search("`sudo (chown -.+?)`", site.admit())[1]
    subprocess.run(command.replace("ID", str(SPARE)).replace("ACCOUNT", "root").split(), check=True)
    assert get_ids(essay) == (0, 0)


def test_team_does_not_get_the_files_of_an_earlier_class(site):
    site.set_up([ADA], site.data, team=["ada"])
    plan = site.write(0, TEAM)
    site.start_cluster()
    site.set_up([BOB], team=["bob"])
    assert f"GID {TEAM} (now {SPARE})" in site.admit()
    assert get_ids(plan) == (0, SPARE)


def test_only_a_configured_uid_claims_the_files_of_an_unknown_owner(site):
    site.set_up([BOB])
    site.users.update(debian=1000, gina=1001, carol=2001)
    files = [site.write(uid, name=str(uid)) for uid in (1000, 1001, 2001, GUEST, SPARE)]
    site.admit(debian=None, gina=None, carol=2001)
    assert [get_ids(file)[0] for file in files] == [1000, SPARE + 1, 2001, SPARE + 2, SPARE]


def test_configured_user_does_not_get_the_files_of_an_earlier_guest(site):
    site.set_up([ADA], site.data)
    essay = site.write(GUEST)
    site.start_cluster()
    site.users["dave"] = GUEST
    site.admit(dave=GUEST)
    assert get_ids(essay) == (SPARE, SPARE)


def test_replaced_frontend_keeps_the_owners_on_a_volume_without_assignments(site):
    site.set_up([ADA], site.home)
    essay = site.write(GUEST)
    site.users.clear()
    assert not site.admit()
    assert get_ids(essay) == (GUEST, GUEST)


def test_volume_is_rejected_if_an_owner_cannot_be_changed(site, monkeypatch):
    site.set_up([BOB])
    site.write(GUEST)
    monkeypatch.setattr(os, "chown", lambda *_arguments, **_options: None)
    with pytest.raises(SystemExit, match=f"{site.data}/essay"):
        site.admit()


def test_only_a_new_volume_is_examined_and_only_where_users_cannot_reach_it(site, tmp_path, monkeypatch):
    def run(program, *arguments, **_options):
        place = Path(arguments[-1])
        assert place.parent.stat().st_mode & 0o077 == 0
        place.rename(site.data) if program == "umount" else site.data.rename(place)
        if program == "umount":
            place.mkdir()

    site.set_up([BOB])
    essay = site.write(GUEST)
    monkeypatch.setattr(guests, "output", run)
    monkeypatch.setattr(guests, "STAGING", tmp_path)
    monkeypatch.setattr(guests, "FSTAB", tmp_path / "fstab")
    request = {"login": "debian", "users": {}, "volumes": {"/home": "1", str(site.data): "2"}}
    for fstab, uid in ((f"UUID=2 {site.data} ext4 nofail 0 0\n", GUEST), ("", SPARE)):
        guests.FSTAB.write_text(fstab)
        assert guests.admit("1", request)["changed"] == (uid == SPARE)
        assert get_ids(essay) == (uid, uid)
