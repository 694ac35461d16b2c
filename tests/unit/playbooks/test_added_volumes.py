"""A volume's files go to nobody who has their owner's ID by chance. The files and their owners are real."""

import os
import re
import shutil
import subprocess

import pytest

from elasticluster.playbooks.roles.common.files import guests, owners
from elasticluster.setup.guests import convert_guests

pytestmark = pytest.mark.requires("linux", "root")

ADA, BOB = "Ada King,ada@a.example", "Bob Moore,bob@a.example"
GUEST, TEAM = owners.FIRST_GUEST_UID, 3000


class Site:
    def __init__(self, directory):
        self.home, self.data, self.users = directory / "home", directory / "data", {}
        self.data.mkdir()
        self.cluster = 0
        self.start_cluster()

    def start_cluster(self, *, keeps_home=False):
        if not keeps_home:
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

    def find_conflicts(self, **users):
        found = guests.find_conflicts(str(self.cluster), {"login": "debian", "users": users}, self.data)
        return [conflict.description for conflict in found]

    def write(self, uid, gid=None, name="essay"):
        path = self.data / name
        path.touch()
        os.chown(path, uid, uid if gid is None else gid)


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
def test_guest_does_not_get_the_files_of_an_earlier_guest(site, before, after, keeps_home):
    site.set_up(before, site.data, *[site.home] * keeps_home)
    site.write(GUEST)
    site.start_cluster()
    site.set_up(after)
    (conflict,) = site.find_conflicts()
    assert conflict.startswith(f"UID {GUEST} was ")


def test_volumes_of_two_classes_are_rejected_at_the_first_setup_until_the_earlier_list_is_deleted(site):
    site.set_up([ADA], site.data)
    site.write(GUEST)
    site.start_cluster()
    site.set_up([BOB], site.home)
    site.cluster += 1
    with pytest.raises(SystemExit, match=f"ada@a.example, and is now bob.*rm -rf {site.data}/.elasticluster"):
        site.set_up([BOB], site.home, site.data)
    shutil.rmtree(site.data / guests.DIRECTORY)
    assert not site.set_up([BOB], site.home, site.data)


def test_running_class_keeps_a_volume_whose_list_an_earlier_release_has_not_updated(site):
    site.set_up([ADA], site.data)
    site.start_cluster()
    site.set_up([BOB], site.home)
    site.write(GUEST)
    assert not site.set_up([BOB], site.home, site.data)
    assert ((site.data / "essay").stat().st_uid, site.users) == (GUEST, {"bob": GUEST})


@pytest.mark.parametrize("roster", [[ADA, BOB], ["Ada King", "Bob Moore"]])
@pytest.mark.parametrize("late", [[], ["Zoe Young"]])
def test_same_students_keep_their_files_and_their_group(site, roster, late):
    team = ["ada", "ada-king", "zoe-young"]
    site.set_up(roster, site.data, team=team)
    site.write(GUEST, TEAM)
    site.start_cluster()
    site.set_up(roster, team=team)
    site.set_up([*roster, *late], team=team)
    assert not site.find_conflicts()


@pytest.mark.parametrize("keeps_home", [False, True])
def test_team_does_not_get_the_files_of_an_earlier_class(site, keeps_home):
    site.set_up([ADA], site.data, *[site.home] * keeps_home, team=["ada"])
    site.write(0, TEAM)
    site.start_cluster(keeps_home=keeps_home)
    site.set_up([BOB], team=["bob"])
    (conflict,) = site.find_conflicts()
    assert conflict.startswith(f"GID {TEAM} ")


def test_guest_does_not_get_the_files_that_an_earlier_guest_could_read_through_their_own_group(site):
    site.set_up([ADA], site.data)
    site.write(0, GUEST)
    site.start_cluster()
    site.set_up([BOB])
    assert site.find_conflicts() == [f"UID {GUEST} was Ada King ada@a.example, and is now bob"]


def test_steps_in_the_error_keep_the_files_of_each_student_apart_if_their_uids_have_shifted(site):
    roster = [BOB, "Cy Reed,cy@a.example", "Di Stone,di@a.example"]
    site.set_up(roster, site.data)
    before = {**site.users}
    for name, uid in before.items():
        site.write(uid, TEAM, name)
    site.start_cluster()
    site.set_up([ADA, *roster], site.home)
    site.cluster += 1
    with pytest.raises(SystemExit) as error:
        site.set_up([ADA, *roster], site.home, site.data)

    move, give, _ = re.sub(r" \(.*?\)|sudo ", "", str(error.value).partition("`setup`: ")[2]).split("; then ")
    gifts = [give.replace("UID000 ACCOUNT", f"{uid}000 {site.users[name]}") for name, uid in before.items()]
    subprocess.run(["sh", "-ec", "\n".join([move, *gifts])], check=True)
    found = {name: (site.data / name).stat() for name in before}
    assert all((info.st_uid, info.st_gid) == (site.users[name], TEAM) for name, info in found.items())


def test_only_a_configured_uid_claims_the_files_of_an_unknown_owner(site):
    site.set_up([BOB])
    site.users.update(debian=1000, gina=1001, carol=2001)
    for uid in (1000, 1001, 2001, GUEST, 55000):
        site.write(uid, name=str(uid))
    conflicts = site.find_conflicts(debian=None, gina=None, carol=2001)
    assert [conflict.split()[-1] for conflict in conflicts] == ["gina", "bob"]


def test_configured_user_does_not_get_the_files_of_an_earlier_guest(site):
    site.set_up([ADA], site.data)
    site.write(GUEST)
    site.start_cluster()
    site.users["dave"] = GUEST
    assert site.find_conflicts(dave=GUEST) == [f"UID {GUEST} was Ada King ada@a.example, and is now dave"]


def test_replaced_frontend_accepts_a_volume_without_assignments(site):
    site.set_up([ADA], site.home)
    site.write(GUEST)
    site.users.clear()
    assert not site.find_conflicts()


def test_volume_that_the_node_has_mounted_before_is_not_examined(site, tmp_path, monkeypatch):
    site.set_up([BOB])
    site.write(GUEST)
    monkeypatch.setattr(guests, "FSTAB", tmp_path / "fstab")
    guests.FSTAB.write_text(f"UUID=2 {site.data} ext4 nofail 0 0\n")
    request = {"login": "debian", "users": {}, "volumes": {"/home": "1", str(site.data): "2"}}
    assert guests.admit("1", request) == {"changed": False}
