"""Guests keep their account names and UIDs through edits of the roster, and from one cluster to the next."""

import io
import json
import os
import re
import shutil

import pytest

from elasticluster.playbooks.roles.common.files import guests
from elasticluster.playbooks.software.roles.jupyterhub.files import passwords
from elasticluster.setup.guests import convert_guests, describe_guests, format_people, format_roster
from elasticluster.setup.roster import parse_roster

JOSE, JOSE_2 = "José García", "Jose Garcia"
HEADER = "Username,Name,Email,ID"


@pytest.fixture
def home(tmp_path, monkeypatch):
    monkeypatch.setattr(guests, "HOME", tmp_path)
    return tmp_path


@pytest.fixture
def assign(home, monkeypatch, capsys):
    """Return a function that applies a roster's lines or a count, and returns the current guests' UIDs."""

    def apply(value, cluster="first", **options):
        request = {"login": "root", "users": {}, "former_users": {}, "groups": {}, "is_setup": True}
        if isinstance(value, list):
            value = format_roster(parse_roster("\n".join(value)))
        request |= {"volumes": [], "mounts": []}
        request |= {"guests": convert_guests(value), "is_enabled": True, **options}
        monkeypatch.setattr("sys.stdin", io.StringIO(json.dumps(request)))
        guests.main("assign", cluster)
        apply.output = capsys.readouterr().out
        return guests.list_accounts(cluster)["current"]

    return apply


@pytest.fixture
def replace_frontend(home):
    """Return a function that loses /home, and returns what a surviving worker reports."""

    def replace():
        accounts = guests.list_accounts("first")
        shutil.rmtree(home / guests.DIRECTORY)
        return [accounts]

    return replace


def test_count_can_grow_and_shrink(assign):
    two = assign(2)
    assert [*two] == ["guest01", "guest02"]
    assert assign(120).items() > two.items()
    assert assign(2) == two


@pytest.fixture
def teach(assign, home):
    """Return a function that sets up numbered guests, who each add a line to their notes."""

    def run(cluster, name="", value=2):
        accounts = assign(value, cluster, **{"class": name})
        for account, uid in accounts.items():
            if not (home / account).exists():
                (home / account).mkdir()
                os.chown(home / account, uid, uid)
            assert (home / account).stat().st_uid == uid
            with (home / account / "notes").open("a") as file:
                print(cluster, file=file)
        return {account: (home / account / "notes").read_text().split() for account in accounts}

    return run


def read_suggested_class(output):
    return re.search("`common_class=([^`]+)", output)[1]


@pytest.mark.requires("root")
@pytest.mark.parametrize("value", [2, "[team1, team2]", ["Username", "student01", "student02"]])
@pytest.mark.parametrize("names", [("", ""), ("spring", "fall"), ("spring", ""), ("", "fall")])
def test_numbered_guests_of_a_new_class_get_their_names_but_not_the_previous_homes(teach, home, value, names):
    accounts = teach("first", names[0], value)
    assert teach("second", names[1], value) == {name: ["second"] for name in accounts}
    assert teach("second", names[1], value) == {name: ["second"] * 2 for name in accounts}
    assert all((home / f"former-{name}/notes").read_text() == "first\n" for name in accounts)


@pytest.mark.requires("root")
def test_named_class_keeps_its_homes_from_cluster_to_cluster(teach):
    teach("first")
    teach("first", "spring")  # a running class gets its name
    assert teach("second", "spring")["guest01"] == ["first", "first", "second"]
    teach("third", "fall")
    assert teach("fourth", "spring")["guest01"] == ["first", "first", "second", "fourth"]
    assert teach("fifth", "fall")["guest01"] == ["third", "fifth"]


@pytest.mark.requires("root")
def test_advice_to_name_the_previous_class_gives_its_guests_their_homes_back(teach, assign):
    teach("first")
    teach("second")
    name = read_suggested_class(assign.output)
    assert teach("second", name) == {"guest01-2": ["first", "second"], "guest02-2": ["first", "second"]}
    assert [*guests.list_accounts("second")["former"]] == ["guest01", "guest02"]


@pytest.mark.requires("root")
def test_interrupted_move_of_the_previous_homes_is_completed(teach, home):
    teach("first", "spring")
    (home / "guest01").rename(home / "former-guest01")
    assert teach("second") == {"guest01": ["second"], "guest02": ["second"]}
    assert teach("third", "spring")["guest01"] == ["first", "third"]


@pytest.mark.requires("root")
def test_numbered_guest_does_not_adopt_a_home_whose_class_is_unknown(teach, home):
    teach("first")
    shutil.rmtree(home / guests.DIRECTORY)
    assert teach("second") == {"guest01-2": ["second"], "guest02-2": ["second"]}


@pytest.mark.requires("root")
def test_previous_home_stays_with_an_account_that_an_existing_host_has_kept(teach, home, monkeypatch):
    teach("first", value=1)
    monkeypatch.setattr(guests, "list_users", lambda: {"guest01": 20001})
    assert teach("second", value=1) == {"guest01-2": ["second"]}
    assert (home / "guest01/notes").read_text() == "first\n"


def test_class_ends_with_its_last_guest_or_with_its_name(assign):
    first = assign(1)
    assign(0)
    assert assign(1) == {"guest01-2": 20002}
    name = read_suggested_class(assign.output)
    assert assign(1, **{"class": name}) == first
    assign(1, "second", **{"class": "spring"})
    request = {"guests": convert_guests(1), "class": "fall"}
    assert guests.revoke("second", request)["guests"]["current"] == {}


def test_student_whose_user_name_is_a_number_does_not_get_the_previous_classes_account(assign):
    (uid,) = assign(1).values()
    assert uid not in assign([HEADER, "guest01,Ada King,ada@a.example,"], "second").values()


def test_running_class_from_2_2_keeps_its_numbered_accounts(assign):
    entries = {"guest01": {"login": "guest01", "uid": 20007, "active": True, "cluster": "first"}}
    assign(0)
    guests.save(guests.PEOPLE, entries, 0o600)
    assert assign(1) == {"guest01": 20007}


def test_student_who_drops_the_course_is_locked(assign):
    rows = ["Name,Email,Status", "Ada King,ada@a.example,Enrolled", "Alan Kay,alan@a.example,Enrolled"]
    assign(rows)
    assert [*assign([*rows[:2], rows[2].replace("Enrolled", "Dropped")])] == ["ada"]
    assert [*guests.list_accounts("first")["former"]] == ["alan"]


def test_ambiguous_row_does_not_keep_other_guests_from_being_locked(assign):
    assign(["Wei Li,a@a.example", "Wei Li,b@a.example", "Ada King,ada@a.example"])
    request = {"guests": convert_guests("[Wei Li]")}
    assert [*guests.revoke("first", request)["guests"]["former"]] == ["ada"]


def test_colliding_names_keep_their_accounts_through_edits(assign):
    first = assign([JOSE])
    both = assign([JOSE_2, JOSE])
    assert both == {**first, "jose-garcia2": first["jose-garcia"] + 1}
    assert assign([JOSE, JOSE_2]) == both
    assert [*assign([JOSE_2])] == ["jose-garcia2"]
    assert guests.list_accounts("first")["former"] == first
    assert assign([JOSE, JOSE_2]) == both


def test_revoking_lists_removed_guests_as_former_ones_and_adds_none(assign):
    first = assign([JOSE, "Wei Li"])
    guests.revoke("first", {"guests": convert_guests(format_people(parse_roster("Wei Li\nAda King").people))})
    assert guests.list_accounts("first") == {
        "current": {"wei-li": first["wei-li"]},
        "former": {"jose-garcia": first["jose-garcia"]},
    }
    assert assign([JOSE, "Wei Li"]) == first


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
        (["Name,Email,ID", "A,a@a.example,0012345"], ["Name,Email,ID", "A,b@a.example,12345"]),
        (["Jane Doe,jd@a.example"], ["Jane Miller,jd@a.example"]),
        ([HEADER, "jd,,jd@a.example,"], [HEADER, "jd,,jd@b.example,"]),
        ([HEADER, "jd,李明,jd@a.example,"], [HEADER, "jd,Li Ming,jd@a.example,"]),
        ([HEADER, "jd,Jo Doe,jd@a.example,11111"], [HEADER, "doe,Jo Doe,jd@a.example,22222"]),
        ([HEADER, "jd,Jo Doe,jd@a.example,11111"], [HEADER, "jd,Al Roe,ar@a.example,11111"]),
        (["A,typo@a.example"], ["Name,Email,Username", "A,right@a.example,typo"]),
        (["typo@a.example"], ["Email,Username", "right@a.example,typo"]),
        ([HEADER, "js,Jon Smith,,"], [HEADER, "js,John Smith,,"]),
        ([HEADER, "js,Jane Smith,,11111"], [HEADER, "js,Jane Miller,,11111"]),
        ([HEADER, "js,,john@a.example,11111"], [HEADER, "js,,smith@b.example,11111"]),
        ([HEADER, "mb,Micha³ Bak,,"], [HEADER, "mb,Michał Bak,,"]),
        (["Jonh"], [HEADER, "jonh,John,,"]),
        (["rs4821"], [HEADER, "rs4821,Robert Smith,robert@a.example,11111"]),
        (["rs4821,rs4821@a.example"], ["Robert Smith,rs4821@a.example"]),
        (["Robert Smith,rs4821@a.example"], ["rs4821,rs4821@a.example"]),
    ],
)
def test_corrected_entry_keeps_its_account(assign, before, after):
    assert assign(before) == assign(after)


STRANGERS = [
    ("jsmith,John Smith,john@a.example,", "jsmith,Jane Smithers,jane@b.example,"),
    ("jsmith,John Smith,john@a.example,", "jsmith,Jane Smith,jane@b.example,"),
    ("jsmith,John Smith,,", "jsmith,Jane Smithers,,"),
    (",John Smith,john@a.example,12345", ",Jane Smithers,jane@b.example,12345"),
    (",John Smith,js@a.example,", ",Jane Smithers,js@a.example,"),
    (",John Smith,jsmith@a.example,", "jsmith,Jane Smithers,jane@b.example,"),
    ("jsmith,John Smith,jsmith@a.example,11111", "jsmith,Jane Smith,jsmith@a.example,22222"),
    ("jsmith,John Smith,john@a.example,11111", "jsmith,John Smith,john@b.example,22222"),
]


@pytest.mark.parametrize(("old", "new"), STRANGERS)
@pytest.mark.parametrize("cluster", ["first", "second"])
@pytest.mark.parametrize("is_removed_first", [False, True])
def test_stranger_with_a_reused_identifier_gets_a_new_account(assign, old, new, cluster, is_removed_first):
    ((name, uid),) = assign([HEADER, old]).items()
    if is_removed_first:
        assign(0)
    after = assign([HEADER, new], cluster)
    assert name not in after
    assert uid not in after.values()
    assert f"differ from those of {name}." in assign.output
    assert assign([HEADER, new], cluster) == after
    assert assign([HEADER, old], cluster) == {name: uid}
    assert assign([HEADER, new], cluster) == after


@pytest.mark.parametrize(("old", "new"), STRANGERS)
def test_advice_to_change_one_detail_at_a_time_restores_the_account(assign, old, new):
    before = assign([HEADER, old])
    assign([HEADER, new])
    assert "at a time" in assign.output
    row = old.split(",")
    assert assign([HEADER, old]) == before
    for position, cell in enumerate(new.split(",")):
        for step in [f"{cell} {row[1]}", cell] if position == 1 else [cell]:
            row[position] = step
            assert assign([HEADER, ",".join(row)]) == before


def test_advice_to_enter_both_names_restores_the_account_of_someone_with_one_name(assign):
    before = assign(["李明,s1@a.example"])
    assert assign(["Li Ming,s1@a.example"]) != before
    assert "both names" in assign.output
    for name in ("李明", "Li Ming 李明", "Li Ming"):
        assert assign([f"{name},s1@a.example"]) == before


def test_user_name_from_an_earlier_clusters_list_is_not_enough_for_a_match(assign):
    assign(["jsmith"])
    assert [*assign([HEADER, "jsmith,Jane Smithers,jane@b.example,"], cluster="second")] == ["jsmith2"]


DOUBTFUL = [
    ("Username,Name", "jsmith,John Smith", "jsmith,Jane Smith"),
    ("Username,Email", "jsmith,john@a.example", "jsmith,jane@b.example"),
    ("Username,ID", "jsmith,11111", "jsmith,22222"),
    ("Username,Name,Email", "jsmith,John Smith,john@a.example", "jsmith,Jane Smith,"),
]


def list_classmates(header):
    rows = [
        {"Username": user, "Name": name, "Email": f"{user}@a.example", "ID": number}
        for user, name, number in (("ada", "Ada King", "73451"), ("jsmith2", "Jo Smith", "28816"))
    ]
    return [",".join(row[column] for column in header.split(",")) for row in rows]


@pytest.mark.parametrize(("header", "old", "new"), DOUBTFUL)
def test_user_name_alone_passes_no_account_on_and_delays_no_lock(assign, header, old, new):
    ada, jo = list_classmates(header)
    assign([header, old, ada, jo])
    entries, roster = guests.load(guests.PEOPLE), [header, new, jo]
    request = {"guests": convert_guests(format_roster(parse_roster("\n".join(roster))))}
    for _ in range(2):
        assert [*guests.revoke("first", request)["guests"]["former"]] == ["ada"]
        with pytest.raises(SystemExit, match="the account jsmith"):
            assign(roster)
        assert guests.load(guests.PEOPLE) == entries


@pytest.mark.parametrize(("header", "old", "new"), DOUBTFUL)
@pytest.mark.parametrize("is_same_person", [False, True])
def test_advice_on_a_doubtful_row_works_in_either_case(assign, header, old, new, is_same_person):
    others = list_classmates(header)
    before = assign([header, old, *others])
    with pytest.raises(SystemExit) as error:
        assign([header, new, *others])
    if not is_same_person:
        user = re.search(r"such as (\w+)", str(error.value))[1]
        after = assign([header, new.replace("jsmith", user), *others])
        assert after[user] not in before.values()
        assert [*guests.list_accounts("first")["former"]] == ["jsmith"]
    elif both := re.search("enter the name `(.+?)`", str(error.value)):
        for row in (new.replace("Jane Smith", both[1]), new):
            assert assign([header, row, *others]) == before
    else:
        assert "`Name` column" in str(error.value)
        for row in (old, new):
            assert assign([f"{header},Name", f"{row},John Smith", *(f"{one}," for one in others)]) == before


@pytest.mark.parametrize(("header", "old", "new"), DOUBTFUL)
@pytest.mark.parametrize("event", ["removal", "cluster", "class"])
def test_doubtful_row_gets_a_new_account_once_the_owner_has_left(assign, header, old, new, event):
    before = assign([header, old], **{"class": "spring"})
    if event == "removal":
        assign(0, **{"class": "spring"})
    options = {"class": "fall" if event == "class" else "spring"}
    after = assign([header, new], "second" if event == "cluster" else "first", **options)
    assert {*after.values()}.isdisjoint(before.values())


@pytest.mark.parametrize(
    "new", [",John Doe,jd@a.example,", ",Jon A. Doe,jd@a.example,", "jd,Jon Doe,doe@b.example,"]
)
def test_returning_student_keeps_the_account_after_a_small_change(assign, new):
    before = assign([HEADER, "jd,Jon Doe,jd@a.example,"])
    assign(0)
    assert assign([HEADER, new], cluster="second") == before
    assert "earlier cluster: jd." in assign.output


def test_returning_student_keeps_the_uid_but_not_a_name_that_a_colleague_has_taken(assign, monkeypatch):
    before = assign([HEADER, "jd,Jon Doe,jd@a.example,"])
    monkeypatch.setattr(guests, "list_users", lambda: {"jd": 1001})
    assert assign([HEADER, "jd,Jon Doe,jd@a.example,"], cluster="second") == {"jd2": before["jd"]}
    assert "now has the account jd2" in assign.output


def test_returning_student_whose_name_is_in_common_users_causes_a_warning(assign):
    assign([HEADER, "jd,Jon Doe,jd@a.example,"])
    assign([HEADER, "jd,Jon Doe,jd@a.example,"], cluster="second", users={"jd": None})
    assert "If they are two people" in assign.output


def test_address_does_not_take_a_similar_name_from_an_earlier_class(assign):
    assign(["Maria"])
    assert [*assign(["maria@student.example"], cluster="second")] == ["maria2"]


def test_name_alone_identifies_a_student_only_in_the_same_class(assign):
    spring = assign(["Wei Li", "Ada Lovelace", "Alan Turing"])
    continued = assign(["Wei Li", "Ada Lovelace", "Grace Hopper"], cluster="second")
    assert len(continued.items() & spring.items()) == 2
    fall = assign(["Wei Li", "Alan Turing", "Emmy Noether", "Kurt Goedel"], cluster="third")
    assert {*fall.values()}.isdisjoint(spring.values())
    assert "in a `Username` column" in assign.output


SPRING = ["Wei Li", "Ada Lovelace", "Alan Turing", "Grace Hopper"]
FALL = ["Wei Li", "Emmy Noether", "Kurt Goedel"]


@pytest.mark.parametrize("names", [("", ""), ("physics", "physics"), ("", "fall"), ("spring", "fall")])
def test_replaced_roster_gives_no_namesake_an_account_of_the_previous_class(assign, names):
    first, second = ({"class": name} for name in names)
    spring = assign(SPRING, **first)
    request = {"guests": convert_guests(FALL), **second}
    assert guests.revoke("first", request)["guests"]["current"] == {}
    fall = assign(FALL, **second)
    assert "wei-li2, because wei-li was in another class" in assign.output
    assert assign(FALL, **second) == fall
    assert assign(SPRING, **second) == spring  # it was the wrong file
    assert assign(FALL, **second) == fall
    late = assign([*FALL, "Alan Turing"], **second)
    assert late.items() > fall.items()
    assert {*late.values()}.isdisjoint(spring.values())


def test_advice_gives_a_student_who_repeats_the_course_their_account_back(assign):
    spring = assign(SPRING)
    assign(FALL)
    assert "enter wei-li in a `Username` column" in assign.output
    claimed = assign(["Name,Username", "Wei Li,wei-li", "Emmy Noether,", "Kurt Goedel,"])
    assert claimed["wei-li"] == spring["wei-li"]
    assert "wei-li2" not in claimed


@pytest.mark.parametrize(
    "edited",
    [
        SPRING[:1],
        [*SPRING, *(f"Student {letter * 3}" for letter in "abcdefghi")],
        [*SPRING[:2], "Emmy Noether", "Kurt Goedel", "Sofia Kovalevskaya"],
        ["Wei Li", "Emmy Noether"],
    ],
    ids=["most leave", "many join", "half leave and more join", "most leave and one joins"],
)
def test_edited_roster_keeps_the_accounts_of_those_who_stay_or_return(assign, edited):
    spring = assign(SPRING)
    assert assign(edited)["wei-li"] == spring["wei-li"]
    assert assign([*edited[:-1], *SPRING]).items() >= spring.items()


@pytest.mark.parametrize("columns", ["Name,Email,Student ID", "Name,Email,Student ID,Username"])
@pytest.mark.parametrize("joins_late", [False, True])
def test_namesake_in_another_class_gets_no_account_by_a_reused_address(assign, columns, joins_late):
    def list_rows(number, *others):
        row = ["Wei Li", "wli@a.example", number, "wli"][: columns.count(",") + 1]
        return [columns, ",".join(row), *(name + "," * columns.count(",") for name in others)]

    before = assign(list_rows("20260002", "Ada Lovelace", "Alan Turing"))
    rows = list_rows("20270003", "Emmy Noether", "Kurt Goedel")
    if joins_late:
        assign([columns, *rows[2:]], cluster="second")
    after = assign(rows, cluster="second")
    assert before["wli"] not in after.values()
    returned = assign(list_rows("20260002", "Grace Hopper", "Mary Somerville"), cluster="third")
    assert returned["wli"] == before["wli"]


@pytest.mark.parametrize("columns", ["Name,Email,Student ID", "Name,Email,Student ID,Username"])
def test_student_with_a_new_id_keeps_their_account_if_most_of_the_roster_returns_or_by_the_old_id(
    assign, columns
):
    def list_rows(number, *others):
        row = ["Wei Li", "wli@a.example", number, "wli"][: columns.count(",") + 1]
        return [columns, ",".join(row), *(name + "," * columns.count(",") for name in others)]

    uid = assign(list_rows("20260002", "Ada Lovelace"))["wli"]
    assign(["Name", "Alan Turing"], cluster="second")
    rows = list_rows("20270003", "Ada Lovelace", "Alan Turing", "Kurt Goedel")
    assert assign(rows, cluster="third")["wli"] == uid

    assign(["Name", "Emmy Noether"], cluster="fourth")
    assert uid not in assign(list_rows("20280004", "Emmy Noether"), cluster="fourth").values()
    assert "restore the old row and run `setup`. Then change one detail at a time" in assign.output
    for number in ("20270003", "20280004"):
        assert assign(list_rows(number, "Emmy Noether"), cluster="fourth")["wli"] == uid


@pytest.mark.parametrize("columns", ["Email,Student ID", "Username,Student ID"])
def test_student_without_a_name_reclaims_their_account_by_the_old_id(assign, columns):
    def list_rows(**numbers):
        domain = "@a.example" if "Email" in columns else ""
        return [columns, *(f"{user}{domain},{number}" for user, number in numbers.items())]

    uid = assign(list_rows(wli=20260002, ada=20260003))["wli"]
    others = {"emmy": 20270007, "kurt": 20270008}
    assert uid not in assign(list_rows(wli=20280004, **others), cluster="second").values()
    assert assign(list_rows(wli=20260002, **others), cluster="second")["wli"] == uid


def test_shared_numbers_do_not_make_a_class_the_same_for_a_namesake(assign):
    before = assign(["Wei Li", "team1", "team2"])
    assert before["wei-li"] not in assign(["Wei Li", "team1", "team2"], cluster="second").values()


@pytest.mark.parametrize("old", ["John Smith,john@a.example", "john@a.example"])
def test_user_name_does_not_claim_an_account_whose_name_an_earlier_class_derived(assign, old):
    before = assign([old])
    assert {*assign(["Username,Status", "john,Enrolled"], cluster="second").values()}.isdisjoint(
        before.values()
    )


def test_series_of_names_does_not_identify_the_guests_of_a_new_class(assign):
    names = ["pupil01", "pupil02", "pupil03"]
    before = assign(names)
    assert assign(names) == before
    after = assign(names, cluster="second")
    assert ([*after], {*after.values()} & {*before.values()}) == (names, set())
    assert "`common_class=" in assign.output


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
    assert f"{home}/ada (UID 3456)" in assign.output


@pytest.mark.requires("root")
@pytest.mark.parametrize("row", ["maria@student.example", "Maria,maria@student.example"])
def test_address_does_not_adopt_a_home_directory(assign, home, row):
    (home / "maria").mkdir()
    os.chown(home / "maria", 2001, 2001)
    assert assign([row]) == {"maria2": 20001}
    assert f"{home}/maria " in assign.output


@pytest.mark.requires("root")
def test_guests_get_their_home_directories_back_if_the_assignments_are_lost(assign, home):
    before = assign(["Ada Lovelace,al@a.example"])
    shutil.rmtree(home / guests.DIRECTORY)
    (home / "al").mkdir()
    os.chown(home / "al", 20001, 20001)
    assert assign(["Aaron,aa@a.example", "Ada Lovelace,al@a.example"]) == {"aa": 20002, **before}
    assert f"{home}/al (UID 20001)" in assign.output


@pytest.mark.requires("root")
def test_namesakes_do_not_swap_home_directories_if_the_assignments_are_lost(assign, home):
    assign(["Wei Li,wei@b.example"])
    roster = ["Wei Wu,wei@a.example", "Wei Li,wei@b.example"]
    for name, uid in assign(roster).items():
        (home / name).mkdir()
        os.chown(home / name, uid, uid)
    shutil.rmtree(home / guests.DIRECTORY)
    assert assign(roster) == {"wei3": 20003, "wei4": 20004}
    assert f"{home}/wei2 has no account" in assign.output


@pytest.mark.requires("root")
def test_directory_is_not_adopted_if_its_uid_owns_another_home(assign, home):
    for name in ("carol", "maria"):
        (home / name).mkdir()
        os.chown(home / name, 2001, 2001)
    (home / "carol/.bashrc").touch()
    assert assign(["Maria"]) == {"maria2": 20001}
    assert f"{home}/maria has no account" in assign.output


@pytest.mark.requires("root")
def test_replaced_frontend_gives_guests_their_files_on_a_server(assign, replace_frontend, tmp_path_factory):
    server, roster = tmp_path_factory.mktemp("server"), ["Ada,ada@a.example", "Zoe,zoe@a.example"]
    before = assign(roster, mounts=[str(server)])
    for name, uid in before.items():
        (server / name).touch()
        os.chown(server / name, uid, uid)
    assert assign(roster, mounts=[str(server)], survivors=replace_frontend()) == before


def test_replaced_frontend_recovers_an_edited_roster_from_the_workers(assign, replace_frontend):
    assign([HEADER, "jsmith,John Smith,john@a.example,", ",Zoe,zoe@a.example,", "gone,Al Roe,,"])
    roster = [HEADER, "jsmith,Jane Smithers,jane@b.example,", ",Zoe,zoe@a.example,", ",Ada,ada@a.example,"]
    assign(roster)
    before = guests.list_accounts("first")
    for survivors in (replace_frontend(), []):
        assign(roster, survivors=survivors)
        assert guests.list_accounts("first") == before
        assert ("ada, jsmith2, zoe" in assign.output) == bool(survivors)
    assert assign([HEADER, "gone,Bo Poe,,"]) == {"gone2": 20006}


def test_recovered_account_goes_to_nobody_if_several_guests_may_own_it(assign, replace_frontend):
    assign(["Wei Li,wei@b.example"])
    roster = ["Wei Wu,wei@a.example", "Wei Li,wei@b.example", "wei3@a.example"]
    before = assign(roster)
    after = assign(roster, survivors=replace_frontend())
    assert after == {"wei3": before.pop("wei3"), "wei4": 20004, "wei5": 20005}
    assert guests.list_accounts("first")["former"] == before
    assert "locked: wei, wei2." in assign.output


def test_recovered_count_can_grow_again(assign, replace_frontend):
    three = assign(3)
    assign(1)
    assign(1, survivors=replace_frontend())
    assert assign(3) == three


def test_worker_reports_its_accounts_and_only_guests_are_recovered(assign, home, monkeypatch, capsys):
    ours = {"cluster": "first", "created": True}
    users = {
        "ada": {**ours, "uid": 20007},
        "bob": {**ours, "uid": 20001, "unlock": []},
        "teacher": {**ours, "uid": 2001},
        "zoe": {**ours, "uid": 2002},  # in common_users for this kind only
        "owner": {**ours, "uid": 1002, "created": False},
        "earlier": {**ours, "uid": 20002, "cluster": "another"},
    }
    monkeypatch.setattr(guests, "REGISTRY", home / "registry")
    guests.REGISTRY.write_text(json.dumps({"users": users}))
    guests.main("recall", "first", "zoe")
    assign(
        ["Ada", "Bob"], users={"teacher": 2001}, survivors=[json.loads(capsys.readouterr().out)["accounts"]]
    )
    assert guests.list_accounts("first") == {
        "current": {"ada": 20007, "bob2": 20002},
        "former": {"bob": 20001},
    }


@pytest.mark.requires("root")
@pytest.mark.parametrize("option", ["volumes", "mounts"])
def test_uids_that_own_files_on_other_file_systems_are_skipped(assign, tmp_path_factory, option):
    data = tmp_path_factory.mktemp("data")
    (data / "a/b").mkdir(parents=True)
    os.chown(data / "a/b", 20001, 20002)
    assert assign(1, **{option: [str(data)]}) == {"guest01": 20003}


def test_assignments_outlive_home_on_a_data_volume(assign, home, tmp_path_factory):
    volumes = [str(tmp_path_factory.mktemp("data"))]
    assign(["Zoe,z@a.example", "Wei Li,wei@a.example"], volumes=volumes)
    before = assign(["Zoe,z@a.example", "Ada,a@a.example"], volumes=volumes)
    shutil.rmtree(home / guests.DIRECTORY)
    after = assign(["Zoe,z@a.example", "Ada,a@a.example", "Wei Wu,wei@b.example"], volumes=volumes)
    assert after == {**before, "wei2": 20004}


def test_assignments_on_a_volume_are_not_read_or_written_through_a_link(assign, tmp_path_factory):
    data, other = map(tmp_path_factory.mktemp, ("data", "other"))
    (data / guests.DIRECTORY).symlink_to(other)
    (other / guests.PEOPLE).write_text("planted")
    assert assign(1, volumes=[str(data)]) == {"guest01": 20001}
    assert (other / guests.PEOPLE).read_text() == "planted"
    assert str(data) in assign.output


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
        {"user": "ada", "password": "secret", "provider": "", "name": "", "email": ""}
    ]


@pytest.mark.parametrize(
    ("earlier", "text", "columns"),
    [
        (  # 2.1 took the first column of addresses
            [{"user": "dh", "name": "Ada Lovelace", "email": "dh@a.example"}],
            "Name,Tutor email,Email\nAda Lovelace,dh@a.example,ada@a.example",
            {},
        ),
        (
            [
                {"user": "bo", "name": "Al Lee", "email": "bo@a.example"},
                {"user": "al", "name": "Bo Lee", "email": "al@a.example"},
            ],
            "Name,Partner email,Email\nAl Lee,bo@a.example,al@a.example\nBo Lee,al@a.example,bo@a.example",
            {},
        ),
        ([{"user": "micha3-b1k", "name": "Micha³ B¹k"}], "Name\nMichał Bąk", {}),
        ([{"user": "martin-lea", "name": "Léa MARTIN"}], "Numéro;Nom;Prénom\n22001234;MARTIN;Léa", {}),
        (
            [{"user": "al1", "name": "Ada", "login": "al1", "email": "a@a.example", "id": "1001"}],
            "Username,Name,Email,ID,Nick,Private,Number\nal1,Ada,a@a.example,01001,ada,b@b.example,77",
            {"username": "Nick", "email": "Private", "id": "Number"},
        ),
    ],
)
def test_reading_a_row_differently_changes_no_account(assign, home, earlier, text, columns):
    def list_owners():
        return {user: entry["name"] for user, entry in guests.load(guests.PEOPLE).items()}

    accounts, owners = assign(json.dumps(earlier)), list_owners()
    for _ in range(2):
        assert assign(format_people(parse_roster(text, columns).people)) == accounts
        assert [name[:2] for name in list_owners().values()] == [name[:2] for name in owners.values()]


def test_student_does_not_inherit_the_account_of_their_tutor(assign):
    assign(["Name,Email", "David Hilbert,dh@a.example"])
    assert [*assign(["Name,Tutor email,Email", "Ada Lovelace,dh@a.example,ada@a.example"])] == ["ada"]


@pytest.mark.parametrize(
    ("details", "text"),
    [
        ({"name": "Lea"}, "Name,Quiz,Email\nLea,8,\nWei Li,8,wei@a.example"),
        ({"name": "Lea Martin"}, "Lea Martin,1000,8\nWei Li,22001231,8"),
        ({"name": "Lea Martin"}, "Name,Student ID\nLea Martin,1001\nLea Martin,"),
        ({"email": "lea@a.example"}, "Tutor email,Email\ndh@a.example,\n,lea@a.example"),
        ({"email": "dh@a.example"}, "Name,Tutor email,Email\n,dh@a.example,lea@a.example"),
        ({"email": "dh@a.example"}, "Name,ID,Tutor email\n,1000,dh@a.example\nWei Li,1001,dh@a.example"),
    ],
)
def test_account_from_2_1_stays_open_until_its_row_is_deleted(assign, details, text):
    accounts = assign(json.dumps([{"user": "old", **details}]))
    request = {"guests": convert_guests(format_roster(parse_roster(text)))}
    for _ in range(2):
        assert "old" in guests.revoke("first", request)["guests"]["current"]
        assert assign([text])["old"] == accounts["old"]
    assert "old" not in assign(["Emmy Noether"])


def test_skipped_row_gets_no_account_and_unlocks_none(assign):
    gradebook = ["Name,Quiz,Email", "Points,100,", "Wei Li,8,wei@a.example"]
    assert describe_guests(format_roster(parse_roster("\n".join(gradebook)))) == ["Wei Li wei@a.example"]
    assert [*assign(gradebook)] == ["wei"]
    assign(["Points"])
    assert "points" in assign(gradebook)
    assert "The account points stays open" in assign.output
    assign(["Emmy Noether"])
    assert [*assign(gradebook)] == ["wei"]


def test_account_that_fits_two_namesakes_stays_open_until_the_roster_says_who_keeps_it(assign):
    shared = assign(["Lea Martin"])
    roster = "Name,Student ID\nLea Martin,1001\nLea Martin,1002"
    request = {"guests": convert_guests(format_roster(parse_roster(roster)))}
    assert guests.revoke("first", request)["guests"]["current"] == shared
    with pytest.raises(SystemExit, match="who owns the account lea-martin: add a column `Username`"):
        assign([roster])
    assert len(assign(["Name,ID,Username", "Lea Martin,1001,", "Lea Martin,1002,lea-martin"])) == 2
    assert guests.load(guests.PEOPLE)["lea-martin"]["id"] == "1002"
