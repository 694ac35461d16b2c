"""The notifications about scaling, and the test message. Nodes send those about limits and runs."""

from __future__ import annotations

import contextlib

from elasticluster._util.hints import CommandLine
from elasticluster.cluster._handle import Handle
from elasticluster.cluster._history.recorder import Recorder
from elasticluster.cluster._history.sanitize import find_secrets, mask
from elasticluster.cluster._reach import use_node
from elasticluster.engine.events import Warned
from elasticluster.engine.notifications import TIMEOUT, build_test_command, find_notifying_node
from elasticluster.engine.scaling.planner import MAX_ATTEMPTS, ScalePlan
from elasticluster.exceptions import ClusterError, ConfigurationError, StateError
from elasticluster.model import ClusterRecord
from elasticluster.playbooks.notify import sender
from elasticluster.ssh.errors import CommandFailedError

_FAILED, _RECOVERED = "scaling_failed", "scaling_recovered"
_LOGGED = "Sending the notification "  # followed by the event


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


def send_test_message(handle: Handle) -> str:
    """Send a test message, and return the name of the node that sent it."""
    node, command = find_test_sender(handle), build_test_command(handle.record)
    try:
        use_node(handle, node, lambda target: handle.runner.output(target, command, TIMEOUT))
    except CommandFailedError as error:
        raise ClusterError(
            f"{node} could not send the test message: {error.reason}.",
            hint=f"Check that {node} can reach the receiver. "
            f"If the URL is wrong, correct {_suggest_edit(handle.record)}",
        ) from error
    return node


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
        Recorder(handle).record("scaling", f"{_LOGGED}{event}")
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
    sent = [_RECOVERED]
    with contextlib.suppress(StateError):
        messages = (event.message for event in handle.history.events())
        sent += [message.removeprefix(_LOGGED) for message in messages if message.startswith(_LOGGED)]
    return sent[-1]
