"""Timeouts and polling for emulated virtual machines."""

from __future__ import annotations

import time
from collections.abc import Callable

BOOT = 900  # seconds that a machine may take: its processor is emulated


def wait_for(look: Callable[[], bool], seconds: float = 120) -> None:
    """Poll slowly: each login takes a second of emulated CPU time."""
    deadline = time.monotonic() + seconds
    while not look():
        assert time.monotonic() < deadline
        time.sleep(5)
