"""Fault injection and rate limiting for the EC2 test cloud."""

from __future__ import annotations

import threading
import xml.etree.ElementTree as ET
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from tests.clouds.ec2.messages import LISTED, NAMESPACE, Answer, Call, Refusal

MUTATING = (50.0, 5.0)
NON_MUTATING = (100.0, 20.0)
REQUEST_BUCKETS = {"RunInstances": (5.0, 2.0), "StartInstances": (5.0, 2.0)}
"""Bucket size and tokens per second, by action (EC2 Developer Guide, "Request throttling
for the Amazon EC2 API")."""

RESOURCE_BUCKETS = {
    "RunInstances": (1000.0, 2.0),
    "StartInstances": (1000.0, 2.0),
    "StopInstances": (1000.0, 20.0),
    "TerminateInstances": (1000.0, 20.0),
}
"""Buckets that count instances instead of requests (same page, "Resource rate limiting")."""


class ConnectionDropped(Exception):  # noqa: N818 - named for what the client sees
    """Raised to close the connection without a response."""


@dataclass
class Fault:
    """A fault to inject into the requests for one action.

    Attributes:
        action: action name, or ``*`` for any.
        code: EC2 error code; empty to accept the request.
        message: error message.
        status: HTTP status.
        times: number of requests still to be affected.
        every: affect every request, regardless of `times`.
        drop_reply: process the request, then close the connection without responding.
        then_down: process the request, then refuse connections for this many seconds.
        omits: instance IDs to omit from the response, as a stale replica would.
        bare: strip the tags from the instances in the response.
    """

    action: str
    code: str = ""
    message: str = "injected"
    status: int = 400
    times: int = 1
    every: bool = False
    drop_reply: bool = False
    then_down: float = 0
    omits: Sequence[str] = ()
    bare: bool = False

    def concerns(self, call: Call) -> bool:
        return self.action in {"*", call.action} and (self.every or self.times > 0)

    def spoil(self, answer: Answer) -> Answer:
        """Apply `omits` and `bare` to an instance listing."""
        if not self.omits and not self.bare:
            return answer
        root = ET.fromstring(answer.body)  # noqa: S314 - trusted test server
        for listed in root.iter(f"{LISTED}instancesSet"):
            for instance in list(listed):
                if instance.findtext(f"{LISTED}instanceId") in self.omits:
                    listed.remove(instance)
                for tags in instance.findall(f"{LISTED}tagSet") if self.bare else ():
                    instance.remove(tags)
        ET.register_namespace("", NAMESPACE)
        return Answer(answer.status, ET.tostring(root), answer.headers)


@dataclass
class Faults:
    """A thread-safe collection of injected faults."""

    _faults: list[Fault] = field(default_factory=list)
    _guard: threading.Lock = field(default_factory=threading.Lock)

    def inject(self, **fault: Any) -> None:
        with self._guard:
            self._faults.append(Fault(**fault))

    def clear(self) -> None:
        with self._guard:
            self._faults.clear()

    def take(self, call: Call) -> Fault | None:
        """Consume and return the first fault that matches the call, if any."""
        with self._guard:
            found = next((fault for fault in self._faults if fault.concerns(call)), None)
            if found:
                found.times -= 1
            return found


@dataclass
class Bucket:
    """A token bucket.

    Attributes:
        size: capacity in tokens.
        rate: tokens added per second.
        now: returns the time in seconds.
    """

    size: float
    rate: float
    now: Callable[[], float]
    _tokens: float = -1
    _filled: float = 0

    def take(self, count: float = 1) -> bool:
        """Take `count` tokens if available; a full bucket satisfies any request."""
        now = self.now()
        before = self.size if self._tokens < 0 else self._tokens + (now - self._filled) * self.rate
        self._tokens, self._filled = min(self.size, before), now
        if self._tokens < min(count, self.size):
            return False
        self._tokens -= count
        return True


class Throttle:
    """An account's rate limits.

    Args:
        now: returns the time in seconds.
        size: bucket size per action; None for AWS's documented request and resource limits.
        rate: tokens added per second.
    """

    def __init__(
        self, now: Callable[[], float], size: float | None = None, rate: float | None = None
    ) -> None:
        self._now = now
        self._all = (size, rate) if size is not None and rate is not None else None
        self._buckets: dict[tuple[str, str], Bucket] = {}
        self._guard = threading.Lock()

    def check(self, call: Call) -> None:
        """Charge a call to its buckets; raise a ``RequestLimitExceeded`` refusal if one runs out."""
        with self._guard:
            allowed = self._bucket("request", call).take()
            if allowed and not self._all and call.action in RESOURCE_BUCKETS:
                allowed = self._bucket("resource", call).take(_instances(call))
        if not allowed:
            raise Refusal("RequestLimitExceeded", "Request limit exceeded.", 503)

    def _bucket(self, kind: str, call: Call) -> Bucket:
        key = (kind, call.action)
        if key not in self._buckets:
            self._buckets[key] = Bucket(*self._limits(kind, call.action), self._now)
        return self._buckets[key]

    def _limits(self, kind: str, action: str) -> tuple[float, float]:
        if kind == "resource":
            return RESOURCE_BUCKETS[action]
        usual = NON_MUTATING if action.startswith(("Describe", "Get", "List")) else MUTATING
        return self._all or REQUEST_BUCKETS.get(action, usual)


def _instances(call: Call) -> int:
    return len(call.listed("InstanceId")) or int(call.parameters.get("MaxCount", 1))
