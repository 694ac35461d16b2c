"""The power-off timers on simulated nodes, which follow the files that ``_node/limits`` installs."""

import json
import math
from dataclasses import dataclass, field

LEASE = 1800  # seconds until an idle worker gives up on its coordinator


@dataclass
class Timer:
    """One node's timer.

    Attributes:
        is_current: whether the deadlines were written since the node booted.
        active: when the node last saw activity.
        builder_deadline: when an image builder, which has no other timer, powers off.
    """

    booted: float
    files: dict = field(default_factory=dict)
    is_current: bool = True
    active: float = 0
    powered_off: int = 0
    builder_deadline: float = math.inf
    boots: list = field(default_factory=list)

    def shut_down(self, now):
        if "check.sh" in self.files:
            self.boots.append([round(self.booted), round(now)])

    def report(self, now):
        """Return the output of ``report.sh``."""
        return json.dumps([self.powered_off, [*self.boots, [round(self.booted), round(now)]]])

    def install(self, words):
        """Apply the arguments of ``install.sh``."""
        _mode, _cluster, *pairs = words[words.index("install.sh") + 1 :]
        self.files |= dict(zip(pairs[::2], pairs[1::2], strict=True))
        self.is_current = True

    @property
    def monitor(self):
        return json.loads(self.files.get("monitor.json", "{}"))

    @property
    def is_coordinator(self):
        return self.monitor.get("coordinator", "") is None

    @property
    def _serial(self):
        return int(self.files.get("deadlines", "serial 0").split()[1])

    def follow(self, coordinator):
        if self.monitor and coordinator._serial > self._serial:
            self.files["deadlines"] = coordinator.files["deadlines"]

    def find_idle_time(self):
        """Return when this node, as the coordinator, declares an inactive cluster idle."""
        awake = float(self.files.get("awake-until", 0))
        return max(self.active, awake, self.booted) + (self.monitor.get("idle") or math.inf)

    def find_power_off(self, coordinator, *, is_busy):
        """Return the time and the reason of the next power-off. `coordinator` is None if it is down."""
        if "delays" not in self.files:
            return self.builder_deadline, "builder"
        deadlines = [line.split() for line in self.files["deadlines"].splitlines()[1:]]
        candidates = [(float(time), reason) for time, reason in deadlines]
        if self.monitor and not is_busy:
            lease = max(self.active, self.booted) + LEASE if self.monitor["idle"] else math.inf
            candidates.append((coordinator.find_idle_time() if coordinator else lease, "idle"))
        due, reason = min(candidates, default=(math.inf, ""))
        delay, grace = map(int, self.files["delays"].split())
        return max(due, 0 if self.is_current else self.booted + grace) + delay, reason
