"""The :class:`Configuration` class: look up and validate templates, clouds and storage settings.

The code that validates templates is imported on first use, because many commands need only ``[storage]``.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Self

from elasticluster._keys.masking import MASK, format_config_value
from elasticluster._util.spelling import closest_match
from elasticluster.config.check import parse_section, report_unknown_entries
from elasticluster.config.expand import Sections
from elasticluster.config.problems import (
    LOST_CODES,
    OVERRIDE,
    Position,
    Problem,
    Report,
    build_error,
    did_you_mean,
    sort_problems,
)
from elasticluster.config.providers import is_available
from elasticluster.config.reader import (
    DEFAULT,
    Document,
    Entry,
    Section,
    config_files,
    locate_drop_ins,
    read_files,
)
from elasticluster.config.tables import STORAGE_KEYS
from elasticluster.config.values import is_database
from elasticluster.exceptions import ConfigurationError, TemplateNotFound

if TYPE_CHECKING:
    from elasticluster.config.assignments import Assignment, Changes
    from elasticluster.config.guest_preview import GuestPreview
    from elasticluster.config.show import Part
    from elasticluster.config.template import Template, TemplateSummary
    from elasticluster.model import ComponentRef

_SECTION_TYPES = {"cloud": 1, "login": 1, "setup": 1, "cluster": 2}  # maximum number of /NAME parts
_SINGLETONS = (DEFAULT, "storage")


@dataclass(frozen=True, slots=True)
class Storage:
    """The ``[storage]`` section. Unset values are empty.

    Attributes:
        path: a directory or database URL.
        type: the state file format.
        warnings: warnings about section names that look like typos for ``[storage]``.
    """

    path: str = ""
    type: str = ""
    warnings: tuple[Problem, ...] = ()


class Configuration:
    """Parsed configuration files. Sections are validated lazily.

    An unknown template name raises :class:`TemplateNotFound`. Reading from invalid sections raises a
    :class:`ConfigurationError` that lists all their errors and is also a :class:`voluptuous.MultipleInvalid`.

    Attributes:
        paths: the configuration files, in reading order.
        document: their merged content, before interpolation.
        general_problems: errors outside any section, which may affect every template.
    """

    def __init__(self, document: Document) -> None:
        self.paths = document.paths
        self.document = document
        self._sections = Sections(document)
        self._unused: dict[str, set[tuple[Position, str]]] = {}
        default = document.sections.get(DEFAULT)
        self.general_problems = (*document.problems, *(default.problems if default else ()))

    @classmethod
    def read(cls, *paths: str | Path) -> Self:
        """Read each ``PATH`` and its ``PATH.d/*.conf`` files. Later files take precedence.

        Raises:
            ConfigurationError: a file is missing, cannot be read, or is not UTF-8 text.
        """
        files = [file for path in paths for file in config_files(path)]
        return cls(replace(read_files(files), directories=tuple(map(locate_drop_ins, paths))))

    def template_names(self) -> list[str]:
        return sorted(self._clusters)

    def template(self, name: str) -> Template:
        template, report = self._resolve(name)
        if report.problems:
            raise build_error(report.problems)
        return replace(template, warnings=tuple(sort_problems([*report.warnings, *self._general_warnings])))

    def with_overrides(self, template: str, overrides: Mapping[str, str]) -> Configuration:
        """Return the configuration as a cluster with these overrides of an existing template sees it."""
        if not overrides:
            return self
        from elasticluster.config.overrides import Overrides

        return Configuration(Overrides(self.document, template, overrides).apply())

    def translate(self, template: str, changes: Changes) -> list[Assignment]:
        """Return changes to a template with each ``[KIND.]NAME`` replaced by the key that a file has."""
        from elasticluster.config.assignments import list_assignments
        from elasticluster.config.names import translate

        if template not in self._clusters:
            raise self._not_found_error(template)
        return translate(self.document, template, list_assignments(changes))

    def check_overrides(self, template: str, overrides: Changes) -> tuple[dict[str, str], list[Problem]]:
        """Return overrides in the form in which they are stored, and the warnings about them.

        Raises:
            UsageError: one of them is a secret, has no effect, or cannot be overridden.
        """
        from elasticluster.config.overrides import Overrides, evaluate_assignments, reject_ignored

        evaluated = evaluate_assignments(self.document, template, self.translate(template, overrides))
        given = Overrides(self.document, template, evaluated)
        values = given.normalize()
        reject_ignored(self.with_overrides(template, values).template(template).warnings)
        return values, [*given.find_shadowed()]

    def explain(self, name: str) -> tuple[Part, ...]:
        """Return a template's effective settings and their origins, with secrets masked."""
        from elasticluster.config.show import Explainer

        return Explainer(self.template(name), self._sections).explain()

    def preview_guests(self, name: str) -> GuestPreview:
        """Return the accounts that a template's guests get, and the roster's rows that get none."""
        from elasticluster.config.guest_preview import preview_guests
        from elasticluster.config.variables import merge_variables

        template, cluster = self.template(name), self._sections[f"cluster/{name}"]
        setup = self._sections[f"setup/{cluster.text('setup')}"]
        is_ansible = template.setup.type == "ansible"
        kinds = [merge_variables(setup, cluster, kind) for kind in template.kinds if is_ansible]
        return preview_guests(template, next(iter(kinds), {}))

    def secret_names(self, name: str) -> set[str]:
        """Return the keys of a template whose values are, or contain, secrets."""
        settings = (setting for part in self.explain(name) for setting in part.settings)
        return {setting.key for setting in settings if MASK in format_config_value(setting.value)}

    def list_secret_values(self, name: str) -> set[str]:
        """Return the secrets that may have been interpolated into a template's values."""
        from elasticluster.config.show import Explainer

        return Explainer(self.template(name), self._sections).collect_secrets()

    def cloud_names(self) -> list[str]:
        """Return the names of all ``[cloud/NAME]`` sections, sorted."""
        return sorted(self._sections.select_by_prefix("cloud"))

    def usable_cloud_names(self) -> list[str]:
        """Return the sorted cloud section names, excluding providers that are not implemented yet."""
        sections = self._sections.select_by_prefix("cloud")
        return [n for n in self.cloud_names() if is_available(sections[n].text("provider"))]

    def cloud(self, name: str) -> ComponentRef:
        """Return the provider name and arguments from a ``[cloud/NAME]`` section."""
        from elasticluster.config.resolve import check_cloud

        sections = self._sections.select_by_prefix("cloud")
        if name not in sections:
            raise ConfigurationError(
                f"Section [cloud/{name}] not found in {', '.join(self.paths)}{did_you_mean(name, sections)}"
            )
        report = Report()
        cloud = check_cloud(sections[name], report)
        if report.problems:
            raise build_error(report.sorted().problems)
        if not is_available(cloud.type):
            raise ConfigurationError(
                f"[cloud/{name}] uses provider '{cloud.type}', which is not supported yet."
            )
        return cloud

    def summaries(self) -> list[TemplateSummary]:
        """Summarize all templates, sorted by name. Referenced sections are not validated."""
        return [self._summarize(name, section) for name, section in sorted(self._clusters.items())]

    def storage(self) -> Storage:
        storage, report = self._resolve_storage()
        if report.problems:
            raise build_error(report.sorted().problems)
        return storage

    def section(self, name: str, takes_default: Callable[[str], bool] = bool) -> Mapping[str, str]:
        """Return a section's string values by canonical key, or an empty mapping if it does not exist.

        `takes_default` selects the keys to inherit from ``[DEFAULT]``.
        """
        section = self._sections.get(name)
        entries = section.entries.items() if section else ()
        return {key: entry.text for key, entry in entries if entry.section != DEFAULT or takes_default(key)}

    def problem(self, section: str, key: str, message: str) -> Problem:
        """Return a :class:`Problem` that points to the line where `key` is set.

        If the key is unset, it points to the section header.
        """
        target = self._sections[section]
        return target.entries[key].problem(message) if key in target.entries else target.problem(message, key)

    def problems(self, template: str | None = None) -> list[Problem]:
        """Return the errors in one template or in the whole configuration, in file order."""
        report = self._report if template is None else self._resolve(template)[1]
        return report.problems

    def warnings(self, template: str | None = None) -> list[Problem]:
        """Return warnings about likely mistakes and ignored settings, for one template or all."""
        if template is None:
            overrides = (problem for name in self.cloud_names() for problem in self._check_environment(name))
            return sort_problems([*self._report.warnings, *overrides])
        report = self._resolve(template)[1]
        general = _omit_reported(self._general_warnings, report.problems)
        cloud = self._clusters[template].text("cloud")
        return sort_problems([*report.warnings, *general, *self._check_environment(cloud)])

    @cached_property
    def unmatched(self) -> tuple[Problem, ...]:
        """Warnings for skipped files, and for sections whose type or parent cluster is unknown."""
        problems = (problem for name in self._sections for problem in self._check_section_name(name))
        return tuple(sort_problems([*problems, *self.skipped_files]))

    @cached_property
    def skipped_files(self) -> tuple[Problem, ...]:
        """Warnings for the files in the drop-in directories that hold configuration, but were not read."""
        from elasticluster.config.skipped import find_skipped_files

        return tuple(find_skipped_files(self.document))

    @cached_property
    def _skipped_entries(self) -> list[tuple[Problem, Entry]]:
        from elasticluster.config.skipped import read_skipped_entries

        return [*read_skipped_entries(self.skipped_files)]

    @cached_property
    def _general_warnings(self) -> tuple[Problem, ...]:
        """The warnings that belong to no template, and so are shown with each."""
        return (*self.unmatched, *self._check_defaults(), *self._resolve_storage()[1].warnings)

    def _check_defaults(self) -> list[Problem]:
        from elasticluster.config.unused import unused_defaults

        default = self.document.sections.get(DEFAULT)
        return [*default.warnings, *unused_defaults(self.document)] if default else []

    @cached_property
    def _report(self) -> Report:
        """A :class:`Report` that combines the errors and warnings from all sections."""
        combined = Report(list(self.general_problems))
        reports = [self._resolve_storage()[1], *map(self._check_section, self._sections)]
        for report in map(Report.sorted, reports):
            combined.problems.extend(report.problems)
            combined.warnings.extend(report.warnings)
        combined.warnings.extend([*self._check_defaults(), *self.skipped_files])
        warnings = _omit_reported(combined.warnings, combined.problems)
        return Report(sort_problems(combined.problems), sort_problems(warnings))

    @property
    def _clusters(self) -> Mapping[str, Section]:
        return self._sections.select_by_prefix("cluster")

    def _resolve(self, name: str) -> tuple[Template, Report]:
        if name not in self._clusters:
            raise self._not_found_error(name)
        from elasticluster.config.protection import (
            find_lost_protection,
            find_skipped_protection,
            find_unread_protection,
        )

        template, report = self._resolve_alone(name)
        warnings = [item for item in report.warnings if item.code != "unused" or not self._is_used(item)]
        warnings += [warning for templates, warning in self._misplaced if name in templates]
        if template.limits.idle_mode == "auto" and not report.problems and template.has_guests:
            message = (
                "guests cannot resume a paused cluster; set it to `never`, or to a duration to accept that"
            )
            warnings.append(self.problem(f"cluster/{name}", "pause_when_idle", message))
        lost = [
            *find_lost_protection([*warnings, *self._general_warnings], self.document),
            *find_unread_protection(self.unmatched, self.document, name),
            *find_skipped_protection(self._skipped_entries, self.document, self._sections, name),
        ]
        problems = [*self.general_problems, *report.problems, *lost]
        return template, Report(problems, _omit_reported(warnings, lost)).sorted()

    @cached_property
    def _misplaced(self) -> list[tuple[list[str], Problem]]:
        from elasticluster.config.misplaced import find_misplaced_sections

        return [*find_misplaced_sections(self.document, self._sections)]

    def _resolve_alone(self, name: str) -> tuple[Template, Report]:
        """Resolve a template, and note the lines that it makes no use of."""
        from elasticluster.config.resolve import TemplateResolver

        resolver = TemplateResolver(self._clusters[name], self._sections)
        template = resolver.resolve()
        self._unused[name] = {
            (item.at, item.key) for item in resolver.report.warnings if item.code == "unused"
        }
        return template, resolver.report

    def _is_used(self, warning: Problem) -> bool:
        """Return whether any template uses a line in a section that templates can share."""
        kind, _, section = warning.section.partition("/")
        if warning.at == OVERRIDE or kind == "cluster":
            return False
        for name, cluster in self._clusters.items():
            if kind == DEFAULT or cluster.text(kind) == section:
                if name not in self._unused:
                    with contextlib.suppress(ConfigurationError):  # reported when that template is needed
                        self._resolve_alone(name)
                if (warning.at, warning.key) not in self._unused.get(name, ()):
                    return True
        return False

    def _not_found_error(self, name: str) -> TemplateNotFound:
        """Build the error for a missing template, pointing out typos such as ``[clutser/NAME]``."""
        names = self.template_names()
        message = f"Template '{name}' not found in {', '.join(self.paths)}{did_you_mean(name, names)}"
        hint = f"Templates: {', '.join(names)}." if names else "No [cluster/NAME] section is defined."
        typos = [
            problem
            for section in self._sections
            if section.endswith(f"/{name}") and section.removesuffix(f"/{name}") not in _SECTION_TYPES
            for problem in self._check_section_name(section)
        ]
        causes = [*self.general_problems, *typos, *self.skipped_files]
        return TemplateNotFound("\n".join([message, *map(str, causes)]), hint=hint)

    def _summarize(self, name: str, cluster: Section) -> TemplateSummary:
        from elasticluster.config.counts import Counts
        from elasticluster.config.setup_section import find_group_entries
        from elasticluster.config.template import TemplateSummary

        counts = Counts(cluster, find_group_entries(cluster, self._sections))
        return TemplateSummary(
            name=name,
            cloud=cluster.text("cloud"),
            counts={kind: count.number for kind, count in counts.kinds.items()},
            problems=tuple(sort_problems([*cluster.problems, *counts.problems])),
            description=" ".join(cluster.text("description").split()),
            maximums={kind: count.maximum for kind, count in counts.kinds.items() if count.maximum},
        )

    def _resolve_storage(self) -> tuple[Storage, Report]:
        bare_names = (name for name in self._sections if "/" not in name and name not in _SINGLETONS)
        typos = tuple(
            problem
            for name in bare_names
            if closest_match(name, _SINGLETONS)
            for problem in self._check_section_name(name)
        )
        section = self._sections.get("storage")
        if not section:
            return Storage(warnings=typos), Report()
        report = Report(list(section.problems), list(section.warnings))
        values = parse_section(STORAGE_KEYS, section, report.problems)
        report_unknown_entries(section, (key.name for key in STORAGE_KEYS), report)
        if values.get("storage_type") and is_database(values.get("storage_path", "")):
            message = "has no effect: `storage_path` is a database; remove this key"
            report.warnings.append(section.entries["storage_type"].problem(message))
        return Storage(values.get("storage_path", ""), values.get("storage_type", ""), typos), report

    def _check_section(self, name: str) -> Report:
        """Check a section, whether or not a template uses it."""
        from elasticluster.config.resolve import check_cloud, check_login
        from elasticluster.config.setup_section import SetupSection
        from elasticluster.model import Login

        unmatched = self._check_section_name(name)
        kind, *rest = name.split("/")
        if unmatched or name in _SINGLETONS or len(rest) > 1:  # kind sections are checked with their cluster
            typos = [problem for problem in unmatched if problem.code == "misspelled-section"]
            return Report(typos, [] if typos else unmatched)
        section, report = self._sections[name], Report()
        if kind == "cluster":
            return self._resolve(rest[0])[1]
        if kind == "cloud":
            check_cloud(section, report)
        elif kind == "login":
            check_login(section, report)
        elif rest[0] not in self._used_setups:  # referenced setups are checked with their clusters
            SetupSection(section, None, (), report).resolve(Login())
        else:
            report.warnings += self._check_spare_kinds(rest[0])
        return report

    def _check_spare_kinds(self, setup: str) -> list[Problem]:
        """Warn about the ``KIND_groups`` keys that no template needs."""
        from elasticluster.config.counts import Counts
        from elasticluster.config.setup_section import describe_spare_kind, group_entries

        groups = group_entries(self._sections[f"setup/{setup}"])
        clusters = (cluster for cluster in self._clusters.values() if cluster.text("setup") == setup)
        used = {kind for cluster in clusters for kind in Counts(cluster, groups).kinds}
        spare = {
            kind: entry for kind, entry in groups.items() if kind not in used and entry.section != DEFAULT
        }
        return [entry.problem(describe_spare_kind(kind)) for kind, entry in spare.items()]

    def _check_section_name(self, name: str) -> list[Problem]:
        """Check a section's name; return a list with a :class:`Problem` if it is invalid.

        Sections with invalid names are ignored.
        """
        if name in _SINGLETONS:
            return []
        kind, *rest = name.split("/")
        if kind not in _SECTION_TYPES or not all(rest) or not 0 < len(rest) <= _SECTION_TYPES[kind]:
            guess = did_you_mean(kind, _SECTION_TYPES if rest else (*_SECTION_TYPES, *_SINGLETONS))
            message = (
                "invalid section name; "
                "expected [cloud/NAME], [login/NAME], [setup/NAME], [cluster/NAME] or [cluster/NAME/KIND]"
            )
        elif len(rest) > 1 and rest[0] not in self._clusters:
            guess = did_you_mean(rest[0], self._clusters)
            message = f"section [cluster/{rest[0]}] not found"
        else:
            return []
        problem = self._sections[name].problem(message + guess)
        return [replace(problem, code="misspelled-section") if guess else problem]

    def _check_environment(self, cloud: str) -> list[Problem]:
        from elasticluster.config.resolve import check_overrides

        section = self._sections.select_by_prefix("cloud").get(cloud)
        return [*check_overrides(section)] if section else []

    @cached_property
    def _used_setups(self) -> frozenset[str]:
        return frozenset(cluster.text("setup") for cluster in self._clusters.values())


def _omit_reported(warnings: Iterable[Problem], errors: Iterable[Problem]) -> list[Problem]:
    """Return the warnings, except those that have been reported as errors."""
    reported = {(error.at, error.key, error.code) for error in errors if error.code in LOST_CODES}
    return [warning for warning in warnings if (warning.at, warning.key, warning.code) not in reported]
