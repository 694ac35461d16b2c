"""Conversion of callback plugin output into engine events and per-node results."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from elasticluster.engine.events import (
    Listener,
    NotApplied,
    Notice,
    TaskDone,
    TaskStarted,
    TaskStatus,
    Warned,
)
from elasticluster.model import Failure, Json, Layer, SetupResult
from elasticluster.naming import format_names, printable
from elasticluster.setup.settings import Settings

_GENERIC_MESSAGES = ("non-zero return code", "MODULE FAILURE")
_CENSORED_MESSAGE = "output hidden because it may contain secrets (no_log)"
_OUTPUTS = ("stderr", "module_stderr", "stdout", "module_stdout")
_STORED_OUTPUT = 4000  # trailing characters per field to keep in the cluster's record
_CLOSED_RE = re.compile(r"^(Shared )?[Cc]onnection to \S+ closed\.\r?$", re.MULTILINE)  # from `ssh -tt`
_ERROR_RE = re.compile(r"^(\[ERROR\]:?|ERROR[!:]|\S+: error:)\s*")
_ORIGIN_RE = re.compile(r"^Origin: (.+)")
_COLOUR_RE = re.compile(r"\x1b\[[\d;]*m")

_CHECK = '{node: ""} or {node: "error message"}'
_CHECKS = f"{{group: {_CHECK}}}"


@dataclass
class PlaybookEvents:
    """State of an Ansible run, accumulated from its events.

    Attributes:
        playing: whether a play has started, which implies that all playbooks were parsed.
        ended: whether the run finished.
        left: plays that were skipped because an earlier play failed on all of its nodes.
        failures: the last failure on each node.
        nodes: Ansible's final statistics for each node.
        checks: health check results reported by the playbooks; see :func:`_parse_checks`.
        busy: ``"busy NODE JOB"`` lines from each queried system.
        os_releases: the os-release(5) fields that each node reported.
        exports_home: see :class:`SetupResult`.
        facts: the shared facts that each node reported; only in pull mode.
        survivors: the nodes that have not failed, once the run pauses for self-configuring workers.
        summary: the nodes that reported each notice or warning, to be emitted once at the end of the run.
    """

    playing: bool = False
    ended: bool = False
    left: Sequence[str] = ()
    failures: dict[str, Failure] = field(default_factory=dict)
    nodes: Mapping[str, Mapping[str, int]] = field(default_factory=dict)
    checks: Json = field(default_factory=dict)
    busy: Mapping[str, Sequence[str]] = field(default_factory=dict)
    os_releases: dict[str, Mapping[str, str]] = field(default_factory=dict)
    exports_home: dict[str, bool] = field(default_factory=dict)
    facts: dict[str, dict[str, Json]] = field(default_factory=dict)
    survivors: Sequence[str] | None = None
    summary: dict[Notice | Warned, list[str]] = field(default_factory=dict)

    def read(self, line: str, emit: Listener) -> None:
        self.handle(json.loads(line), emit)

    def handle(self, event: Mapping[str, Any], emit: Listener) -> None:
        match event["event"]:
            case "play":
                self.playing = True
            case "task":
                details = {key: event[key] for key in ("step", "at", "role", "checking") if key in event}
                emit(TaskStarted(event["play"], event["task"], **details))
            case "done":
                self._handle_task_result(event, emit)
            case "os" | "home" | "facts":
                self._store_node_report(event["node"], event)
            case "pause":
                self.survivors = event["survivors"]
            case "warning":
                emit(Warned(printable(f"{event['node']}: {event['text']}")))
            case "summary":
                self._add_to_summary(event["node"], event["messages"])
            case "end":
                self._handle_end(event, emit)

    def _store_node_report(self, node: str, event: Mapping[str, Any]) -> None:
        match event["event"]:
            case "os":
                self.os_releases[node] = event["release"]
            case "home":
                self.exports_home[node] = event["exports"]
            case "facts":
                self.facts.setdefault(node, {}).update(event["facts"])

    def _add_to_summary(self, node: str, messages: Mapping[str, Json]) -> None:
        """Collect a task's ``notices``, ``warnings`` and ``not_applied``, which maps settings to reasons.

        In each text, ``{nodes}`` stands for the node names.
        """
        for key, kind in (("notices", Notice), ("warnings", Warned)):
            texts = messages.get(key)
            for text in texts if isinstance(texts, list) else ():
                self.summary.setdefault(kind(str(text)), []).append(node)
        reasons = messages.get("not_applied")
        for setting, text in reasons.items() if isinstance(reasons, dict) else ():
            self.summary.setdefault(NotApplied(str(text), printable(setting)), []).append(node)

    def _handle_end(self, event: Mapping[str, Any], emit: Listener) -> None:
        self.ended, self.left = True, event["left"]
        self.nodes, self.checks = event["nodes"], event["checks"]
        self.busy = event.get("busy", {})
        warnings = event.get("warnings")
        for node, text in warnings.items() if isinstance(warnings, dict) else ():
            emit(Warned(printable(f"{node}: {text}")))
        self.emit_summary(emit)

    def emit_summary(self, emit: Listener) -> None:
        for event, nodes in self.summary.items():
            emit(
                replace(event, text=printable(event.text.replace("{nodes}", format_names(sorted({*nodes})))))
            )

    def _handle_task_result(self, event: Mapping[str, Any], emit: Listener) -> None:
        status = TaskStatus(event["status"])
        message = output = ""
        if status in {TaskStatus.FAILED, TaskStatus.UNREACHABLE}:
            tails = {key: str(event[key])[-_STORED_OUTPUT:] for key in ("msg", *_OUTPUTS) if key in event}
            message, evidence = _extract_error({**event, **tails})
            _, output = _extract_error(event)
            text = f"task '{event['task']}': {message}"
            self.failures[event["node"]] = Failure(layer=Layer.SETUP, message=text, evidence=evidence)
        timing = event.get("step", ""), event.get("began"), event.get("ended")
        emit(TaskDone(event["node"], event["task"], status, message, *timing, output))

    def result(
        self, groups: Mapping[str, Collection[str]], settings: Settings, error: str = ""
    ) -> SetupResult:
        """Return the result of the run.

        An unchecked node counts as failed if another node's failure prevented its health check from
        running. Otherwise its group is reported as unverified.
        """
        normalize = settings.catalog.get_canonical_name
        checks, malformed = _parse_checks(self.checks, normalize)
        passed = {node for nodes in checks.values() for node, problem in nodes.items() if not problem}
        failures = _failed_checks(checks) | {
            node: failure for node, failure in self.failures.items() if self.has_failed(node)
        }
        all_nodes = {node for names in groups.values() for node in names}
        if not error and self.left and all_nodes - failures.keys():
            error = f"plays skipped after an earlier play failed on all nodes: {', '.join(self.left)}"
        error = error or malformed
        unchecked = {
            group: {*names} - checks.get(normalize(group), {}).keys() - failures.keys()
            for group, names in groups.items()
        }
        if error:
            failures = _setup_failures(all_nodes - passed, error) | failures
        else:
            failures = self._unchecked_failures(groups, unchecked, settings) | failures
        # A custom playbook need not use the role that exports /home and reports it.
        silent = self.nodes.keys() - failures.keys() if settings.playbook else ()
        return SetupResult(
            failures=failures,
            checked=frozenset(passed - failures.keys()),
            unverified=() if error else tuple(g for g in unchecked if unchecked[g] - failures.keys()),
            changed={node: stats["changed"] for node, stats in self.nodes.items()},
            error=error,
            exports_home=dict.fromkeys(silent, False) | self.exports_home,
        )

    def _unchecked_failures(
        self,
        groups: Mapping[str, Collection[str]],
        unchecked: Mapping[str, Collection[str]],
        settings: Settings,
    ) -> dict[str, Failure]:
        failures: dict[str, Failure] = {}
        for system in settings.systems:
            members = [
                group for group in groups if settings.catalog.get_canonical_name(group) in system.groups
            ]
            failed = sorted({node for group in members for node in groups[group] if self.has_failed(node)})
            if failed:
                names = {node for group in members for node in unchecked[group] if node in self.nodes}
                reason = f"health check skipped because setup failed on {', '.join(failed)}"
                failures |= _setup_failures(names, reason)
        return failures

    def has_failed(self, node: str) -> bool:
        stats = self.nodes.get(node, {"failures": 1, "unreachable": 0})
        return node in self.failures and bool(stats["failures"] or stats["unreachable"])


def explain_exit(output: str, status: int) -> str:
    """Return Ansible's last error message, falling back to its last line of output."""
    if not status:
        return "its options prevented any play from running"  # for example, --list-tasks
    lines = [line.strip() for line in _COLOUR_RE.sub("", output).splitlines()]
    errors = [number for number, line in enumerate(lines) if _ERROR_RE.match(line)]
    if not errors:
        return next(filter(None, reversed(lines)), f"exit status {status}")
    first, *more = lines[errors[-1] : errors[-1] + 2]  # the second line gives the file name
    return " ".join(
        filter(None, [_ERROR_RE.sub("", first), *(_ORIGIN_RE.sub(r"(\1)", line) for line in more)])
    )


def _setup_failures(nodes: Iterable[str], reason: str) -> dict[str, Failure]:
    return {node: Failure(layer=Layer.SETUP, message=reason) for node in nodes}


def _parse_checks(checks: Json, normalize: Callable[[str], str]) -> tuple[dict[str, dict[str, str]], str]:
    """Parse the health check results that the playbooks reported.

    Return the results by canonical group name, and an error message that describes any malformed results.
    """
    if not isinstance(checks, Mapping):
        return {}, f"elasticluster_checks: expected {_CHECKS}, not {json.dumps(checks)}"
    parsed: dict[str, dict[str, str]] = {}
    problems = []
    for group, nodes in checks.items():
        if isinstance(nodes, Mapping) and all(isinstance(problem, str | None) for problem in nodes.values()):
            parsed.setdefault(normalize(group), {}).update(
                {node: problem or "" for node, problem in nodes.items()}
            )
        else:
            problems.append(
                f"invalid check result for group '{group}': expected {_CHECK}, not {json.dumps(nodes)}"
            )
    return parsed, "; ".join(problems)


def _failed_checks(checks: Mapping[str, Mapping[str, str]]) -> dict[str, Failure]:
    return {
        node: Failure(layer=Layer.CHECK, message=f"{group}: {problem}")
        for group, nodes in checks.items()
        for node, problem in nodes.items()
        if problem
    }


def _extract_error(event: Mapping[str, Any]) -> tuple[str, str]:
    """Return a failed task's one-line summary and full output."""
    if event.get("censored"):
        return _CENSORED_MESSAGE, ""
    message = str(event.get("msg", "")).removeprefix("Task failed: ").replace(":\n", ": ").strip()
    output = [_CLOSED_RE.sub("", str(event.get(key, ""))).strip() for key in _OUTPUTS]
    evidence = "\n".join(dict.fromkeys(text for text in (message, *output) if text))
    if not message or message.startswith(_GENERIC_MESSAGES):
        message = next((text.splitlines()[-1] for text in output if text), message)
    return (message.splitlines() or [f"exit status {event.get('rc', '?')}"])[0], evidence
