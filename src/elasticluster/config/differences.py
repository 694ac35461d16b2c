"""Compare a stored cluster with its template, and merge the two."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from enum import StrEnum
from pathlib import Path

from elasticluster._keys.masking import (
    MASK,
    collect_secrets,
    format_config_value,
    is_secret,
    redact_value,
)
from elasticluster._util.hostlist import parse_hosts
from elasticluster._util.parsing import format_duration, truncate
from elasticluster.config.backup import merge_backup, pair_backup
from elasticluster.config.clouds import strip_cloud_secrets
from elasticluster.config.former_users import find_former_users
from elasticluster.config.guests import keep_guests
from elasticluster.config.node_storage import merge_node_storage, pair_node_storage
from elasticluster.config.open_ports import describe_open_ports, merge_open_ports
from elasticluster.config.template import Template
from elasticluster.engine.hosts.claims import HOSTS
from elasticluster.engine.removal.losses import find_former_groups
from elasticluster.model import ClusterRecord, Json, NodeRecord, NodeSpec
from elasticluster.naming import format_names
from elasticluster.setup.guests import GUESTS, describe_guests

VOLUMES = "volumes"

_NOTHING = "nothing"
_WORD_RE = re.compile(r"[, ]*[^, ]+|[, ]+")  # with the separator that precedes it
_CONTEXT_WORDS = 2


class Disposition(StrEnum):
    """Whether and when a template change is applied to an existing cluster."""

    APPLIED = "applied by `start`"
    SET_UP = "applied during setup"
    KEPT = "not applied"


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """One difference between a stored cluster and its template.

    Attributes:
        subject: the configuration key or the nodes that differ.
        stored: the cluster's value, with secrets masked.
        wanted: the template's value, with secrets masked.
        fate: whether and when the template's value is applied.
        remedy: the subcommand and options that would apply the change, if any; excludes the cluster name.
        made_of: the node kind, if the difference is in a node spec; otherwise empty.
        unlisted: the nodes whose existing host the template no longer lists.
    """

    subject: str
    stored: str
    wanted: str
    fate: Disposition
    remedy: tuple[str, ...] = ()
    made_of: str = ""
    unlisted: tuple[str, ...] = ()

    @property
    def opens_ports(self) -> bool:
        return self.subject.startswith("open_ports of ") and not self.made_of


def differences(
    record: ClusterRecord, template: Template, secrets: Collection[str] = ()
) -> tuple[Difference, ...]:
    """Compare a cluster with its template. `secrets` lists additional keys to mask."""
    target = replace(template.to_record(), min_nodes=cap_min_nodes(record, template))
    target = replace(target, elastic=template.merge_elastic(record), limits=template.merge_limits(record))
    target = replace(target, setup=keep_guests(record.setup, target.setup))
    secret_values = collect_secrets(*_collect_settings(record), *_collect_settings(target), names=secrets)
    secret_values |= collect_secrets(*(kind.spec.extra for kind in template.kinds.values()), names=secrets)

    def format_value(name: str, value: Json) -> str:
        if value in _EMPTY:
            return _NOTHING
        if name in secrets or is_secret(name):
            return MASK
        return redact_value(name, format_config_value(value), secret_values)

    def format_side(name: str, value: Json, other: Json) -> str:
        is_roster = name.endswith(GUESTS) and isinstance(value, list) and isinstance(other, list)
        return _describe_roster(value, other) if is_roster else format_value(name, value)

    values = (
        Difference(
            subject=name,
            stored=format_side(name, stored, wanted),
            wanted=format_side(name, wanted, stored),
            fate=fate,
        )
        for name, stored, wanted, fate in _pair_values(record, target)
        if _differ(stored, wanted)
    )
    compare_nodes = _compare_hosts if record.uses_existing_hosts else _compare_specs
    found = (
        *_merge_global_variables([*values], target.kinds),
        *_compare_counts(record, target),
        *compare_nodes(record, template, format_value),
    )
    return tuple(map(_abbreviate, found))


def _describe_roster(people: Sequence[str], others: Iterable[str]) -> str:
    """Count the people, and name those whose rows the other roster lacks."""
    shared = {*others}
    names = format_names([person for person in people if person not in shared])
    return f"{len(people)} guest{'s' * (len(people) != 1)}{f', including {names}' if names else ''}"


def describe_edited_files(
    record: ClusterRecord, template: Template, paths: Collection[Path]
) -> list[Difference]:
    """Return a difference for each key that still names an edited file, or else for the file itself."""
    if not paths:
        return []
    from elasticluster.config.inputs import find_inputs

    inputs = find_inputs(template.setup)
    stored, wanted = _flatten_setup(record.setup.args), _flatten_setup(template.setup.args)
    subjects = []
    for path in filter(inputs.files.__contains__, paths):
        texts = [text for text, named in inputs.named.items() if named == path]
        keys = [key for key, value in wanted.items() if any(text in str(value) for text in texts)]
        subjects += [key for key in keys if stored.get(key) == wanted[key]] if keys else [str(path)]
    changes = [Difference(subject=name, stored="", wanted="", fate=Disposition.SET_UP) for name in subjects]
    return _merge_global_variables(changes, [*template.kinds])


def list_edited_keys(record: ClusterRecord, edited: ClusterRecord, *, by_kind: bool = False) -> list[str]:
    """Name the settings in which two records of a cluster differ.

    Args:
        by_kind: name a variable for each node kind, even if it differs for all of them.
    """
    changes = [
        Difference(subject=name, stored="", wanted="", fate=fate)
        for name, stored, wanted, fate in _pair_values(record, edited)
        if _differ(stored, wanted)
    ]
    return [item.subject for item in (changes if by_kind else _merge_global_variables(changes, edited.kinds))]


def _merge_global_variables(changes: Sequence[Difference], kinds: Sequence[str]) -> list[Difference]:
    """Replace each change that is the same for all node kinds with one ``global_var_`` change."""
    merged = []
    for change in changes:
        name = change.subject.partition("_var_")[2]
        is_global = len(kinds) > 1 and all(
            replace(change, subject=f"{kind}_var_{name}") in changes for kind in kinds
        )
        merged.append(replace(change, subject=f"global_var_{name}") if is_global else change)
    return [*dict.fromkeys(merged)]


def _abbreviate(change: Difference) -> Difference:
    """Shorten long values by omitting the words that they share, so that the change remains visible."""
    stored, wanted = (" ".join(text.split()) for text in (change.stored, change.wanted))
    if change.subject.endswith(GUESTS) and ", including " in stored + wanted:
        return change
    fits = (truncate(stored), truncate(wanted)) == (stored, wanted)
    if fits or stored == wanted or _NOTHING in (stored, wanted):
        return replace(change, stored=truncate(stored), wanted=truncate(wanted))
    old, new = _WORD_RE.findall(stored), _WORD_RE.findall(wanted)
    stored = wanted = ""
    for tag, old_start, old_end, new_start, new_end in SequenceMatcher(None, old, new).get_opcodes():
        before, after = old[old_start:old_end], new[new_start:new_end]
        if tag == "equal" and len(before) > 2 * _CONTEXT_WORDS + 1:
            head = before[:_CONTEXT_WORDS] if old_start or new_start else []
            tail = before[-_CONTEXT_WORDS:] if (old_end, new_end) != (len(old), len(new)) else []
            before = after = [*head, "…", *tail]
        stored, wanted = stored + "".join(before), wanted + "".join(after)
    return replace(change, stored=stored, wanted=wanted)


def merge_template(record: ClusterRecord, template: Template) -> ClusterRecord:
    """Return a record with its template's providers, and the settings that can change while it runs."""
    login = template.login
    return replace(
        record,
        cloud=strip_cloud_secrets(template.cloud),
        setup=keep_guests(record.setup, template.setup),
        login=replace(record.login, proxy_command=login.proxy_command, probe_timeout=login.probe_timeout),
        nodes=tuple(_with_host_list(node, template) for node in record.nodes),
        min_nodes=cap_min_nodes(record, template),
        ssh_to=template.ssh_to,
        start_timeout=template.start_timeout,
        start_failure=template.start_failure,
        open_ports=merge_open_ports(record.open_ports, template.open_ports),
        elastic=template.merge_elastic(record),
        limits=template.merge_limits(record),
        node_storage=merge_node_storage(record, template.node_storage),
        autoscaler=template.merge_autoscaler(record),
        backup=merge_backup(record.backup, template.backup),
        bake_workers=template.bake_workers,
        notify_url=template.notify_url or (None if record.notify_url is None else ""),
        former_users=find_former_users(record, template.setup),
        former_groups=find_former_groups(record, template.setup.args.get("groups", {})),
    )


def _with_host_list(node: NodeRecord, template: Template) -> NodeRecord:
    """Copy the template's host list into a node's spec, which new nodes inherit."""
    spec, wanted = node.spec, template.kinds.get(node.kind)
    if not (spec.host and wanted and HOSTS in wanted.spec.extra):
        return node
    return replace(node, spec=replace(spec, extra={**spec.extra, HOSTS: wanted.spec.extra[HOSTS]}))


def refine_differences(
    changes: Iterable[Difference], existing_kinds: Collection[str]
) -> tuple[Difference, ...]:
    """Mark each node spec change as applied, unless its node kind is in `existing_kinds`.

    Changes to those kinds are marked as not applied.
    """
    return tuple(
        replace(change, fate=Disposition.KEPT if change.made_of in existing_kinds else Disposition.APPLIED)
        if change.made_of
        else change
        for change in changes
    )


def _collect_settings(record: ClusterRecord) -> list[Mapping[str, Json]]:
    return [record.cloud.args, record.setup.args, record.extra, *(spec.extra for spec in record.specs)]


def cap_min_nodes(record: ClusterRecord, template: Template) -> dict[str, int]:
    """Return the template's minimum node counts, capped at the cluster's actual counts."""
    minimums = {kind: count for kind, count in template.to_record().min_nodes.items() if kind in record.kinds}
    return dict(replace(record, min_nodes=minimums).without(()).min_nodes)


def _extract_live_settings(record: ClusterRecord) -> dict[str, Json]:
    """Return the settings that can be changed on a running cluster, by configuration key."""
    return {
        "ssh_to": record.ssh_to,
        "ssh_proxy_command": record.login.proxy_command,
        "ssh_probe_timeout": record.login.probe_timeout,
        "start_timeout": record.start_timeout,
        "start_failure": record.start_failure,
    }


def _pair_values(
    record: ClusterRecord, target: ClusterRecord
) -> Iterator[tuple[str, Json, Json, Disposition]]:
    """Yield ``(key, stored value, template value, disposition)`` for each cluster-wide setting."""
    yield "cloud", record.cloud.section, target.cloud.section, Disposition.APPLIED
    yield "provider", record.cloud.type, target.cloud.type, Disposition.APPLIED
    for name, value in _extract_live_settings(record).items():
        yield name, value, _extract_live_settings(target)[name], Disposition.APPLIED
    yield (
        VOLUMES,
        [*map(str, record.volumes)] or None,
        [*map(str, target.volumes)] or None,
        Disposition.KEPT,
    )
    for kind in target.kinds:
        yield f"{kind}_nodes_min", record.min_nodes.get(kind), target.min_nodes.get(kind), Disposition.APPLIED
    yield from _pair_limits(record, target)
    yield from ((*values, Disposition.SET_UP) for values in pair_node_storage(record, target))
    for name, value in _flatten_autoscaler(record).items():
        yield name, value, _flatten_autoscaler(target)[name], Disposition.SET_UP
    stored, wanted = record.cloud.args, target.cloud.args
    for name in _unique_names(stored, wanted):
        if stored.get(name, "") is not None:  # None marks a secret that is not stored
            yield name, stored.get(name), wanted.get(name), Disposition.APPLIED
    yield from _pair_open_ports(record, target)
    yield from ((*values, Disposition.SET_UP) for values in pair_backup(record.backup, target.backup))
    yield "notify_url", record.notify_url, target.notify_url, Disposition.SET_UP
    yield "setup provider", record.setup.type, target.setup.type, Disposition.SET_UP
    stored, wanted = _flatten_setup(record.setup.args), _flatten_setup(target.setup.args)
    for name in _unique_names(stored, wanted):
        yield name, stored.get(name), wanted.get(name), Disposition.SET_UP
    for name in ("user_key_name", "user_key_public", "user_key_private"):
        yield name, getattr(record.login, name), getattr(target.login, name), Disposition.KEPT


def _pair_open_ports(
    record: ClusterRecord, target: ClusterRecord
) -> Iterator[tuple[str, Json, Json, Disposition]]:
    old, new = (
        {spec.kind: [*spec.extra["open_ports"]] for spec in cluster.specs if spec.extra.get("open_ports")}
        for cluster in (record, target)
    )
    if old == new:  # otherwise, the published ports are reported with the other launch settings
        stored, wanted = describe_open_ports(record.open_ports), describe_open_ports(target.open_ports)
        for name in _unique_names(stored, wanted):
            yield name, stored.get(name), wanted.get(name), Disposition.SET_UP


def _pair_limits(
    record: ClusterRecord, target: ClusterRecord
) -> Iterator[tuple[str, Json, Json, Disposition]]:
    stored, wanted = _flatten_limits(record), _flatten_limits(target)
    for name in _unique_names(stored, wanted):
        # Schedulers use the maximum to decide which jobs to accept.
        fate = Disposition.SET_UP if name.endswith("_nodes_max") else Disposition.APPLIED
        yield name, stored.get(name), wanted.get(name), fate
    for kind in filter(record.elastic.__contains__, target.elastic):
        stored, wanted = _flatten_spec(record.elastic[kind].spec), _flatten_spec(target.elastic[kind].spec)
        if changed := [
            name for name in _unique_names(stored, wanted) if _differ(stored.get(name), wanted.get(name))
        ]:
            yield f"settings of new {kind} nodes", "previous", f"new {', '.join(changed)}", Disposition.SET_UP


def _flatten_limits(record: ClusterRecord) -> dict[str, Json]:
    limits = record.limits
    idle = limits.pause_when_idle and format_duration(limits.pause_when_idle)
    values: dict[str, Json] = {
        "lifetime": limits.lifetime and format_duration(limits.lifetime),
        "pause_when_idle": "auto" if limits.default_idle else idle or limits.idle_mode or None,
        "budget": limits.budget,
        **{f"hourly_cost of {kind} nodes": cost for kind, cost in limits.hourly_costs.items()},
    }
    for kind, scaling in record.elastic.items():
        values[f"floor of {kind} nodes"] = scaling.floor
        values[f"{kind}_nodes_max"] = scaling.maximum
        values[f"scale_down_after of {kind} nodes"] = format_duration(scaling.scale_down_after)
    return values


def _flatten_autoscaler(record: ClusterRecord) -> dict[str, Json]:
    managed = record.autoscaler if record.autoscaler and record.autoscaler.enabled else None
    return {
        "autoscaler": "managed" if managed else "manual",
        "autoscaler_identity": managed.given_identity if managed else "",
        "autoscaler_consent": "yes" if managed and managed.consent else "no",
        "bake_workers": "yes" if record.bake_workers else "no",
    }


def _flatten_setup(args: Mapping[str, Json]) -> dict[str, Json]:
    """Convert setup provider arguments back to configuration keys."""
    values: dict[str, Json] = {}
    for kind, groups in args.get("groups", {}).items():
        values[f"{kind}_groups"] = [*groups]
    for kind, variables in args.get("environment_vars", {}).items():
        for name, value in variables.items():
            values[f"{kind}_var_{name}"] = describe_guests(value) if name == GUESTS else value
    renamed = {"sudo": "image_sudo", "sudo_user": "image_user_sudo"}
    others = {name: value for name, value in args.items() if name not in {"groups", "environment_vars"}}
    return values | {renamed.get(name, name): value for name, value in others.items()}


def _compare_counts(record: ClusterRecord, target: ClusterRecord) -> Iterator[Difference]:
    for kind in _unique_names(record.kinds, target.kinds):
        current, wanted = len(_remaining_nodes(record, kind)), len(target.of_kind(kind))
        if current != wanted and kind not in target.elastic:
            action = "--add" if current < wanted else "--remove"
            yield Difference(
                subject=f"{kind} nodes",
                stored=str(current),
                wanted=str(wanted),
                fate=Disposition.KEPT,
                remedy=("resize", action, f"{abs(wanted - current)}:{kind}"),
            )


def _compare_specs(
    record: ClusterRecord, template: Template, format_value: Callable[[str, Json], str]
) -> Iterator[Difference]:
    """Compare each node's spec with the template.

    Nodes are compared individually, because nodes of the same kind may have different specs.
    """
    for kind, wanted in template.kinds.items():
        nodes = _remaining_nodes(record, kind)
        has_instances = any(node.instance_id for node in nodes)
        new = _flatten_spec(wanted.spec)
        for name in _unique_names(new, *(_flatten_spec(node.spec) for node in nodes)):
            stored = {node.name: _flatten_spec(node.spec).get(name) for node in nodes}
            mismatched = {node: value for node, value in stored.items() if _differ(value, new.get(name))}
            unknown = name in {"image_id", "flavor"} and not any(mismatched.values())  # adopted cluster
            # Earlier releases stored a default for this key, so its absence is not an edit.
            former_default = name == "allow_project_ssh_keys" and new.get(name) is None
            if mismatched and not unknown and not former_default:
                affected = f"{kind} nodes" if len(mismatched) == len(nodes) else ", ".join(mismatched)
                yield Difference(
                    subject=f"{name} of {affected}",
                    stored=" or ".join(
                        dict.fromkeys(format_value(name, value) for value in mismatched.values())
                    ),
                    wanted=format_value(name, new.get(name)),
                    fate=Disposition.KEPT if has_instances else Disposition.APPLIED,
                    made_of=kind,
                )


def _compare_hosts(
    record: ClusterRecord, template: Template, format_value: Callable[[str, Json], str]
) -> Iterator[Difference]:
    """Compare specs, but report an edited host list only if it omits a host that is in use."""
    edits = _compare_specs(record, template, format_value)
    yield from (edit for edit in edits if edit.subject.split()[0] not in (HOSTS, "image_id", "flavor"))
    for kind, wanted in template.kinds.items():
        hosts = wanted.spec.extra.get(HOSTS, "")
        listed = {*map(str, parse_hosts(hosts))} if hosts else set()
        nodes = [
            node
            for node in _remaining_nodes(record, kind)
            if node.instance_id and node.spec.host not in listed
        ]
        if nodes:
            yield Difference(
                subject=f"host of {', '.join(node.name for node in nodes)}",
                stored=", ".join(node.spec.host for node in nodes),
                wanted="no longer listed",
                fate=Disposition.KEPT,
                unlisted=tuple(node.name for node in nodes),
            )


def _flatten_spec(spec: NodeSpec) -> dict[str, Json]:
    """Convert a node spec back to configuration keys, omitting the internal ones."""
    names = ("image_id", "flavor", "security_group", "image_user", "image_userdata")
    return {**{name: getattr(spec, name) for name in names}, **spec.extra}


def _remaining_nodes(record: ClusterRecord, kind: str) -> Sequence[NodeRecord]:
    return [node for node in record.of_kind(kind) if node.staying]


def _unique_names(*iterables: Iterable[str]) -> list[str]:
    return list(dict.fromkeys(name for names in iterables for name in names))


_EMPTY: tuple[Json, ...] = (None, "", (), [], {})


def _differ(first: Json, second: Json) -> bool:
    """Return whether two values differ as JSON, treating all empty values as equal."""
    both_empty = first in _EMPTY and second in _EMPTY
    return first != second and not both_empty and json.dumps(first) != json.dumps(second)
