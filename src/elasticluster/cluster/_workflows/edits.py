"""Work out which template edits apply to an existing cluster."""

from __future__ import annotations

import logging
import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from pathlib import Path

from elasticluster._util.hints import CommandLine, format_start
from elasticluster.cluster._core.draft import Draft
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._edits.installed import keep_installed
from elasticluster.cluster._edits.revert import is_same, set_aside
from elasticluster.cluster._edits.waiting import get_overrides, list_failed_overrides, repeats_waiting_edit
from elasticluster.cluster._steps.working_files import WorkingFiles
from elasticluster.config import clouds
from elasticluster.config.differences import (
    VOLUMES,
    Difference,
    Disposition,
    describe_edited_files,
    differences,
    merge_template,
    refine_differences,
)
from elasticluster.config.guests import find_missing_rosters
from elasticluster.config.source import TemplateSource
from elasticluster.config.template import Template
from elasticluster.engine.flavors import find_changes, with_flavors
from elasticluster.engine.inspection.summary import was_set_up
from elasticluster.engine.plan import FlavorChange
from elasticluster.engine.start import read_start_plan
from elasticluster.engine.volumes.attach import merge_volumes
from elasticluster.exceptions import ConfigurationError
from elasticluster.model import ClusterRecord, Login, NodeSpec, VolumeSpec

log = logging.getLogger("elasticluster")


class Scope(Enum):
    """The part of a cluster that a workflow affects, which determines the edits it can apply."""

    CLUSTER = auto()  # start, resume
    SETUP = auto()  # setup: neither instances nor the firewall
    NEW_NODES = auto()  # adding nodes
    NOTHING = auto()  # removing nodes

    @property
    def resizes(self) -> bool:
        return self in (Scope.NEW_NODES, Scope.NOTHING)


@dataclass(frozen=True, slots=True, kw_only=True)
class Edits:
    """A cluster's differences from its template.

    Attributes:
        draft: the cluster with the edits that are safe to store.
        template: None if the cluster has no template, and so no differences.
        volume_change: the stored volumes and those that a setup would mount, if they differ.
        rejected_volumes: a message for each volume edit that cannot be applied.
        flavors: the flavor changes that need only a confirmation, by node name. `differences` omits them.
        dropped: the values of a failed ``--set`` that are not given again.
    """

    draft: Draft
    template: Template | None = None
    differences: tuple[Difference, ...] = ()
    volume_change: tuple[tuple[VolumeSpec, ...], tuple[VolumeSpec, ...]] | None = None
    rejected_volumes: tuple[str, ...] = ()
    flavors: Mapping[str, FlavorChange] = field(default_factory=dict)
    dropped: Mapping[str, str] = field(default_factory=dict)
    specs: Mapping[str, NodeSpec] = field(default_factory=dict)
    """The template's node specs, which kinds without instances use instead of their stored ones."""


def plan_edits(
    handle: Handle,
    creator: TemplateSource | None,
    scope: Scope,
    *,
    full_setup: bool = True,
    overrides: Mapping[str, str] | None = None,
) -> Edits:
    """Compare a cluster with its template, without changing either.

    Args:
        full_setup: whether the workflow runs every setup task. A resize never does on all nodes.
        overrides: replaces the cluster's overrides.

    Raises:
        ConfigurationError: the template is invalid, or names a new roster that does not exist.
        ClusterConflict: the template now uses a different cloud, but the cluster still has instances.
    """
    record = handle.record
    if creator is None or not _has_template(record, creator, warn=not scope.resizes):
        return Edits(draft=Draft(handle))
    overrides = get_overrides(record) if overrides is None else overrides
    creator = creator.with_overrides(record.template, overrides)
    template = creator.load_template(record.template)
    clouds.reject_cloud_change(record, template.cloud)
    merged = replace(merge_template(record, template), overrides=overrides)
    if not scope.resizes:
        merged = _remember_origin(merged, template, creator.config_files)
    _check_rosters(merged, template)
    kept = merged if full_setup and not scope.resizes else _defer_edits(merged, record, scope)
    kept = _update_waiting_edit(kept, record, scope)
    if kept.setup == template.setup:
        kept = replace(kept, rosters=template.list_rosters())
    draft = Draft(handle, kept, template.cloud)
    secrets = {*clouds.secret_names(template.cloud), *creator.configuration.secret_names(template.name)}
    found = differences(replace(record, login=_with_keys(record.login, merged.login)), template, secrets)
    found += (*describe_edited_files(record, template, WorkingFiles(handle).list_edited()),)
    found += (*_find_autoscaler_edit(found, record, template),)
    if kept.node_settings != merged.node_settings or kept.autoscaler != merged.autoscaler:
        deferred = {edit.subject for edit in differences(kept, template) if edit.fate is Disposition.APPLIED}
        found = tuple(replace(d, fate=Disposition.SET_UP) if d.subject in deferred else d for d in found)
    old = {kind: item.spec for kind, item in kept.elastic.items() if item != merged.elastic.get(kind)}
    specs = {kind: nodes.spec for kind, nodes in template.kinds.items()} | old
    flavors: Mapping[str, FlavorChange] = {}
    if scope is not Scope.CLUSTER:
        found = refine_differences(found, specs)
    elif any(edit.made_of for edit in found) and any(node.requested for node in record.nodes):
        plan = read_start_plan(kept, draft.context(), specs)
        if full_setup and (flavors := find_changes(kept, draft.cloud_provider, plan, specs)):
            remaining = filter(is_flavor_edit, differences(with_flavors(record, flavors), template, secrets))
            found = (*(edit for edit in found if not is_flavor_edit(edit)), *remaining)
        found = refine_differences(found, {*plan.kinds_there, *old})
    failed = list_failed_overrides(record)
    dropped = {key: value for key, value in failed.items() if overrides.get(key) == record.overrides.get(key)}
    edits = Edits(
        draft=draft, template=template, differences=found, specs=specs, flavors=flavors, dropped=dropped
    )
    if any(edit.subject == VOLUMES for edit in found):
        edits = _merge_volumes(edits, template, scope)
    if scope is not Scope.CLUSTER:
        edits = _keep_open_ports(edits, record)
    return _track_pending(edits)


def _check_rosters(merged: ClusterRecord, template: Template) -> None:
    """Let the stored guests stand in for a missing roster, but only if they came from that path."""
    missing, unreplaced = find_missing_rosters(template.setup), find_missing_rosters(merged.setup)
    paths = {path: template.rosters.get(kind) for kind, path in missing.items() if kind not in unreplaced}
    for path, written in paths.items():
        if merged.rosters is not None and written not in merged.rosters:
            raise ConfigurationError(
                f"The roster '{path}' was not found, and the guests of cluster '{merged.name}' "
                "did not come from it.",
                hint="Correct the path in `common_guests`, or put the roster there.",
            )
        log.warning("The roster '%s' was not found, so the cluster keeps its guests.", path)


def describe_missing_template(record: ClusterRecord, creator: TemplateSource) -> str:
    """Return a warning if a cluster's template is not in its configuration, or else an empty string."""
    if not record.template or record.template in creator.configuration.template_names():
        return ""
    switch = CommandLine("-c", "FILE", *format_start(record.template, record.name), "--switch-config")
    return (
        f"Template '{record.template}' was not found in {', '.join(creator.configuration.paths)}, "
        f"so cluster '{record.name}' keeps its stored settings.\n"
        f"If the template is in another file: {switch}"
    )


def _has_template(record: ClusterRecord, creator: TemplateSource, *, warn: bool) -> bool:
    if warn and (missing := describe_missing_template(record, creator)):
        log.warning("%s", missing)
    return record.template in creator.configuration.template_names()


def _remember_origin(record: ClusterRecord, template: Template, files: tuple[str, ...]) -> ClusterRecord:
    """Store the template's files. If they have moved, so may have the key files next to them."""
    record = replace(record, template_counts={**template.counts, **record.template_counts})
    if not files or files == record.config_files:
        return record
    old, new = (
        Path(login.user_key_private or login.user_key_public) for login in (record.login, template.login)
    )
    has_moved = old.name == new.name and not os.path.exists(old)  # noqa: PTH110 - pathlib may raise
    login = _with_keys(record.login, template.login) if has_moved else record.login
    return replace(record, config_files=files, login=login)


def _with_keys(login: Login, source: Login) -> Login:
    return replace(login, user_key_private=source.user_key_private, user_key_public=source.user_key_public)


def is_flavor_edit(edit: Difference) -> bool:
    return bool(edit.made_of) and edit.subject.startswith("flavor of ")


def draft_from_template(handle: Handle, template: Template) -> Draft:
    """Return the cluster with its template's providers and the settings that can change while it runs."""
    clouds.reject_cloud_change(handle.record, template.cloud)
    return Draft(handle, merge_template(handle.record, template), template.cloud)


def _defer_edits(merged: ClusterRecord, stored: ClusterRecord, scope: Scope) -> ClusterRecord:
    """Leave out the edits with which new workers could not launch or join before a full setup."""
    if scope.resizes:  # only a setup tests the bucket
        merged = replace(merged, backup=stored.backup)
    if stored.stored_on:
        return keep_installed(merged, stored)
    if was_set_up(stored):  # the scheduler has the size of each kind's workers
        elastic = {
            kind: replace(scaling, spec=stored.elastic.get(kind, scaling).spec)
            for kind, scaling in merged.elastic.items()
        }
        merged = replace(merged, elastic=elastic)
    # Only a setup installs or removes the service.
    return replace(merged, autoscaler=stored.autoscaler) if scope.resizes else merged


def _update_waiting_edit(edited: ClusterRecord, stored: ClusterRecord, scope: Scope) -> ClusterRecord:
    """Let the template replace the waiting edit. A resize never tries that edit again."""
    if not (scope.resizes and stored.waiting_edit):
        return replace(edited, waiting_edit=None)
    if repeats_waiting_edit(stored, edited):
        source = replace(edited, former_users=stored.former_users, former_groups=stored.former_groups)
        held = set_aside(source, stored.node_settings, failed=False)
        return replace(held, waiting_edit=replace(stored.waiting_edit, settings=edited.node_settings))
    return (
        edited if is_same(edited.node_settings, stored.node_settings) else replace(edited, waiting_edit=None)
    )


def _find_autoscaler_edit(
    found: Sequence[Difference], record: ClusterRecord, template: Template
) -> Iterator[Difference]:
    """Yield a difference if the autoscaler's own copy of the cloud settings is now outdated."""
    keys = {*record.cloud.args, *template.cloud.args} - {"ssh_from"}  # it never changes the firewall
    if record.stored_on and (edited := [edit.subject for edit in found if edit.subject in keys]):
        yield Difference(
            subject="cloud settings of the autoscaler",
            stored="previous",
            wanted=f"new {', '.join(edited)}",
            fate=Disposition.SET_UP,
        )


def _merge_volumes(edits: Edits, template: Template, scope: Scope) -> Edits:
    draft, stored = edits.draft, edits.draft.record.volumes
    volumes, rejected = merge_volumes(draft.record, template.volumes, draft.cloud_provider)
    merged = tuple(volumes)
    if not scope.resizes:  # the existing workers would not mount them
        draft = draft.with_record(replace(draft.record, volumes=merged))
    fate = Disposition.KEPT if rejected else Disposition.SET_UP
    return replace(
        edits,
        draft=draft,
        differences=tuple(replace(d, fate=fate) if d.subject == VOLUMES else d for d in edits.differences),
        volume_change=None if merged == stored else (stored, merged),
        rejected_volumes=tuple(rejected),
    )


def _keep_open_ports(edits: Edits, stored: ClusterRecord) -> Edits:
    """Leave the ports as they are: only `start` and `resume` update both firewalls."""
    return replace(
        edits,
        draft=edits.draft.with_record(replace(edits.draft.record, open_ports=stored.open_ports)),
        differences=tuple(
            replace(edit, fate=Disposition.APPLIED) if edit.opens_ports else edit
            for edit in edits.differences
        ),
    )


def _track_pending(edits: Edits) -> Edits:
    """Record the edits that need a setup, so that they are reported until one has succeeded on all nodes."""
    record = edits.draft.record
    new = (
        edit.subject
        for edit in edits.differences
        if (edits.volume_change if edit.subject == VOLUMES else edit.fate is Disposition.SET_UP)
    )
    pending = tuple(dict.fromkeys((*record.pending_edits, *new)))
    return replace(edits, draft=edits.draft.with_record(replace(record, pending_edits=pending)))
