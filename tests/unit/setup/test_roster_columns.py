"""Which columns and rows of a roster are used, and that no row is lost."""

import csv
import datetime as dt
import io
import re
import zipfile

import openpyxl
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from elasticluster.setup.roster import RosterError, parse_file, parse_roster

GITHUB = """\
"identifier","github_username","github_id","name"
"{}","ada-l","1000001","Ada Lovelace"
"{}","Enigma42","1000002",""
"{}","","",""
"""


def list_users(roster):
    return [person.user for person in sorted(roster.people, key=lambda person: person.line)]


def list_warned_lines(roster):
    return sorted(line for line, _ in roster.warnings)


def write_workbook(**sheets):
    workbook, data = openpyxl.Workbook(), io.BytesIO()
    for title, rows in sheets.items():
        sheet = workbook.create_sheet(title)
        for row in rows:
            sheet.append(row)
    workbook.save(data)
    return data.getvalue()


@pytest.mark.parametrize(
    ("identifiers", "users", "warned"),
    [
        (("alove@a.example", "aturing@a.example", "en@a.example"), ["alove", "aturing", "en"], []),
        (("s100001", "s100002", "s100003"), ["ada-lovelace", "s100002", "s100003"], []),
        (("A. L.", "Turing, Alan", "enoether"), ["ada-lovelace", "turing-alan", "enoether"], [3, 4]),
    ],
)
def test_student_without_a_name_is_found_by_the_column_that_identifies_every_row(identifiers, users, warned):
    roster = parse_roster(GITHUB.format(*identifiers))
    assert (list_users(roster), list_warned_lines(roster)) == (users, warned)


@pytest.mark.parametrize(
    ("header", "cells", "address", "warned"),
    [
        ("Tutor email,Email", "dh@a.example,s1@a.example", "s1@a.example", []),
        ("Email,Tutor email", "s1@a.example,ada@a.example", "s1@a.example", []),
        ("Tutor email,School email", "dh@a.example,alove@a.example", "alove@a.example", []),
        ("Betreuer,Kontakt", "dh@a.example,ada@a.example", "ada@a.example", []),
        ("Home email,School email", "x1@a.example,s1@a.example", "x1@a.example", [1]),
        ("Tutor email", "dh@a.example", "dh@a.example", [1]),
        ("Parent email", "lovelace@a.example", "lovelace@a.example", [1]),
    ],
)
def test_address_is_the_students_own_or_gets_a_warning(header, cells, address, warned):
    roster = parse_roster(f"Name,{header}\nAda Lovelace,{cells}")
    assert ([person.email for person in roster.people], list_warned_lines(roster)) == ([address], warned)


def test_empty_address_is_not_filled_from_another_column():
    roster = parse_roster("Name,Email,Tutor email\nAda,ada@a.example,dh@a.example\nAlan,,mn@a.example")
    assert (list_users(roster), list_warned_lines(roster)) == (["ada", "alan"], [3])


def test_addresses_that_students_share_are_ignored_with_a_warning():
    roster = parse_roster("Name,Tutor email\nAda,dh@a.example\nAlan,dh@a.example")
    assert (list_users(roster), list_warned_lines(roster)) == (["ada", "alan"], [1])


@pytest.mark.parametrize("numbers", [("22001234", "22001236"), ("1001", "1002"), ("2021/034", "2021/035")])
def test_unknown_column_of_numbers_tells_namesakes_apart(numbers):
    roster = parse_roster("Nom;Prénom;Numéro étudiant\nMARTIN;Léa;{}\nMARTIN;Léa;{}".format(*numbers))
    assert tuple(person.id for person in roster.people) == numbers
    assert not roster.warnings


def test_telephone_numbers_dates_and_grades_are_not_taken_for_ids():
    text = "Name,Phone,Born,Score\nAda,555-1234,01/02/2003,100.25\nAlan,555-1235,02/02/2003,100.75"
    assert [person.id for person in parse_roster(text).people] == ["", ""]


@pytest.mark.parametrize(
    ("text", "users", "warned"),
    [
        (
            "Last Name,First Name,Email,Quiz\nDate,,,1-Sep-2026\nPoints,,,100\nL,A,ada@a.example,9",
            ["ada"],
            [2, 3],
        ),
        ("学号,姓名\n20230101,张三\n20230102,李四", ["u20230101", "u20230102"], [1]),
        ("2026级名单\n学号,姓名\n20230101,张三\n20230102,李四", ["u20230101", "u20230102"], [1, 2]),
        ("Name,Email,Quiz\nAlan Turing,,8\nAda Lovelace,ada@a.example,9", ["alan-turing", "ada"], [2]),
        ("Name,Email\nAda Lovelace,ada@a.example\nAlan,", ["ada", "alan"], [3]),
        ("Name,ID,Email\nA L,1001,a@a.example\nB T,1002,b@a.example\nSum,2003,", ["a", "b", "sum"], [4]),
        ("Name,Group\nAda,1\n,2", ["ada"], [3]),
        ("id,first_name,last_name,email\nalove,Ada,Lovelace,\naturing,,,", ["ada-lovelace", "aturing"], [3]),
    ],
)
def test_row_without_the_identifier_of_the_others_is_reported(text, users, warned):
    roster = parse_roster(text)
    assert (list_users(roster), list_warned_lines(roster)) == (users, warned)


@pytest.mark.parametrize(
    ("text", "users"),
    [
        ('Name,Email\n"Ada,a@a.example\nAlan,b@a.example\n"Grace Hopper",g@a.example', ["g"]),
        ('Email,Name\na@a.example,"Ada\nb@a.example,Alan\ng@a.example,"Grace"\ne@a.example,Emmy', ["a", "e"]),
        ('Name,Email,Note\nAda,a@a.example,"late\nAlan,b@a.example,\nGrace,g@a.example,"paid"', ["a"]),
        ('Name,Email,Group\nAda,a@a.example,"\nAlan,b@a.example,B\nGrace,g@a.example,"', ["a"]),
        ('Name,Email\n"Ada,a@a.example\n\nGrace",g@a.example', ["g"]),
    ],
)
def test_rows_that_a_stray_quotation_mark_joins_are_reported_and_keep_their_account(text, users):
    roster = parse_roster(text)
    assert list_users(roster) == users
    assert [line for line, warning in roster.warnings if "lines 2 to 4" in warning] == [2]


@pytest.mark.parametrize("address", ["12 High Street\nLondon", "Flat 1, 12 High Street\nCamden, London"])
def test_cell_with_several_lines_causes_no_warning(address):
    roster = parse_roster(f'Name,Email,Address\nAda,a@a.example,"{address}"\nAlan,b@a.example,')
    assert (list_users(roster), roster.warnings) == (["a", "b"], [])


@pytest.mark.parametrize("name", ["Skłodowska", "Łukasz", "Michał", "Bąk", "Żak"])
def test_name_with_a_symbol_in_the_assumed_encoding_gets_advice(name):
    ((line, warning),) = parse_file(f"Name\n{name}\n".encode("cp1250")).warnings
    assert line == 2
    assert "UTF-8" in warning


@pytest.mark.parametrize(
    ("name", "encoding", "warned"),
    [
        ("Dvořák", "cp1250", [2]),
        ("Yılmaz", "cp1254", [2]),  # noqa: RUF001
        ("JosÃ©", "utf-8", [2]),
        ("Sk?odowska", "ascii", [2]),
        ("Søren Müller-Weiß O’Brien Mª Conceição", "cp1252", []),  # noqa: RUF001
    ],
)
def test_name_that_may_be_garbled_gets_a_warning(name, encoding, warned):
    assert list_warned_lines(parse_file(f"Name,m³\n{name},£5\n".encode(encoding, "replace"))) == warned


@pytest.mark.parametrize("columns", [{"name": "姓名", "id": "学号"}, {"name": "3", "id": "2"}])
def test_columns_can_be_named_by_heading_or_number(columns):
    roster = parse_roster("序号,学号,姓名,班级\n1,101,张三,一班\n2,102,张三,一班", columns)
    assert [(person.user, person.name) for person in roster.people] == [("u101", "张三"), ("u102", "张三")]
    assert [*roster.skipped] == [1]


def test_named_column_replaces_the_detected_one_and_an_empty_name_removes_it():
    text = "Username,Name,Email,Private\nal1,Ada,a@a.example,ada@b.example"
    (person,) = parse_roster(text, {"email": "private", "username": ""}).people
    assert (person.user, person.name, person.columns) == ("ada", "Ada", ("Name", "Private"))


@pytest.mark.parametrize(
    ("columns", "problem"),
    [
        ({"email": "Mail"}, "no column 'Mail'.*'Name', 'Email'"),
        ({"id": "3"}, "no column '3'"),
        ({"id": "0"}, "no column '0'"),
        ({"id": "Name", "name": "1"}, "twice"),
    ],
)
def test_invalid_column_is_rejected(columns, problem):
    with pytest.raises(RosterError, match=problem):
        parse_roster("Name,Email\nAda,ada@a.example", columns)


def test_workbook_is_read_with_its_row_numbers_and_other_sheets_are_reported():
    rows = [
        ["Physics 101"],
        [],
        ["Name", "Student ID", "Enrolled"],
        ["Lovelace,\nAda", 1234567.0, dt.date(2026, 9, 1)],
        ["Turing, Alan", "01234568", None, "a note"],
    ]
    roster = parse_file(write_workbook(Monday=rows, Tuesday=[["Emmy Noether"]]))
    found = [(person.line, person.name, person.id) for person in roster.people]
    assert found == [(4, "Lovelace, Ada", "1234567"), (5, "Turing, Alan", "1234568")]
    ((_, warning),) = roster.warnings
    assert "'Tuesday'" in warning


def test_workbook_that_declares_too_few_cells_loses_no_student():
    data, changed = write_workbook(List=[["Name", "Group"], ["Ada", 1], ["Alan", 2]]), io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(data)) as source, zipfile.ZipFile(changed, "w") as target:
        for name in source.namelist():
            target.writestr(name, re.sub(rb'dimension ref="A1:B3"', b'dimension ref="A1"', source.read(name)))
    assert list_users(parse_file(changed.getvalue())) == ["ada", "alan"]
    with pytest.raises(RosterError, match=r"readable \.xlsx"):
        parse_file(data[:-100])


HEADINGS = [
    "Name",
    "First name",
    "Last name",
    "Email",
    "Tutor email",
    "Username",
    "ID",
    "identifier",
    "学号",
    "",
]
CELLS = st.sampled_from(
    [
        *(
            "",
            "",
            "",
            "Ada",
            "Lovelace",
            "Wei Li",
            "Turing, Alan",
            "张三",
            "Points Possible",
            "Total: 3",
            "n/a",
        ),
        *("ada@a.example", "li@a.example", "dh@a.example", "22001234", "22001236", "7", "2026-09-01", "#5"),
        *("Name", "Physics 101", 'say "hi"'),
    ]
)


@st.composite
def tables(draw):
    width = draw(st.integers(1, 4))
    header = st.lists(st.sampled_from(HEADINGS), min_size=width, max_size=width)
    rows = st.lists(st.lists(CELLS, min_size=width, max_size=width), min_size=1, max_size=5)
    return [*draw(st.lists(header, max_size=1)), *draw(rows)]


@settings(max_examples=60, deadline=None)
@given(tables(), st.sampled_from(",;\t"), st.sampled_from([{}, {}, {"name": "1"}, {"id": "1", "email": ""}]))
def test_each_row_with_content_gets_an_account_or_is_reported(rows, separator, columns):
    text = io.StringIO()
    csv.writer(text, delimiter=separator).writerows(rows)
    try:
        roster = parse_roster(text.getvalue(), columns)
    except RosterError:
        return  # the whole roster is reported
    lines = [person.line for person in roster.people] + [*roster.skipped]
    assert len(lines) == len({*lines})
    assert {*lines} >= {line for line, row in enumerate(rows, 1) if any(row)}
    assert all(person.columns for person in roster.people)
    quiet = "header|comment|repeats|Canvas"
    warned = {line for line, _ in roster.warnings}
    assert all(line in warned or re.search(quiet, reason) for line, (_, reason) in roster.skipped.items())
