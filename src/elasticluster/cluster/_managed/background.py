"""The background process that :mod:`.local` starts. It reads its storage location from standard input."""

from __future__ import annotations

import contextlib
import json
import os
import sys

from elasticluster._util.hints import CommandLine
from elasticluster.cluster._cluster import Cluster
from elasticluster.cluster._installation.local import READY, LocalService
from elasticluster.cluster._managed.rounds import ManagedLoop, log_event
from elasticluster.engine.events import Notice
from elasticluster.exceptions import ElastiClusterError
from elasticluster.repository import MultiDiskRepository, SqlRepository

_MAX_LOG_SIZE = 4 * 2**20  # bytes; the cluster's history keeps the older events


class _LocalLoop(ManagedLoop):
    def step(self) -> bool:
        with contextlib.suppress(OSError):
            if os.fstat(1).st_size > _MAX_LOG_SIZE:
                os.ftruncate(1, 0)
                log_event(Notice(f"For earlier events: {CommandLine('logs', self.cluster.name)}"))
        if super().step():
            return True
        LocalService(self._handle).delete_files()
        return False


def main() -> None:
    """Run the process. Standard output is a pipe to the caller until the start has succeeded or failed."""
    sys.argv[0] = "autoscaler"  # commands that wait for its lock show this, instead of this file's path
    request = json.load(sys.stdin)
    with open(os.dup(1), "w", encoding="utf-8") as caller:  # noqa: PTH123 - a descriptor
        os.dup2(2, 1)

        def reply(text: str) -> None:
            with contextlib.suppress(OSError, ValueError), caller:  # the caller may have been interrupted
                caller.write(text)

        try:
            url, directory = request["url"], request["directory"]
            repository = SqlRepository(url, directory) if url else MultiDiskRepository(directory)

            def load() -> Cluster:
                return repository.get(request["cluster"])

            _LocalLoop(load(), load).serve(lambda: reply(READY))
        except ElastiClusterError as error:
            log_event(Notice(f"Error: {error}"))
            reply(str(error))


if __name__ == "__main__":
    main()
