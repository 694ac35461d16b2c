"""Look up what has been logged since a cluster was last started."""

from __future__ import annotations

from itertools import takewhile

from elasticluster.state.history import History, LogEvent

_WINDOW = 2000  # events


def is_loss(event: LogEvent) -> bool:
    return event.kind == "node" and "instance_id" in event.details and " was lost: " in event.message


def find_logged_losses(history: History) -> set[str]:
    """Return the IDs of the instances whose loss has been logged since the cluster was last started."""
    return {event.details["instance_id"] for event in read_since_start(history) if is_loss(event)}


def read_since_start(history: History) -> list[LogEvent]:
    def is_start(event: LogEvent) -> bool:
        return (
            event.details.get("action") in ("start", "resume") and event.details.get("outcome") == "finished"
        )

    return [*takewhile(lambda event: not is_start(event), reversed(history.recent(_WINDOW)))]
