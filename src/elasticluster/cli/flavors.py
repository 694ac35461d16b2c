"""Confirm the flavor changes that `start` and `resume` can make, and report unmade changes."""

from __future__ import annotations

import contextlib
import sys
from typing import TYPE_CHECKING

from elasticluster.cli.command import say
from elasticluster.exceptions import ConfirmationRefused

if TYPE_CHECKING:
    from elasticluster.cli.command import Command
    from elasticluster.cluster._workflows.bring_up import BringUp
    from elasticluster.model import Report

EXIT_NOT_CHANGED = 3


def confirm_flavor_changes(command: Command, workflow: BringUp) -> None:
    """Ask only on a terminal. The command works without the changes, so a script must not have to answer."""
    params = command.params
    workflow.change_flavors = getattr(params, "yes", False)
    if workflow.change_flavors or getattr(params, "dry_run", False):
        return
    if workflow.edits.flavors and sys.stdin and sys.stdin.isatty():
        lines = workflow.report_edits().describe_flavors()
        say("\n".join(["These nodes can keep their disks and start on the template's flavor:", *lines]))
        with contextlib.suppress(ConfirmationRefused):
            command.confirm("Do you want to change them?")
            workflow.change_flavors = True


def report_unchanged(workflow: BringUp, report: Report) -> int:
    """Name the requested changes that were not made, and return the lowest exit code that is then due."""
    if text := workflow.describe_unchanged(report):
        say(text)
    return EXIT_NOT_CHANGED if text else 0
