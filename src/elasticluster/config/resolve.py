"""Resolve a cluster section and the sections it references into a template, collecting all errors."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from itertools import islice

from elasticluster._keys.key import Key
from elasticluster._util.parsing import quote, split_list
from elasticluster._util.spelling import closest_match
from elasticluster.config.backup import resolve_backup
from elasticluster.config.check import (
    LOGIN_NODE_KEYS,
    Values,
    check_values,
    get_direct_entries,
    node_entries,
    parse_entries,
    parse_section,
    report_unknown,
    report_unknown_entries,
    unknown_entries,
    warn_if_obsolete,
    with_environment,
)
from elasticluster.config.counts import Counts, KindCount
from elasticluster.config.expand import Sections
from elasticluster.config.node_storage import resolve_node_storage
from elasticluster.config.notify_url import check_notify_url
from elasticluster.config.open_ports import KindPorts, resolve_open_ports
from elasticluster.config.problems import Problem, Report, did_you_mean, is_typo
from elasticluster.config.providers import is_available, load_cloud_keys, resolve_provider
from elasticluster.config.reader import Entry, Section
from elasticluster.config.setup_section import SetupSection, find_group_entries
from elasticluster.config.spot import InheritedSpot, find_stateful_kinds
from elasticluster.config.tables import (
    AUTOSCALER_KEYS,
    BAKE_WORKERS,
    CLUSTER_KEYS,
    KIND_KEYS,
    LIMIT_KEYS,
    LOGIN_KEYS,
    NODE_KEYS,
    NODE_STORAGE_KEYS,
    OPEN_PORTS,
    OPEN_PORTS_FROM,
    PROVIDER,
)
from elasticluster.config.template import KindTemplate, Template, build_limits
from elasticluster.config.unused import find_overridden, find_unused_keys
from elasticluster.config.variables import variables
from elasticluster.model import (
    ComponentRef,
    ElasticKind,
    Limits,
    Login,
    ManagedAutoscaler,
    NodeSpec,
    OpenPorts,
    VolumeSpec,
)
from elasticluster.naming import NodeNamingPolicy
from elasticluster.providers.registry import get_capabilities

_COUNT_TYPO_RE = re.compile(r"(.+)[-. ]nodes?|(.+)_node")
_PLAIN_RE = re.compile(r"[\w./+@:,=-]+")  # a word without shell metacharacters
_COMMAND_PREFIX_RE = re.compile(r"exec|command|[A-Za-z_]\w*=[\w./+@:,-]*")
_SHELL_BUILTINS = frozenset(
    (".", ":", "cd", "eval", "export", "for", "if", "set", "test", "umask", "until", "while")
)
_CLUSTER_NAMES = frozenset(key.name for key in (*CLUSTER_KEYS, *LIMIT_KEYS, *AUTOSCALER_KEYS))
_KIND_NAMES = frozenset(key.name for key in (*KIND_KEYS, *NODE_STORAGE_KEYS))
_NODE_NAMES = frozenset(key.name for key in NODE_KEYS)
_MAX_SOCKET_TIMEOUT = 2**31 - 1  # seconds
_BOUND_RE = re.compile(r"(?:^|[_-])(min|max)(?:imum)?(?:$|[_-])")
_MAX_LISTED = 10  # section names listed per message


def check_cloud(section: Section, report: Report) -> ComponentRef:
    """Validate a ``[cloud/NAME]`` section and return its provider name and arguments.

    If the provider is invalid, the result's ``type`` is empty.
    """
    report.problems.extend(section.problems)
    report.warnings.extend(section.warnings)
    name = resolve_provider(section, report)
    if not name:
        return ComponentRef(type="")
    if not is_available(name):
        message = f"cloud provider '{name}' is not supported yet"
        report.warnings.append(replace(section.entries[PROVIDER.name].problem(message), code="unsupported"))
    tables = load_cloud_keys(name)
    values = {key: entry.text for key, entry in get_direct_entries(section).items() if key != PROVIDER.name}
    if tables:
        merged = with_environment(tables[0], section)
        values = parse_section(tables[0], merged, report.problems)
        check_values(tables[0], merged, values, report.problems)
        known = (PROVIDER.name, *(key.name for key in tables[0]))
        report_unknown_entries(section, known, report)
    return ComponentRef(type=name, args=values, section=section.name.partition("/")[2])


def check_overrides(section: Section) -> Iterator[Problem]:
    """Yield a warning for each cloud key that overrides an environment variable.

    In version 1.x, the environment variable took precedence.
    """
    name = resolve_provider(section, Report())
    tables = load_cloud_keys(name) if name else None
    for key in tables[0] if tables else ():
        variable = next(filter(os.environ.get, key.environment), "")
        if variable and section.text(key.name) not in ("", os.environ[variable]):
            yield section.entries[key.name].problem(f"overrides ${variable}, which has a different value")


def check_login(section: Section, report: Report) -> Values:
    """Validate a ``[login/NAME]`` section and return its values."""
    report.problems.extend(section.problems)
    report.warnings.extend(section.warnings)
    report_unknown_entries(section, (key.name for key in LOGIN_KEYS), report)
    problems: list[Problem] = []
    values = parse_section(LOGIN_KEYS, section, problems)
    advice = (
        "; remove this setting: the private key is sufficient" if section.text("user_key_private") else ""
    )
    report.problems += [
        replace(problem, message=problem.message + advice) if problem.key == "user_key_public" else problem
        for problem in problems
    ]
    return values


class TemplateResolver:
    """Builds a template from a ``[cluster/NAME]`` section and the sections it references.

    Attributes:
        report: populated by :meth:`resolve`. The template is unusable if this contains errors.
    """

    def __init__(self, cluster: Section, sections: Sections) -> None:
        self.report = Report(list(cluster.problems), list(cluster.warnings))
        self._cluster = cluster
        self._sections = sections
        self._groups = find_group_entries(cluster, sections)
        self._kind_sections = sections.select_by_prefix(cluster.name)

    def resolve(self) -> Template:
        values = parse_section(CLUSTER_KEYS, self._cluster, self.report.problems)
        proxy_command = values.get("ssh_proxy_command", "")
        if proxy_command.lower() == "none":  # as in OpenSSH's configuration
            proxy_command = ""
        self._check_timeouts(values)
        self._check_proxy_command(proxy_command)
        self._check_volumes(values)
        if problem := check_notify_url(values.get("notify_url")):
            self.report.problems.append(self._cluster.entries["notify_url"].problem(problem))
        cloud_section, login_section, setup_section = map(
            self._resolve_reference, ("cloud", "login", "setup")
        )
        cloud = check_cloud(cloud_section, self.report) if cloud_section else ComponentRef(type="")
        login_values = check_login(login_section, self.report) if login_section else {}
        login = Login(
            **{name: value for name, value in login_values.items() if name not in LOGIN_NODE_KEYS},
            proxy_command=proxy_command,
            probe_timeout=values.get("ssh_probe_timeout", 0),
        )
        counts = self._resolve_counts(setup_section)
        setup = setup_section and SetupSection(setup_section, self._cluster, [*counts.kinds], self.report)
        kinds = self._resolve_kinds(counts, cloud, login_values)
        taken = {*counts.used, *(name for nodes in kinds.values() for name in nodes.spec.extra)}
        limits, elastic = self._resolve_limits(counts, kinds, taken)
        logins = {nodes.spec.image_user for nodes in kinds.values()}
        template = Template(
            name=self._cluster.name.partition("/")[2],
            cloud=cloud,
            cloud_available=is_available(cloud.type),
            setup=setup.resolve(login, logins) if setup else ComponentRef(type=""),
            rosters=setup.list_rosters() if setup else {},
            login=login,
            kinds=kinds,
            limits=limits,
            elastic=elastic,
            autoscaler=self._resolve_autoscaler(taken),
            bake_workers=self._resolve_bake_workers(taken, is_elastic=bool(elastic)),
            open_ports=self._resolve_open_ports(counts, kinds, cloud),
            ssh_to=self._resolve_ssh_to(counts.kinds),
            start_timeout=values.get("start_timeout", 0),
            start_failure=values.get("start_failure", ""),
            notify_url=values.get("notify_url"),
            extra={key: values[key] for key in ("thread_pool_max_size", "volumes") if key in values},
        )
        storage = resolve_node_storage(template, self._cluster, self._kind_sections, taken, self.report)
        if cloud_section and login_section:
            self._check_effects(template, cloud_section, login_section)
        template = replace(template, node_storage=storage)
        return replace(template, backup=resolve_backup(template, self._cluster.entries, values, self.report))

    def _check_effects(self, template: Template, cloud: Section, login: Section) -> None:
        """Warn about the keys that other settings leave without effect."""
        tables = load_cloud_keys(template.cloud.type) if template.cloud.type else None
        cloud_keys, node_keys = tables or ((), ())
        kind_keys = (*NODE_KEYS, *NODE_STORAGE_KEYS, *node_keys) if tables else NODE_KEYS
        shared = [
            (cloud_keys, cloud),
            (LOGIN_KEYS, login),
            ((*CLUSTER_KEYS, *AUTOSCALER_KEYS), self._cluster),
        ]
        kinds = [
            [*shared, (kind_keys, self._cluster), (kind_keys, self._kind_sections.get(kind, self._cluster))]
            for kind in template.kinds
        ]
        self.report.warnings += find_unused_keys(kinds)
        sections = [self._kind_sections.get(kind) for kind in template.kinds]
        per_kind = {*_KIND_NAMES, *(key.name for key in kind_keys)} - self._cluster.named
        for name, entry in get_direct_entries(self._cluster).items():
            own = [section.entries[name] for section in sections if section and name in section.entries]
            if name in per_kind and entry.text and len(own) == len(sections):
                self.report.warnings += find_overridden(entry, own)
        consent = self._cluster.entries.get("autoscaler_consent")
        is_given = consent and tables and template.autoscaler and template.autoscaler.consent
        if consent and is_given and get_capabilities(template.cloud).autoscaler_needs != "consent":
            message = (
                f"has no effect: cloud provider '{template.cloud.type}' needs no consent; remove this key"
            )
            self.report.warnings.append(consent.problem(message))

    def _resolve_reference(self, kind: str) -> Section | None:
        """Return the cloud, login or setup section that the cluster references, if it exists."""
        entry, sections = self._cluster.entries.get(kind), self._sections.select_by_prefix(kind)
        if not entry or not entry.text:
            return None  # already reported as missing
        if entry.text not in sections:
            guess = did_you_mean(entry.text, sections)
            names = ", ".join(islice(sections, _MAX_LISTED)) + (", …" if len(sections) > _MAX_LISTED else "")
            available = f" (available: {names})" if sections and not guess else ""
            message = f"section [{kind}/{entry.text}] not found{available}{guess}"
            self.report.problems.append(entry.problem(message))
        return sections.get(entry.text)

    def _check_timeouts(self, values: Values) -> None:
        for name in ("ssh_probe_timeout", "start_timeout"):
            if values.get(name, 1) <= 0:
                problem = self._cluster.entries[name].problem("timeout must be greater than 0 seconds")
                self.report.problems.append(problem)
        if values.get("ssh_probe_timeout", 0) > _MAX_SOCKET_TIMEOUT:
            entry = self._cluster.entries["ssh_probe_timeout"]
            self.report.problems.append(entry.problem(f"expected at most {_MAX_SOCKET_TIMEOUT} seconds"))

    def _check_volumes(self, values: Values) -> None:
        try:
            volumes = [VolumeSpec.parse(volume) for volume in values.get("volumes", ())]
            for identifiers in ([volume.name for volume in volumes], [volume.mount for volume in volumes]):
                duplicate = next((value for value in identifiers if identifiers.count(value) > 1), "")
                if duplicate:
                    raise ValueError(f"duplicate volume name or mount point '{duplicate}'")  # noqa: TRY301 - reported below
        except ValueError as exc:
            self.report.problems.append(self._cluster.entries["volumes"].problem(str(exc)))

    def _check_proxy_command(self, command: str) -> None:
        """Report a missing proxy program before any instance is created."""
        words = (word for word in command.split() if not _COMMAND_PREFIX_RE.fullmatch(word))
        program = os.path.expanduser(next(words, ""))  # noqa: PTH111 - not necessarily a path
        if not _PLAIN_RE.fullmatch(program) or program in _SHELL_BUILTINS or shutil.which(program):
            return
        message = f"command {quote(program)} not found"
        self.report.problems.append(self._cluster.entries["ssh_proxy_command"].problem(message))

    def _resolve_counts(self, setup: Section | None) -> Counts:
        """Parse the node counts and check that every kind has groups."""
        groups = self._groups
        counts = Counts(self._cluster, groups)
        self.report.problems += counts.problems
        self.report.warnings += counts.warnings
        if not counts.kinds:
            problem = self._cluster.problem("no nodes defined: set KIND_nodes, for example compute_nodes=2")
            self.report.problems.append(problem)
        for kind, count in counts.kinds.items():
            if setup and f"{kind}_groups" not in setup.entries:
                if key := _suggest_bound(kind, counts.kinds):
                    problems = [problem for problem in self.report.problems if problem.at != count.entry.at]
                    self.report.problems[:] = [
                        *problems,
                        count.entry.problem(f"unknown key; did you mean {key}?"),
                    ]
                    continue
                defined = f"groups for {', '.join(groups)}" if groups else "no groups"
                message = f"[{setup.name}] ({setup.at}) is missing {kind}_groups; it defines {defined}"
                self.report.problems.append(count.entry.problem(message + did_you_mean(kind, groups)))
        return counts

    def _resolve_open_ports(
        self, counts: Counts, kinds: Mapping[str, KindTemplate], cloud: ComponentRef
    ) -> OpenPorts | None:
        settings = []
        for kind, count in counts.kinds.items():
            entries = {**self._cluster.entries, **self._kind_sections.get(kind, self._cluster).entries}
            ports, sources = entries.get(OPEN_PORTS.name), entries.get(OPEN_PORTS_FROM.name)
            groups = split_list(self._groups[kind].text) if kind in self._groups else []
            settings.append(
                KindPorts(kinds[kind].spec, count.maximum or count.number, groups, ports, sources)
            )
        return resolve_open_ports(settings, cloud, self.report)

    def _resolve_ssh_to(self, kinds: Mapping[str, KindCount]) -> str:
        entry = self._cluster.entries.get("ssh_to")
        if not entry or not entry.text:
            return ""
        if entry.text not in kinds and not _is_node(entry.text, kinds):
            message = f"node or node kind {quote(entry.text)} not found in this template"
            self.report.problems.append(entry.problem(message + did_you_mean(entry.text, kinds)))
        return entry.text

    def _resolve_kinds(self, counts: Counts, cloud: ComponentRef, login: Values) -> dict[str, KindTemplate]:
        """Build each node kind; ``[cluster/NAME/KIND]`` overrides ``[cluster/NAME]``."""
        table = self._collect_node_keys(counts, cloud)
        self._check_kind_sections(counts.kinds, table)
        shared = {name: entry for name, entry in node_entries(self._cluster).items() if name in table}
        cloud_section = self._find_referenced("cloud")
        spot = InheritedSpot(table.values(), cloud_section.entries if cloud_section else {}, shared)
        on_demand = self._find_on_demand_kinds(counts, spot)
        needed_by: dict[str, list[str]] = {}
        kinds = {}
        for kind, count in counts.kinds.items():
            overrides = self._kind_sections.get(kind)
            entries = {**shared, **(overrides.entries if overrides else {})}
            if kind in on_demand:
                entries = spot.remove(entries)
            values, missing = parse_entries(table.values(), entries, self.report.problems)
            section = replace(self._cluster, entries=entries)
            check_values(table.values(), section, values, self.report.problems, cloud.args)
            for key in missing:
                needed_by.setdefault(key.name, []).append(kind)
            if "image_userdata" not in entries:
                values["image_userdata"] = login.get("image_userdata", "")
            spec = _build_spec(kind, {"image_user": login.get("image_user", ""), **values})
            kinds[kind] = KindTemplate(count=count.number, min_count=count.minimum, spec=spec)
        for name, affected in needed_by.items():
            message = f"missing required key (node kinds: {', '.join(affected)})"
            self.report.problems.append(self._cluster.problem(message, name))
        return kinds

    def _find_referenced(self, kind: str) -> Section | None:
        return self._sections.select_by_prefix(kind).get(self._cluster.text(kind))

    def _find_on_demand_kinds(self, counts: Counts, spot: InheritedSpot) -> list[str]:
        """Return the kinds that do not inherit Spot, and warn if that leaves none that does."""
        setup = self._find_referenced("setup")
        if not (spot.entries and setup):
            return []
        own = {kind: section.entries for kind, section in self._kind_sections.items()}
        heirs = [kind for kind in counts.kinds if spot.reaches(own.get(kind, {}))]
        roles = SetupSection(setup, self._cluster, [*counts.kinds], Report()).resolve(Login())
        stateful = find_stateful_kinds(counts.kinds, roles, self._cluster.text("ssh_to"))
        exempt = [kind for kind in heirs if kind in stateful]
        if exempt == [*counts.kinds]:
            self.report.warnings += spot.report_unused(exempt)
        return exempt

    def _resolve_limits(
        self, counts: Counts, kinds: Mapping[str, KindTemplate], taken: Collection[str]
    ) -> tuple[Limits, dict[str, ElasticKind]]:
        """Parse and return ``(spending limits, scaling settings by node kind)``.

        The keys in `taken` are skipped: they are already used for a provider setting or a node count.
        """

        def parse(keys: Collection[Key], section: Section | None) -> Values:
            free = [key for key in keys if key.name not in taken and key not in (OPEN_PORTS, OPEN_PORTS_FROM)]
            return parse_section(free, section, self.report.problems) if section else {}

        shared, costs, elastic = parse(KIND_KEYS, self._cluster), {}, {}
        for kind, count in counts.kinds.items():
            values = shared | parse(KIND_KEYS, self._kind_sections.get(kind))
            if "hourly_cost" in values:
                costs[kind] = values.pop("hourly_cost")
            if count.maximum:
                elastic[kind] = ElasticKind(
                    spec=kinds[kind].spec, floor=count.number, maximum=count.maximum, **values
                )
        fixed = {kind: section for kind, section in self._kind_sections.items() if kind not in elastic}
        for kind, section in (fixed if elastic else {**fixed, "KIND": self._cluster}).items():
            if section.text("scale_down_after"):
                message = f"scaling requires {kind}_nodes_max"
                self.report.warnings.append(section.entries["scale_down_after"].ignored(message))
        return build_limits(parse(LIMIT_KEYS, self._cluster), costs), elastic

    def _resolve_bake_workers(self, taken: Collection[str], *, is_elastic: bool) -> bool:
        keys = [] if BAKE_WORKERS.name in taken else [BAKE_WORKERS]
        wanted = bool(parse_section(keys, self._cluster, self.report.problems).get(BAKE_WORKERS.name))
        if wanted and not is_elastic:
            entry = self._cluster.entries[BAKE_WORKERS.name]
            self.report.warnings.append(entry.ignored("no node kind is elastic; set KIND_nodes_max"))
        return wanted and is_elastic

    def _resolve_autoscaler(self, taken: Collection[str]) -> ManagedAutoscaler | None:
        entries, problems = self._cluster.entries, self.report.problems
        keys = [key for key in AUTOSCALER_KEYS if key.name not in taken and key is not BAKE_WORKERS]
        values = parse_section(keys, self._cluster, problems)
        if values.pop("autoscaler", "") != "managed":
            self.report.warnings += [entries[name].ignored("requires autoscaler=managed") for name in values]
            return None
        if not any(name.endswith("_nodes_max") and self._cluster.text(name) for name in taken):
            message = "no node kind is elastic; set KIND_nodes_max, for example compute_nodes_max=4"
            problems.append(entries["autoscaler"].problem(message))
        identity = values.get("autoscaler_identity", "")
        if not identity.isprintable():
            problems.append(entries["autoscaler_identity"].problem("expected a single line of text"))
        return ManagedAutoscaler(given_identity=identity, consent=values.get("autoscaler_consent", False))

    def _collect_node_keys(self, counts: Counts, cloud: ComponentRef) -> dict[str, Key]:
        """Return the node key definitions by name, and report unknown keys.

        If the provider declares no node keys, all unrecognized keys are passed through to it.
        """
        declared = load_cloud_keys(cloud.type) if cloud.type else None
        table = {key.name: key for key in (*NODE_KEYS, *(declared[1] if declared else ()))}
        recognized = {*counts.used, *(variable.key for variable in variables(self._cluster))}
        known = {*_CLUSTER_NAMES, *_KIND_NAMES, *table}
        unknown = unknown_entries(self._cluster, {*known, *recognized})
        count_keys = (f"{kind}_nodes{suffix}" for kind in self._groups for suffix in ("", "_min", "_max"))
        guesses = {*known, *count_keys}
        for entry in unknown:
            if not warn_if_obsolete(entry, self.report):
                self._report_unknown(entry, guesses, strict=declared is not None)
        if declared is None:
            override_keys = {name for section in self._kind_sections.values() for name in section.entries}
            rest = {*(entry.key for entry in unknown), *override_keys} - known
            rest |= {"description"} & {*self._cluster.entries, *override_keys}  # the provider may use it too
            table |= {name: Key(name, "str") for name in sorted(rest)}
        return table

    def _report_unknown(self, entry: Entry, guesses: Collection[str], *, strict: bool) -> None:
        """Report an unknown key. Unless `strict` is set, only misspelled node counts are reported."""
        if match := _COUNT_TYPO_RE.fullmatch(entry.key):
            kind = match[1] or match[2]
            kind = kind if kind in self._groups else closest_match(entry.key, self._groups) or kind
            message = f"unknown key; use '{kind}_nodes' to set the number of '{kind}' nodes"
            self.report.problems.append(entry.problem(message))
        elif not self._cluster.text("cloud") and is_typo(entry.key, "cloud"):  # which is why it is not strict
            report_unknown(entry, ["cloud"], self.report)
        elif strict and (self._groups or not entry.text.isdecimal()):  # without groups, it may be KIND=N
            report_unknown(entry, guesses, self.report, self._groups)

    def _check_kind_sections(self, kinds: Mapping[str, KindCount], table: Mapping[str, Key]) -> None:
        for kind, section in self._kind_sections.items():
            self.report.problems += section.problems
            self.report.warnings += section.warnings
            if kind not in kinds:
                guess = did_you_mean(kind, kinds)
                message = f"node kind '{kind}' is not defined in [{self._cluster.name}]{guess}"
                issues = self.report.problems if guess else self.report.warnings
                issues.append(section.problem(message))
            per_kind, cluster_wide = {*table, *_KIND_NAMES}, _CLUSTER_NAMES - table.keys()
            for entry in unknown_entries(section, per_kind | cluster_wide):
                if not warn_if_obsolete(entry, self.report):
                    report_unknown(entry, sorted(per_kind), self.report, self._groups)
            for name in cluster_wide & section.entries.keys():
                message = f"this key applies to all node kinds and belongs in [{self._cluster.name}]"
                self.report.warnings.append(section.entries[name].unread(message))


def _build_spec(kind: str, values: Values) -> NodeSpec:
    fields = {name: values[name] for name in _NODE_NAMES if name in values}
    extra = {name: value for name, value in values.items() if name not in fields}
    return NodeSpec(**{"image_id": "", "flavor": "", **fields}, kind=kind, extra=extra)


def _suggest_bound(kind: str, kinds: Collection[str]) -> str:
    """Return the quoted key that was meant if `kind` comes from one such as ``compute_max_nodes``."""
    match = _BOUND_RE.search(kind)
    if not match:
        return ""
    name = _BOUND_RE.sub("", kind)
    return quote(f"{name if name in kinds else 'KIND'}_nodes_{match[1]}")


def _is_node(name: str, kinds: Mapping[str, KindCount]) -> bool:
    policy = NodeNamingPolicy()
    try:
        index = policy.parse(name)["index"]
    except ValueError:
        return False
    return any(
        1 <= index <= count.number and name == policy.format(policy.pattern, kind=kind.lower(), index=index)
        for kind, count in kinds.items()
    )
