"""The ``stop``, ``pause`` and ``resume`` commands."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from elasticluster.cli import render
from elasticluster.cli.autoscale import print_autoscaler
from elasticluster.cli.command import Command, say
from elasticluster.cli.hosts import format_release
from elasticluster.cli.limits import format_spent
from elasticluster.cli.run import print_unfinished_runs
from elasticluster.cli.start import add_start_options, bring_up, check_locally, print_summary, print_verdict
from elasticluster.cli.template_edits import Scope, apply_template
from elasticluster.exceptions import ClusterError, ElastiClusterError
from elasticluster.model import NodeState, Verdict

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster

_PAUSED_JOBS = (
    "Running jobs will be terminated. After `resume`, batch systems rerun them from the beginning "
    "unless they were submitted as not rerunnable."
)


class Stop(Command):
    name = "stop"
    help = "Destroy a cluster and the data on its nodes."
    description = (
        "Destroy a cluster's instances and shared resources, and delete its record. Running jobs end and "
        "all data that is not on a volume is deleted, including /home. To keep the disks, use `pause`. "
        "Existing hosts are released instead, and keep their files."
    )
    example = "elasticluster stop --yes slurm"
    changes_cluster = True
    _started = False

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument(
            "--force",
            action="store_true",
            help="Delete the cluster's record even if some instances could not be destroyed.",
        )
        parser.add_argument("--wait", action="store_true", help="Wait until all instances have terminated.")
        parser.add_argument("-y", "--yes", action="store_true", help="Do not ask for confirmation.")
        parser.add_argument("--dry-run", action="store_true", help="Show the plan without changing anything.")

    def execute(self) -> int:
        cluster = self.load(self.params.cluster)
        if self.params.dry_run:
            plan = cluster.preview_stop()
            impact = [*self._describe_impact(cluster), *format_spent(cluster.record, cluster.estimate_cost())]
            print(render.format_stop_plan(cluster.record, plan, impact))
            return 0
        say("\n".join(self._describe_impact(cluster)))
        count = len(cluster.get_all_nodes())
        releases = cluster.record.uses_existing_hosts
        self.confirm(
            f"Do you want to stop cluster `{cluster.name}`?"
            if releases
            else f"Do you want to destroy cluster `{cluster.name}` with its {count} nodes and all their data?"
        )
        spent = format_spent(cluster.record, cluster.estimate_cost())
        self._started = True
        with self.show_progress() as cluster.listener:
            cluster.stop(force=self.params.force, wait=self.params.wait)
        outcome = "was stopped, and its hosts were released" if releases else "was destroyed"
        print("\n".join([*spent, f"Cluster `{cluster.name}` {outcome}."]))
        return 0

    def _describe_impact(self, cluster: Cluster) -> list[str]:
        print_unfinished_runs(self, cluster.record)
        jobs = _find_jobs(cluster) if self.params.dry_run or not self.params.yes else None
        if cluster.record.uses_existing_hosts:
            return format_release(cluster.record, jobs)
        return render.format_stop_impact(cluster.record, cluster.preview_losses(), jobs, self.line)

    def how_to_go_on(self) -> str:
        if not self._started:
            return "Nothing was changed."
        name = self.params.cluster
        if (record := self.stored(name)) is None:
            return f"Nothing is left of cluster `{name}`."
        if record.uses_existing_hosts:
            return f"To release the remaining hosts: {self.line('stop', name)}"
        return f"To destroy the rest of the cluster and its data: {self.line('stop', name)}"


class Pause(Command):
    name = "pause"
    help = "Shut down a cluster's instances and keep their disks."
    description = (
        "Shut down all instances in a cluster and keep their disks, so that `resume` can restart them. "
        f"{_PAUSED_JOBS}"
    )
    example = "elasticluster pause --yes slurm"
    changes_cluster = True
    _started = False

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument("-y", "--yes", action="store_true", help="Do not ask for confirmation.")
        parser.add_argument("--dry-run", action="store_true", help="Show the plan without changing anything.")

    def execute(self) -> int:
        from elasticluster.engine.hosts import reject_pause
        from elasticluster.engine.operation import reject_bake_cluster

        cluster = self.load(self.params.cluster)
        reject_bake_cluster(cluster.record)
        reject_pause(cluster.record)
        if self.params.dry_run:
            if not any(node.requested for node in cluster.record.nodes):
                raise self._no_instances_error(cluster)
            print(render.format_pause_plan(cluster.record))
            return 0
        if any(node.state is not NodeState.PAUSED for node in cluster.record.nodes):
            self._confirm(cluster)
        self._started = True
        with self.show_progress() as cluster.listener:
            cluster.pause()
        if not cluster.record.paused:
            raise self._no_instances_error(cluster)
        print(f"Cluster `{cluster.name}` is paused.\n{self._format_resume_hint(cluster)}")
        return 0

    def _no_instances_error(self, cluster: Cluster) -> ClusterError:
        return ClusterError(
            f"Cluster '{cluster.name}' has no instances to pause.", hint=self._format_resume_hint(cluster)
        )

    def _confirm(self, cluster: Cluster) -> None:
        say(f"All nodes of cluster `{cluster.name}` will be shut down; their disks are kept.")
        say(_PAUSED_JOBS)
        busy = {} if self.params.yes else _find_jobs(cluster) or {}
        for name, jobs in busy.items():
            say(f"  {name} is running {jobs}.")
        self.confirm("Do you want to pause it?")

    def _format_resume_hint(self, cluster: Cluster) -> str:
        return f"To start it again: {self.line('resume', cluster.name)}"

    def how_to_go_on(self) -> str:
        name = self.params.cluster
        if not self._started:
            return "Nothing was changed."
        return (
            f"To pause the rest: {self.line('pause', name)}\nTo resume instead: {self.line('resume', name)}"
        )


class Resume(Command):
    name = "resume"
    help = "Restart a paused cluster."
    description = (
        "Restart the instances of a paused cluster, configure them and verify that each node works. "
        "Arguments after `--` are passed to ansible-playbook."
    )
    example = "elasticluster resume slurm"
    changes_cluster = True
    takes_rest = True

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of a paused cluster.")
        parser.add_argument(
            "--lifetime",
            metavar="DURATION",
            help="Power off after this time, such as 4h (default: renew only an expired lifetime).",
        )
        add_start_options(parser)

    def execute(self) -> int:
        from elasticluster.engine.hosts import reject_pause
        from elasticluster.engine.limits.deadlines import parse_lifetime

        lifetime = None if self.params.lifetime is None else parse_lifetime(self.params.lifetime)
        cluster = self.load(self.params.cluster)
        reject_pause(cluster.record)
        specs = apply_template(self, cluster, Scope.CLUSTER)
        check_locally(self, cluster)
        report = bring_up(
            self, cluster, lambda options: cluster.bring_up(replace(options, specs=specs, lifetime=lifetime))
        )
        if report.verdict is not Verdict.NOT_READY:
            print_summary(self, cluster)
            print_autoscaler(self, cluster)
        return print_verdict(self, report)

    def how_to_go_on(self) -> str:
        return f"To continue: {self.line('resume', self.params.cluster)}"


def _find_jobs(cluster: Cluster) -> Mapping[str, str] | None:
    """Map each busy node to its jobs, or return None if the scheduler cannot be queried."""
    from elasticluster.ssh.probe import presents_pinned_key

    try:
        login = cluster.get_ssh_to_node()
        if login.preferred_ip and presents_pinned_key(login.ssh_target()):
            say("Checking for running jobs …")
            return cluster.at_work()
    except ElastiClusterError as error:
        say(f"WARNING: Cannot list the running jobs: {error.message}")
    return None
