"""Rosters as spreadsheets and course systems export them."""

import csv
import io
import itertools

import pytest

from elasticluster.setup.roster import RosterError, parse_file, parse_roster

PEOPLE = [
    ("José", "García", "Jose.Garcia@example.org"),
    ("Zoë", "O'Brien", "zobrien@example.org"),
    ("Søren", "Müller-Weiß", "12345@example.org"),
]
LAYOUTS = {  # the header, the cells of a person, and the accounts
    "addresses": (["First name", "Last name", "Email"], list, ["jose-garcia", "u12345", "zobrien"]),
    "two names": (
        ["Vorname", "Nachname"],
        lambda row: row[:2],
        ["jose-garcia", "soren-muller-weiss", "zoe-obrien"],
    ),
    "last, first": (
        ["Name"],
        lambda row: [f"{row[1]}, {row[0]}"],
        ["garcia-jose", "muller-weiss-soren", "obrien-zoe"],
    ),
    "one name": (
        ["Student"],
        lambda row: [" ".join(row[:2])],
        ["jose-garcia", "soren-muller-weiss", "zoe-obrien"],
    ),
}
MOODLE = """\
"First name","Last name","ID number",Institution,Department,"Email address",Groups
Ada,Lovelace,0012345,,,ada@example.org,"Lab A, Lab B"
Alan,Turing,,,,alan@example.org,
"""
CANVAS = """\
Student,ID,SIS User ID,SIS Login ID,Section,Quiz 1 (101)
,,,,,Manual Posting
    Points Possible,,,,,10.00
"Lovelace, Ada",1,S1234567,ada,Physics 101,9
"Turing, Alan",2,S1234568,alan@example.org,Physics 101,8
"Turing, Alan",2,S1234568,alan@example.org,Physics 101 Lab,8
"Student, Test",3,,6b1f0c9d2e,Physics 101,
"""
BRIGHTSPACE = """\
OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator
#1234567,#ada,Lovelace,Ada,#
,#alan,Turing,Alan,#
"""
FORM = """\
Timestamp,Email Address,What is your name?,"Anything
else?"
1/5/2026 10:00:00,ada@example.org,Ada Lovelace,"No,
thanks"
1/5/2026 11:00:00,ALAN@example.org,Alan Turing,
"""


def read(data):
    return parse_file(data if isinstance(data, bytes) else data.encode())


def list_users(data):
    return [person.user for person in read(data).people]


@pytest.mark.parametrize("layout", LAYOUTS)
def test_encoding_separator_title_header_and_empty_rows_do_not_change_the_accounts(layout):
    header, to_cells, expected = LAYOUTS[layout]
    encodings = ("utf-8", "utf-8-sig", "utf-16", "cp1252")
    titles = ("", "Physics 101, Fall 2026", "Class roster", "Übungsgruppe 3", "Introduction to HPC")
    for encoding, separator, title, has_header, has_gaps in itertools.product(
        encodings, ",;\t", titles, (False, True), (False, True)
    ):
        empty = [""] * len(header)
        rows = [[title, *empty[1:]]] * bool(title) + [header] * has_header + [*map(to_cells, PEOPLE)]
        text = io.StringIO()
        csv.writer(text, delimiter=separator).writerows(
            itertools.chain.from_iterable([row, empty, []] if has_gaps else [row] for row in rows)
        )
        assert list_users(text.getvalue().encode(encoding)) == expected, (encoding, text.getvalue())


@pytest.mark.parametrize(
    "text",
    [
        MOODLE,
        CANVAS,
        BRIGHTSPACE,
        FORM,
        "#\tName\tGroup\n1\tAda\tRed\n2\tAlan\tBlue",
        "Name,Username\nAda,n/a\nAlan,n/a",
        "ada\nalan\n",
        "# Monday\n1. Ada\n2. Alan",
        "sep=|\nName|Mail\nA|ada@example.org\nB|alan@example.org",
        "Ada Lovelace <ada@example.org>\nalan@example.org\nADA@example.org",
        "Instructor:,prof@example.org\n\nName,Email\nA,ada@example.org\nB,alan@example.org\nTotal: 2,",
        "姓名,邮箱\n李明,ada@example.org\n王芳,alan@example.org",
        "Quantum Mechanics\nA,ada@example.org\nB,alan@example.org",
        "A,ada@example.org,2026-01-05\nB,alan@example.org,2026-01-05",
        "Ada,,Student,ada@example.org\nAlan,,Student,alan@example.org",
        "Bioinformatics;;\nA;L;ada@example.org\nA;T;alan@example.org",
        "Ada\rAlán",
    ],
)
def test_export_yields_only_its_people(text):
    assert list_users(text) == ["ada", "alan"]


def test_heading_of_a_list_of_ids_gets_no_account():
    assert list_users("Student ID\n1234567\n1234568") == ["u1234567", "u1234568"]


@pytest.mark.parametrize("title", ["Data Science", "Machine Learning", "Bioinformatics"])
def test_subject_above_a_plain_list_is_skipped_with_a_warning(title):
    roster = parse_roster(f"{title}\nAda Lovelace\nAlan Turing\n")
    assert [person.user for person in roster.people] == ["ada-lovelace", "alan-turing"]
    assert [line for line, _ in roster.warnings] == [1]


def test_name_that_contains_a_title_word_gets_an_account():
    assert list_users("Grundkurs Physik\nKursat Kaya\nAda\nAlan") == ["ada", "alan", "kursat-kaya"]


def test_name_without_latin_letters_gets_the_same_valid_account_in_any_order():
    users = list_users("李明\nЮлия Иванова\nمحمد")
    assert users == list_users("محمد\n李明\nЮлия Иванова")
    assert len({user for user in users if user.isascii() and user.startswith("user-")}) == 3


def test_namesakes_are_kept_if_an_identifier_tells_them_apart():
    assert list_users("Name;ID\nWei Li;100001\nWei Li;100002") == ["wei-li", "wei-li"]
    assert list_users("Wei Li 2\nWei Li\nAda Lovelace") == ["ada-lovelace", "wei-li", "wei-li-2"]


@pytest.mark.parametrize(
    ("text", "line", "warning"),
    [
        ("Wei Li\nAda Lovelace\nwei li", 3, "also on line 1"),
        ("Ada Lovelace\nName\nAlan Turing", 1, "above the header"),
        ("Physics 101\nAda Lovelace\nAlan Turing", 1, "skipped"),
        ("Vor- und Nachname,E-Mail\nAda,ada@example.org\nAlan Turing,", 3, "skipped 'Alan Turing'"),
        ("Quantum Mechanics\n\nAda Lovelace\nAlan Turing", 1, "if it is a title"),
    ],
)
def test_guess_is_reported_with_its_line(text, line, warning):
    ((number, message),) = read(text).warnings
    assert (number, warning in message) == (line, True)


@pytest.mark.parametrize(
    ("data", "line", "problem"),
    [
        (b"PK\x03\x04", 0, "not a text file"),
        ("<html><table>\n<tr><td>Ada</td><td>ada@example.org</td></tr>", 0, "HTML or XML"),
        ('\n<TABLE border="1">\n<TR><TD>Ada Lovelace'.encode("utf-16"), 0, "HTML or XML"),
        ('\ufeff<?xml version="1.0"?>\n<Workbook>', 0, "HTML or XML"),
        ("Name,Email\n\n", 0, "lists nobody"),
        ("Ada\nЮлия".encode("cp1251"), 2, "expected UTF-8"),
        ("Ada\rAlán".encode("mac-roman"), 2, "expected UTF-8"),
        ("Adä\n".encode() + "Alán\n".encode("cp1252"), 1, "expected UTF-8"),
        ("Ada\nAlan".encode("utf-16-le"), 1, "CSV UTF-8"),
        ("Ada\n山田 太郎".encode("shift-jis") + b"\x81\x40", 0, "expected UTF-8"),
        ("Ada\n?? ???", 2, "letters were lost"),
        ("Ada,a@example.org\n\nAlan,a@example.org", 3, "line 1 has the same e-mail address"),
        ("Name,Email\nAda,ada@example.org\nAda,", 3, "also on line 2"),
        ("Name,Email\nLovelace, Ada,ada@example.org", 2, "more cells"),
        ("Name,Email\nAda,ada@example", 2, "expected an e-mail address"),
        ('Name,Email\n"Ada,ada@example.org\nAlan,alan@example.org', 2, "not closed"),
        ("Ada,ada@example.org\nName,Email\nAlan,alan@example.org", 1, "above the header"),
        ("a@example.org; b@example.org", 1, "several e-mail addresses"),
        ("Ada,Lovelace,Student\nAlan,Turing,Student", 1, "which cells"),
        ("ada, alan, grace", 1, "which cells"),
        ("Ada Lovelace,Physics\nAlan Turing,Logic", 1, "which cells"),
        ("Grace Hopper,\nAda,ada@example.org\nAlan,alan@example.org", 1, "title or a person"),
    ],
)
def test_ambiguous_or_unreadable_roster_is_rejected_with_its_line(data, line, problem):
    with pytest.raises(RosterError, match=problem) as caught:
        read(data)
    assert caught.value.line == line


@pytest.mark.parametrize("number", ["1001", "19BCE1234", "ab1234", "STU-00123", "2021/03456"])
def test_student_id_of_any_form_is_read_below_its_heading(number):
    (person,) = parse_roster(f"Name,Student ID\nAda Lovelace,{number}").people
    assert person.id == number.lower()


@pytest.mark.parametrize("numbers", [("1", "2"), ("CS101", "CS101")])
def test_row_numbers_and_a_course_code_are_not_student_ids(numbers):
    people = parse_roster("Name,ID\nAda Lovelace,{}\nAlan Turing,{}".format(*numbers)).people
    assert [person.id for person in people] == ["", ""]


@pytest.mark.parametrize(
    "rows",
    [
        ["Al,,n/a,", "Bo,,n/a,"],
        ["Al,,0000,", "Bo,,0000,"],
        ["Ada Lovelace,ada@a.example,1001,Lab 2"],
    ],
)
def test_placeholders_and_repeated_people_do_not_hide_the_student_ids(rows):
    roster = parse_roster("\n".join(["Name,Email,ID,Group", "Ada Lovelace,ada@a.example,1001,Lab 1", *rows]))
    assert {person.id for person in roster.people} - {""} == {"1001"}
    assert not roster.warnings


@pytest.mark.parametrize("row", ["Alan Turing,alan@a.example,1001", "Ada Lovelace,ada@a.example,1002"])
def test_id_column_that_does_not_identify_people_is_ignored_with_a_warning(row):
    roster = parse_roster(f"Name,Email,ID\nAda Lovelace,ada@a.example,1001\n{row}")
    assert {person.id for person in roster.people} == {""}
    ((line, warning),) = roster.warnings
    assert line == 3
    assert "line 2" in warning


def test_student_id_that_was_exported_as_a_float_is_unchanged():
    (person,) = parse_roster("Name,Student ID\nAda Lovelace,12345.0").people
    assert person.id == "12345"


def test_rows_that_canvas_adds_get_no_warning():
    roster = parse_roster(CANVAS)
    assert [line for line, (_, reason) in sorted(roster.skipped.items()) if "Canvas" in reason] == [2, 3, 7]
    assert not roster.warnings
    assert [line for line, _ in parse_roster(f"{CANVAS},,,,Physics 101,7\n").warnings] == [8]


ABSENT = ["Dropped", "WITHDRAWN", "Wait List", "waitlisted", "Not enrolled"]


def list_accounts(text, **columns):
    return [person.user for person in parse_roster(text, columns).people]


@pytest.mark.parametrize("status", [*ABSENT, "**Web Drop**", "Withdrawn (late)", "DW", "nicht zugelassen"])
def test_student_who_is_not_enrolled_gets_no_account(status):
    rows = ["Ada,Drop,ada@example.org,Enrolled", f"Alan,Turing,alan@example.org,{status}"]
    rows.append(f"Ada,Drop,ada@example.org,{status}")  # her former section
    roster = parse_roster("\n".join(["First name,Last name,Email,Registration Status", *rows]))
    assert [person.user for person in roster.people] == ["ada"]
    assert status in roster.skipped[3][1]
    assert not roster.warnings
    assert not roster.traces  # which would keep an existing account open


@pytest.mark.parametrize("status", ABSENT)
@pytest.mark.parametrize("header", ["Name,Email,Notes", ""])
def test_status_without_a_known_heading_skips_its_row_with_a_warning(header, status):
    roster = parse_roster(f"{header}\nAda King,ada@example.org,\nAlan Kay,alan@example.org,{status}")
    assert [person.user for person in roster.people] == ["ada"]
    ((line, warning),) = roster.warnings
    assert (line, status in warning) == (3, True)


@pytest.mark.parametrize(
    ("heading", "present", "absent"),
    [
        ("Enrolled", "Yes", "No"),
        ("Active", "TRUE", "FALSE"),
        ("Dropped", "", "x"),
        ("Withdrawn", "0", "1"),
        ("Status", "Enrolled from waitlist", "On waitlist"),
        ("Status", "Enrolled (was waitlisted)", "Registered - withdrawn"),
        ("Status", "Enrolled - waiting for payment", "Waiting for a seat"),
        ("Status", "Re-enrolled after withdrawal", "Not current"),
        ("Enrl Status", "Registered (Add/Drop)", "Concluded"),
        ("Status", "Not dropped", "Cancelled"),
    ],
)
def test_status_is_read_together_with_its_heading(heading, present, absent):
    assert list_accounts(f"Email,{heading}\nada@example.org,{present}\nalan@example.org,{absent}") == ["ada"]


@pytest.mark.parametrize(
    "text",
    [
        "Email,Quiz 1\nada@example.org,Dropped\nalan@example.org,7.5",
        "Email,Status,Lab 3\nada@example.org,Enrolled,Cancelled\nalan@example.org,Enrolled,",
        "Email,Meal plan\nada@example.org,Cancelled\nalan@example.org,Full",
        "Email,Payment status\nada@example.org,Declined\nalan@example.org,Paid",
        "Ada,Drop,ada@example.org\nAlan,Kay,alan@example.org",
    ],
)
def test_word_that_is_not_a_status_locks_nobody_out(text):
    assert list_accounts(text) == ["ada", "alan"]


def test_other_kind_of_status_does_not_hide_that_a_student_has_dropped():
    text = "Email,Status,Note\nada@example.org,Undergraduate,\nalan@example.org,Graduate,Dropped"
    assert list_accounts(text) == ["ada"]


def test_column_of_statuses_can_be_named_or_ignored():
    text = "Email,Status,Decision\nada@example.org,Dropped,\nalan@example.org,,Rejected"
    assert list_accounts(text, status="Decision") == ["ada"]
    assert list_accounts(text, status="") == ["ada", "alan"]


def test_roster_in_which_everyone_has_left_is_rejected_with_the_reason():
    with pytest.raises(RosterError, match="'Dropped'"):
        parse_roster("Email,Status\nada@example.org,Dropped")
