"""Compare `inventory.md` with the 1.x names and the current code."""

from __future__ import annotations

import argparse
import contextlib
import inspect
import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from importlib import import_module
from typing import Any

import pytest
from tests.support.docs.original import NAMES, PROMISES, RULINGS
from tests.support.paths import SUPPORT

from elasticluster.cli.app import build_parser
from elasticluster.cli.exit_codes import EXIT_CODES
from elasticluster.config import legacy_keys, tables
from elasticluster.config.keys import Key
from elasticluster.providers.ansible_provider import SETUP_KEYS
from elasticluster.providers.registry import CLOUDS, cloud_keys
from elasticluster.setup.legacy_roles import GROUP_ALTERNATIVES
from elasticluster.setup.legacy_variables import CHANGED, OLD
from elasticluster.setup.systems import catalog
from elasticluster.setup.variables import known_variables

pytestmark = pytest.mark.integration


PAGE = SUPPORT / "docs/inventory.md"
COLUMNS = 3
CODE_RE = re.compile(r"`([^`]+)`")
VERDICT_RE = re.compile(r"works|validated only|(changed|later), because [^ ].*[^ .]")
NO_OPTION_RE = re.compile(r"-- ARGUMENTS$|^python -m ")
ANY_RE = re.compile(r"[A-Z]|^ansible_")  # KIND_nodes, and any setting of Ansible


@dataclass(frozen=True)
class Row:
    """An inventory row.

    Attributes:
        heading: the section that contains the row.
        names: the names that the row covers.
        verdict: ``works``, ``validated only``, or ``changed`` or ``later`` with the reason.
    """

    heading: str
    names: tuple[str, ...]
    verdict: str

    @property
    def works(self) -> bool:
        return self.verdict in {"works", "validated only"}

    def __str__(self) -> str:
        return f"{self.heading}: {', '.join(self.names)}"


@cache
def rows() -> tuple[Row, ...]:
    return tuple(_rows(PAGE.read_text(encoding="utf-8").splitlines()))


def _rows(lines: Iterable[str]) -> Iterator[Row]:
    heading, before = "", ""
    for line in lines:
        if line.startswith("#"):
            heading = line.lstrip("#").strip().replace("`", "")
        elif line.startswith("| ") and before.startswith("|"):
            cells = [cell.strip() for cell in re.split(r"(?<!\\)\|", line)[1:-1]]
            assert len(cells) == COLUMNS, f"{line!r} does not have {COLUMNS} cells"
            names = CODE_RE.findall(cells[0]) or [cells[0]]
            yield Row(heading, tuple(names), cells[2])
        before = line


def names_below(heading: str, rows_: Iterable[Row] | None = None) -> list[str]:
    return [name for row in rows_ or rows() if row.heading == heading for name in row.names]


def working(heading: str) -> set[str]:
    return set(names_below(heading, [row for row in rows() if row.works]))


def changed(heading: str) -> set[str]:
    return set(names_below(heading, [row for row in rows() if row.verdict.startswith("changed")]))


def later(heading: str) -> set[str]:
    return set(names_below(heading, [row for row in rows() if row.verdict.startswith("later")]))


def test_compatibility_tables_list_every_numbered_item_in_order() -> None:
    numbers = [row.names[0] for row in rows() if re.match(r"\d+\. ", row.heading)]
    assert numbers == [
        *(str(number) for number in range(1, PROMISES + 1)),
        *(f"C{number}" for number in range(1, RULINGS + 1)),
    ]


def test_every_table_row_has_a_valid_compatibility_status() -> None:
    assert [str(row) for row in rows() if not VERDICT_RE.fullmatch(row.verdict)] == []


@pytest.mark.parametrize("heading", NAMES)
def test_every_legacy_name_is_listed_once(heading: str) -> None:
    found = names_below(heading)
    assert NAMES[heading] - set(found) == set()
    assert sorted(name for name in set(found) if found.count(name) > 1) == []


# Comparison with the code


def options(parser: argparse.ArgumentParser, command: str = "") -> Iterator[str]:
    """Yield commands and their options, excluding global options."""
    everywhere = set(build_parser(argparse.Namespace(), ["list"])[0]._option_string_actions)
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            for name, subparser in action.choices.items():
                inner = f"{command} {name}".strip()
                yield inner
                yield from options(subparser, inner)
        elif action.help != argparse.SUPPRESS:
            shared = everywhere if command else set()
            own = action.option_strings or action.choices or ()
            yield from (f"{command} {word}".strip() for word in own if word not in shared)


def test_listed_commands_and_options_match_the_cli() -> None:
    present = set(options(build_parser(argparse.Namespace(), ["list"])[0]))
    heading = "Commands and options"
    assert present - set(names_below(heading)) == set()
    claimed = {name for name in working(heading) if not NO_OPTION_RE.search(name)}
    assert claimed - present == set()
    assert later(heading) & present == set()


def keys(*key_tables: Collection[Key], older: str, owner: str = "") -> set[str]:
    """Return the current, legacy and ignored key names.

    Args:
        *key_tables: key definitions.
        older: section type whose legacy names to include.
        owner: section type or provider whose ignored keys to include.
    """
    names = {key.name for table in key_tables for key in table}
    renamed = {**legacy_keys.RENAMED.get(older, {}), **legacy_keys.INVERTED.get(older, {})}
    return {
        *names,
        *(old for old, new in renamed.items() if new in names),
        *legacy_keys.WITHOUT_EFFECT.get(owner, {}),
    }


KEYS: Mapping[str, set[str]] = {
    "Keys of [cloud/NAME]": {tables.PROVIDER.name},
    **{
        f"Keys of {name}": keys(*of_provider, older="cloud", owner=name)
        for name, of_provider in {name: cloud_keys(name) for name in CLOUDS}.items()
        if of_provider
    },
    "Keys of [login/NAME]": keys(tables.LOGIN_KEYS, older="login"),
    "Keys of [setup/NAME]": keys([tables.SETUP_PROVIDER], SETUP_KEYS, older="setup", owner="setup")
    | set(legacy_keys.RENAMED["setup"]),
    "Keys of [cluster/NAME]": keys(
        tables.CLUSTER_KEYS, tables.LIMIT_KEYS, tables.AUTOSCALER_KEYS, older="cluster"
    ),
    "Keys of [cluster/NAME] and [cluster/NAME/KIND]": keys(
        tables.NODE_KEYS, tables.KIND_KEYS, tables.NODE_STORAGE_KEYS, older="cluster", owner="cluster"
    ),
    "Keys of [storage]": keys(tables.STORAGE_KEYS, older="storage"),
}


@pytest.mark.parametrize("heading", KEYS)
def test_documented_configuration_keys_match_the_keys_in_the_code(heading: str) -> None:
    assert KEYS[heading] - set(names_below(heading)) == set()
    claimed = {name for name in working(heading) if not ANY_RE.search(name)}
    assert claimed - KEYS[heading] == set()
    assert heading.removeprefix("Keys of ") not in CLOUDS or later(heading) == set()


def test_listed_exit_codes_match_the_code() -> None:
    assert sorted(names_below("Exit codes"), key=int) == [str(code) for code in EXIT_CODES]


def test_documented_ansible_groups_match_the_bundled_groups() -> None:
    assert GROUP_ALTERNATIVES.keys() | catalog().older.keys() | catalog().groups.keys() <= set(
        names_below("Groups")
    )
    assert {*catalog().expand_aliases(working("Groups"))} == catalog().groups.keys()


def test_documented_setup_variables_match_the_ansible_roles() -> None:
    assert known_variables().keys() | OLD.keys() | CHANGED.keys() <= set(names_below("Variables"))
    assert working("Variables") <= {*known_variables(), *OLD}
    assert CHANGED.keys() <= changed("Variables")


def attributes(found: Any) -> set[str]:
    """Return the instance attributes of a class."""
    if not isinstance(found, type):
        return set()
    announced = {name for one in found.__mro__ for name in inspect.get_annotations(one)}
    constructor = getattr(inspect.unwrap(found.__init__), "__code__", None)
    return announced | set(getattr(constructor, "co_names", ()))


def name_exists(path: str) -> bool:
    """Whether the package has a module, class, method or attribute."""
    parts = ["elasticluster", *path.removeprefix("elasticluster.").split(".")]
    found: Any = None
    for known in range(1, len(parts) + 1):
        try:
            found = import_module(".".join(parts[:known]))
        except ModuleNotFoundError:
            parts = parts[known - 1 :]
            break
    else:
        return True
    for part in parts:
        with contextlib.suppress(AttributeError, ImportError):
            found = getattr(found, part)
            continue
        return part in attributes(found)
    return True


def test_supported_python_api_names_exist() -> None:
    assert sorted(name for name in working("Python API") if not name_exists(name)) == []


def test_python_api_names_documented_as_unimplemented_do_not_exist() -> None:
    assert sorted(name for name in later("Python API") if name_exists(name)) == []
