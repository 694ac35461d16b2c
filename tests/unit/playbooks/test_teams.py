"""A group's files stay with the class that used the group. The files and their owners are real."""

import os
import re
import subprocess

import pytest

from elasticluster.playbooks.roles.common.files import guests, owners
from elasticluster.setup.guests import convert_guests

pytestmark = pytest.mark.requires("linux", "root")

GID = 3000
SPRING, FALL = ["Ada King", "Alan Kay", "Wei Li"], ["Emmy Noether", "Kurt Goedel", "Wei Li"]
OTHERS = ["Emmy Noether", "Kurt Goedel", "Grace Hopper"]


class Site:
    def __init__(self, directory):
        self.home, self.data, self.server = (directory / name for name in ("home", "data", "server"))
        for path in (self.home / guests.DIRECTORY, self.data, self.server):
            path.mkdir(parents=True)

    def set_up(self, cluster, roster, *members, name="", gid=GID, group="team1"):
        """Check and assign as the role does, create the group's directory, and return the warnings."""
        request = {"login": "root", "users": {}, "former_users": {}, "class": name}
        request |= {"volumes": [str(self.home), str(self.data)], "mounts": [str(self.server)]}
        request |= {"guests": convert_guests(roster), "groups": {group: {"gid": gid, "members": members}}}
        assert not owners.check(owners.Survey(self.home, []), request)["conflict"]
        result = guests.assign(cluster, request)
        (self.home / group).mkdir(0o770, exist_ok=True)
        os.chown(self.home / group, 0, gid)
        return " ".join(result["elasticluster_summary"]["warnings"])

    def write(self, path):
        path.touch()
        os.chown(path, 0, GID)

    def list_files(self, gid=GID):
        return {path.name for path in self.home.parent.rglob("*.txt") if path.lstat().st_gid == gid}


@pytest.fixture
def site(tmp_path, monkeypatch):
    monkeypatch.setattr(guests, "HOME", tmp_path / "home")
    return Site(tmp_path)


@pytest.mark.parametrize("is_empty_at_first", [False, True])
@pytest.mark.parametrize(
    ("cluster", "name", "before", "after"),
    [
        ("second", "", (2, "guest01"), (2, "guest01")),
        ("second", "", (SPRING, "ada-king"), (FALL, "emmy-noether")),
        ("first", "", (SPRING, "ada-king"), (FALL, "emmy-noether")),
        ("first", "physics", (SPRING, "ada-king"), (FALL, "emmy-noether")),
    ],
)
def test_team_of_a_new_class_gets_none_of_the_previous_files(
    site, cluster, name, before, after, is_empty_at_first
):
    site.set_up("first", *before, name=name)
    site.write(site.home / "team1/plan.txt")
    site.write(site.data / "results.txt")
    if is_empty_at_first:
        site.set_up(cluster, after[0], name=name)
    warning = site.set_up(cluster, *after, name=name)
    assert (site.list_files(), [*(site.home / "team1").iterdir()]) == (set(), [])
    group, gid = re.search(r"`(\S+): {gid: (\d+)", warning).groups()
    assert (site.home / group).stat().st_gid == int(gid)
    assert (site.home / group / "plan.txt").exists()
    assert site.list_files(int(gid)) == {"plan.txt", "results.txt"}

    site.write(site.home / "team1/new.txt")
    assert "team1" not in site.set_up(cluster, *after, name=name)
    assert site.list_files() == {"new.txt"}


@pytest.mark.parametrize(
    ("cluster", "names", "roster", "members"),
    [
        ("first", ("", ""), [*SPRING, "Zoe"], ["zoe"]),
        ("first", ("", "physics"), [*SPRING, "Zoe"], ["zoe"]),
        ("second", ("", ""), [*SPRING, "Zoe"], ["ada-king", "zoe"]),
        ("second", ("physics", "physics"), ["Ada King", "Zoe"], ["zoe"]),
        ("second", ("", ""), FALL, ["teacher"]),
    ],
)
def test_group_keeps_its_files_unless_another_class_joins_it(site, cluster, names, roster, members):
    site.set_up("first", SPRING, "ada-king", name=names[0])
    site.write(site.home / "team1/plan.txt")
    site.set_up(cluster, roster, *members, name=names[1])
    assert site.list_files() == {"plan.txt"}
    assert (site.home / "team1/plan.txt").exists()


@pytest.mark.parametrize(("cluster", "files"), [("first", {"plan.txt"}), ("second", set())])
def test_team_from_2_2_keeps_its_files_only_in_its_class(site, cluster, files):
    site.set_up("first", 2, "guest01")
    site.write(site.home / "team1/plan.txt")
    entry = {"login": "guest01", "uid": 20001, "active": True, "cluster": "first"}
    earlier = {"name": "Ada King", "uid": 20009, "active": False, "cluster": "earlier"}
    guests.save(guests.PEOPLE, {"guest01": entry, "ada-king": earlier}, 0o600)
    site.set_up(cluster, 2, "guest01", "guest02")
    assert site.list_files() == files


def test_setup_that_is_rejected_for_files_on_a_server_changes_nothing(site):
    def list_owners():
        return {path: path.lstat().st_gid for path in site.home.parent.rglob("*")}

    site.set_up("first", 1, "guest01")
    (site.home / "guest01").mkdir()
    os.chown(site.home / "guest01", 20001, 20001)
    for directory in (site.server, site.data, site.home / "team1"):
        site.write(directory / "plan.txt")
    before = list_owners()
    with pytest.raises(SystemExit, match=r"3000 of team1 .*/server/plan\.txt; choose another name and GID"):
        site.set_up("second", 1, "guest01")
    assert list_owners() == before
    site.set_up("second", 1, "guest01", gid=3001, group="team2")
    assert (site.list_files(), site.list_files(3001)) == ({"plan.txt"}, set())


def test_links_in_a_group_directory_are_not_followed(site, tmp_path):
    site.set_up("first", 1, "guest01")
    (tmp_path / "other").mkdir()
    site.write(tmp_path / "other/plan.txt")
    for link, target in (("file", tmp_path / "other/plan.txt"), ("directory", tmp_path / "other")):
        (site.home / "team1" / link).symlink_to(target)
        os.lchown(site.home / "team1" / link, 0, GID)
    assert "former-team1" in site.set_up("second", 1, "guest01")
    assert site.list_files() == {"plan.txt"}


def test_files_in_a_very_deep_directory_are_set_aside(site):
    site.set_up("first", SPRING, "ada-king")
    descriptor = os.open(site.data, os.O_RDONLY)
    try:
        for _ in range(1100):  # the path is also too long for the kernel
            os.mkdir("level", dir_fd=descriptor)
            os.chown("level", 0, GID, dir_fd=descriptor)
            parent, descriptor = descriptor, os.open("level", os.O_RDONLY, dir_fd=descriptor)
            os.close(parent)
        site.set_up("second", FALL, "emmy-noether")
        assert os.fstat(descriptor).st_gid == owners.FIRST_SPARE_ID
    finally:
        os.close(descriptor)
        subprocess.run(["rm", "-rf", site.data], check=True)


@pytest.mark.parametrize("name", ["", "physics"])
@pytest.mark.parametrize("tutors", [[], ["tutor"]], ids=["students only", "with the tutor"])
@pytest.mark.parametrize("between", [[], [*SPRING, *OTHERS]], ids=["remove first", "add first"])
def test_team_of_a_roster_that_is_replaced_in_two_setups_gets_no_files(site, name, tutors, between):
    site.set_up("first", ["Tutor", *SPRING], "ada-king", *tutors, name=name)
    site.write(site.home / "team1/plan.txt")
    site.set_up("first", ["Tutor", *between], *tutors, name=name)
    assert "former-team1" in site.set_up("first", ["Tutor", *OTHERS], "emmy-noether", *tutors, name=name)
    assert site.list_files() == set()


@pytest.mark.parametrize(
    ("members", "files"), [(["ada-king"], set()), (["ada-king", "wei-li"], {"plan.txt"})]
)
def test_group_is_set_aside_if_all_its_earlier_guests_are_locked(site, members, files):
    site.set_up("first", SPRING, *members)
    site.write(site.home / "team1/plan.txt")
    site.set_up("first", [*SPRING[1:], "Zoe"], *members[1:], "zoe")
    assert site.list_files() == files


def test_group_that_later_guests_use_keeps_its_files_when_the_first_guests_leave(site):
    site.set_up("first", SPRING, "ada-king")
    site.set_up("first", [*SPRING, *OTHERS], "ada-king", "emmy-noether")
    site.write(site.home / "team1/plan.txt")
    site.set_up("first", OTHERS, "emmy-noether", "kurt-goedel")
    assert site.list_files() == {"plan.txt"}
