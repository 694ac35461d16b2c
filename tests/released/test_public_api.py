"""The manual lists each public name, and those of the latest release still take the same arguments."""

from __future__ import annotations

import inspect
from functools import cached_property

from tests.support.paths import RELEASED
from tests.support.released.public_api import describe_arguments, list_public_names, read_directives, resolve
from tests.support.released.record import LATEST

_ROUTINES = (property, cached_property, classmethod, staticmethod)


def read_released_api() -> dict[str, str]:
    lines = (RELEASED / LATEST / "api.txt").read_text().splitlines()
    return {name: arguments for name, _, arguments in (line.partition(" ") for line in lines)}


def list_methods(cls: type) -> list[str]:
    members = {name: member for name, member in vars(cls).items() if not name.startswith("_")}
    return [name for name, item in members.items() if inspect.isfunction(item) or isinstance(item, _ROUTINES)]


def find_incompatible(then: str, now: str) -> list[str]:
    """Return the arguments that have moved, gone or become required."""
    old, new = then.split(), now.split()
    positional = old[: old.index("*")] if "*" in old else old
    moved = [word for word, other in zip(positional, new, strict=False) if other not in (word, f"{word}=")]
    gone = {word.strip("*=") for word in old} - {word.strip("*=") for word in new}
    if any(word.startswith("**") for word in new):
        gone = set()
    required = [word for word in new if "=" not in word and "*" not in word and word not in old]
    return [*moved, *gone, *required]


def test_no_directive_documents_every_member() -> None:
    assert [directive.name for directive in read_directives() if directive.members == []] == []


def test_classes_with_methods_have_their_own_list_of_members() -> None:
    """Sphinx documents every method of a class that `automodule` lists."""
    modules = [directive for directive in read_directives() if directive.kind == "module"]
    names = [f"{module.name}.{member}" for module in modules for member in module.members or ()]
    classes = {name: found for name in names if isinstance(found := resolve(name), type)}
    assert {name: list_methods(cls) for name, cls in classes.items() if list_methods(cls)} == {}


def test_released_names_are_still_documented() -> None:
    assert read_released_api().keys() - list_public_names() == set()


def test_released_signatures_stay_compatible() -> None:
    problems = {
        name: find_incompatible(arguments, describe_arguments(name))
        for name, arguments in read_released_api().items()
    }
    assert {name: arguments for name, arguments in problems.items() if arguments} == {}
