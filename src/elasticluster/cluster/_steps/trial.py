"""Try an edit during one operation, while the stored record keeps the settings that worked.

Nothing has to be undone after a failure, so the same holds if the process is killed.
"""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from elasticluster.cluster._edits import fallback
from elasticluster.cluster._edits.installed import keep_installed
from elasticluster.cluster._edits.revert import hold_back, is_same, switch_settings
from elasticluster.cluster._edits.store import TrialStore
from elasticluster.cluster._edits.waiting import describe_failure, describe_remaining_access, find_retry
from elasticluster.engine.events import Warned
from elasticluster.engine.managed.placement import runs_on_frontend
from elasticluster.engine.operation import Context
from elasticluster.engine.scaling.service import is_managed
from elasticluster.exceptions import StateError
from elasticluster.model import SET_UP, ClusterRecord, NodeSettings, Report, Verdict

if TYPE_CHECKING:
    from elasticluster.cluster._core.handle import Handle


@contextlib.contextmanager
def trying_edits(handle: Handle, *, sets_up: bool, retries: bool = False) -> Iterator[None]:
    """Put a locked cluster's unsaved edits on trial, until :func:`conclude` or the end of the block.

    Args:
        retries: whether to try the waiting edit again.
    """
    stored = handle.stored
    if handle.trial or not (stored and stored.has_worked):
        yield
        return
    if retries and (settings := find_retry(handle.record)):
        _adopt(handle, replace(switch_settings(handle.record, settings), waiting_edit=None))
    switches = sets_up and is_managed(handle.settings) and not is_managed(stored)
    is_tried = switches or _needs_trial(handle.settings, stored.node_settings, sets_up=sets_up)
    if is_tried:
        handle.trial = TrialStore(
            handle.store, handle.settings, stored.node_settings, sets_up=sets_up, switches=switches
        )
    try:
        yield
    finally:
        _end(handle)
        if retries and not is_tried and (text := describe_remaining_access(handle.record)):
            handle.listener(Warned(text))


def conclude(handle: Handle, report: Report, names: Collection[str], *, is_partial: bool) -> Report:
    """Store the edit if a setup of the named nodes has succeeded with it, and return the updated report."""
    trial, record = handle.trial, report.cluster
    if trial and not (trial.sets_up and has_succeeded(report, names)):
        _end(handle)
        return replace(report, cluster=handle.record)
    if trial:
        handle.trial = None
        record = fallback.add_fallback(record, _find_fallback(handle, record, trial.working))
    worked, failed = fallback.judge_kinds(record, names)
    is_proof = not is_partial and report.verdict not in (Verdict.NOT_READY, Verdict.NOT_CONFIGURED)
    record = fallback.settle(record, worked if is_proof else (), () if trial else failed)
    if trial or record != report.cluster:
        handle.store.save(record)
        handle.adopt(record)
    if failed and not trial:
        _adopt(handle, record)
        _warn(handle)
    return replace(report, cluster=record)


def review_new_nodes(context: Context, record: ClusterRecord, names: Collection[str]) -> ClusterRecord:
    """Return the record after the autoscaler has added nodes, undoing an edit that failed on them."""
    worked, failed = fallback.judge_kinds(record, names)
    record = fallback.settle(record, worked, failed)
    if failed and (text := describe_failure(record)):
        context.log.record("scaling", text.partition("\n")[0])
        context.tell(Warned(text))
    return record


def _end(handle: Handle) -> None:
    """End a trial that has not succeeded. An operation that was rejected leaves the edits unsaved."""
    trial, handle.trial = handle.trial, None
    if trial and trial.has_written:
        with contextlib.suppress(StateError):  # do not mask the original error
            _adopt(handle, handle.read() or handle.record)
        if trial.switches:
            handle.listener(Warned("The managed autoscaler was not installed, so scaling is still manual."))
        if trial.sets_up:
            _warn(handle)


def _needs_trial(record: ClusterRecord, working: NodeSettings, *, sets_up: bool) -> bool:
    """Return whether an edit does more than revoke access or lower a size, which always takes effect."""
    edited = record.node_settings
    return not (
        is_same(edited, working) or is_same(edited, hold_back(record, working, keep_sizes=not sets_up))
    )


def has_succeeded(report: Report, names: Collection[str]) -> bool:
    """Return whether the setup worked on at least one named node of each kind that it was tried on.

    The verdict alone does not show that: a cluster can be ready without any node of an optional kind.
    """
    nodes = [node for node in report.cluster.nodes if node.name in names]
    failed = {node.kind for node in nodes if node.failure and node.failure.layer in fallback.SETUP_LAYERS}
    worked = {node.kind for node in nodes if node.state in SET_UP}
    return report.verdict is not Verdict.NOT_READY and bool(worked) and failed <= worked


def _find_fallback(handle: Handle, record: ClusterRecord, working: NodeSettings) -> NodeSettings:
    """Return the settings to restore if the edit later fails on a kind that it has not reached.

    An autoscaler on the frontend is limited to those that its new identity and files support.
    """
    if record.autoscaler and record.autoscaler.enabled and runs_on_frontend(record, handle.cloud_provider):
        return keep_installed(record.with_settings(working), record).node_settings
    return working


def _adopt(handle: Handle, record: ClusterRecord) -> None:
    """Adopt a record with other settings. A program's own kind of setup provider may not be replaceable."""
    if "setup" not in handle.providers.supplied or handle.settings.setup.type == "ansible":
        handle.providers.setup = None
    handle.adopt(record)


def _warn(handle: Handle) -> None:
    if text := describe_failure(handle.record) or describe_remaining_access(handle.record):
        handle.listener(Warned(text))
