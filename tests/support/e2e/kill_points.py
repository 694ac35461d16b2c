"""Runs the real CLI, recording the points at which it can be killed.

``python kill_points.py LOG POINT COMMAND...`` appends the name of each kill point it passes to LOG and
sends itself SIGKILL at POINT. With an empty POINT, the command runs to completion.

There is a kill point before and after every provider method, mutating API request, fsync, subprocess
launch, and phase or task event. Points are numbered within each phase
(``create: before POST containers/create 2``), so their names are stable across runs. The number of
polling calls varies, so only the first in each phase counts.
"""

from __future__ import annotations

import functools
import inspect
import os
import re
import signal
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable, Mapping
from typing import Any

from requests.sessions import Session

from elasticluster.engine.events import PhaseEnded, PhaseStarted, TaskStarted
from elasticluster.engine.operation import Operation
from elasticluster.engine.ports import CloudProvider, SetupProvider
from elasticluster.main import main
from elasticluster.providers import registry
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.providers.legacy_setup import LegacySetupAdapter

POLLING = frozenset({"account", "list_instances", "host_keys", "console_output"})
READING = ("Describe", "Get", "List")  # what actions of EC2 begin with that change nothing
ASKING = ("/wait", "/token")  # ends of Google's addresses whose POST changes nothing

_VERSION_RE = re.compile(r"^[a-z+]+://[^/]*/v[0-9.]+/")
_NAMED_RE = re.compile(r"(?<=/)[^/]*(slurm|[0-9a-f]{12})[^/]*")  # of containers, networks, volumes


Seen = Callable[[str, Mapping[str, Any]], None]
"""Callback that receives ``before`` or ``after`` and the arguments of the call."""


class Observer:
    """Logs kill points and kills the process at one of them.

    Args:
        log: file to which each point's name is appended.
        dies_at: the point at which to die; empty to run to completion.
    """

    def __init__(self, log: str, dies_at: str) -> None:
        self._log = os.open(log, os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
        self._dies_at = dies_at
        self._phase = "beginning"
        self._counts: Counter[tuple[str, str]] = Counter()
        self._guard = threading.Lock()
        self._wrappers: set[object] = set()

    def watch(self) -> None:
        """Install the wrappers."""
        for name in registry.CLOUDS:
            self._watch_port(CloudProvider, registry.cloud_class(name))
        self._watch_port(SetupProvider, AnsibleSetupProvider)
        self._watch_port(SetupProvider, LegacySetupAdapter)
        self._wrap(Operation, "tell", lambda when, call: self._told(call["event"], when))
        self._wrap(Session, "request", self._requested)
        self._wrap(os, "fsync", lambda when, _: self._moment(when, f"fsync in {_caller()}"))
        self._wrap(subprocess.Popen, "__init__", lambda when, _: self._moment(when, "start of a program"))
        if botocore := sys.modules.get("botocore.endpoint"):
            self._wrap(botocore.Endpoint, "make_request", self._asked)

    def _watch_port(self, port: type, adapter: type) -> None:
        for verb, attribute in inspect.getmembers(port):
            if not verb.startswith("_") and callable(attribute):
                owner = next(kind for kind in adapter.__mro__ if verb in vars(kind))
                self._wrap(owner, verb, lambda when, _, verb=verb: self._moment(when, verb))

    def _wrap(self, owner: Any, name: str, seen: Seen) -> None:
        inner = getattr(owner, name)
        if inner in self._wrappers:  # several adapters have it from one class
            return
        signature = inspect.signature(inner)

        @functools.wraps(inner)
        def wrapper(*args: Any, **named: Any) -> Any:
            call = signature.bind(*args, **named).arguments
            seen("before", call)
            try:
                return inner(*args, **named)
            finally:
                seen("after", call)

        self._wrappers.add(wrapper)
        setattr(owner, name, wrapper)

    def _requested(self, when: str, call: Mapping[str, Any]) -> None:
        verb = call["method"].upper()
        if verb != "GET" and not call["url"].endswith(ASKING):
            self._moment(when, f"{verb} {_place(call['url'])}")

    def _asked(self, when: str, call: Mapping[str, Any]) -> None:
        action = call["operation_model"].name
        if not action.startswith(READING):
            self._moment(when, action)

    def _told(self, event: object, when: str) -> None:
        if isinstance(event, TaskStarted):
            self._moment(when, "task")
        elif isinstance(event, PhaseStarted | PhaseEnded):
            ends = isinstance(event, PhaseEnded)
            self._moment(when, f"{'end' if ends else 'begin'} of {event.phase}")
            if when == "after":
                self._phase = f"after {event.phase}" if ends else str(event.phase)

    def _moment(self, when: str, what: str) -> None:
        with self._guard:
            key = (self._phase, f"{when} {what}")
            self._counts[key] += 1
            if what in POLLING and self._counts[key] > 1:
                return
            name = f"{self._phase}: {when} {what} {self._counts[key]}"
            os.write(self._log, f"{name}\n".encode())
            if name == self._dies_at:
                os.kill(os.getpid(), signal.SIGKILL)
                time.sleep(60)  # not one step further, however late the signal comes


def _caller() -> str:
    """Return the name of the wrapped function's caller."""
    return sys._getframe(3).f_code.co_name


def _place(url: str) -> str:
    """Return a request's path with run-specific IDs masked."""
    return _NAMED_RE.sub("*", _VERSION_RE.sub("", url))


if __name__ == "__main__":
    given_log, point, *arguments = sys.argv[1:]
    sys.argv = ["elasticluster", *arguments]
    Observer(given_log, point).watch()
    main()
