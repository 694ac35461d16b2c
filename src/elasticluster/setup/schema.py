"""Which groups and variables mean something: to the shipped roles, and to the user's own playbooks.

The configuration asks this of each line, and :mod:`~elasticluster.setup.check` of setup providers that were
made in Python.
"""

from __future__ import annotations

import difflib
import re
import shlex
import shutil
from collections.abc import Callable, Collection, Mapping
from functools import cached_property
from pathlib import Path

from elasticluster.model import Json
from elasticluster.setup.ansible_names import ansible_names
from elasticluster.setup.arguments import arguments_problem
from elasticluster.setup.manuals import INSTEAD, is_manual_variable
from elasticluster.setup.older import CHANGED, OLD, SUCCESSORS
from elasticluster.setup.own_playbooks import NamedGroups, named_groups, playbook_problem, words_in
from elasticluster.setup.settings import Settings
from elasticluster.setup.variables import known_variables, typed, validate_contents

_ANSIBLE_PREFIX = "ansible_"  # variables of Ansible's own
_NEAR = 0.8  # how alike two names are of which one may be the other, misspelt
_OWN_KEYS = frozenset({"ansible_command", "ansible_extra_args", "ansible_module_dir"})


class SetupSchema:
    def __init__(self, settings: Settings) -> None:
        self._settings = settings

    @cached_property
    def _own(self) -> NamedGroups:
        return named_groups(map(Path, self._settings.own_playbooks))

    @cached_property
    def _words(self) -> frozenset[str]:
        return words_in(map(Path, self._settings.own_playbooks))

    def key_problem(self, key: str, value: Json) -> str:
        check = _KEY_CHECKS.get(key)
        return check(str(value)) if check and value else ""

    def key_warning(self, key: str) -> str:
        """Return why a key ``ansible_…`` is likely not what is meant; empty if it is, or may be one's own."""
        name = key.lower()
        if not name.startswith(_ANSIBLE_PREFIX):
            return ""
        known = ansible_names() | _OWN_KEYS
        if name in known or key in self._words:
            return ""
        meant = _did_you_mean(name, known)
        return f"Ansible has nothing of that name{meant}" if meant else ""

    def group_problem(self, group: str) -> str:
        """Return why there is no such group; empty if there is one.

        A playbook that runs instead of ours may know groups that it does not name; then only a name that is
        nearly another is a problem.
        """
        if self._is_of_a_system(group) or group in INSTEAD or group in self._own:
            return ""
        catalog = self._settings.catalog
        meant = _did_you_mean(group, {*catalog.groups, *catalog.older, *self._own.patterns})
        if self._settings.playbook and not meant:
            return ""
        others = ", and no playbook of yours names it" if self._settings.own_playbooks else ""
        return f"there is no group '{group}'{others}{meant or f'; there are {self._groups()}'}"

    def group_warning(self, group: str) -> str:
        """Return why nodes cannot be set up as this group, though the manuals name it; empty if they can."""
        known = self._is_of_a_system(group) or group in self._own or self._settings.playbook
        if known or group not in INSTEAD:
            return ""
        return f"group '{group}' is not part of this version: {INSTEAD[group]}"

    def group_note(self, group: str) -> str:
        """Return what users should know of a group that is all right; empty if nothing."""
        notes = {} if self._settings.playbook else self._settings.catalog.notes
        return notes.get(group, "")

    def _is_of_a_system(self, group: str) -> bool:
        catalog = self._settings.catalog
        return all(name in catalog.groups for name in catalog.present_names([group]))

    def _groups(self) -> str:
        return ", ".join(sorted(self._settings.catalog.groups))

    def variable_problem(self, name: str, value: Json) -> str:
        """Return what is wrong with a variable; empty if nothing.

        Playbooks of the user's own may know others, and one that runs instead of ours may mean something
        else by an older name.
        """
        own = self._settings
        older = {} if own.playbook else OLD
        if name in CHANGED or is_manual_variable(name) or (name in OLD and name not in older):
            return ""
        present = older.get(name, name)
        if present in known_variables(self._settings.role_folders):
            try:
                expected = typed(name, value, folders=own.role_folders)
                if not own.playbook:
                    validate_contents(present, expected)
            except ValueError as exc:
                return str(exc)
            if own.playbook:
                return ""
            problems = (system.variable_problem(present, expected) for system in own.catalog.systems)
            return next(filter(None, problems), "")
        meant = _did_you_mean(name, known_variables(self._settings.role_folders).keys() | older.keys())
        is_allowed = not meant or name.startswith(_ANSIBLE_PREFIX) or name in self._words
        return "" if is_allowed else f"no role knows it{meant}"

    def variable_warning(self, name: str, value: Json) -> str:
        """Return why a variable does nothing, or something else than it says; empty if neither.

        Nothing is said where a playbook of the user's own may well know it.
        """
        if self._settings.playbook:
            return ""
        if successor := SUCCESSORS.get(name, {}).get(str(value)):
            return f"says '{value}', which does not exist any more: '{successor}' is taken"
        if name in CHANGED:
            return f"has no effect: {CHANGED[name]}"
        if is_manual_variable(name) and name not in self._words:
            return "has no effect: it belongs to a role that is not part of this version"
        if name.startswith(_ANSIBLE_PREFIX):
            return self.key_warning(name)
        known = (
            name in OLD
            or name in known_variables(self._settings.role_folders)
            or self._settings.own_playbooks
        )
        return _describe_risk(name, str(value)) if known else "has no effect: no role knows it"


def _describe_risk(name: str, text: str) -> str:
    """Return a warning about a valid but insecure value, without quoting it; empty if there is none."""
    plain_urls = re.findall(r"http://[^\s,]+", text) if name.endswith("_packages") else []
    if any(not re.search("#sha(256|512)=", url) for url in plain_urls):
        return "has an http:// URL that cannot be verified: use https://, or append #sha256=CHECKSUM"
    if name == "common_trusted_networks" and re.search(r"/[0-6]\b", text):
        return "opens unauthenticated ports to a large part of the internet: check the prefix length"
    if name == "common_mounts" and re.search(r"[\s,]secret=", text):
        return "puts a secret into /etc/fstab, which every user can read: use secretfile= instead of secret="
    return ""


def program_problem(name: str) -> str:
    return "" if shutil.which(name) else f"there is no program '{name}'"


def _command_problem(text: str) -> str:
    return _words_problem(text) or program_problem(shlex.split(text)[0])


def _extra_args_problem(text: str) -> str:
    return _words_problem(text) or arguments_problem(shlex.split(text))


def _words_problem(text: str) -> str:
    try:
        shlex.split(text)
    except ValueError as exc:
        return f"expected words quoted as for a shell: {str(exc).lower()}"
    return ""


def folder_problem(path: str) -> str:
    return "" if Path(path).expanduser().is_dir() else f"'{path}' is no folder"


def _playbook_problem(path: str) -> str:
    problem = playbook_problem(Path(path))
    return f"the playbook '{path}' {problem}" if problem else ""


_KEY_CHECKS: Mapping[str, Callable[[str], str]] = {
    "playbook_path": _playbook_problem,
    "before": _playbook_problem,
    "after": _playbook_problem,
    "ansible_command": _command_problem,
    "ansible_extra_args": _extra_args_problem,
    "ansible_module_dir": folder_problem,
}


def _did_you_mean(name: str, known: Collection[str]) -> str:
    near = difflib.get_close_matches(name, known, n=1, cutoff=_NEAR)
    return f"; did you mean '{near[0]}'?" if near else ""
