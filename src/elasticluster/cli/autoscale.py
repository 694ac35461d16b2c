"""The ``autoscale`` command, and the autoscaling details that ``start`` and ``status`` print."""

from __future__ import annotations

import sys
import time
from pathlib import Path
from typing import TYPE_CHECKING, Any

from elasticluster.cli.command import Command, say
from elasticluster.exceptions import UnsupportedError, UsageError
from elasticluster.naming import check_cluster_name, object_name

if TYPE_CHECKING:
    from elasticluster.cluster import Autoscaler, Cluster, ScalingStatus
    from elasticluster.engine.events import Event
    from elasticluster.engine.inspection.status import Status
    from elasticluster.engine.scaling.planner import ScalePlan
    from elasticluster.model import ClusterRecord

_STALE_HEARTBEAT = 180  # seconds


class Autoscale(Command):
    name = "autoscale"
    help = "Add and remove nodes to follow a cluster's queue."
    description = (
        "Run the autoscaler until the cluster is stopped. It adds nodes for queued jobs, up to "
        "`KIND_nodes_max`, replaces dead workers, and destroys idle workers along with their local files."
    )
    example = "elasticluster autoscale elastic"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        mode = parser.add_mutually_exclusive_group()
        mode.add_argument("--once", action="store_true", help="Run one round and exit.")
        mode.add_argument(
            "--install", action="store_true", help="Run the autoscaler as a systemd user service."
        )
        mode.add_argument("--uninstall", action="store_true", help="Stop and remove that service.")
        parser.add_argument(
            "--dry-run", action="store_true", help="Show one round's decisions without changing anything."
        )

    def pre_run(self) -> None:
        if self.params.dry_run and (self.params.install or self.params.uninstall):
            raise UsageError("`--dry-run` cannot be combined with `--install` or `--uninstall`.")

    def execute(self) -> int:
        from elasticluster.cluster import Autoscaler

        if self.params.uninstall:
            self._uninstall()
            return 0
        autoscaler = Autoscaler(self.load(self.params.cluster), self._reload)
        autoscaler.cluster.listener = self._log_event
        if self.params.install:
            self._install(autoscaler)
        elif self.params.dry_run:
            plan = autoscaler.plan()
            lines = [*(plan.decisions or ["No nodes to add or remove"]), *_list_obstacles(plan)]
            print("\n".join(lines))
        elif self.params.once:
            if not autoscaler.run_once().decisions:
                self._log("No nodes to add or remove")
        else:
            with autoscaler:
                self._log(f"Autoscaling: {format_sizes(autoscaler.cluster.record)}")
                autoscaler.run()
        return 0

    def how_to_go_on(self) -> str:
        return f"Existing nodes keep running. To continue: {self.line('autoscale', self.params.cluster)}"

    def _reload(self) -> Cluster:
        """Reload the configuration and the cluster, to pick up renewed credentials.

        The storage location stays the same, even if the configuration now specifies another one.
        """
        from elasticluster.conf import open_creator

        creator = open_creator(self.params.config, self.creator.storage_path, say)
        return creator.load_cluster(self.params.cluster)

    def _log_event(self, event: Event) -> None:
        from elasticluster.cli.progress import print_event
        from elasticluster.engine.events import message

        if text := message(event):
            self._log(text)
        elif self.params.verbose:
            print_event(self.params.verbose, event)

    def _log(self, text: str) -> None:
        print(time.strftime("%Y-%m-%d %H:%M:%S"), text, flush=True)

    @property
    def _unit(self) -> str:
        """The name of the cluster's systemd service.

        It includes a hash, so that clusters with the same name in different storage locations do not clash.
        """
        from hashlib import sha256

        name = check_cluster_name(self.params.cluster)
        digest = sha256(ascii((self.creator.create_repository().place, name)).encode()).hexdigest()
        return f"elasticluster-autoscale-{object_name(name, digest)}.service"

    def _install(self, autoscaler: Autoscaler) -> None:
        from elasticluster.cli import systemd

        name, unit = self.params.cluster, self._unit
        options = self._list_service_options()
        command = [sys.executable, "-P", "-m", "elasticluster", *options, "autoscale", name]
        if not systemd.is_available():
            raise UnsupportedError(
                "Cannot install the service: no systemd user instance is running.",
                hint="Run the autoscaler in the background instead:\n"
                f"  nohup {self.line('autoscale', name)} >>autoscale-{name}.log 2>&1 &",
            )
        if not systemd.is_active(unit):
            with autoscaler:  # fails if an autoscaler was started by hand
                pass
        cloud = autoscaler.cluster.record.cloud
        path = systemd.install(unit, f"ElastiCluster autoscaling for {name}", command, cloud)
        print(
            f"Installed and started {path}.\n"
            "The service reads credentials from files; it does not inherit secrets from this shell.\n"
            f"To follow its log: journalctl --user --follow --unit {unit}\n"
            "To keep it running after you log out: loginctl enable-linger\n"
            f"To remove it: {self.line('autoscale', '--uninstall', name)}"
        )

    def _list_service_options(self) -> list[str]:
        """Return the ``-c`` and ``-s`` options for the systemd service's command line.

        The paths are absolute, because the service starts in the home directory.
        """
        from elasticluster.config.default import DEFAULT_PATH
        from elasticluster.config.masking import redact_value
        from elasticluster.config.values import is_database

        options = ["-c", str(Path(self.params.config or DEFAULT_PATH).expanduser().absolute())]
        storage = self.creator.storage_path
        if not is_database(storage):
            return [*options, "-s", str(Path(storage).expanduser().absolute())]
        if redact_value("", storage) == storage:
            place = self.creator.create_repository().place if "sqlite:" in storage else storage
            return [*options, "-s", place]
        if self.params.storage:
            raise UsageError(
                "The `--storage` URL contains a password, which the service would show in the process list.",
                hint="Set `storage_path` in the configuration's [storage] section instead.",
            )
        return options

    def _uninstall(self) -> None:
        from elasticluster.cli import systemd

        if systemd.uninstall(self._unit):
            print(f"Removed {self._unit}. Any existing nodes keep running.")
        else:
            print(f"No autoscaling service is installed for cluster `{self.params.cluster}`.")


def read_scaling(cluster: Cluster, status: Status | None = None) -> ScalingStatus | None:
    """Return a cluster's autoscaling status, or None if it has no elastic node kinds.

    If `status` is given, its results are reused.
    """
    from elasticluster.cluster import Autoscaler, ScalingStatus

    if status and (health := status.scaling):
        running = Autoscaler(cluster).running
        return ScalingStatus(
            running=running, heartbeat_age=health.heartbeat_age, plan=health.plan, error=health.error
        )
    return Autoscaler(cluster).status() if cluster.record.elastic else None


def print_autoscaler(command: Command, cluster: Cluster) -> None:
    """Print whether an elastic cluster has a running autoscaler. Called after `start`."""
    if cluster.record.elastic and command.stored(cluster.name):
        print(*format_scaling(command, cluster.record, read_scaling(cluster))[1:], "", sep="\n")


def print_untested_kinds(command: Command, record: ClusterRecord) -> None:
    """Name the elastic kinds that have no worker, and whose configuration `start` therefore did not test."""
    for kind in record.elastic:
        if not record.of_kind(kind):
            print(f"There are no {kind} nodes now, so this command did not test their configuration.")
            print(f"To test it now: {command.line('resize', record.name, '--add', f'1:{kind}')}\n")


def format_scaling(command: Command, record: ClusterRecord, status: ScalingStatus | None) -> list[str]:
    if status is None:
        return []
    age = status.heartbeat_age
    if not status.running:
        lines = [
            "No autoscaler is running, so nodes are neither added for queued jobs nor removed.",
            f"To start one: {command.line('autoscale', record.name)}",
        ]
    elif age is not None and age < _STALE_HEARTBEAT:
        lines = [f"An autoscaler is running (last heartbeat {age} s ago). Its computer must stay online."]
    elif status.error or status.plan.suspended:
        lines = ["An autoscaler is running."]
    else:
        since = "yet" if age is None else f"for {age} s"
        lines = [f"An autoscaler is running, but has not reached the cluster {since}. Check its log."]
    details = [status.error] if status.error else _list_obstacles(status.plan)
    if not status.running:  # otherwise they may describe a change that is in progress
        details += [f"Pending: {decision}" for decision in status.plan.decisions]
    lines += details
    return ["", f"Autoscaling: {format_sizes(record)}", *(f"  {line}" for line in lines)]


def scaling_data(record: ClusterRecord, status: ScalingStatus | None) -> dict[str, Any]:
    """Return ``{"autoscaling": ...}`` for ``status --json``, or ``{}`` if the cluster is not elastic."""
    if status is None:
        return {}
    plan, kinds = status.plan, record.elastic.items()
    return {
        "autoscaling": {
            "controller_running": status.running,
            "heartbeat_age": status.heartbeat_age,
            "kinds": {kind: {"floor": limits.floor, "maximum": limits.maximum} for kind, limits in kinds},
            "waiting": [
                {"job": jobs.id, "count": jobs.count, "reason": jobs.reason} for jobs in plan.waiting
            ],
            "problems": [status.error] if status.error else plan.problems,
        }
    }


def _list_obstacles(plan: ScalePlan) -> list[str]:
    return [
        *([f"Not scaling: {plan.suspended}"] if plan.suspended else []),
        *(f"Wait for {name}: its launch is in progress" for name in plan.launching),
        *(f"Wait for {name}: its removal is in progress" for name in plan.leaving),
        *(f"WARNING: {problem}" for problem in plan.problems),
        *map(str, plan.waiting),
    ]


def format_sizes(record: ClusterRecord) -> str:
    return ", ".join(
        f"{limits.floor} to {limits.maximum} {kind} nodes (now {len(record.of_kind(kind))})"
        for kind, limits in record.elastic.items()
    )
