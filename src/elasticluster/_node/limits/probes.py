"""Ask the roles' scripts for jobs and notebook cells, both running and finished.

Python 3.8, standard library only.
"""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

HEARTBEAT_SECONDS = 600
TIMEOUT = 30  # seconds
ROUNDING = 1  # second; schedulers report whole seconds


class Probe:
    """A role's script, as listed in ``monitor.json``.

    A status or activity script reports running jobs, the time of the last activity, or both. A demand script
    reports queued jobs. It runs only while the autoscaler keeps touching the file `heartbeat`, which shows
    that it can add nodes for those jobs.
    """

    def __init__(self, config: dict[str, Any], now: float, heartbeat: Path) -> None:
        self._argv, self._is_demand = config["argv"], config["demand"]
        self._answered, self._heartbeat = now, heartbeat

    def find_activity(self, now: float) -> str:
        """Describe any activity since the script last answered, or return an empty string."""
        try:
            if self._is_demand and now - self._heartbeat.stat().st_mtime > HEARTBEAT_SECONDS:
                return ""
            argv = ["timeout", "--signal=KILL", str(TIMEOUT), *self._argv]
            result = json.loads(subprocess.run(argv, capture_output=True, check=False).stdout)
            since, self._answered = self._answered, now
            if self._is_demand:
                return "jobs" if result.get("jobs") else ""
            if any(partition.get("running") for partition in result.get("partitions", ())):
                return "jobs"
            # A time in the future would keep the cluster on until then.
            is_recent = since - ROUNDING <= result.get("last_active", 0) <= now + TIMEOUT
            return str(result.get("activity", "jobs"))[:100] if is_recent else ""
        except (OSError, ValueError, AttributeError, TypeError):  # a broken cluster must pause too
            return ""
