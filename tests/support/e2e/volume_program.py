"""Performs the engine's volume operations under the observer from ``kill_points.py``.

``python volume_program.py LOG POINT use|remove PROVIDER KEYS MACHINE``
"""

from __future__ import annotations

import json
import sys

from tests.support.e2e.kill_points import Observer

from elasticluster.engine.volumes.filesystems import BLANK, FORMATTED, VERIFIED
from elasticluster.model import ComponentRef, VolumeSpec
from elasticluster.providers.registry import make_cloud_provider

SPEC = VolumeSpec(name="results", size=10, mount="/data")
OWNER = "me@here"

if __name__ == "__main__":
    log, point, verb, kind, keys, machine = sys.argv[1:]
    provider = make_cloud_provider(ComponentRef(type=kind, args=json.loads(keys)))
    provider.list_volumes()  # loads the cloud's library, whose calls are moments, too
    Observer(log, point).watch()
    if verb == "use":
        volume = provider.ensure_volume(SPEC, OWNER, machine)
        if volume.state == BLANK:
            provider.mark_volume(volume, VERIFIED)
        provider.mark_volume(volume, FORMATTED)
    else:
        for one in provider.list_volumes():
            provider.remove_volume(one)
