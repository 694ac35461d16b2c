"""Replace a roster's path with its people, and keep the stored people if the file is missing."""

from __future__ import annotations

import os
from dataclasses import replace
from pathlib import Path

from elasticluster.config.problems import Position, Problem, Report
from elasticluster.config.reader import Entry
from elasticluster.model import ComponentRef
from elasticluster.setup.guests import (
    GUESTS,
    format_roster,
    list_warnings,
    names_roster,
    parse_columns,
    read_roster,
)
from elasticluster.setup.roster import RosterError


def locate_roster(entry: Entry) -> Path:
    return Path(entry.at.path).absolute().parent / os.path.expanduser(entry.text)  # noqa: PTH111 - never raises


def expand_roster(entry: Entry, columns: Entry | None, report: Report) -> str:
    """Return the value to store. A missing file is reported later, because a stored cluster needs none."""
    if not names_roster(entry.text):
        report.warnings.extend(map(entry.problem, list_warnings(entry.text)))
        if columns and columns.text:
            report.warnings.append(columns.unused(f"has no effect: {GUESTS} is not the path of a roster"))
        return entry.text
    path = locate_roster(entry)
    try:
        roster = read_roster(path, parse_columns(columns and columns.text))
    except FileNotFoundError:
        pass
    except OSError as error:
        report.problems.append(entry.problem(f"cannot read '{path}': {error.strerror}"))
    except RosterError as error:
        report.problems.append(Problem(Position(str(path), error.line), error.problem))
    except ValueError:
        pass  # the columns are reported like any other invalid variable
    else:
        report.warnings += [Problem(Position(str(path), line), text) for line, text in roster.warnings]
        return format_roster(roster)
    return str(path)


def find_missing_rosters(setup: ComponentRef) -> dict[str, str]:
    """Return the path of each kind's roster, if the file is missing."""
    kinds = setup.args.get("environment_vars") or {}
    values = {kind: str(variables.get(GUESTS)) for kind, variables in kinds.items()}
    return {kind: value for kind, value in values.items() if value.startswith("/")}


def keep_guests(stored: ComponentRef, wanted: ComponentRef) -> ComponentRef:
    """Return `wanted`, with the stored guests in place of a roster that this computer lacks."""
    before, after = (setup.args.get("environment_vars") or {} for setup in (stored, wanted))
    guests = next((variables[GUESTS] for variables in before.values() if GUESTS in variables), None)
    missing = find_missing_rosters(wanted)
    if guests is None or not missing:
        return wanted
    kept = {kind: {**after[kind], GUESTS: guests} for kind in missing}
    return replace(wanted, args={**wanted.args, "environment_vars": {**after, **kept}})
