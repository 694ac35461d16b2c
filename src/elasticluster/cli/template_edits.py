"""Apply template edits to an existing cluster, and report the edits that are skipped."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from enum import Enum, auto
from typing import TYPE_CHECKING

from elasticluster.cli.command import Command, add_options_to_hints, say
from elasticluster.cli.hosts import find_further_changes
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import Layer, NodeSpec, VolumeSpec

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.config.differences import Difference


class Scope(Enum):
    """The part of a cluster that a command affects, which determines the edits it can apply."""

    CLUSTER = auto()  # start, resume
    SETUP = auto()  # setup: neither instances nor the firewall
    NEW_NODES = auto()  # resize --add
    NOTHING = auto()  # resize --remove, remove-node


def apply_template(command: Command, cluster: Cluster, scope: Scope) -> Mapping[str, NodeSpec]:
    """Apply template edits to a cluster in memory, and report them.

    The engine saves the updated cluster after the preflight checks pass.

    Returns:
        the template's node specifications by kind; empty if the template no longer exists.
    """
    from elasticluster.config.differences import Disposition, refine_differences

    creator = command.creator
    if cluster.template not in creator.configuration.template_names():
        return {}
    edits = creator.update(cluster)
    specs = creator.node_specs(cluster.template)
    if scope is not Scope.CLUSTER:
        edits = refine_differences(edits, specs)
    elif any(edit.made_of for edit in edits) and any(node.requested for node in cluster.record.nodes):
        edits = refine_differences(edits, cluster.preview_start(specs).kinds_there)
    report = _EditReport(
        command, cluster, scope, {edit.made_of for edit in edits if edit.fate is Disposition.KEPT}
    )
    for edit in edits:
        report.add(edit)
    report.finish()
    return specs


def prepare_removal(command: Command, cluster: Cluster) -> None:
    """Report template edits before removing nodes, ignoring any errors in the template.

    Draining a node reconfigures the controllers. If the last setup failed, the stored variables may have been
    the cause, so they are replaced with the template's. The stored groups are kept, because they show which
    nodes have jobs and data. Edits that need confirmation on existing hosts are left to `setup`.
    """
    try:
        edited = command.load(cluster.name)
        apply_template(command, edited, Scope.NOTHING)
        if find_further_changes(command, edited):
            return
    except ElastiClusterError:
        return
    record, wanted = cluster.record, edited.record
    failed = any(node.failure and node.failure.layer is Layer.SETUP for node in record.nodes)
    if failed and record.setup != wanted.setup and record.setup.type == wanted.setup.type == "ansible":
        say("The last setup failed, so removing nodes will apply and store the template's variables.")
        args = {**record.setup.args, "environment_vars": wanted.setup.args.get("environment_vars", {})}
        setup = replace(record.setup, args=args)
        cluster.describe(cloud=record.cloud, setup=setup, login=record.login, access=cluster.cloud_access)
        cluster._amend(pending_edits=wanted.pending_edits)  # noqa: SLF001


class _EditReport:
    """Collects applied and skipped template edits, grouping the skipped ones by suggested fix."""

    def __init__(
        self, command: Command, cluster: Cluster, scope: Scope, outdated_kinds: Collection[str]
    ) -> None:
        from elasticluster.setup.arguments import has_filters

        self._outdated_kinds = outdated_kinds
        self._command = command
        self._cluster = cluster
        self._scope = scope
        self._resizing = scope in (Scope.NEW_NODES, Scope.NOTHING)
        partial = getattr(command.params, "no_setup", False) or has_filters(
            getattr(command.params, "rest", ())
        )
        self._full_setup = not (self._resizing or partial)
        self._applied: list[str] = []
        self._skipped: dict[str, list[str]] = {}
        self._needs_setup: dict[str, str] = {}

    def add(self, edit: Difference) -> None:
        from elasticluster.config.differences import Disposition

        line = _format_edit(edit.subject, edit.stored, edit.wanted)
        if edit.subject == "volumes":
            self._merge_volumes()
        elif edit.remedy:
            if not self._resizing:  # a resize is expected to differ from the template's node counts
                self._skip(line, self._suggest_resize(edit.remedy))
        elif edit.unlisted and self._cluster.can_replace(edit.unlisted):
            release = self._command.line("remove-node", self._cluster.name, *edit.unlisted)
            self._skip(line, f"To release: {release}")
        elif edit.fate is Disposition.KEPT:
            self._skip(line, self._suggest_replacement(edit.made_of))
        elif edit.fate is Disposition.SET_UP:
            self._needs_setup[edit.subject] = line
        elif self._scope is Scope.NOTHING or (self._scope is Scope.SETUP and edit.subject == "ssh_from"):
            self._skip(line, f"To apply: {self._command.bring_up(self._cluster.record)}")
        else:
            self._applied.append(line)

    def finish(self) -> None:
        """Print the report.

        An edit that requires `setup` appears in every report until setup has succeeded on all nodes.
        """
        cluster = self._cluster
        pending = {key: f"{key}: changed" for key in cluster.record.pending_edits}
        pending |= self._needs_setup
        if pending:
            cluster._amend(pending_edits=(*pending,))  # noqa: SLF001
        paused = cluster.record.paused
        setup = self._command.line("resume" if paused else "setup", cluster.name)
        for line in pending.values():
            if self._full_setup and not (paused and self._scope is Scope.SETUP):
                self._applied.append(line)
            else:
                self._skip(line, f"To apply to all nodes: {setup}")
        lines = ["To be applied if this command succeeds:"] if self._applied else []
        lines += [f"  {line}" for line in self._applied]
        lines += ["Not applied:"] if self._skipped else []
        for remedy, edits in self._skipped.items():
            lines += [f"  {line}" for line in edits]
            lines += [f"    {remedy}"] if remedy else []
        if lines:
            say("\n".join([f"Cluster `{cluster.name}` differs from template `{cluster.template}`.", *lines]))

    def _skip(self, line: str, remedy: str = "") -> None:
        self._skipped.setdefault(remedy, []).append(line)

    def _merge_volumes(self) -> None:
        from elasticluster.engine.volumes import get_volume_specs, merge_volumes

        cluster = self._cluster
        template = self._command.creator.configuration.template(cluster.template)
        wanted = [*template.volumes]
        stored = get_volume_specs(cluster.record)
        merged, rejected = merge_volumes(cluster.record, wanted, cluster.cloud_provider)
        for message in rejected:
            self._skip(add_options_to_hints(message, self._command.params))
        if merged != stored:
            self._needs_setup["volumes"] = _format_edit("volumes", _join(stored), _join(merged))
            if not self._resizing:  # the existing workers would not mount them
                cluster._amend(volumes=(*merged,))  # noqa: SLF001

    def _suggest_resize(self, arguments: Sequence[str]) -> str:
        kind = arguments[-1].partition(":")[2]
        if kind in self._outdated_kinds:  # one command applies both edits
            return self._suggest_replacement(kind)
        effect = ", destroying nodes and their local files" if "--remove" in arguments else ""
        effect = "" if self._cluster.record.uses_existing_hosts else effect
        return f"To apply{effect}: {self._command.line(*arguments, self._cluster.name)}"

    def _suggest_replacement(self, kind: str) -> str:
        """Suggest replacing the nodes of a kind, or recreating the cluster if they are essential."""
        cluster, line = self._cluster, self._command.line
        names = [node.name for node in cluster.record.of_kind(kind) if node.staying]
        if names and kind in cluster.record.elastic:  # adding first could exceed the maximum
            commands = (
                f"{line('remove-node', cluster.name, *names)} && {self._command.bring_up(cluster.record)}"
            )
            return f"To apply, replacing these nodes and deleting their local files: {commands}"
        if names and cluster.can_replace(names):
            wanted = self._command.creator.configuration.template(cluster.template).kinds[kind].count
            added = ("--add", f"{wanted}:{kind}") if wanted else ()
            counts = (*added, "--remove", f"{len(names)}:{kind}")
            resize = line("resize", "-t", cluster.template, *counts, cluster.name)
            return f"To apply, replacing these nodes and deleting their local files: {resize}"
        recreate = f"{line('stop', cluster.name)} && {line('start', cluster.template, '-n', cluster.name)}"
        if cluster.record.uses_existing_hosts:
            return f"To apply, ending all jobs: {recreate}"
        return f"To apply, destroying the cluster and all data that is not on a volume: {recreate}"


def _format_edit(subject: str, stored: str, wanted: str) -> str:
    """Format an edit as ``SUBJECT: OLD -> NEW``.

    If masking or truncation makes the two values look identical, return ``SUBJECT: changed`` instead.
    """
    return f"{subject}: changed" if stored == wanted else f"{subject}: {stored} -> {wanted}"


def _join(volumes: Sequence[VolumeSpec]) -> str:
    return ", ".join(map(str, volumes)) or "nothing"
