"""The ``start`` and ``setup`` commands."""

from __future__ import annotations

import shutil
import sys
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from elasticluster.cli import render
from elasticluster.cli.autoscale import format_sizes, print_autoscaler, print_untested_kinds
from elasticluster.cli.command import Command, say
from elasticluster.cli.hosts import (
    add_yes_option,
    claims_hosts,
    confirm_hosts,
    inspect_further_changes,
    inspect_hosts,
)
from elasticluster.cli.limits import format_forecast
from elasticluster.cli.template_edits import Scope, apply_template
from elasticluster.exceptions import (
    CloudProviderError,
    ClusterConflict,
    ClusterNotFound,
    ElastiClusterError,
    KeypairError,
    NodeNotFound,
    SetupProviderError,
    UsageError,
)
from elasticluster.model import SET_UP, Layer, NodeSpec, Report, Verdict
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.engine.configure import StartOptions
    from elasticluster.engine.events import Event

EXIT_CODES = {
    Verdict.READY: 0,
    Verdict.NOT_CONFIGURED: 0,
    Verdict.NOT_VERIFIED: 0,
    Verdict.PARTLY_READY: 3,
    Verdict.NOT_READY: 4,
}
EXIT_NOT_VERIFIED = 5
_SEQUENTIAL_VERBOSITY = 4  # -vvvv also starts nodes one at a time


class Start(Command):
    name = "start"
    help = "Create a cluster from a template."
    description = (
        "Create a cluster from a template: start the nodes, configure them and verify that each one works. "
        "After a failure, run the command again to continue."
    )
    example = "elasticluster start slurm --nodes 4:compute"
    changes_cluster = True
    takes_rest = True
    _specs: Mapping[str, NodeSpec] = {}
    """Specs for node kinds that have no instances yet. If empty, the stored specs are used."""

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Template name: a [cluster/NAME] section in the configuration.")
        parser.add_argument(
            "-n", "--name", dest="cluster_name", help="Name of the cluster (default: the template name)."
        )
        parser.add_argument(
            "--nodes",
            metavar="N1:GROUP[,N2:GROUP2,…]",
            help="Override the template's node counts.",
        )
        add_start_options(parser)
        add_yes_option(parser)
        mode = parser.add_mutually_exclusive_group()
        mode.add_argument(
            "--adopt",
            action="store_true",
            help="If the cluster has no stored record, look for it on the cloud and adopt it, provided that "
            "it was started from this storage.",
        )
        mode.add_argument("--dry-run", action="store_true", help="Show the plan without changing anything.")

    def execute(self) -> int:
        cluster = self._load_or_create()
        check_locally(self, cluster)
        if self.params.dry_run:
            with self.show_progress() as cluster.listener:
                plan = cluster.dry_run(self._specs)
            if cluster.record.elastic:
                print(f"Autoscaling: {format_sizes(cluster.record)}")
            print(
                *inspect_further_changes(self, cluster),
                render.format_start_plan(cluster.record, plan),
                sep="\n",
            )
            return 0
        if claims_hosts(cluster):
            confirm_hosts(self, cluster, inspect_hosts(self, cluster, self._specs).hosts)
        report = bring_up(
            self, cluster, lambda options: cluster.bring_up(replace(options, specs=self._specs))
        )
        if report.verdict is not Verdict.NOT_READY:
            print_summary(self, cluster)
            print_autoscaler(self, cluster)
            print_untested_kinds(self, cluster.record)
        return print_verdict(self, report)

    def how_to_go_on(self) -> str:
        return self.carry_on(self._name) or "Nothing was created."

    @property
    def _name(self) -> str:
        return str(self.params.cluster_name or self.params.cluster)

    def _load_or_create(self) -> Cluster:
        """Load the stored cluster, which must use the requested template, or create a new one."""
        from elasticluster.config.counts import parse_node_counts
        from elasticluster.config.template import override_floors

        template, name = self.params.cluster, self._name
        counts = {} if self.params.nodes is None else parse_node_counts(self.params.nodes)
        try:
            cluster = self.creator.load_cluster(name)
        except ClusterNotFound:
            adopted = self._adopt_orphan() if self.params.adopt else None
            if adopted is None:
                return self.creator.create_cluster(template, name, counts=counts)
            cluster = adopted
        if cluster.template != template:
            raise _template_conflict_error(name, template, cluster.template)
        self._specs = apply_template(self, cluster, Scope.CLUSTER)
        elastic = override_floors(cluster.record.elastic, counts)
        _check_counts_unchanged(cluster, {kind: counts[kind] for kind in counts if kind not in elastic})
        cluster.update_limits(elastic=elastic)
        return cluster

    def _adopt_orphan(self) -> Cluster | None:
        """Look for the cluster on the template's cloud, and adopt it if it belongs to the local owner."""
        from elasticluster import orphans

        cloud = self.creator.configuration.template(self.params.cluster).cloud.section
        survey = orphans.survey(self.creator, [cloud])
        for error in survey.silent.values():
            raise error
        found = orphans.ours(survey, self._name)
        if found is None:
            return None
        if found.orphan.tags.template != self.params.cluster:
            raise _template_conflict_error(
                self._name, self.params.cluster, printable(found.orphan.tags.template)
            )
        cluster = orphans.adopt(self.creator, found)
        say(f"Cluster `{self._name}` was found on cloud {cloud} and adopted.")
        return cluster


class SetupCluster(Command):
    name = "setup"
    help = "Reconfigure a cluster."
    description = (
        "Rerun Ansible on a cluster and verify that each node works. Arguments after `--` are passed to "
        "ansible-playbook."
    )
    example = "elasticluster setup slurm -- --tags slurm"
    changes_cluster = True
    takes_rest = True

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        add_check_option(parser)
        add_yes_option(parser)

    def execute(self) -> int:
        cluster = self.load(self.params.cluster)
        apply_template(self, cluster, Scope.SETUP)
        check_locally(self, cluster)
        confirm_hosts(self, cluster)
        report = bring_up(self, cluster, cluster.configure, creates_nodes=False)
        return print_verdict(self, report)

    def how_to_go_on(self) -> str:
        return f"To continue: {self.line('setup', self.params.cluster)}"


def _template_conflict_error(name: str, template: str, existing: str) -> ClusterConflict:
    return ClusterConflict(
        f"Cluster '{name}' already exists and uses template '{existing}'.",
        hint=f"Choose another name: elasticluster start {template} --name NAME",
    )


def add_start_options(parser: Any) -> None:
    parser.add_argument(
        "--no-setup", action="store_true", help="Only start the nodes; do not configure them."
    )
    parser.add_argument(
        "-p",
        "--max-concurrent-requests",
        type=int,
        default=0,
        metavar="N",
        help="Maximum number of concurrent create requests (default: 0, which means four per CPU).",
    )
    parser.add_argument(
        "--on-failure",
        choices=("keep", "stop"),
        help="Whether to keep or destroy the new nodes if too few are usable (default: the template's "
        "`start_failure`, or keep).",
    )
    add_check_option(parser)


def add_check_option(parser: Any) -> None:
    parser.add_argument(
        "--require-check",
        action="store_true",
        help=f"Exit with {EXIT_NOT_VERIFIED} if any group has no readiness check.",
    )


def _check_counts_unchanged(cluster: Cluster, counts: Mapping[str, int]) -> None:
    current = {kind: len(nodes) for kind, nodes in cluster.nodes.items()}
    differing = [
        f"{current.get(kind, 0)} {kind}" for kind, count in counts.items() if current.get(kind) != count
    ]
    if differing:
        raise UsageError(
            f"Cluster '{cluster.name}' has {', '.join(differing)} nodes; `start` cannot resize it.",
            hint="Omit `--nodes`, and use `elasticluster resize` to add or remove nodes.",
        )


def frontend_name(cluster: Cluster) -> str:
    """Return the name of the default SSH node, or the string ``"None"`` if there are no nodes."""
    try:
        return cluster.get_ssh_to_node().name
    except NodeNotFound:
        return "None"


def bring_up(
    command: Command,
    cluster: Cluster,
    action: Callable[[StartOptions], Report],
    *,
    creates_nodes: bool = True,
) -> Report:
    """Call `action` with the command's options while showing progress.

    If `creates_nodes` is set, errors get a note about the resources that remain.
    """
    options = _build_options(command.params, cluster)
    endpoints = {node.name: (node.address, node.ssh_port) for node in cluster.record.nodes if node.host_keys}
    try:
        report = _run_logged(command, cluster, lambda: action(options))
    except (CloudProviderError, SetupProviderError) as error:
        if command.log_path:
            error.add_note(f"Full log: {command.log_path}")
        lost_key = isinstance(error, KeypairError)  # already has a complete hint
        note = _describe_leftovers(command, cluster, options) if creates_nodes and not lost_key else ""
        if note:
            error.add_note(note)
        raise
    nodes = [node for node in cluster.record.nodes if node.usable and node.name in endpoints]
    if any(endpoints[node.name] != (node.address, node.ssh_port) for node in nodes):
        regenerate = command.line("ssh-config", cluster.name)
        say(f"Addresses or ports may have changed. Regenerate any saved SSH configuration: {regenerate}")
    return report


def _run_logged(command: Command, cluster: Cluster, action: Callable[[], Report]) -> Report:
    """Call `action`, showing its progress and writing the log.

    Node failures are left to :func:`print_verdict`, unless the action ends without a report.
    """
    from elasticluster.cli.progress import is_failure, message
    from elasticluster.cli.setup_log import SetupLog

    log = SetupLog(cluster.repository.store, cluster.name)
    failures: list[str] = []

    def listen(event: Event) -> None:
        log.listen(event)
        show(event)
        if is_failure(event):
            failures.append(printable(message(event)))

    try:
        with command.show_progress(failures=False) as show:
            cluster.listener = listen
            report = action()
        log.write_report(report)
    except BaseException as error:
        log.write(f"Aborted by {type(error).__name__}", str(error))
        for failure in failures:
            say(failure)
        raise
    finally:
        command.log_path = log.close()
    return report


def check_locally(command: Command, cluster: Cluster) -> None:
    """Run the same checks as ``config check`` on a cluster, and validate the extra Ansible arguments."""
    from elasticluster.setup.arguments import check_arguments, require_usable_mode

    if command.name != Start.name:
        _check_agent(cluster)
    configure = not getattr(command.params, "no_setup", False)
    command.creator.check(cluster, configure=configure)
    if cluster.record.setup.type == "ansible" and (problem := check_arguments(command.params.rest)):
        raise UsageError(f"Invalid arguments after `--`: {problem}.")
    if configure:
        require_usable_mode(cluster.record.setup, command.params.rest)


def _check_agent(cluster: Cluster) -> None:
    """Raise KeyAgentError, which has its own exit code. Only `start` lists it as a configuration error."""
    from elasticluster.exceptions import KeyAgentError, KeyFileError
    from elasticluster.state.keys import check_login

    try:
        if cluster.record.login.names_key:
            check_login(cluster.record.login)
    except KeyAgentError:
        raise
    except KeyFileError:
        return  # the template check reports it with its location


def _build_options(params: Any, cluster: Cluster) -> StartOptions:
    from elasticluster.engine.configure import StartOptions

    on_failure = getattr(params, "on_failure", None) or cluster.record.start_failure
    sequential = params.verbose >= _SEQUENTIAL_VERBOSITY
    return StartOptions(
        configure=not getattr(params, "no_setup", False),
        stop_on_failure=on_failure == "stop",
        max_parallel=1 if sequential else getattr(params, "max_concurrent_requests", 0),
        extra_args=tuple(params.rest),
        verbosity=params.verbose,
    )


def _describe_leftovers(command: Command, cluster: Cluster, options: StartOptions) -> str:
    hints = command.carry_on(cluster.name)
    if not hints:
        return "Nothing is left of the cluster." if options.stop_on_failure else "Nothing was created."
    if cluster.record.ready:
        return ""  # the cluster is unchanged
    rollback = "Newly created resources were destroyed, except as noted in warnings. "
    return f"{rollback if options.stop_on_failure else ''}Existing resources were kept.\n{hints}"


def print_summary(command: Command, cluster: Cluster) -> None:
    """Print the node counts, and the commands for logging in and opening the cluster's web pages."""
    print(render.format_summary(cluster.record, frontend_name(cluster), command.line), flush=True)
    configured = {node.name for node in cluster.record.nodes if node.state in SET_UP}
    try:
        pages = [page.name for page in cluster.pages() if page.node in configured] if configured else []
    except ElastiClusterError:  # `--no-setup` works without a usable setup provider
        return
    if pages:
        commands = "".join(
            f"    {command.line('open', cluster.name, page)}\n" for page in dict.fromkeys(pages)
        )
        print(f"To open a web interface in your browser, run:\n\n{commands}", flush=True)


def print_verdict(command: Command, report: Report) -> int:
    """Print the outcome of a setup and return the matching exit code."""
    width = shutil.get_terminal_size().columns if sys.stdout.isatty() else 0
    forecast = [] if report.undone else format_forecast(report.cluster)
    print("\n".join([*forecast, render.format_verdict(report, width=width)]), flush=True)
    if details := render.format_evidence(report, brief=command.log_path is not None):
        say(f"\n{details}")
    if command.log_path and (report.lost or report.error):
        say(f"\nFull log: {command.log_path}")
    if any(failure.layer is Layer.TIMED_OUT for failure in report.lost.values()):
        command.suggest_firewall_update(report.cluster)
    if report.verdict is Verdict.NOT_READY:
        say(render.format_leftovers(report, command.carry_on(report.cluster.name)))
    elif report.lost:
        say(f"To retry the failed nodes: {command.bring_up(report.cluster)}")
    if report.verdict is Verdict.NOT_VERIFIED and command.params.require_check:
        return EXIT_NOT_VERIFIED
    return max(EXIT_CODES[report.verdict], EXIT_CODES[Verdict.PARTLY_READY] if report.lost else 0)
