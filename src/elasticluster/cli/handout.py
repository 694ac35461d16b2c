"""``elasticluster handout`` and ``elasticluster reset-password``: the logins for JupyterHub."""

from __future__ import annotations

import sys
from collections import Counter
from typing import TYPE_CHECKING, Any

from elasticluster._util.hints import CommandLine
from elasticluster.cli.command import Command, say
from elasticluster.cli.spreadsheet import format_text

if TYPE_CHECKING:
    from elasticluster.cluster._access.handout import Handout


class _HandoutCommand(Command):
    records = False
    needs_current_record = False

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument("--csv", action="store_true", help="Print CSV, for a spreadsheet or mail merge.")

    def print_handout(self, *, reset: bool) -> None:
        from elasticluster.cluster._access.handout import fetch_handout, find_hub
        from elasticluster.cluster._core.handle import Handle

        cluster = self.load(self.params.cluster)
        handle = Handle.of(cluster)
        self.entrance(cluster, find_hub(handle).node)
        with handle.runner:
            handout = fetch_handout(handle, self.params.users, reset=reset)
        (_print_csv if self.params.csv else _print_slips)(handout)
        if handout.omitted:
            command = CommandLine("handout", self.params.cluster, *handout.omitted)
            say(f"Teachers and administrators are left out. To print their logins: {command}")
        for warning in handout.warnings:
            say(f"WARNING: {warning}")


class PrintHandout(_HandoutCommand):
    name = "handout"
    description = "Print each JupyterHub user's name, password and URL, as slips to cut apart or as CSV."
    example = "elasticluster handout physics --csv > logins.csv"

    def add_arguments(self, parser: Any) -> None:
        super().add_arguments(parser)
        parser.add_argument(
            "users",
            nargs="*",
            metavar="USER",
            help="Users to print (default: all except teachers and administrators).",
        )

    def execute(self) -> None:
        self.print_handout(reset=False)


class ResetPassword(_HandoutCommand):
    name = "reset-password"
    description = (
        "Give JupyterHub users new passwords, and print them. This logs the users out and stops\n"
        "their notebook kernels. Their files and jobs are kept."
    )
    example = "elasticluster reset-password physics guest07"

    def add_arguments(self, parser: Any) -> None:
        super().add_arguments(parser)
        parser.add_argument("users", nargs="+", metavar="USER", help="User name or e-mail address.")

    def execute(self) -> None:
        self.print_handout(reset=True)


def _print_slips(handout: Handout) -> None:
    slips, names = [], Counter(entry.name for entry in handout.users)
    for entry in handout.users:
        fields = {
            "Name": entry.name or entry.email,
            "E-mail": entry.email if entry.name and names[entry.name] > 1 else "",
            "URL": handout.url,
            "User": entry.user,
            "Password": "" if entry.provider else entry.password or "(chosen by the user)",
            "Sign in": entry.provider and f"with {entry.provider}, as {entry.email}",
            "SHA-256": handout.fingerprint and f"{handout.fingerprint} (self-signed certificate)",
        }
        slips.append("\n".join(f"{label + ':':10}{value}" for label, value in fields.items() if value))
    print("\n\n".join(slips))


def _print_csv(handout: Handout) -> None:
    import csv

    rows = [
        (entry.name, entry.email, entry.user, entry.password, handout.url, handout.fingerprint)
        for entry in handout.users
    ]
    if not (sys.stdout.isatty() or all(cell.isascii() for row in rows for cell in row)):
        sys.stdout.write("\ufeff")  # without this mark, Excel does not read UTF-8
    writer = csv.writer(sys.stdout, lineterminator="\n")
    writer.writerow(("name", "email", "user", "password", "url", "fingerprint"))
    writer.writerows(map(format_text, row) for row in rows)
