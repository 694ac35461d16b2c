"""A class that a release left running keeps its accounts and passwords; see README.md."""

import json

import pytest
from tests.support.paths import RELEASED
from tests.support.released.class_site import ClassSite
from tests.support.released.record import RELEASES
from tests.support.released.running import ROSTER
from tests.support.released.simulated_site import create_site

pytestmark = pytest.mark.requires("linux", "root")


@pytest.fixture
def site(tmp_path):
    with create_site(tmp_path, ClassSite) as site:
        yield site


@pytest.fixture(params=RELEASES[4:])
def sample(site, request):
    sample = site.restore(RELEASED / request.param / "running/class.yaml")
    site.write_roster(sample["roster"])
    return sample


def test_logins_are_the_same_before_and_after_setup(site, sample):
    assert site.read_handout() == sample["handout"]
    passwords = site.read_passwords()
    site.ok("setup a")
    assert site.read_handout() == sample["handout"]
    assert (site.read_accounts(), site.read_passwords()) == (sample["accounts"], passwords)


def test_former_student_returns_to_their_account_and_a_new_one_gets_an_unused_uid(site, sample):
    then = {**sample["accounts"]["current"], **sample["accounts"]["former"]}
    site.write_roster([*sample["roster"], ROSTER[-1], "Grace,Hopper,grace@a.example,1007"])
    site.ok("setup a")
    accounts = site.read_accounts()["current"]
    assert accounts.pop("grace") not in then.values()
    assert accounts == then
    assert sample["handout"].items() <= site.read_handout().items()


def test_handout_names_an_edit_of_the_roster_until_it_is_applied(site):
    sample = site.restore(RELEASED / RELEASES[5] / "running/class.yaml")
    site.write_roster([*sample["roster"], "Grace,Hopper,grace@a.example,1007"])
    assert "not applied yet" in site.ok("handout a")
    site.ok("setup a")
    assert "not applied yet" not in site.ok("handout a")


def test_handout_prints_teachers_and_administrators_only_by_name(site):
    sample = site.restore(RELEASED / RELEASES[5] / "running/class.yaml")
    site.write_roster(sample["roster"])
    students = [user for user in sample["handout"] if user not in ("ada", "jg")]
    groups = {"admins": ["admin", "ada"], "teachers": ["jg"], "students": students}
    people = site.frontend.root / "etc/jupyterhub/people.json"
    people.write_text(json.dumps({"addresses": {}, "groups": groups}))
    passwords = site.read_passwords()

    def list_printed(command):
        words = site.ok(command).replace(",", " ").split()
        return {user for user, password in passwords.items() if password in words}

    assert list_printed("handout a") == list_printed("handout a --csv") == {*students}
    assert list_printed("handout a jg admin") == {"jg", "admin"}
    assert "handout a ada jg" in site.ok("handout a")

    people.write_text(json.dumps({"addresses": {}, "groups": {"teachers": [*sample["handout"]]}}))
    with pytest.raises(AssertionError, match="only by name"):
        site.ok("handout a")
