"""The steps that change a cluster. :class:`Cluster` documents them, and workflows combine them."""

from __future__ import annotations

import contextlib
import logging
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from elasticluster._util.hints import CommandLine, naming_overrides
from elasticluster.cluster._core.draft import Draft
from elasticluster.cluster._core.handle import Handle, Wait, without_instance
from elasticluster.cluster._core.node import Node
from elasticluster.cluster._history.recorder import Recorder
from elasticluster.cluster._installation import hooks
from elasticluster.cluster._steps.final_backup import FinalBackup
from elasticluster.cluster._steps.hosts import find_further_changes
from elasticluster.cluster._steps.trial import conclude, has_succeeded, trying_edits
from elasticluster.cluster._steps.working_files import WorkingFiles
from elasticluster.cluster._usage.collect import Collector, checkpoint
from elasticluster.engine import final_backup, resize, start, stop
from elasticluster.engine._accounting.observe import note_gap
from elasticluster.engine.bake import Baked, bake_images
from elasticluster.engine.configure import StartOptions
from elasticluster.engine.events import Warned
from elasticluster.engine.hosts.claims import reject_pause
from elasticluster.engine.images.cache import destroy_leftover_builders
from elasticluster.engine.limits.enforce import extend_lifetime
from elasticluster.engine.progress import trace
from elasticluster.engine.resize import ShrinkOptions
from elasticluster.exceptions import BackupError, ClusterError, ElastiClusterError
from elasticluster.model import NodeRecord, NodeSpec, PauseBackup, Report
from elasticluster.naming import NodeNamingPolicy, check_node_name
from elasticluster.providers.base import format_redacted_error
from elasticluster.providers.legacy_setup import call_cleanup
from elasticluster.providers.registry import check_storable
from elasticluster.state.memory import MemoryStore

log = logging.getLogger("elasticluster")


@contextlib.contextmanager
def operation(
    handle: Handle,
    action: str,
    nodes: Collection[str] = (),
    *,
    traced: bool = True,
    options: StartOptions | None = None,
) -> Iterator[Recorder]:
    """Run a block as one operation on the locked cluster, and log it in the history.

    The autoscaler logs only its decisions.

    Args:
        traced: also record the timings, and save the usage totals afterwards.
        options: those of an operation that can set up nodes: the named ones, or else all.
    """
    scaling = action == "autoscale"
    recorder = Recorder(handle, "scaling" if scaling else "command")
    with contextlib.ExitStack() as stack:
        stack.enter_context(naming_overrides(handle.settings))
        stack.enter_context(handle.lock())
        if not scaling:  # other operations may reboot nodes, or change the login user's groups
            handle.runner.close()
            stack.callback(handle.runner.close)
        admitted = stack.enter_context(handle.mirror.admit(action, options.flavors if options else None))
        if not scaling:
            stack.enter_context(recorder.command(admitted, nodes))
        stack.callback(setattr, handle, "recorder", handle.recorder)
        handle.recorder = recorder
        if action != "stop":
            hooks.upgrade(handle)
        if traced:
            stack.enter_context(trace.recording(handle.store.trace_path(handle.name), action))
            handle.store.check_upgrade(handle.settings)
        sets_up = options is not None and _sets_up(options)
        if sets_up and not nodes:
            WorkingFiles(handle).begin_setup()
        with trying_edits(handle, sets_up=sets_up, retries=sets_up and not nodes):
            yield recorder
        if traced:
            checkpoint(handle)


def add_nodes(handle: Handle, spec: NodeSpec, names: Sequence[str]) -> None:
    """Add nodes to the record in memory."""
    taken = {node.name for node in handle.record.nodes}
    handle.specs = {kind: own for kind, own in handle.specs.items() if kind != spec.kind or own == spec}
    for name in map(str.lower, names):  # host names are case-insensitive
        if name in taken:
            raise ValueError(f"cluster '{handle.name}' already has a node named '{name}'")
        check_node_name(name)
        handle.nodes.setdefault(spec.kind, []).append(
            Node.of(handle.cluster, NodeRecord(name=name, spec=spec))
        )


def choose_names(handle: Handle, kind: str, count: int) -> list[str]:
    """Return the next free node names for a kind."""
    naming = NodeNamingPolicy()
    for node in handle.record.nodes:  # check all kinds, since any node can have a custom name
        with contextlib.suppress(ValueError):
            if naming.parse(node.name)["kind"] == kind.lower():
                naming.use(kind, node.name)
    return [naming.new(kind).lower() for _ in range(count)]


def bring_up(handle: Handle, options: StartOptions) -> Report:
    _require_restorable_provider(handle)
    _check_setup(handle, options)
    options = replace(_with_defaults(handle, options), specs=options.specs or handle.specs)
    with operation(handle, "resume" if handle.record.paused else "start", options=options):
        context = hooks.guard(handle.context())
        report = _adopt_report(handle, start.start_cluster(handle.record, context, options), options)
        report = hooks.finish(handle, report, was_set_up=options.configure)
    Recorder(handle).prune()
    return report


def configure(handle: Handle, options: StartOptions) -> Report:
    _check_setup(handle, options)
    with operation(handle, "setup", options=options):
        context = hooks.guard(handle.context())
        report = _adopt_report(handle, start.setup_cluster(handle.record, context, options), options)
        return hooks.finish(handle, report, was_set_up=options.configure)


def grow(handle: Handle, names: Collection[str], options: StartOptions) -> Report:
    _require_restorable_provider(handle)
    with operation(handle, "resize", names, options=options):
        volumes, files = handle.settings.volumes, WorkingFiles(handle)
        try:
            _check_setup(handle, options)
            if handle.stored:  # the existing workers would not mount new volumes, so those await a setup
                handle.amend(volumes=handle.stored.volumes)
            context = hooks.guard(files.substitute(handle.context()))
            if waiting := files.describe_waiting():
                handle.listener(Warned(waiting))
            elif _sets_up(options):
                files.begin_setup()
            report = resize.add_nodes(handle.record, context, names, _with_defaults(handle, options))
        except ElastiClusterError:
            handle.adopt(handle.stored or handle.record.without(names))  # rejected nodes are not kept
            raise
        report = _adopt_report(handle, report, options, names, used_copies=bool(waiting))
        hooks.renew(handle)  # the template may have a longer lifetime
        handle.amend(volumes=volumes)
        return report


def shrink(handle: Handle, names: Collection[str], options: ShrinkOptions) -> None:
    with operation(handle, "remove", names):
        if options.discard_data:
            _back_up_or_keep(handle, FinalBackup(handle, force=True), names)
        updated = resize.remove_nodes(handle.record, handle.context(), names, options)
        handle.adopt(updated)


def launch(handle: Handle, names: Collection[str]) -> None:
    _require_restorable_provider(handle)
    with operation(handle, "launch", names, traced=False):
        handle.adopt(start.create_nodes(handle.record, handle.context(), names))


def destroy(handle: Handle, names: Collection[str], *, wait: bool) -> None:
    with operation(handle, "destroy", names, traced=False):
        _back_up_or_keep(handle, FinalBackup(handle), names)
        handle.adopt(stop.destroy_nodes(handle.record, handle.context(), names, wait=wait))


def pause_nodes(handle: Handle, names: Collection[str], *, backup: bool = True) -> None:
    with operation(handle, "pause"):
        if handle.settings.stored_on not in ("", *names):  # its autoscaler keeps running, and must be told
            handle.mirror.require_frontend()
        outcome = _back_up_before_pause(handle, names) if backup else None
        _pause(handle, names, outcome)
    if outcome and outcome.error:
        raise BackupError(
            f"Cluster '{handle.name}' is paused, but the backup before that has failed: {outcome.error}.",
            hint=f"Its files are still on its disks. To resume it: {CommandLine('resume', handle.name)}",
        )


def _back_up_before_pause(handle: Handle, names: Collection[str]) -> PauseBackup | None:
    record, context = handle.record, handle.context()
    node = final_backup.find_server_node(record, context)
    if not (node and node.name in names):
        return None
    reject_pause(record)
    server = final_backup.locate_server(record, context, node)
    if server.is_stopped or not server.is_listed:
        return None
    return final_backup.back_up_before_pause(server, context)


def _pause(handle: Handle, names: Collection[str], backup: PauseBackup | None) -> None:
    context = handle.context()
    collector = Collector(handle.history, handle.record, context)
    handle.adopt(stop.pause_cluster_nodes(handle.record, context, names, collector, handle.mirror))
    if backup:
        handle.save(replace(handle.record, pause_backup=replace(backup, paused=context.wall_time())))


def extend(handle: Handle, seconds: float) -> Mapping[str, str]:
    with operation(handle, "extend", traced=False):
        record, missed = extend_lifetime(handle.record, handle.context(), seconds)
        handle.adopt(record)
        handle.mark_saved()
        hooks.renew(handle)
    return missed


def update_addresses(handle: Handle) -> None:
    with handle.lock(), handle.mirror.admit("update"):
        hooks.upgrade(handle)
        handle.adopt(start.refresh_cluster(handle.record, handle.context()))


def bake(handle: Handle, specs: Mapping[str, NodeSpec], *, force: bool) -> tuple[Baked, ...]:
    with handle.lock():
        try:
            return bake_images(handle.record, handle.context(), specs, force=force)
        finally:
            _clean_up(handle)


def stop_cluster(handle: Handle, *, force: bool, wait: bool, backup: bool | None = None) -> None:
    with handle.lock(Wait.for_shutdown(force=force)), operation(handle, "stop", traced=False) as recorder:
        recorder.enabled &= handle.stored is not None  # otherwise it was stopped already, or never started
        _back_up_or_keep(handle, FinalBackup(handle, backup=backup, force=force))
        recorder.save_snapshot(handle.record)
        context = handle.context()
        record = note_gap(handle.record) if handle.mirror.refresh() else handle.record
        collector = Collector(handle.history, record, context)
        failures = stop.stop_cluster(
            record, context, force=force, wait=wait, recorder=collector, remote=handle.mirror
        )
        destroy_leftover_builders(record, context)
        if not failures or force:
            nodes = (without_instance(node.record) for node in handle.cluster.get_all_nodes())
            handle.adopt(replace(handle.record, nodes=tuple(nodes), ready=False, cloud_account=""))
            handle.amend(
                has_worked=False,
                waiting_edit=None,
                fallback=None,
                image_builds={},
                pause_backup=None,
                kept_files=None,
            )
            _forget_autoscaler(handle)
            _clean_up(handle)
        if failures:
            raise _build_stop_error(handle, failures, force=force)
    recorder.prune()


def _back_up_or_keep(handle: Handle, backup: FinalBackup, names: Collection[str] | None = None) -> None:
    """Make a final backup if the named nodes, or all, include its server. Without one, pause the cluster."""
    if not (backup.node and (names is None or backup.node.name in names) and (obstacle := backup.make())):
        return
    if handle.record.uses_existing_hosts:
        raise obstacle.build_error(handle.record, "Its hosts were not changed.")
    state = "It is paused."
    if obstacle.is_cluster_billed:
        everyone = [node.name for node in handle.record.nodes]
        try:
            with operation(handle, "pause"):
                _pause(handle, everyone, obstacle.backup)
            state = "It was paused instead, which ended any running jobs."
        except ElastiClusterError as error:
            state = f"It is still billed, because it could not be paused: {error.message}"
    raise obstacle.build_error(handle.record, state)


def _forget_autoscaler(handle: Handle) -> None:
    """End a local autoscaler. Its settings stay, so that a program can start the cluster again."""
    if managed := handle.settings.autoscaler:
        from elasticluster.cluster._installation import local

        local.remove(handle)
        settings = replace(managed, identity=None, node="", public_key="", version="")
        handle.amend(autoscaler=settings, stored_on="")


def _build_stop_error(handle: Handle, failures: Mapping[str, str], *, force: bool) -> ClusterError:
    hint = "Its record was deleted anyway." if force else "Its record was kept; run `stop` again."
    if handle.record.uses_existing_hosts and not force:
        hint += " If a host will not return at this address, add `--force` and release it manually."
    lines = "\n".join(f"  {name}: {reason}" for name, reason in failures.items())
    return ClusterError(f"Cluster '{handle.name}' could not be stopped completely:\n{lines}", hint=hint)


def _clean_up(handle: Handle) -> None:
    try:
        if handle.cluster.can_be_set_up:
            call_cleanup(handle.cluster.setup_provider, handle.cluster)
    except Exception as error:  # noqa: BLE001 - a broken or missing provider must not fail `stop`
        reason = format_redacted_error(error, handle.providers.setup)
        log.warning("Setup provider cleanup failed for cluster '%s': %s", handle.name, reason)


def _require_restorable_provider(handle: Handle) -> None:
    """Raise an error if another process could not recreate the cloud provider, and so stop the cluster."""
    if handle.providers.cloud and not isinstance(handle.repository.store, MemoryStore):
        check_storable(handle.providers.cloud)


def _check_setup(handle: Handle, options: StartOptions) -> None:
    """Reject a setup that cannot work, before any node is created or the record is saved."""
    from elasticluster.setup.arguments import require_usable_mode

    if options.configure:
        require_usable_mode(handle.record.setup, options.extra_args)
    if handle.stored and handle.stored.setup != handle.settings.setup:
        find_further_changes(handle, Draft(handle))  # raises if the edits conflict with an existing host


def _with_defaults(handle: Handle, options: StartOptions) -> StartOptions:
    if options.stop_on_failure is not None:
        return options
    return replace(options, stop_on_failure=handle.settings.start_failure == "stop")


def _sets_up(options: StartOptions) -> bool:
    from elasticluster.setup.arguments import split

    return options.configure and "--check" not in split(options.extra_args)[0]


def _adopt_report(
    handle: Handle,
    report: Report,
    options: StartOptions,
    names: Collection[str] = (),
    *,
    used_copies: bool = False,
) -> Report:
    from elasticluster.setup.arguments import has_filters

    handle.adopt(report.cluster)
    names = (names or {node.name for node in report.cluster.nodes}) if _sets_up(options) else ()
    is_partial = has_filters(options.extra_args)
    report = conclude(handle, report, names, is_partial=is_partial)
    if has_succeeded(report, names) and not (is_partial or used_copies):
        WorkingFiles(handle).save()
    handle.report = report
    if handle.recorder:
        handle.recorder.report = report
    return report
