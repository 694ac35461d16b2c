"""The ``resume`` command."""

from __future__ import annotations

from typing import Any

from elasticluster.cli.autoscale import print_autoscaler
from elasticluster.cli.command import Command
from elasticluster.cli.flavors import confirm_flavor_changes, report_unchanged
from elasticluster.cli.hosts import add_yes_option
from elasticluster.cli.overrides import add_set_option, read_set_options
from elasticluster.cli.start import (
    add_start_options,
    build_options,
    print_summary,
    print_verdict,
    show_applying,
    show_planning,
)
from elasticluster.model import Verdict


class Resume(Command):
    name = "resume"
    description = (
        "Restart the instances of a paused cluster, configure them and verify that each node works. "
        "Interrupted jobs are held until you release them. Arguments after `--` are passed to "
        "ansible-playbook."
    )
    example = "elasticluster resume slurm"
    changes_cluster = True
    takes_rest = True

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of a paused cluster.")
        parser.add_argument(
            "--lifetime",
            metavar="DURATION",
            help="Power off after this time, such as 4h, or `never`; also for a running cluster (default: "
            "renew only an expired lifetime).",
        )
        parser.add_argument(
            "--release",
            action="store_true",
            help="Run the held jobs again from the beginning, also if the cluster is running already.",
        )
        add_set_option(parser)
        add_start_options(parser)
        add_yes_option(parser, "flavors")

    def execute(self) -> int:
        from elasticluster.cluster._core.handle import Handle
        from elasticluster.cluster._jobs.holds import review_held_jobs
        from elasticluster.cluster._workflows import bring_up

        cluster = self.load(self.params.cluster)
        workflow = bring_up.Resume(
            Handle.of(cluster), build_options(self.params), lifetime=self.params.lifetime
        )
        workflow.override(read_set_options(self.params))
        confirm_flavor_changes(self, workflow)
        plan = show_planning(self, workflow)
        report = show_applying(self, workflow, lambda: workflow.apply(plan))
        if report.verdict is not Verdict.NOT_READY:
            print_summary(self, cluster)
            print_autoscaler(self, cluster)
        code = max(print_verdict(self, report), report_unchanged(workflow, report))
        if report.verdict is not Verdict.NOT_READY:
            for line in review_held_jobs(Handle.of(cluster), releases=self.params.release):
                print(line)
        return code

    def how_to_go_on(self) -> str:
        if self.params.set:
            return super().how_to_go_on()
        release = ["--release"] if self.params.release else []
        return f"To continue: {self.line('resume', self.params.cluster, *release)}"
