# ruff: noqa: INP001 - runs on nodes
"""When the hub was last updated. Each time is that of a file, which every user can see."""

from __future__ import annotations

from pathlib import Path

DIRECTORY = Path("/var/lib/jupyterhub-update")
SUCCEEDED, FAILED = DIRECTORY / "succeeded", DIRECTORY / "failed"
TIMER = Path("/etc/systemd/system/jupyterhub-update.timer")
INSTALLED = Path("/opt/jupyterhub/pyvenv.cfg")  # as old as the image, if the hub came with that
DAY = 86400
WEEK = 7 * DAY


def get_age(path: Path, now: float) -> float:
    return now - path.stat().st_mtime if path.exists() else float("inf")


def record_success() -> None:
    DIRECTORY.mkdir(exist_ok=True)
    SUCCEEDED.touch()
    FAILED.unlink(missing_ok=True)


def record_failure() -> None:
    DIRECTORY.mkdir(exist_ok=True)
    FAILED.touch()


def get_hub_age(now: float) -> float:
    return min(get_age(SUCCEEDED, now), get_age(INSTALLED, now))


def is_update_due(now: float) -> bool:
    return get_hub_age(now) >= WEEK and get_age(FAILED, now) >= DAY


def describe_updates(now: float) -> list[str]:
    """Return a note if automatic updates are on, but are not being installed."""
    if not TIMER.exists():
        return []
    if FAILED.exists():
        log = "`sudo journalctl -u jupyterhub-update` on its node shows why"
        return [f"JupyterHub's automatic update failed, and is retried daily; {log}"]
    if (age := get_hub_age(now)) >= 2 * WEEK:
        rule = "it updates itself once it has had no visitor and no notebook server for ten minutes"
        return [f"JupyterHub has not been updated for {age // DAY:.0f} days; {rule}"]
    return []
