"""The ``start`` and ``setup`` commands."""

from __future__ import annotations

import shutil
import sys
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, TypeVar

from elasticluster._util.hints import suggest_start
from elasticluster.cli import render
from elasticluster.cli.autoscale import format_sizes, print_autoscaler, print_untested_kinds
from elasticluster.cli.command import Command, say
from elasticluster.cli.flavors import confirm_flavor_changes, report_unchanged
from elasticluster.cli.hosts import add_yes_option, confirm_host_changes
from elasticluster.cli.limits import format_forecast
from elasticluster.cli.overrides import (
    add_override_options,
    add_set_option,
    read_override_options,
    read_set_options,
)
from elasticluster.exceptions import (
    CloudProviderError,
    ElastiClusterError,
    KeypairError,
    NodeNotFound,
    SetupProviderError,
)
from elasticluster.model import SET_UP, Layer, Report, Verdict
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.cluster._workflows.base import Plan, StartOptions, Workflow
    from elasticluster.engine.events import Event

_PlanT = TypeVar("_PlanT", bound="Plan")
_ResultT = TypeVar("_ResultT")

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
    description = (
        "Create a cluster from a template: start the nodes, configure them and verify that each one works. "
        "After a failure, run the command again to continue."
    )
    example = "elasticluster start slurm --nodes 4:compute"
    changes_cluster = True
    takes_rest = True

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument(
            "cluster",
            metavar="TEMPLATE",
            help="A template, which is a [cluster/NAME] section, or an existing cluster.",
        )
        parser.add_argument(
            "-n", "--name", dest="cluster_name", help="Name of the cluster (default: the template name)."
        )
        add_override_options(parser)
        add_start_options(parser)
        add_yes_option(parser, "existing hosts or flavors")
        parser.add_argument(
            "--switch-config",
            action="store_true",
            help="Let an existing cluster take its template from this command's configuration file, instead "
            "of the one that it came from. Use it after moving a project.",
        )
        mode = parser.add_mutually_exclusive_group()
        mode.add_argument(
            "--adopt",
            action="store_true",
            help="If the cluster has no stored record, look for it on the cloud and adopt it, provided that "
            "it was started from this storage.",
        )
        mode.add_argument("--dry-run", action="store_true", help="Show the plan without changing anything.")

    def execute(self) -> int:
        from elasticluster._api.start import TemplateStart
        from elasticluster.cluster._jobs.holds import review_held_jobs

        params = self.params
        overrides = read_override_options(params)
        if params.adopt:
            self._adopt()
        creator = self.creator.taking_over() if params.switch_config else self.creator
        workflow = TemplateStart.from_template(
            creator, params.cluster, self._name, options=build_options(params), **overrides
        )
        confirm_flavor_changes(self, workflow)
        cluster, plan = workflow.cluster, show_planning(self, workflow)
        if params.dry_run:
            record = plan.draft.record
            if record.elastic:
                print(f"Autoscaling: {format_sizes(record)}")
            print(*plan.hosts.describe_further(), render.format_start_plan(record, plan.instances), sep="\n")
            return 0
        confirm_host_changes(self, plan.hosts)
        is_new = workflow.handle.stored is None
        report = show_applying(self, workflow, lambda: workflow.apply(plan))
        if report.verdict is not Verdict.NOT_READY:
            print_summary(self, cluster)
            print_autoscaler(self, cluster)
            print_untested_kinds(self, cluster.record)
            for line in () if is_new else review_held_jobs(workflow.handle):
                print(line)
        return max(print_verdict(self, report), report_unchanged(workflow, report))

    def _adopt(self) -> None:
        from elasticluster._api.adopt import adopt_orphan

        if cloud := adopt_orphan(self.creator, self.params.cluster, self._name):
            say(f"Cluster `{self._name}` was found on cloud {cloud} and adopted.")
            say(describe_lost_overrides(self.params.cluster, self._name))

    def how_to_go_on(self) -> str:
        return self.carry_on(self._name) or "Nothing was created."

    @property
    def _name(self) -> str:
        return str(self.params.cluster_name or self.params.cluster)


class SetupCluster(Command):
    name = "setup"
    description = (
        "Rerun Ansible on a cluster and verify that each node works. Arguments after `--` are passed to "
        "ansible-playbook."
    )
    example = "elasticluster setup slurm -- --tags slurm"
    changes_cluster = True
    takes_rest = True

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        add_set_option(parser)
        add_check_option(parser)
        add_yes_option(parser)

    def execute(self) -> int:
        from elasticluster.cluster._core.handle import Handle
        from elasticluster.cluster._workflows.bring_up import Setup

        workflow = Setup(Handle.of(self.load(self.params.cluster)), build_options(self.params))
        workflow.override(read_set_options(self.params))
        plan = show_planning(self, workflow)
        confirm_host_changes(self, plan.hosts)
        report = show_applying(self, workflow, lambda: workflow.apply(plan), creates_nodes=lambda: False)
        return max(print_verdict(self, report), report_unchanged(workflow, report))

    def how_to_go_on(self) -> str:
        if self.params.set:
            return super().how_to_go_on()
        return f"To continue: {self.line('setup', self.params.cluster)}"


def add_start_options(parser: Any, no_setup: str = "Only start the nodes; do not configure them.") -> None:
    parser.add_argument("--no-setup", action="store_true", help=no_setup)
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


def describe_lost_overrides(template: str, name: str) -> str:
    """Return the note for an adopted cluster. Its tags do not show whether it had overrides."""
    restore = suggest_start(template, name, "--set", "KEY=VALUE")
    return f"Values from `--set` cannot be recovered. If the cluster had any, give them again: {restore}"


def frontend_name(cluster: Cluster) -> str:
    """Return the name of the default SSH node, or the string ``"None"`` if there are no nodes."""
    try:
        return cluster.get_ssh_to_node().name
    except NodeNotFound:
        return "None"


def build_options(params: Any) -> StartOptions:
    from elasticluster.cluster._workflows.base import StartOptions

    on_failure = getattr(params, "on_failure", None)
    sequential = params.verbose >= _SEQUENTIAL_VERBOSITY
    return StartOptions(
        configure=not getattr(params, "no_setup", False),
        stop_on_failure=None if on_failure is None else on_failure == "stop",
        max_parallel=1 if sequential else getattr(params, "max_concurrent_requests", 0),
        extra_args=tuple(params.rest),
        verbosity=params.verbose,
    )


def show_planning(command: Command, workflow: Workflow[_PlanT]) -> _PlanT:
    """Report the template edits, then return the workflow's plan."""
    if edits := workflow.report_edits().format():
        say(edits)
    with command.show_progress() as workflow.handle.listener:
        return workflow.plan(dry_run=getattr(command.params, "dry_run", False))


def show_applying(
    command: Command,
    workflow: Workflow[Any],
    apply: Callable[[], _ResultT],
    *,
    creates_nodes: Callable[[], bool] = lambda: True,
) -> _ResultT:
    """Call `apply` while showing its progress.

    Node failures are left to :func:`print_verdict`, unless `apply` raises. The error then gets a note about
    the resources that remain, provided that the workflow got as far as creating nodes.
    """
    from elasticluster.engine.events import is_failure, message

    cluster = workflow.handle
    failures: list[str] = []
    endpoints = {node.name: (node.address, node.ssh_port) for node in cluster.record.nodes if node.host_keys}

    def listen(event: Event) -> None:
        show(event)
        if is_failure(event):
            failures.append(printable(message(event)))

    try:
        with command.show_progress(failures=False) as show:
            cluster.listener = listen
            result = apply()
    except BaseException as error:
        for failure in failures:
            say(failure)
        # A KeypairError already has a complete hint.
        noted = isinstance(error, CloudProviderError | SetupProviderError) and not isinstance(
            error, KeypairError
        )
        if noted and creates_nodes() and (note := _describe_leftovers(command, workflow)):
            error.add_note(note)
        raise
    finally:
        command.log_path = workflow.log_path
    nodes = [node for node in cluster.record.nodes if node.usable and node.name in endpoints]
    if any(endpoints[node.name] != (node.address, node.ssh_port) for node in nodes):
        regenerate = command.line("ssh-config", cluster.name)
        say(f"Addresses or ports may have changed. Regenerate any saved SSH configuration: {regenerate}")
    return result


def _describe_leftovers(command: Command, workflow: Workflow[Any]) -> str:
    cluster, rolls_back = workflow.handle, workflow.stops_on_failure
    hints = command.carry_on(cluster.name)
    if not hints:
        return "Nothing is left of the cluster." if rolls_back else "Nothing was created."
    if cluster.record.ready:
        return ""  # the cluster is unchanged
    rollback = "Newly created resources were destroyed, except as noted in warnings. "
    return f"{rollback if rolls_back else ''}Existing resources were kept.\n{hints}"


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
    if "jupyterhub" in pages:
        print(
            f"To print the users' logins, run:\n\n    {command.line('handout', cluster.name)}\n", flush=True
        )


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
