"""Find out when a limit is near or reached. Runs on the coordinator. Python 3.8.

This only reads the files of ``limits/check.sh``, so nothing that it does can delay a power-off.
"""

from __future__ import annotations

import logging
import time
from pathlib import Path
from typing import Any

from elasticluster._node.notify.sender import build_payload

HOME = Path("/var/lib/elasticluster-notify")
STATE = Path("/var/lib/elasticluster-limits")
RUN = Path("/run/elasticluster-limits")
MIN_WARNING, MAX_WARNING = 600, 86400  # seconds; in between, a tenth of the time from boot to deadline
REMINDER = 86400  # seconds between messages about a postponed pause
CAUSES = {"lifetime": "its lifetime has expired", "budget": "its budget is used up", "idle": "it is idle"}

log = logging.getLogger(__name__)


def read_lines(path: Path) -> list[str]:
    try:
        return path.read_text().splitlines()
    except FileNotFoundError:
        return []


class LimitWatcher:
    """Finds the events that have not been sent yet. The file ``sent`` lists the others, across reboots."""

    def __init__(self, home: Path = HOME, state: Path = STATE, run: Path = RUN) -> None:
        self._sent_file, self._state, self._run = home / "sent", state, run
        self._sent = read_lines(self._sent_file)
        self._is_powering_off = False

    def find_event(self, settings: dict[str, Any], now: float) -> dict[str, Any] | None:
        """Return the payload of a new event, and record it as sent."""
        lines = read_lines(self._state / "deadlines")
        booted, deadlines = self._list_deadlines(lines, now)
        cluster = settings["cluster"]
        was_powering_off = self._is_powering_off
        self._is_powering_off = bool(deadlines) and deadlines[0][0] <= now
        if self._is_powering_off:
            due, limit = deadlines[0]
            message = f"Cluster {cluster} is powering off, because {CAUSES[limit]}."
            is_new = not was_powering_off and self._claim(f"reached {limit} {due}")
            return build_payload(cluster, "limit_reached", message) if is_new else None
        if (self._run / "postponed").exists() and self._claim(f"postponed {now // REMINDER:.0f}"):
            message = (
                f"Cluster {cluster} is idle, but stays on, because a pause would erase files. See `status`."
            )
            return build_payload(cluster, "limit_postponed", message)
        due, limit = next((deadline for deadline in deadlines if deadline[1] != "idle"), (0, ""))
        if not limit or due - now > min(max((due - booted) / 10, MIN_WARNING), MAX_WARNING):
            return None
        # A budget's deadline moves whenever a node is added or removed, so its amount identifies the event.
        # Releases up to 2.1.0 write that only to the settings.
        amount = "".join(lines[0].split()[2:]) or settings["budget"]
        if not self._claim(f"near {limit} {amount if limit == 'budget' else due}"):
            return None
        end = f"{time.strftime('%Y-%m-%d %H:%M UTC', time.gmtime(due))} (in {(due - now) / 60:.0f} min)"
        size = " at its current size" if limit == "budget" else ""
        message = f"The {limit} of cluster {cluster} runs out at {end}{size}. The nodes will then power off."
        return build_payload(cluster, "limit_near", message)

    def _list_deadlines(self, lines: list[str], now: float) -> tuple[int, list[tuple[int, str]]]:
        """Return the boot time and the deadlines, or none while `resume` may still replace them."""
        booted, delays = read_lines(self._run / "booted"), read_lines(self._state / "delays")
        if not (booted and delays):
            return 0, []
        if not (self._run / "current").exists() and now < int(booted[0]) + int(delays[0].split()[1]):
            return 0, []
        idle = filter(self._is_announced, read_lines(self._run / "idle"))
        rows = map(str.split, (*lines, *idle))
        return int(booted[0]), sorted((int(row[0]), row[1]) for row in rows if row and row[0].isdigit())

    def _is_announced(self, deadline: str) -> bool:
        """Return whether ``check.sh`` acts on a deadline. It ignores one that the clock jumped over."""
        return (self._run / f"announced-{deadline.partition(' ')[0]}-now").exists()

    def _claim(self, key: str) -> bool:
        if key in self._sent:
            return False
        self._sent.append(key)
        try:
            with self._sent_file.open("a") as file:
                file.write(f"{key}\n")
        except OSError as error:  # the disk may be full
            log.warning("Cannot record the notification: %s", error)
        return True
