"""``elasticluster status``: how a cluster is at this moment."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from elasticluster.cli.command import Command, say
from elasticluster.cli.data import instance_state, print_json, status_data
from elasticluster.cli.render import table
from elasticluster.exceptions import ReadinessError
from elasticluster.model import SET_UP

if TYPE_CHECKING:
    from elasticluster.engine.status import Status


class ShowStatus(Command):
    name = "status"
    help = "Show how a cluster is now: machines, SSH, scheduler, queues."
    description = (
        "Ask the cloud for the machines of a cluster, log in to each node, and ask the "
        "scheduler for its nodes and queues. Nothing is changed. The exit code is 0 if nothing is "
        f"wrong, and {ReadinessError.exit_code} if anything is."
    )
    example = "elasticluster status slurm"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of a started cluster.")
        parser.add_argument("--json", action="store_true", help="Print JSON.")

    def execute(self) -> int:
        cluster = self.load(self.params.cluster)
        status = cluster.status()
        if self.params.json:
            print_json(status_data(status))
        else:
            print(text(status), flush=True)
        if status.silent:
            say(f"WARNING: The cloud could not be asked: {status.silent}")
            return status.silent.exit_code
        if status.healthy:
            return 0
        self.say_what_to_do(status)
        return ReadinessError.exit_code

    def say_what_to_do(self, status: Status) -> None:
        """Name the command that may mend it; none does what an administrator of the scheduler has to do."""
        faulty = [node for node in status.nodes if node.problem]
        if any(node.reachable is False for node in faulty) and not any(n.reachable for n in status.nodes):
            self.suggest_firewall_update(status.cluster)
        if not status.nodes or any(not node.reachable for node in faulty):
            say(f"To bring it up: {self.bring_up(status.cluster)}")
        elif status.silent_systems or any(node.node.state not in SET_UP for node in faulty):
            say(f"To set it up again: {self.line('setup', status.cluster.name)}")

    def how_to_go_on(self) -> str:
        return "Nothing was changed."


def text(status: Status) -> str:
    from elasticluster.engine.status import was_set_up

    cluster, scheduler = status.cluster, status.scheduler
    nodes = [["node", "state", "instance", "ssh", *([scheduler.name] if scheduler else [])]]
    for node in status.nodes:
        reachable = {True: "yes", False: "no", None: "-"}[node.reachable]
        worker = [node.worker.state if node.worker else "-"] if scheduler else []
        instance = instance_state(node, known=status.silent is None)
        nodes.append([node.node.name, str(node.node.state), instance, reachable, *worker])
    lines = [
        "",
        f"Cluster name:     {cluster.name}",
        f"Cluster template: {cluster.template}",
        f"Cluster cloud:    {cluster.cloud.section or cluster.cloud.type}",
        "",
        table(nodes),
        "",
    ]
    partitions = [
        [p.name, p.state, str(p.running), str(p.pending)] for s in status.systems for p in s.partitions
    ]
    if partitions:
        lines += [table([["partition", "state", "running", "pending"], *partitions]), ""]
    elif not status.systems:
        why = "has none that this program sets up" if was_set_up(cluster) else "was never set up"
        lines += [f"No scheduler was asked: the cluster {why}.", ""]
    notes = [note for system in status.systems for note in system.notes]
    lines += [*notes, ""] if notes else []
    lines.append(f"Cluster `{cluster.name}` is {'healthy.' if status.healthy else 'not healthy:'}")
    return "\n".join([*lines, *(f"  {problem}" for problem in status.problems)])
