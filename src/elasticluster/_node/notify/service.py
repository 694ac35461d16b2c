"""Send a node's notifications: about limits, filling disks and jobs. Python 3.8, standard library only."""

from __future__ import annotations

import json
import logging
import time

from elasticluster._node.notify.disks import list_disks
from elasticluster._node.notify.events import DiskWatcher, collect_mail
from elasticluster._node.notify.limits import HOME, LimitWatcher
from elasticluster._node.notify.sender import deliver_in_thread

POLL_SECONDS = 2
SLOW_SECONDS = 15  # between checks of the disks, and between messages about jobs

log = logging.getLogger(__name__)


def main() -> None:
    limits, disks, checked = LimitWatcher(), DiskWatcher(HOME / "filling"), time.monotonic()
    while True:
        settings = json.loads((HOME / "settings.json").read_text())
        cluster = settings["cluster"]
        payloads = [limits.find_event(settings, time.time())] if settings["is_coordinator"] else []
        if time.monotonic() >= checked + SLOW_SECONDS:
            checked = time.monotonic()
            payloads += [disks.find_event(cluster, settings["node"], list_disks()), collect_mail(cluster)]
        for payload in filter(None, payloads):
            deliver_in_thread(settings["url"], payload, log.warning)
        time.sleep(POLL_SECONDS)


if __name__ == "__main__":
    main()
