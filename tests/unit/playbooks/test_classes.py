"""When a class begins and ends: its guests keep their accounts, and the next class gets none of them."""

import contextlib
import tempfile
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from elasticluster.playbooks.roles.common.files import guests
from elasticluster.setup.guests import convert_guests

SPRING = ["Ada King", "Alan Kay", "Wei Li", "Emmy Noether"]
OTHERS = ["Kurt Goedel", "Grace Hopper", "Sofia Kovalevskaya"]
SEATS = ["guest01", "guest02", "guest03"]
NAMES = pytest.mark.parametrize("name", ["", "physics"])


@contextlib.contextmanager
def open_home():
    with tempfile.TemporaryDirectory() as directory, pytest.MonkeyPatch.context() as patch:
        patch.setattr(guests, "HOME", Path(directory))
        (guests.HOME / guests.DIRECTORY).mkdir()
        yield


@pytest.fixture
def home():
    with open_home():
        yield


def set_up(roster, name="", cluster="first"):
    """Revoke and assign as the role does, and return the current guests' UIDs."""
    request = {"login": "root", "users": {}, "former_users": {}, "groups": {}, "class": name}
    request["guests"] = convert_guests(roster)
    locked = guests.revoke(cluster, request).get("guests", {})
    before = guests.load(guests.PEOPLE) or {}
    guests.assign(cluster, request)
    current = guests.list_accounts(cluster)["current"]
    assert not any(before[user]["active"] for user in current.keys() & locked.get("former", ()))
    return current


@NAMES
@pytest.mark.parametrize("between", [SPRING[:1], [*SPRING, *OTHERS]], ids=["remove first", "add first"])
def test_roster_that_is_replaced_in_two_setups_gives_no_namesake_an_account(home, name, between):
    spring = set_up(SPRING, name)
    set_up(between, name)
    fall = set_up(["Ada King", "Wei Li", *OTHERS] if between == SPRING[:1] else ["Ada King", *OTHERS], name)
    assert fall.items() & spring.items() == {("ada-king", spring["ada-king"])}
    late = set_up(["Ada King", "Wei Li", *OTHERS], name)
    assert late.items() >= fall.items()
    assert spring["wei-li"] not in late.values()


@NAMES
@pytest.mark.parametrize(
    "roster",
    [["ada@a.example", "alan@a.example", "wei@a.example", "Emmy Noether"], [*SPRING[:3], *SEATS]],
    ids=["addresses and a name", "names and numbers"],
)
def test_restoring_the_roster_after_a_wrong_file_restores_every_account(home, name, roster):
    before = set_up(roster, name)
    set_up(OTHERS, name)
    assert set_up(roster, name) == before


def test_student_who_is_the_last_to_leave_belongs_to_the_previous_class(home):
    spring = set_up(SPRING)
    set_up(["Wei Li"])
    assert set_up(["Wei Li", *OTHERS])["wei-li"] == spring["wei-li"]
    set_up(OTHERS)
    assert spring["wei-li"] not in set_up(["Wei Li", *OTHERS]).values()


def test_numbered_guests_and_one_name_do_not_bring_a_class_back(home):
    before = set_up(["Ada King", *SEATS])
    set_up(OTHERS)
    assert {*set_up(["Ada King", *SEATS]).values()}.isdisjoint(before.values())


@NAMES
def test_student_who_dropped_out_returns_after_the_class_has_moved_to_a_new_cluster(home, name):
    before = set_up(SPRING)
    set_up(SPRING[:3])
    set_up(SPRING[:3], name, "second")
    assert set_up(SPRING, name, "second") == before


def test_count_that_shrinks_and_then_grows_beyond_its_first_size_keeps_its_accounts(home):
    before = set_up(5)
    set_up(1)
    assert set_up(20).items() > before.items()


def test_class_from_2_2_keeps_its_accounts_when_it_doubles_after_many_have_left(home):
    set_up([*SPRING, *OTHERS])
    before = set_up(OTHERS[:2])
    keys = ("name", "uid", "active", "cluster")
    entries = {user: {key: entry[key] for key in keys} for user, entry in guests.load(guests.PEOPLE).items()}
    guests.save(guests.PEOPLE, entries, 0o600)
    assert set_up([*OTHERS[:2], *invent("new", [False] * 5)]).items() > before.items()


def invent(prefix, have_addresses):
    words = (f"{prefix}{chr(ord('a') + number) * 4}" for number in range(len(have_addresses)))
    pairs = zip(words, have_addresses, strict=True)
    return [f"{word}@a.example" if has_address else f"{word} {word}" for word, has_address in pairs]


STUDENTS = st.lists(st.booleans(), min_size=4, max_size=8)
CLASSES = {"old": STUDENTS, "new": STUDENTS, "name": st.sampled_from(["", "physics"])}


@settings(max_examples=25, deadline=None)
@given(**CLASSES, seats=st.integers(0, 3), steps=st.lists(st.sets(st.integers(0, 2), min_size=1), max_size=4))
def test_roster_gets_its_accounts_back_after_any_wrong_files(old, new, name, seats, steps):
    tutor = "tina@a.example" if steps[1:] else "Tina Tutor"  # a name alone would get an account in each class
    parts = [[tutor], [*invent("old", old), *SEATS[:seats]], invent("new", new)]
    with open_home():
        before = set_up([*parts[0], *parts[1]], name)
        for step in steps:
            set_up([row for part in sorted(step) for row in parts[part]], name)
        assert set_up([*parts[0], *parts[1]], name) == before


@settings(max_examples=25, deadline=None)
@given(**CLASSES, order=st.data())
def test_namesake_gets_no_account_in_whatever_steps_the_roster_was_replaced(old, new, name, order):
    leaving, joining = ["Wei Li", *invent("old", old)], invent("new", new)
    with open_home():
        roster = ["Tina Tutor", *leaving]
        before = set_up(roster, name)
        for row in order.draw(st.permutations([*leaving, *joining])):
            roster = [other for other in roster if other != row] if row in leaving else [*roster, row]
            if order.draw(st.booleans()):
                set_up(roster, name)
        set_up(roster, name)
        after = set_up([*roster, "Wei Li"], name)
        assert {*after.values()} & {*before.values()} <= {before["tina-tutor"]}
