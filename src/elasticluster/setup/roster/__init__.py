"""Read a class roster: a list of names, or a table as a spreadsheet or course system exports it."""

from elasticluster.setup.roster.layout import COLUMN_KEYS
from elasticluster.setup.roster.people import parse_file, parse_names, parse_roster
from elasticluster.setup.roster.person import Person, Roster
from elasticluster.setup.roster.table import RosterError

__all__ = [
    "COLUMN_KEYS",
    "Person",
    "Roster",
    "RosterError",
    "parse_file",
    "parse_names",
    "parse_roster",
]
