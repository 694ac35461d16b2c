"""What an operation does about a managed autoscaler.

Operations call the functions below, which import the rest of this package only for a managed cluster.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from elasticluster.cluster._core.locks import lock_autoscaler
from elasticluster.cluster._edits.installed import keep_installed
from elasticluster.engine.managed.placement import runs_on_frontend
from elasticluster.exceptions import ClusterLocked
from elasticluster.model import ClusterRecord, Report, Verdict

if TYPE_CHECKING:
    from elasticluster.cluster._core.draft import Draft
    from elasticluster.cluster._core.handle import Handle
    from elasticluster.engine.operation import Context


def check(handle: Handle, draft: Draft) -> None:
    """Reject settings with which the autoscaler could not run. The engine's preflight checks the cloud."""
    record = draft.record
    if not (record.autoscaler and record.autoscaler.enabled):
        return
    from elasticluster.cluster._installation import local
    from elasticluster.config import inputs

    if runs_on_frontend(record, draft.cloud_provider):
        if handle.stored and not record.stored_on:
            with lock_autoscaler(handle.repository.store, record):  # fails if the user is running one
                pass
        inputs.reject(inputs.find_problems(record))
        inputs.check_inputs(
            inputs.find_inputs(record.setup), draft.cloud_access, record.login.user_key_private
        )
    else:
        local.check(handle)


def guard(context: Context) -> Context:
    """Return a context that keeps the frontend's identity from the users that the first setup creates."""

    def protect(record: ClusterRecord) -> None:
        if record.autoscaler and not record.autoscaler.version and runs_on_frontend(record, context.provider):
            from elasticluster.cluster._frontend.maintenance import protect_identity

            protect_identity(record, context)

    return replace(context, before_setup=protect)


def finish(handle: Handle, report: Report, *, was_set_up: bool) -> Report:
    """Call :func:`reconcile` if a start or setup has left the cluster working; return the updated report."""
    if not handle.record.autoscaler:
        return report
    if not was_set_up:
        renew(handle)
    elif report.verdict not in (Verdict.NOT_READY, Verdict.NOT_CONFIGURED):
        reconcile(handle)
    elif handle.record.stored_on:
        _drop_unstored_edits(handle)
    handle.report = replace(report, cluster=handle.record)
    return handle.report


def _drop_unstored_edits(handle: Handle) -> None:
    """Undo the edits that waited for an installation, which would otherwise count as unsaved changes."""
    record = keep_installed(handle.record, handle.store.load(handle.name))
    if record.setup != handle.record.setup and "setup" not in handle.providers.supplied:
        handle.providers.setup = None
    handle.adopt(record)


def reconcile(handle: Handle) -> None:
    """Install, upgrade or remove the autoscaler, as the record says. Safe to repeat after an interruption."""
    from elasticluster.cluster._installation import local
    from elasticluster.cluster._installation.install import Installation

    handle.mark_saved()  # the operation in progress has written the record
    with handle.lock():
        record = handle.record
        if record.autoscaler is None:
            return
        if runs_on_frontend(record, handle.cloud_provider):
            Installation(handle).install()
        elif record.autoscaler.enabled:
            local.ensure(handle)
        else:
            local.remove(handle)
            installed = record.autoscaler.node or record.autoscaler.identity
            if not installed or Installation(handle).remove():
                handle.amend(autoscaler=None)
                handle.store.save(handle.record)


def upgrade(handle: Handle) -> None:
    """Restart a background autoscaler that cannot read this release's record. The caller has the lock."""
    record = handle.record
    if record.autoscaler and not record.stored_on:
        try:
            handle.store.check_upgrade(record)
        except ClusterLocked:
            from elasticluster.cluster._installation import local

            if local.LocalService(handle).read_report():
                local.ensure(handle)


def renew(handle: Handle) -> None:
    """Renew an identity that would expire before the cluster's lifetime ends. The caller holds the lock."""
    record = handle.record
    if record.autoscaler and record.autoscaler.enabled and record.autoscaler.version:
        from elasticluster.cluster._installation.install import Installation
        from elasticluster.engine.managed.identity import is_due

        if is_due(record, handle.context().wall_time()):
            Installation(handle).renew()
