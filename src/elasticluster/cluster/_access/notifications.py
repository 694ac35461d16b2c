"""The notifications about scaling, and the test messages. Nodes send the others."""

from __future__ import annotations

import contextlib
import json
from dataclasses import dataclass
from pathlib import Path

from elasticluster._node.notify import sender
from elasticluster._util.hints import CommandLine
from elasticluster._util.remote import RemoteCommand, build_script_argv, isolate
from elasticluster.cluster._access.backups import find_server
from elasticluster.cluster._access.reach import use_node
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._frontend import layout
from elasticluster.cluster._history.recent import get_notification
from elasticluster.cluster._history.recorder import Recorder
from elasticluster.cluster._history.sanitize import find_secrets, mask
from elasticluster.engine.backups import has_backups
from elasticluster.engine.events import Warned
from elasticluster.engine.notifications import TIMEOUT, find_notifying_node, list_notifying_nodes
from elasticluster.engine.scaling.planner import MAX_ATTEMPTS, ScalePlan
from elasticluster.exceptions import ClusterError, ConfigurationError, ReadinessError, StateError
from elasticluster.model import ClusterRecord
from elasticluster.ssh.errors import CommandFailedError

_FAILED, _RECOVERED = "scaling_failed", "scaling_recovered"


@dataclass(frozen=True, slots=True)
class _Sender:
    """A source of notifications about `events`.

    `argv` sends a test message from `node`. If `node` is empty, the source is this computer.
    """

    name: str
    events: str
    node: str = ""
    argv: tuple[str, ...] = ()
    root: bool = False


def find_test_sender(handle: Handle) -> str:
    """Return the name of the node that reports the limits. Raise ConfigurationError if there is no URL."""
    record = handle.record
    if not record.notify_url:
        raise ConfigurationError(
            f"Cluster '{record.name}' has no `notify_url`.", hint=f"Set {_suggest_edit(record)}"
        )
    return find_notifying_node(record, handle.context())


def _suggest_edit(record: ClusterRecord) -> str:
    return f"`notify_url` in [cluster/{record.template}], then run: {CommandLine('setup', record.name)}"


def _list_senders(handle: Handle) -> list[_Sender]:
    record = handle.record
    find_test_sender(handle)  # requires a URL
    events = list_notifying_nodes(record, handle.context())
    if found := handle.load_setup().find_job_script(record):
        events.setdefault(found[0], []).append("run_ended")
    if has_backups(record):
        events.setdefault(find_server(handle), []).append("backup_failed")
    script = tuple(build_script_argv(Path(sender.__file__)))
    senders = [_Sender(node, ", ".join(names), node, script) for node, names in events.items()]
    scaling = f"{_FAILED}, {_RECOVERED}"
    if record.autoscaler and record.autoscaler.version and (node := record.autoscaler.node):
        argv = tuple(layout.as_service(isolate([layout.PYTHON, "-I", "-m", sender.__name__])))
        senders.append(_Sender(f"the autoscaler on {node}", scaling, node, argv, root=True))
    elif record.elastic:
        senders.append(_Sender("this computer", scaling))
    return senders


def _send_test_message(handle: Handle, source: _Sender) -> str:
    """Return why the message could not be sent, or an empty string."""
    settings = {"url": handle.record.notify_url or "", "cluster": handle.name, "sender": source.name}
    if not source.node:
        return sender.send_test(**settings)
    command = RemoteCommand(source.argv, root=source.root, stdin=json.dumps(settings).encode())
    try:
        use_node(handle, source.node, lambda target: handle.runner.output(target, command, TIMEOUT))
    except CommandFailedError as error:
        return error.reason
    except ReadinessError as error:
        if source.node == find_test_sender(handle):  # the whole cluster is paused or unreachable
            raise
        return error.message
    return ""


def send_test_messages(handle: Handle) -> list[str]:
    """Send a test message from each source of notifications. Return their names, the coordinator first."""
    errors = {source: _send_test_message(handle, source) for source in _list_senders(handle)}
    if failed := [source.name for source, error in errors.items() if error]:
        lines = (
            f"\n  {source.name} ({source.events}): {error or 'sent'}" for source, error in errors.items()
        )
        raise ClusterError(
            f"Could not send the test message from {' and '.join(failed)}:{''.join(lines)}",
            hint=f"Check that {' and '.join(failed)} can reach the receiver. "
            f"If the URL is wrong, correct {_suggest_edit(handle.record)}",
        )
    return [source.name for source in errors]


class ScalingAlerts:
    """Reports when an autoscaler starts failing and when it recovers, once each.

    The cluster's history has the last event, so that a restarted autoscaler does not repeat it.
    """

    def __init__(self) -> None:
        self._failed_rounds = 0
        self._last_event: str | None = None

    def observe_error(self, handle: Handle, error: str) -> None:
        self._failed_rounds += 1
        if self._failed_rounds >= MAX_ATTEMPTS:
            self._report(handle, error)

    def observe_plan(self, handle: Handle, plan: ScalePlan) -> None:
        """Judge a round that has ended without an error."""
        self._failed_rounds = 0
        if handle.record.notify_url and not plan.suspended:
            self._report(
                handle, "; ".join(plan.faults) or _describe_retries(plan, handle.context().wall_time())
            )

    def _report(self, handle: Handle, fault: str) -> None:
        record, event = handle.record, _FAILED if fault else _RECOVERED
        if not record.notify_url:
            return
        self._last_event = self._last_event or _read_last_event(handle)
        if event == self._last_event:
            return
        self._last_event = event
        Recorder(handle).record_notification(event)
        cause = mask(fault, find_secrets(record, handle.cloud_access))
        message = f"Cluster {record.name} " + (
            f"cannot scale: {cause}" if fault else "is no longer failing to scale."
        )

        def warn(text: str) -> None:
            Recorder(handle).record_condition(Warned(text))
            handle.listener(Warned(text))

        sender.deliver_in_thread(record.notify_url, sender.build_payload(record.name, event, message), warn)


def _describe_retries(plan: ScalePlan, now: float) -> str:
    """Describe launches that keep failing while no job waits for them, as when a floor cannot be reached."""
    return "; ".join(
        f"adding {kind} nodes failed: {history.error}"
        for kind, history in plan.history.items()
        if history.failed >= MAX_ATTEMPTS or (history.retries >= MAX_ATTEMPTS and history.is_backing_off(now))
    )


def _read_last_event(handle: Handle) -> str:
    sent: list[object] = []
    with contextlib.suppress(StateError):
        sent += filter(None, map(get_notification, handle.history.events()))
    return _FAILED if sent[-1:] == [_FAILED] else _RECOVERED
