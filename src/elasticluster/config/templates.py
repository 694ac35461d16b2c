"""The configuration as a whole."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from types import MappingProxyType
from typing import TYPE_CHECKING, Self

from elasticluster.config.check import report_unknown_entries, section_values
from elasticluster.config.counts import Counts
from elasticluster.config.expand import Sections
from elasticluster.config.problems import Problem, Report, did_you_mean, failure, in_order, nearest
from elasticluster.config.reader import DEFAULT, Document, Section, config_files, read_files
from elasticluster.config.resolve import (
    TemplateResolver,
    check_cloud,
    check_login,
    is_available,
    overruled,
)
from elasticluster.config.setup_section import SetupSection, groups_for
from elasticluster.config.tables import STORAGE_KEYS, ProviderTables, SetupTables
from elasticluster.config.template import KindTemplate, Template, TemplateSummary
from elasticluster.config.unused import unused_defaults
from elasticluster.exceptions import ConfigurationError, TemplateNotFound
from elasticluster.model import ComponentRef, Login

if TYPE_CHECKING:
    from elasticluster.config.show import Part

__all__ = ["Configuration", "KindTemplate", "Storage", "Template", "TemplateSummary"]

_NO_PROVIDERS: ProviderTables = MappingProxyType({})
_ANSIBLE: SetupTables = MappingProxyType({"ansible": None})
_TYPES = {"cloud": (1,), "login": (1,), "setup": (1,), "cluster": (1, 2)}  # how many names follow
_ALONE = (DEFAULT, "storage")


@dataclass(frozen=True, slots=True)
class Storage:
    """The ``[storage]`` section; what it leaves out is empty.

    Attributes:
        path: folder, or URL of a database.
        type: format of the files.
        warnings: sections that may be a misspelt ``[storage]``.
    """

    path: str = ""
    type: str = ""
    warnings: tuple[Problem, ...] = ()


class Configuration:
    """The configuration files; each section is checked on use.

    Methods that take or return a template raise :class:`TemplateNotFound` if there is none of that name.
    Those that return a value raise :class:`ConfigurationError` with all problems of the sections that they
    need; it is a :class:`voluptuous.MultipleInvalid` too.

    Args:
        document: the content of the files.
        providers: tables of the installed cloud providers; those that no template uses are not loaded.
        setups: tables of the installed setup providers.

    Attributes:
        general_problems: problems outside of sections; they may affect every template.
    """

    def __init__(
        self, document: Document, providers: ProviderTables = _NO_PROVIDERS, setups: SetupTables = _ANSIBLE
    ) -> None:
        self._document = document
        self._providers = providers
        self._setups = setups
        self._sections = Sections(document)
        default = document.sections.get(DEFAULT)
        self.general_problems = (*document.problems, *(default.problems if default else ()))

    @classmethod
    def read(
        cls, *paths: str | Path, providers: ProviderTables = _NO_PROVIDERS, setups: SetupTables = _ANSIBLE
    ) -> Self:
        """Read configuration files, and with each ``PATH`` also ``PATH.d/*.conf``; later files win.

        Raises:
            ConfigurationError: a file is missing, cannot be read, or is not UTF-8 text.
        """
        files = [file for path in paths for file in config_files(path)]
        return cls(read_files(files), providers, setups)

    @property
    def paths(self) -> tuple[str, ...]:
        """The files that were read, in that order."""
        return self._document.paths

    def template_names(self) -> list[str]:
        return sorted(self._clusters)

    def template(self, name: str) -> Template:
        template, report = self._resolve(name)
        if report.problems:
            raise failure(report.problems)
        return replace(template, warnings=tuple(in_order([*report.warnings, *self.unmatched])))

    def explain(self, name: str) -> tuple[Part, ...]:
        """Return all values of a template with their origins, and secrets masked."""
        from elasticluster.config.show import explain

        return explain(self.template(name), self._sections, self._providers, self._setups)

    def secret_names(self, name: str) -> set[str]:
        """Return the keys of a template whose values are, or contain, secrets."""
        from elasticluster.config.show import masked_names

        return masked_names(self.explain(name))

    def secret_texts(self, name: str) -> set[str]:
        """Return the secrets that may have been inserted into values of a template."""
        from elasticluster.config.show import named_secrets

        return named_secrets(self.template(name), self._sections)

    def cloud_names(self) -> list[str]:
        """Return the names of all ``[cloud/NAME]`` sections, sorted."""
        return sorted(self._sections.below("cloud"))

    def usable_cloud_names(self) -> list[str]:
        """Return the same, without those whose provider this version does not have yet."""
        sections = self._sections.below("cloud")
        return [n for n in self.cloud_names() if is_available(sections[n].text("provider"), self._providers)]

    def cloud(self, name: str) -> ComponentRef:
        """Return the provider of a ``[cloud/NAME]`` section with its arguments."""
        sections = self._sections.below("cloud")
        if name not in sections:
            raise ConfigurationError(
                f"There is no section [cloud/{name}] in {', '.join(self.paths)}{did_you_mean(name, sections)}"
            )
        report = Report()
        cloud = check_cloud(sections[name], self._providers, report)
        if report.problems or cloud is None:
            raise failure(report.sorted().problems)
        if not cloud.available:
            raise ConfigurationError(
                f"[cloud/{name}] is of provider '{cloud.ref.type}', which this version does not have yet."
            )
        return cloud.ref

    def summaries(self) -> list[TemplateSummary]:
        """Return a summary of each template, sorted by name; only its own section is checked."""
        return [self._summary(name, section) for name, section in sorted(self._clusters.items())]

    def storage(self) -> Storage:
        storage, report = self._storage()
        if report.problems:
            raise failure(report.sorted().problems)
        return storage

    def section(self, name: str, takes_default: Callable[[str], bool] = bool) -> Mapping[str, str]:
        """Return the texts of a section by the present names of its keys; empty if there is no section.

        `takes_default` tells whether a key that is only in ``[DEFAULT]`` is included.
        """
        section = self._sections.get(name)
        entries = section.entries.items() if section else ()
        return {key: entry.text for key, entry in entries if entry.section != DEFAULT or takes_default(key)}

    def problem(self, section: str, key: str, message: str) -> Problem:
        """Return a problem with an existing section, at the line of `key` if it is there."""
        found = self._sections[section]
        return found.entries[key].problem(message) if key in found.entries else found.problem(message, key)

    def problems(self, template: str | None = None) -> list[Problem]:
        """Return all problems of a template, or of the whole configuration, in the order of the files."""
        report = self._report if template is None else self._resolve(template)[1]
        return report.problems

    def warnings(self, template: str | None = None) -> list[Problem]:
        """Return the same for warnings: probable mistakes, and what has no effect in this version."""
        if template is None:
            overruled_keys = (problem for name in self.cloud_names() for problem in self._overruled(name))
            return in_order([*self._report.warnings, *overruled_keys])
        warnings = self._resolve(template)[1].warnings
        cloud = self._clusters[template].text("cloud")
        return in_order([*warnings, *self.unmatched, *self._overruled(cloud)])

    @cached_property
    def unmatched(self) -> tuple[Problem, ...]:
        """Sections of no known type, or of no cluster; they have no effect."""
        found = (problem for name in self._sections.names() for problem in self._unmatched(name))
        return tuple(in_order(found))

    @cached_property
    def _report(self) -> Report:
        """The problems and warnings of all sections."""
        found = Report(list(self.general_problems))
        reports = [self._storage()[1], *map(self._section_report, self._sections.names())]
        for report in map(Report.sorted, reports):
            found.problems.extend(report.problems)
            found.warnings.extend(report.warnings)
        found.warnings.extend(unused_defaults(self._document, self._providers, self._setups))
        return Report(in_order(found.problems), in_order(found.warnings))

    @property
    def _clusters(self) -> Mapping[str, Section]:
        return self._sections.below("cluster")

    def _resolve(self, name: str) -> tuple[Template, Report]:
        if name not in self._clusters:
            raise self._not_found(name)
        resolver = TemplateResolver(self._clusters[name], self._sections, self._providers, self._setups)
        template = resolver.resolve()
        report = resolver.report
        return template, Report([*self.general_problems, *report.problems], report.warnings).sorted()

    def _not_found(self, name: str) -> TemplateNotFound:
        """Return the error for a missing template; it names sections like ``[clutser/NAME]`` too."""
        names = self.template_names()
        message = f"There is no template '{name}' in {', '.join(self.paths)}{did_you_mean(name, names)}"
        hint = f"Templates: {', '.join(names)}." if names else "No [cluster/NAME] section was found there."
        misspelt = [
            problem
            for section in self._sections.names()
            if section.endswith(f"/{name}") and section.removesuffix(f"/{name}") not in _TYPES
            for problem in self._unmatched(section)
        ]
        return TemplateNotFound(
            "\n".join([message, *map(str, [*self.general_problems, *misspelt])]), hint=hint
        )

    def _summary(self, name: str, cluster: Section) -> TemplateSummary:
        counts = Counts(cluster, groups_for(cluster, self._sections))
        return TemplateSummary(
            name=name,
            cloud=cluster.text("cloud"),
            counts={kind: count.number for kind, count in counts.kinds.items()},
            problems=tuple(in_order([*cluster.problems, *counts.problems])),
        )

    def _storage(self) -> tuple[Storage, Report]:
        alone = (name for name in self._sections.names() if "/" not in name and name not in _ALONE)
        misspelt = tuple(
            problem for name in alone if nearest(name, _ALONE) for problem in self._unmatched(name)
        )
        section = self._sections.get("storage")
        if not section:
            return Storage(warnings=misspelt), Report()
        report = Report(list(section.problems), list(section.warnings))
        values = section_values(STORAGE_KEYS, section, report.problems)
        report_unknown_entries(section, (key.name for key in STORAGE_KEYS), report)
        return Storage(values.get("storage_path", ""), values.get("storage_type", ""), misspelt), report

    def _section_report(self, name: str) -> Report:
        """Check a section, whether or not a template uses it."""
        unmatched = self._unmatched(name)
        kind, *rest = name.split("/")
        if unmatched or name in _ALONE or len(rest) > 1:  # a kind's section is checked with the cluster
            misspelt = [problem for problem in unmatched if problem.code == "misspelled-section"]
            return Report(misspelt, [] if misspelt else unmatched)
        section, report = self._sections[name], Report()
        if kind == "cluster":
            return self._resolve(rest[0])[1]
        if kind == "cloud":
            check_cloud(section, self._providers, report)
        elif kind == "login":
            check_login(section, report)
        elif rest[0] not in self._used_setups:  # the others are checked with their clusters
            SetupSection(section, None, (), self._setups, report).component(Login())
        return report

    def _unmatched(self, name: str) -> list[Problem]:
        """Return what is wrong with the name of a section; then it has no effect."""
        if name in _ALONE:
            return []
        kind, *rest = name.split("/")
        if kind not in _TYPES or not all(rest) or len(rest) not in _TYPES[kind]:
            guess = did_you_mean(kind, _TYPES if rest else (*_TYPES, *_ALONE))
            message = (
                "no such section; "
                "expected [cloud/NAME], [login/NAME], [setup/NAME], [cluster/NAME] or [cluster/NAME/KIND]"
            )
        elif len(rest) > 1 and rest[0] not in self._clusters:
            guess = did_you_mean(rest[0], self._clusters)
            message = f"there is no section [cluster/{rest[0]}]"
        else:
            return []
        problem = self._sections[name].problem(message + guess)
        return [replace(problem, code="misspelled-section") if guess else problem]

    def _overruled(self, cloud: str) -> list[Problem]:
        section = self._sections.below("cloud").get(cloud)
        return overruled(section, self._providers) if section else []

    @cached_property
    def _used_setups(self) -> frozenset[str]:
        return frozenset(cluster.text("setup") for cluster in self._clusters.values())
