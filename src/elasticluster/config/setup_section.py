"""Validate ``[setup/NAME]``: per-kind groups and variables, and setup provider keys."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from elasticluster._util.parsing import split_list
from elasticluster.config.check import parse_section, report_unknown, unknown_entries, warn_if_obsolete
from elasticluster.config.expand import Sections
from elasticluster.config.guests import expand_roster
from elasticluster.config.problems import OVERRIDE, Problem, Report, did_you_mean
from elasticluster.config.project import make_absolute
from elasticluster.config.providers import resolve_provider
from elasticluster.config.reader import DEFAULT, Entry, Section
from elasticluster.config.tables import ANSIBLE_KEYS, SECTION_BY_KEY, SETUP_PROVIDER
from elasticluster.config.unused import find_unused_variables
from elasticluster.config.variables import GLOBAL, Variable, list_direct_variables, merge_variables, variables
from elasticluster.model import ComponentRef, Json, Login
from elasticluster.naming import check_kind
from elasticluster.setup.guests import COLUMNS, GUESTS, names_roster

if TYPE_CHECKING:
    from elasticluster.setup.settings import Settings

_GROUPS = "_groups"
_GROUPS_RE = re.compile(rf"([A-Za-z0-9-]+){_GROUPS}")


def group_entries(setup: Section) -> dict[str, Entry]:
    """Return the ``KIND_groups`` entries, keyed by kind."""
    return {m[1]: entry for key, entry in setup.entries.items() if (m := _GROUPS_RE.fullmatch(key))}


def find_group_entries(cluster: Section, sections: Sections) -> dict[str, Entry]:
    """Return the ``KIND_groups`` entries of the cluster's setup section, if it exists."""
    setup = sections.select_by_prefix("setup").get(cluster.text("setup"))
    return group_entries(setup) if setup else {}


def describe_spare_kind(kind: str) -> str:
    """Return the warning for a setup's key that belongs to a kind without a node count."""
    return f"has no effect: it requires {kind}_nodes in a template; set that too, or remove this key"


def find_role_directories(directory: Path) -> list[Path]:
    """Return the ``roles`` directories that belong to a configuration directory.

    If `directory` is a drop-in directory (``*.d``), its parent is searched too.
    """
    inner, outer = directory / "roles", directory.parent / "roles"
    is_copy = any((outer / role.name).is_dir() for role in inner.glob("[!.]*"))  # roles must be unique
    candidates = [inner, outer] if directory.suffix == ".d" and not is_copy else [inner]
    return [path for path in candidates if path.is_dir()]


def _locate(name: str, entry: Entry, settings: Settings) -> str:
    """Return a variable's value with absolute paths, which are written relative to its file."""
    from elasticluster.setup.local_paths import convert_variable_paths

    directory = Path(entry.at.path).parent
    keeps_home = not name.endswith("_archive")  # the other roles expand it themselves

    def locate(path: str) -> str:
        return make_absolute(directory)(path if keeps_home else os.path.expanduser(path))  # noqa: PTH111

    return convert_variable_paths(name, entry.text, settings, locate)


class SetupSection:
    """Validates a ``[setup/NAME]`` section.

    Args:
        cluster: the ``[cluster/NAME]`` section that references it, if any. It may also set variables.
        kinds: the cluster's node kinds.
        report: collects errors and warnings.
    """

    def __init__(self, setup: Section, cluster: Section | None, kinds: Sequence[str], report: Report) -> None:
        self._setup = setup
        self._groups = group_entries(setup)
        self._variables = variables(setup)
        self._cluster = cluster
        self._cluster_variables = list_direct_variables(cluster) if cluster else []
        self._kinds = kinds
        self._report = report

    def resolve(self, login: Login, logins: Collection[str] = ()) -> ComponentRef:
        """Validate the section and return the setup provider's name and arguments.

        Args:
            logins: the login users of all kinds.
        """
        self._report.problems += self._setup.problems
        self._report.warnings += self._setup.warnings
        self._check_kinds(self._variables, {*self._groups, *self._kinds}, self._setup)
        if self._cluster:
            self._check_kinds(self._cluster_variables, set(self._kinds), self._cluster)
        provider, values, settings = self._resolve_provider()
        kind_vars = {kind: self._resolve_variables(kind, settings) for kind in self._kinds}
        if settings:
            self._check_schema(replace(settings, kind_vars=kind_vars), values)
            self._check_effects(settings, kind_vars, logins)
        args: dict[str, Json] = {
            "groups": {k: split_list(self._groups[k].text) for k in self._kinds if k in self._groups},
            "environment_vars": kind_vars,
            "sudo": login.image_sudo,
            "sudo_user": login.image_user_sudo,
            **values,
        }
        return ComponentRef(type=provider, args=args, section=self._setup.name.partition("/")[2])

    def list_rosters(self) -> dict[str, str]:
        """Return the path of each kind's roster, as it is written."""
        found = {kind: merge_variables(self._setup, self._cluster, kind).get(GUESTS) for kind in self._kinds}
        return {kind: entry.text for kind, entry in found.items() if entry and names_roster(entry.text)}

    def _resolve_variables(self, kind: str, settings: Settings | None) -> dict[str, str]:
        entries = merge_variables(self._setup, self._cluster, kind)
        values = {
            name: _locate(name, entry, settings) if settings else entry.text
            for name, entry in entries.items()
        }
        if GUESTS in entries and settings:
            values[GUESTS] = expand_roster(entries[GUESTS], entries.get(COLUMNS), self._report)
        return values

    def _resolve_provider(self) -> tuple[str, dict[str, Json], Settings | None]:
        """Return the provider's name, its own keys and, for Ansible, the playbooks and roles."""
        from elasticluster.providers.registry import setup_keys

        name = resolve_provider(self._setup, self._report)
        if not name:
            return name, {}, None
        recognized = {f"{kind}_groups" for kind in self._groups}
        recognized |= {SETUP_PROVIDER.name, *(variable.key for variable in self._variables)}
        keys = setup_keys(name)
        known = {key.name for key in keys or ()}
        others = {k: entry for k, entry in self._setup.entries.items() if k not in {*recognized, *known}}
        if keys is None:
            return name, {key: entry.text for key, entry in others.items() if entry.section != DEFAULT}, None
        values = parse_section(keys, self._setup, self._report.problems)
        parse_section(ANSIBLE_KEYS, self._setup, self._report.problems)
        values |= {key: entry.text for key, entry in others.items() if key.startswith("ansible_")}
        settings = self._load_settings(values) if name == "ansible" else None
        misnamed = self._check_kind_names(others)
        guesses = {*known, *(f"{kind}_groups" for kind in self._kinds)}
        for entry in unknown_entries(self._setup, {*recognized, *known, *values, *misnamed}):
            if not warn_if_obsolete(entry, self._report):
                report_unknown(entry, sorted(guesses), self._report, self._groups)
        return name, values, settings

    def _check_kind_names(self, others: Mapping[str, Entry]) -> set[str]:
        """Report each ``KIND_groups`` key whose KIND is not a valid name.

        Return the ``KIND_groups`` keys found in `others`.
        """
        misnamed = {key for key in others if key.endswith(_GROUPS) and key != _GROUPS}
        for kind in (*self._groups, *(key.removesuffix(_GROUPS) for key in misnamed)):
            try:
                check_kind(kind)
            except ValueError as exc:
                self._report_entry(self._setup.entries[kind + _GROUPS], str(exc), needed=kind in self._kinds)
        return misnamed

    def _load_settings(self, values: dict[str, Json]) -> Settings:
        """Make the paths in `values` absolute, and return the playbooks and roles that they refer to."""
        from elasticluster.setup.arguments import resolve_paths
        from elasticluster.setup.schema import check_roles_path
        from elasticluster.setup.settings import ROLE_FOLDERS, Settings, custom_playbook

        for key in values.keys() & self._setup.entries.keys():
            values[key] = resolve_paths(key, values[key], Path(self._setup.entries[key].at.path).parent)
        if problem := check_roles_path(values.get(ROLE_FOLDERS, "")):
            self._report_entry(self._setup.entries[ROLE_FOLDERS], problem)
            values[ROLE_FOLDERS] = ""
        if roles := find_role_directories(Path(self._setup.at.path).absolute().parent):
            values.setdefault(ROLE_FOLDERS, ":".join(map(str, roles)))
        main, before, after = (
            custom_playbook(values.get(k, "")) for k in ("playbook_path", "before", "after")
        )
        return Settings(groups={}, playbook=main, before=before, after=after, ansible=values)

    def _check_schema(self, settings: Settings, values: Mapping[str, Json]) -> None:
        from elasticluster.setup.schema import NoEffect, SetupSchema

        schema = SetupSchema(settings)
        for key in self._setup.entries.keys() & values.keys():
            problem = schema.key_problem(key, values[key])
            self._report_entry(self._setup.entries[key], problem, schema.key_warning(key))
        for kind, entry in self._groups.items():
            for group in split_list(entry.text):
                used = kind in self._kinds
                if warning := schema.group_warning(group):
                    self._report.warnings.append(
                        replace(entry.problem(warning), code="unsupported" if used else "")
                    )
                self._report_entry(entry, schema.group_problem(group), schema.group_note(group), needed=used)
        for _, _, name, entry in (*self._variables, *self._cluster_variables):
            if name == GUESTS and names_roster(entry.text):
                continue  # see `expand_roster`
            problem = schema.variable_problem(name, _locate(name, entry, settings))
            warning = schema.variable_warning(name, entry.text)
            if not problem and isinstance(warning, NoEffect) and SECTION_BY_KEY.get(name) == "cluster":
                self._report.warnings.append(
                    entry.unread("it is not a variable, but a key of [cluster/NAME]")
                )
            elif not problem and isinstance(warning, NoEffect):
                self._report.warnings.append(entry.unused(warning))
            else:
                self._report_entry(entry, problem, warning)

    def _check_effects(
        self, settings: Settings, kind_vars: Mapping[str, Mapping[str, str]], logins: Collection[str]
    ) -> None:
        """Warn about the variables that none of the cluster's nodes use."""
        if not self._cluster:
            return
        groups = {kind: tuple(split_list(self._setup.text(kind + _GROUPS))) for kind in self._kinds}
        settings = replace(settings, groups=groups, kind_vars=kind_vars)
        earlier = (
            *self._report.problems,
            *(item for item in self._report.warnings if item.code not in ("", "duplicate")),
        )
        reported = {(item.at, item.key) for item in earlier}
        warnings = [*find_unused_variables(self._setup, self._cluster, settings, logins)]
        warnings += self._find_unmatched_plays(settings)
        spare = (item for item in self._variables if item.kind in self._groups.keys() - self._kinds)
        warnings += (item.entry.unused(describe_spare_kind(item.kind), is_harmless=True) for item in spare)
        for kind, entry in self._groups.items():
            if entry.at == OVERRIDE and kind not in self._kinds:  # a file may offer groups to other templates
                warnings.append(entry.unused(describe_spare_kind(kind)))
        self._report.warnings += (item for item in warnings if (item.at, item.key) not in reported)

    def _find_unmatched_plays(self, settings: Settings) -> list[Problem]:
        from elasticluster.setup.plays import find_unmatched_plays

        keys = {settings.playbook: "playbook_path", settings.before: "before", settings.after: "after"}
        settings = replace(settings, extra_args=tuple(self._setup.text("ansible_extra_args").split()))
        entries = self._setup.entries
        found = find_unmatched_plays(settings)
        return [entries[keys[path]].unused(text) for path, text in found if keys[path] in entries]

    def _report_entry(self, entry: Entry, problem: str, warning: str = "", *, needed: bool = True) -> None:
        """Report an error or warning for an entry.

        If the cluster does not use the entry (`needed` is false), an error is downgraded to a warning.
        """
        if problem and needed:
            self._report.problems.append(entry.problem(problem))
        elif problem or warning:
            self._report.warnings.append(entry.problem(problem or warning))

    def _check_kinds(self, declared: Sequence[Variable], kinds: set[str], section: Section) -> None:
        """Report variables that are set for an undefined node kind."""
        known = sorted({GLOBAL, *kinds})
        for variable in declared:
            if variable.kind not in known:
                message = f"node kind '{variable.kind}' is not defined in [{section.name}]"
                guess = did_you_mean(variable.kind, known)
                if guess:
                    self._report.problems.append(variable.entry.problem(message + guess))
                else:
                    self._report.warnings.append(variable.entry.unused(message))
