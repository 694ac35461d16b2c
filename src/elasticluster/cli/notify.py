"""``elasticluster notify``: send a test message."""

from __future__ import annotations

from typing import Any

from elasticluster.cli.command import Command


class Notify(Command):
    name = "notify"
    description = "Send a test message from a running cluster to its `notify_url`."
    example = "elasticluster notify slurm"
    records = False
    needs_current_record = False

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")

    def execute(self) -> int:
        from elasticluster.cluster._access.notifications import find_test_sender, send_test_messages
        from elasticluster.cluster._core.handle import Handle

        cluster = self.load(self.params.cluster)
        handle = Handle.of(cluster)
        self.entrance(cluster, find_test_sender(handle))
        with handle.runner:
            senders = send_test_messages(handle)
        for sender in senders:
            print(f"Sent a test message from {sender}.")
        return 0
