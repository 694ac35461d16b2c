"""``[setup/NAME]``: groups and variables of each kind of node, and the setup provider's own keys."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from elasticluster.config.check import provider_name, report_unknown_entries, section_values
from elasticluster.config.expand import Sections
from elasticluster.config.problems import Report, did_you_mean
from elasticluster.config.reader import DEFAULT, Entry, Section
from elasticluster.config.tables import ANSIBLE_KEYS, SETUP_PROVIDER, SetupSchema, SetupTables
from elasticluster.config.values import split_list
from elasticluster.config.variables import GLOBAL, Variable, effective, own_variables, variables
from elasticluster.model import ComponentRef, Json, Login
from elasticluster.naming import check_kind

_GROUPS = "_groups"
_GROUPS_RE = re.compile(rf"([A-Za-z0-9-]+){_GROUPS}")


def group_entries(setup: Section) -> dict[str, Entry]:
    """Return the entries ``KIND_groups`` by kind."""
    return {m[1]: entry for key, entry in setup.entries.items() if (m := _GROUPS_RE.fullmatch(key))}


def groups_for(cluster: Section, sections: Sections) -> dict[str, Entry]:
    """Return the group entries of the setup section that a cluster section names, if there is one."""
    setup = sections.below("setup").get(cluster.text("setup"))
    return group_entries(setup) if setup else {}


class SetupSection:
    """Checks a ``[setup/NAME]`` section.

    Args:
        setup: the section.
        cluster: the ``[cluster/NAME]`` section that refers to it, which may have variables too; None: none.
        kinds: the cluster's kinds of nodes.
        tables: keys of setup providers.
        report: the result.
    """

    def __init__(
        self,
        setup: Section,
        cluster: Section | None,
        kinds: Sequence[str],
        tables: SetupTables,
        report: Report,
    ) -> None:
        self._setup = setup
        self._groups = group_entries(setup)
        self._variables = variables(setup)
        self._cluster = cluster
        self._cluster_variables = own_variables(cluster) if cluster else []
        self._kinds = kinds
        self._tables = tables
        self._report = report

    def component(self, login: Login) -> ComponentRef:
        """Return the setup provider with its arguments."""
        self._report.problems += self._setup.problems
        self._report.warnings += self._setup.warnings
        self._check_kinds(self._variables, {*self._groups, *self._kinds}, self._setup)
        if self._cluster:
            self._check_kinds(self._cluster_variables, set(self._kinds), self._cluster)
        provider, values = self._values()
        args: dict[str, Json] = {
            "groups": {k: split_list(self._groups[k].text) for k in self._kinds if k in self._groups},
            "environment_vars": {
                kind: {n: entry.text for n, entry in effective(self._setup, self._cluster, kind).items()}
                for kind in self._kinds
            },
            "sudo": login.image_sudo,
            "sudo_user": login.image_user_sudo,
            **values,
        }
        return ComponentRef(type=provider, args=args, section=self._setup.name.partition("/")[2])

    def _values(self) -> tuple[str, dict[str, Json]]:
        """Return the provider's name and its own keys."""
        name = provider_name(SETUP_PROVIDER, self._setup, self._tables, self._report)
        if not name:
            return name, {}
        found = {f"{kind}_groups" for kind in self._groups}
        found |= {SETUP_PROVIDER.name, *(variable.key for variable in self._variables)}
        table = self._tables[name]
        known = {key.name for key in table.keys} if table else set()
        others = {k: entry for k, entry in self._setup.entries.items() if k not in {*found, *known}}
        if table is None:
            return name, {key: entry.text for key, entry in others.items() if entry.section != DEFAULT}
        values = section_values(table.keys, self._setup, self._report.problems)
        section_values(ANSIBLE_KEYS, self._setup, self._report.problems)
        values |= {key: entry.text for key, entry in others.items() if key.startswith("ansible_")}
        if table.located:
            for key in values.keys() & self._setup.entries.keys():
                folder = Path(self._setup.entries[key].at.path).parent
                values[key] = table.located(key, values[key], folder)
        if table.beside:
            values = {**table.beside(Path(self._setup.at.path).parent), **values}
        if table.schema:
            self._check_schema(table.schema(values), values)
        misnamed = self._check_kind_names(others)
        guesses = {*known, *(f"{kind}_groups" for kind in self._kinds)}
        report_unknown_entries(self._setup, {*found, *known, *values, *misnamed}, self._report, guesses)
        return name, values

    def _check_kind_names(self, others: Mapping[str, Entry]) -> set[str]:
        """Check the kinds in ``KIND_groups``; return those of `others` whose kind is impossible."""
        misnamed = {key for key in others if key.endswith(_GROUPS) and key != _GROUPS}
        for kind in (*self._groups, *(key.removesuffix(_GROUPS) for key in misnamed)):
            try:
                check_kind(kind)
            except ValueError as exc:
                self._add(self._setup.entries[kind + _GROUPS], str(exc), needed=kind in self._kinds)
        return misnamed

    def _check_schema(self, schema: SetupSchema, values: Mapping[str, Json]) -> None:
        for key in self._setup.entries.keys() & values.keys():
            problem = schema.key_problem(key, values[key])
            self._add(self._setup.entries[key], problem, schema.key_warning(key))
        for kind, entry in self._groups.items():
            for group in split_list(entry.text):
                problem = schema.group_problem(group)
                warning = schema.group_warning(group) or schema.group_note(group)
                self._add(entry, problem, warning, needed=kind in self._kinds)
        for _, _, name, entry in (*self._variables, *self._cluster_variables):
            problem = schema.variable_problem(name, entry.text)
            warning = schema.variable_warning(name, entry.text)
            if problem or name.startswith("ansible_"):
                self._add(entry, problem, warning)
            elif warning:
                self._report.warnings.append(replace(entry.problem(warning), code="ineffective-variable"))

    def _add(self, entry: Entry, problem: str, warning: str = "", *, needed: bool = True) -> None:
        """Report an entry; its problem is only a warning if the cluster does not need the entry."""
        if problem and needed:
            self._report.problems.append(entry.problem(problem))
        elif problem or warning:
            self._report.warnings.append(entry.problem(problem or warning))

    def _check_kinds(self, found: Sequence[Variable], kinds: set[str], section: Section) -> None:
        """Report variables of kinds that do not exist."""
        known = sorted({GLOBAL, *kinds})
        for variable in found:
            if variable.kind not in known:
                message = f"'{variable.kind}' is no kind of node of [{section.name}]"
                guess = did_you_mean(variable.kind, known)
                self._add(variable.entry, message + guess, needed=bool(guess))
