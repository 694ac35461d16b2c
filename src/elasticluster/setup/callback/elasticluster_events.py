"""Callback plugin that writes events as JSON lines to an inherited file descriptor.

This file must not import ElastiCluster, because a custom ``ansible_command`` may run in a different Python
environment.
"""

from __future__ import annotations

import ctypes
import json
import os
import signal
import sys
import time
from typing import Any

from ansible.plugins.callback import CallbackBase  # type: ignore[import-untyped]

DOCUMENTATION = """
name: elasticluster_events
type: notification
short_description: writes events as JSON lines to a file descriptor
description:
  - Writes one JSON object per line to the file descriptor whose number is in E(ELASTICLUSTER_EVENTS_FD).
  - Does nothing if that variable is unset.
  - Also reports the values of the facts and registered variables that E(ELASTICLUSTER_SHARED_FACTS) lists.
  - When a task sets the fact C(elasticluster_pause), waits for E(ELASTICLUSTER_RESUME_FD) to be closed.
requirements:
  - enabled by C(ANSIBLE_CALLBACKS_ENABLED)
"""

_ERROR_KEYS = ("censored", "msg", "stderr", "module_stderr", "stdout", "module_stdout", "rc")
_LIMIT = 200_000  # trailing characters to keep per field; errors usually come last


_PR_SET_PDEATHSIG = 1  # <linux/prctl.h>
_pid = os.getpid()


def _die_with_parent() -> None:
    """Have the kernel kill this process when its parent exits, or now if that has happened."""
    global _pid  # this process may fork in turn
    parent, _pid = _pid, os.getpid()
    ctypes.CDLL(None).prctl(_PR_SET_PDEATHSIG, signal.SIGKILL)
    if os.getppid() != parent:
        signal.raise_signal(signal.SIGKILL)


if sys.platform == "linux":
    # Ansible workers start their own sessions, so signals to the process group miss them.
    os.register_at_fork(after_in_child=_die_with_parent)


class CallbackModule(CallbackBase):  # type: ignore[misc]
    """Reports play and task starts, per-node task results and the final statistics."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "elasticluster_events"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._fd = int(os.environ.get("ELASTICLUSTER_EVENTS_FD", "-1"))
        self._shared_facts = os.environ.get("ELASTICLUSTER_SHARED_FACTS", "").split()
        self._play = ""
        self._pending_plays: dict[str, str] = {}  # play UUID -> name
        self._start_times: dict[tuple[str, str], float] = {}  # keyed by (node, task UUID)
        self.disabled = self._fd < 0

    def _write(self, **event: Any) -> None:
        data = (json.dumps(event, default=str) + "\n").encode()
        while data:
            data = data[os.write(self._fd, data) :]

    def v2_playbook_on_start(self, playbook: Any) -> None:
        self._pending_plays = {play._uuid: play.get_name() for play in playbook.get_plays()}  # noqa: SLF001

    def v2_playbook_on_play_start(self, play: Any) -> None:
        self._play = play.get_name()
        self._pending_plays.pop(play._uuid, None)  # noqa: SLF001 - no public ID
        self._write(event="play", play=self._play)

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:  # noqa: FBT001 - Ansible's
        del is_conditional
        self._emit_start(task)

    def v2_playbook_on_handler_task_start(self, task: Any) -> None:
        self._emit_start(task)

    def v2_runner_on_start(self, host: Any, task: Any) -> None:
        """Record per-node start times, which differ when there are more nodes than forks."""
        self._start_times[host.get_name(), task._uuid] = time.monotonic()  # noqa: SLF001 - no public ID

    def v2_runner_on_ok(self, result: Any) -> None:
        self._emit_result(result, "changed" if result.is_changed() else "ok")
        if self._shared_facts:
            self._share_facts(result)
        facts = result.result.get("ansible_facts") or {}
        system = facts.get("common_system")
        if isinstance(system, dict) and "os_release" in system:
            self._write(event="os", node=result.host.get_name(), release=system["os_release"])
            self._write(event="home", node=result.host.get_name(), exports=bool(system.get("exports")))
        if "common_exports_home" in facts:
            self._write(event="home", node=result.host.get_name(), exports=True)
        items = result.result.get("results")
        items = [item for item in items if isinstance(item, dict)] if isinstance(items, list) else None
        for item in (result.result, *(items or ())):
            fields = {**(item.get("ansible_facts") or {}), **item}  # `set_fact` can report one too
            if isinstance(summary := fields.get("elasticluster_summary"), dict):
                self._write(event="summary", node=result.host.get_name(), messages=summary)
        for item in [result.result] if items is None else items:
            if text := item.get("elasticluster_warning"):
                self._write(event="warning", node=result.host.get_name(), text=text)

    def _share_facts(self, result: Any) -> None:
        values = dict(result.result.get("ansible_facts") or {})
        register = result.task.register  # a mapping since ansible-core 2.21
        for name in [register] if isinstance(register, str) else register or ():
            values[name] = {key: value for key, value in result.result.items() if key[0] != "_"}
        if facts := {name: values[name] for name in self._shared_facts if name in values}:
            self._write(event="facts", node=result.host.get_name(), facts=facts)
        if "elasticluster_pause" in values and result.task.action == "ansible.builtin.set_fact":
            self._write(event="pause", survivors=values["elasticluster_pause"])
            os.read(int(os.environ["ELASTICLUSTER_RESUME_FD"]), 1)

    def v2_runner_on_skipped(self, result: Any) -> None:
        self._emit_result(result, "skipped")

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:  # noqa: FBT001, FBT002
        if ignore_errors:
            self._emit_result(result, "ok")
        else:
            self._emit_result(result, "failed", **_extract_error(result.result))

    def v2_runner_on_unreachable(self, result: Any) -> None:
        self._emit_result(result, "unreachable", **_extract_error(result.result))

    def _emit_start(self, task: Any) -> None:
        step = task._uuid  # noqa: SLF001 - as above
        self._write(
            event="task",
            play=self._play,
            task=task.get_name(),
            step=step,
            at=time.monotonic(),
            **_find_stage(task),
        )

    def _emit_result(self, result: Any, status: str, **error: Any) -> None:
        node, step = result.host.get_name(), result.task._uuid  # noqa: SLF001 - as above
        self._write(
            event="done",
            node=node,
            task=result.task.get_name(),
            status=status,
            step=step,
            began=self._start_times.pop((node, step), None),
            ended=time.monotonic(),
            **error,
        )

    def v2_playbook_on_stats(self, stats: Any) -> None:
        """Report the final statistics, ``set_stats`` data and skipped plays.

        Ansible skips the remaining plays once a play has failed on all of its nodes.
        """
        nodes = {node: stats.summarize(node) for node in stats.processed}
        run = stats.custom.get("_run", {})
        reports = {name: run.get(f"elasticluster_{name}", {}) for name in ("checks", "busy", "warnings")}
        self._write(event="end", nodes=nodes, left=list(self._pending_plays.values()), **reports)


def _find_stage(task: Any) -> dict[str, Any]:
    """Return the outermost role that a task runs under, and whether it was entered through its check."""
    stage = {}
    while task is not None:
        if hasattr(task, "action") and (role := getattr(task, "_role", None)):  # blocks have no action
            stage = {"role": role.get_name(), "checking": "/tasks/check.y" in task.get_path()}
        task = getattr(task, "_parent", None)
    return stage


def _extract_error(result: dict[str, Any]) -> dict[str, Any]:
    """Return the error fields of a failed task, or of the first failed item in a loop."""
    failed = [item for item in result.get("results") or [] if isinstance(item, dict) and item.get("failed")]
    source = failed[0] if failed else result
    return {
        key: value[-_LIMIT:] if isinstance(value, str) else value
        for key in _ERROR_KEYS
        if (value := source.get(key)) not in (None, "")
    }
