"""List the accounts that a template's guests get, for ``config guests``."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from elasticluster.config.guests import locate_roster
from elasticluster.config.problems import build_error
from elasticluster.config.reader import Entry
from elasticluster.config.template import Template
from elasticluster.playbooks.roles.common.files.guests import name_accounts
from elasticluster.setup.accounts import read_gids, read_users
from elasticluster.setup.guests import (
    COLUMNS,
    GUESTS,
    list_details,
    names_roster,
    parse_columns,
    read_inline_guests,
    read_roster,
)
from elasticluster.setup.roster import Person, Roster


@dataclass(frozen=True, slots=True, kw_only=True)
class GuestPreview:
    """A template's guests.

    Attributes:
        path: the roster's, or empty for a count or a list.
        accounts: the people in the order of their lines. `user` is their account on a new cluster.
    """

    path: str
    roster: Roster
    accounts: list[Person]


def preview_guests(template: Template, variables: Mapping[str, Entry]) -> GuestPreview:
    """Read the guests of a valid template. Raise ConfigurationError if its roster is missing."""
    entry, columns = variables.get(GUESTS), variables.get(COLUMNS)
    path = ""
    if entry and names_roster(entry.text):
        path = str(file := locate_roster(entry))
        try:
            roster = read_roster(file, parse_columns(columns and columns.text))
        except OSError as error:
            raise build_error([entry.problem(f"cannot read '{path}': {error.strerror}")]) from error
    else:
        roster = read_inline_guests(entry.text if entry else "")
    return GuestPreview(path=path, roster=roster, accounts=_name_accounts(roster.people, template))


def _name_accounts(people: list[Person], template: Template) -> list[Person]:
    """Number the names that are taken, with the code that does so on the cluster."""
    taken = {kind.spec.image_user for kind in template.kinds.values()}
    for variables in template.setup.args.get("environment_vars", {}).values():
        taken |= {*read_users(variables), *read_gids(variables)}
    entries = [list_details(person) for person in people]
    names = {
        tuple(value for key, value in entry.items() if key != "uid"): name
        for name, entry in name_accounts(entries, taken)
    }
    named = (
        replace(person, user=names[tuple(entry.values())])
        for person, entry in zip(people, entries, strict=True)
    )
    return sorted(named, key=lambda person: person.line)
