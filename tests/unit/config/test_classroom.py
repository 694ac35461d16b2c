"""The variables for a class: guests, their memory limit, and HTTPS."""

import re

import pytest
from tests.support.e2e.certificates import write_certificate

from elasticluster.cli.guests import format_guests
from elasticluster.conf._preflight import find_problems
from elasticluster.config.differences import differences, merge_template
from elasticluster.setup.formats import is_template
from elasticluster.setup.guests import convert_guests, parse_columns

GUESTS, HUB = "global_var_common_guests", "frontend_var_jupyterhub"


def read(files, setup, default=""):
    text = files.good.replace("slurm_master", f"slurm_master,jupyterhub\n{setup}")
    text = text.replace("toy\nregion=north", "docker").replace("small", "1cpu-2ram")
    return files.read(f"[DEFAULT]\n{default}\n{text}")


def get_guests(record):
    return convert_guests(record.setup.args["environment_vars"]["compute"]["common_guests"])


def test_cluster_stores_the_people_and_needs_no_roster_file(files):
    roster = files.folder / "class.csv"
    roster.write_text("Ada\nAlan\n")
    record = read(files, f"{GUESTS}=class.csv").template("slurm").to_record()
    roster.write_text("Alan\n\nAda\n")
    assert not differences(record, read(files, f"{GUESTS}=class.csv").template("slurm"))
    roster.write_text("Alan\nAda\nGrace\n")
    (edit,) = differences(record, read(files, f"{GUESTS}=class.csv").template("slurm"))
    assert (edit.subject, edit.stored, edit.wanted) == (GUESTS, "2 guests", "3 guests, including Grace")

    roster.unlink()
    configuration = read(files, f"{GUESTS}=class.csv")
    template = configuration.template("slurm")
    assert not differences(record, template)
    assert [person["user"] for person in get_guests(merge_template(record, template))] == ["ada", "alan"]
    assert not template.warnings
    (problem,) = find_problems(configuration, "slurm")  # a new cluster cannot start
    assert f"cannot read '{roster}'" in problem.message


def test_names_are_never_taken_for_templates(files):
    (files.folder / "class.csv").write_text("Name,Email\n{{ 7 }},a@a.example\n#jinja2:{% x %},b@a.example")
    record = read(files, f"{GUESTS}=class.csv").template("slurm").to_record()
    texts = [text for person in get_guests(record) for text in person.values()]
    assert texts
    assert not [text for text in texts if is_template(text) or text.startswith("#")]


@pytest.mark.parametrize(
    ("names", "users"),
    [
        ("ada, student, alan", "ada alan student"),
        ("user, ada", "ada user"),
        ("cs1, Ada Lovelace, Alan Turing", "ada-lovelace alan-turing cs1"),
        ("Course Assistant, ada, alan, grace", "ada alan course-assistant grace"),
        ("ada, 'Alan Turing,at@a.example', 'Grace Hopper,gh@a.example'", "ada at gh"),
        ("'Username,Name', 'al,Ada Lovelace'", "al"),
    ],
)
def test_every_name_in_a_list_gets_an_account(files, names, users):
    template = read(files, f"{GUESTS}=[{names}]").template("slurm")
    assert [person["user"] for person in get_guests(template.to_record())] == users.split()
    assert not template.warnings


@pytest.mark.parametrize("names", ["ada, Ada", "ada, '#alan'", "ada, ''"])
def test_list_entry_without_an_account_gets_a_warning(files, names):
    (warning,) = read(files, f"{GUESTS}=[{names}]").template("slurm").warnings
    assert "entry 2" in warning.message


def test_roster_error_names_the_file_and_line(files):
    (files.folder / "class.csv").write_text("Ada,a@a.example\nAlan,a@a.example\n")
    (problem,) = find_problems(read(files, f"{GUESTS}=class.csv"), "slurm")
    assert str(problem.at) == f"{files.folder}/class.csv:2"


def test_guests_and_https_are_not_inherited_from_the_default_section(files):
    template = read(files, "", default=f"{GUESTS}=30\n{HUB}_https=yes").template("slurm")
    assert template.setup.args["environment_vars"] == {"frontend": {}, "compute": {}}


@pytest.mark.parametrize(
    ("setup", "reason"),
    [
        (f"{GUESTS}=[Ada Lovelace, no]\nglobal_var_common_admins=ada-lovelace", ""),
        (f"{GUESTS}=30\nfrontend_var_common_user_memory=25%", ""),
        (f"{GUESTS}=-1", "a count from 0"),
        (f"{GUESTS}=ada,alan", "names in brackets"),
        ("frontend_var_common_guests=3", "the same on all nodes"),
        (f"{GUESTS}=3\nglobal_var_common_shared_home=none", "needs a shared /home"),
        ("frontend_var_common_user_memory=2048", "such as 512M"),
        ("frontend_var_common_user_memory=2M", "at least 256M"),
        (f"{HUB}_domain=hub.example.org", "jupyterhub_https=yes"),
        (f"{HUB}_https=yes\n{HUB}_domain=https://hub.example.org", "a DNS name"),
        (f"{HUB}_https=yes\n{HUB}_https_port=8000", "a port such as 443"),
        (f"{HUB}_https=yes\n{HUB}_certificate=DIR/a.crt", "set both"),
        (
            f"{HUB}_https=yes\n{HUB}_certificate=DIR/a.crt\n{HUB}_key_file=DIR/b.key",
            "unencrypted private key",
        ),
        (f"{HUB}_https=yes\n{HUB}_certificate=DIR/a.crt\n{HUB}_key_file=DIR/a.key", ""),
    ],
)
def test_invalid_setting_gets_one_error(files, setup, reason):
    for name in "ab":
        write_certificate(files.folder / name, "127.0.0.1")
    problems = find_problems(read(files, setup.replace("DIR", str(files.folder))), "slurm")
    assert [reason in problem.message for problem in problems] == [True] * bool(reason), problems


def test_preview_has_the_accounts_of_a_new_cluster_and_the_skipped_rows(files):
    rows = ["Nr,Who,Mail", "2,Wei Li,wei@b.example", "1,Wei Li,wei@a.example", "3,Eve,admin@a.example", "4,,"]
    (files.folder / "class.csv").write_text("\n".join(rows))
    configuration = read(files, f"{GUESTS}=class.csv\nglobal_var_common_guest_columns={{name: Who}}")
    preview = configuration.preview_guests("slurm")
    assert [(person.line, person.user) for person in preview.accounts] == [
        (2, "wei2"),
        (3, "wei"),
        (4, "admin2"),
    ]
    assert [*preview.roster.skipped] == [1, 5]
    assert re.search(
        r"^2 +wei2 +Wei Li +wei@b.example +Who, Mail$", format_guests("slurm", preview), re.MULTILINE
    )
    assert {guest["name"] for guest in get_guests(configuration.template("slurm").to_record())} == {
        "Wei Li",
        "Eve",
    }


@pytest.mark.parametrize(("value", "users"), [("2", "guest01 guest02"), ("[bo, al]", "bo al"), ("", "")])
def test_preview_lists_a_count_or_a_list(files, value, users):
    preview = read(files, f"{GUESTS}={value}").preview_guests("slurm")
    assert [person.user for person in preview.accounts] == users.split()


@pytest.mark.parametrize(
    ("columns", "problem"), [("{mail: 2}", "unknown key 'mail'"), ("Name", "expected headings")]
)
def test_invalid_guest_columns_are_rejected(files, columns, problem):
    (files.folder / "class.csv").write_text("Ada\n")
    (found,) = read(files, f"{GUESTS}=class.csv\nglobal_var_common_guest_columns={columns}").problems("slurm")
    assert problem in found.message


def test_guest_columns_without_a_roster_get_a_warning(files):
    (warning,) = read(files, f"{GUESTS}=3\nglobal_var_common_guest_columns={{name: 1}}").warnings("slurm")
    assert "has no effect" in warning.message


def test_skipped_row_is_stored_but_is_not_counted_as_a_guest(files):
    (files.folder / "class.csv").write_text("Name,Quiz,Email\nPoints,100,\nWei Li,8,wei@a.example")
    configuration = read(files, f"{GUESTS}=class.csv")
    assert not find_problems(configuration, "slurm")
    assert [guest.get("user") for guest in get_guests(configuration.template("slurm").to_record())] == [
        "wei",
        None,
    ]
    assert [person.user for person in configuration.preview_guests("slurm").accounts] == ["wei"]


@pytest.mark.parametrize("convert", [convert_guests, parse_columns])
def test_deeply_nested_value_gets_an_error_message(convert):
    with pytest.raises(ValueError, match="expected"):
        convert("[" * 1500)
