"""What every command is: a parser, a check before it runs, and the run itself."""

from __future__ import annotations

import argparse
import contextlib
import re
import shlex
import sys
from abc import ABC, abstractmethod
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

from elasticluster.exceptions import ConfirmationRefused, ElastiClusterError, ReadinessError, StateError

if TYPE_CHECKING:
    from collections.abc import Iterator

    from elasticluster.cluster import Cluster, Node
    from elasticluster.conf import Creator
    from elasticluster.engine.events import Event, Listener
    from elasticluster.model import ClusterRecord


class AbstractCommand(ABC):
    """The contract of a subcommand, for our own and for a third party's.

    The smallest `setup` is::

        parser = subparsers.add_parser("start")
        parser.set_defaults(func=self.execute)

    Attributes:
        params: the parsed arguments, from :meth:`pre_run` on.
        takes_rest: whether the command accepts arguments after ``--``, in ``params.rest``.
        records: whether what an interrupted command leaves is to be recorded, which the user is told.
    """

    takes_rest = False
    records = True

    def __init__(self, params: argparse.Namespace) -> None:
        self.params = params

    @abstractmethod
    def setup(self, subparsers: Any) -> None:
        """Add a parser of its own to `subparsers`, with ``func=self.execute`` as default."""

    def pre_run(self) -> None:  # noqa: B027 - most commands have nothing to check
        """Check what the parser cannot check; raise an error to stop the command."""

    @abstractmethod
    def execute(self) -> int | None:
        """Do the work; return the exit status (None means 0)."""

    def how_to_go_on(self) -> str:
        """Return what to tell a user who has interrupted the command; it must not fail."""
        return "Run the same command again to carry on."

    # -- for our own commands ----------------------------------------------------------------------

    @cached_property
    def creator(self) -> Creator:
        """Reads configuration and storage as the global options say, on first use."""
        from elasticluster.conf import open_creator

        return open_creator(self.params.config, self.params.storage, say)

    def load(self, name: str) -> Cluster:
        """Return the stored cluster of that name; its file of known hosts is written anew if that is gone."""
        from elasticluster.ssh.hostkeys import known_hosts, write_known_hosts

        cluster = self.creator.load_cluster(name)
        path = cluster.known_hosts_file
        if known_hosts(cluster.record) and not Path(path).exists():
            with contextlib.suppress(StateError), cluster.repository.store.lock(name):
                write_known_hosts(cluster.record, path)  # else another command does, or nobody may write here
        return cluster

    def entrance(self, cluster: Cluster, wanted: str | None) -> Node:
        """Return the node to log in to: the one that is wanted, or the frontend.

        The cloud is only asked for addresses if the stored one does not answer with the pinned host key.
        """
        from elasticluster.ssh.probe import answers

        node = cluster.get_ssh_to_node(wanted)
        if not (node.preferred_ip and answers(node.ssh_target())):
            cluster.update()
        if not node.preferred_ip:
            reason = f": {node.record.failure}" if node.record.failure else ""
            raise ReadinessError(
                f"Node {node.name} has no address{reason}.",
                hint=f"Bring it up with: {self.bring_up(cluster.record)}",
            )
        return node

    def confirm(self, question: str) -> None:
        """Ask, unless ``--yes`` was given; raise ConfirmationRefused unless the answer is yes."""
        if getattr(self.params, "yes", False):  # a third party's command may have no such option
            return
        sys.stderr.write(f"{question} [y/N] ")
        sys.stderr.flush()
        answer = sys.stdin.readline()
        if not answer.endswith("\n") or not sys.stdin.isatty():
            say("")  # on a terminal, the answer ends the line
        if not answer:
            raise ConfirmationRefused(
                "This needs a confirmation, but standard input ended without an answer.",
                hint="Add `--yes` if you are sure.",
            )
        if answer.strip().lower() not in ("y", "yes"):
            raise ConfirmationRefused("Nothing was changed.")

    def require_terminal(self) -> None:  # noqa: B027 - it has nothing to do any more
        """Do nothing: :meth:`confirm` can ask whatever standard input is. Older commands call this."""

    def line(self, *words: str) -> str:
        """Return a command line that works on the same clusters as this one; passwords in it are masked."""
        return format_command(self.params, *words)

    @contextlib.contextmanager
    def show_progress(self) -> Iterator[Listener]:
        """Yield a listener that shows events, with this command's ``-c`` and ``-s`` in their hints."""
        from dataclasses import replace

        from elasticluster.cli.progress import show_progress
        from elasticluster.engine.events import Notice, Warned

        def listen(event: Event) -> None:
            if isinstance(event, Notice | Warned):
                event = replace(event, text=add_options_to_hints(event.text, self.params))
            show(event)

        with show_progress(self.params.verbose) as show:
            yield listen

    def stored(self, name: str) -> ClusterRecord | None:
        """Return what is stored of a cluster; None if that is nothing, or cannot be read."""
        try:
            return self.creator.create_repository().store.load(name)
        except ElastiClusterError:
            return None

    def carry_on(self, name: str) -> str:
        """Return the commands that carry on with a cluster, or remove it; empty if it is not stored."""
        record = self.stored(name)
        if record is None:
            return ""
        destroy = self.line("stop", name)
        return f"To carry on: {self.bring_up(record)}\nTo destroy the cluster and its data: {destroy}"

    def suggest_firewall_update(self, record: ClusterRecord) -> None:
        """Name the usual cause of SSH timeouts on the clouds whose firewall we manage."""
        if record.cloud.type in ("ec2_boto", "google", "openstack") and record.cloud.section:
            say(
                "If your IP address has changed, the firewall may be blocking SSH. Check `ssh_from` in "
                f"[cloud/{record.cloud.section}], or your own `security_group`, then update the rules: "
                f"{self.bring_up(record)}"
            )

    def bring_up(self, record: ClusterRecord) -> str:
        """Return the command that brings up what is there of a cluster, and makes what is missing."""
        from elasticluster.model import NodeState

        if any(node.state is NodeState.PAUSED for node in record.nodes):
            return self.line("resume", record.name)
        naming = [] if record.template == record.name else ["--name", record.name]
        return self.line("start", record.template, *naming)


class Command(AbstractCommand):
    """A command of this package: its parser is made from these attributes and :meth:`add_arguments`."""

    name: str
    help: str
    description: str
    example: str

    def setup(self, subparsers: Any) -> None:
        parser = subparsers.add_parser(
            self.name, help=self.help, description=self.description, epilog=f"example: {self.example}"
        )
        parser.set_defaults(func=self.execute)
        self.add_arguments(parser)

    @abstractmethod
    def add_arguments(self, parser: Any) -> None: ...


def format_command(params: argparse.Namespace, *words: str) -> str:
    """Return a command line with the ``-c`` and ``-s`` options in `params`; passwords are masked."""
    from elasticluster.config.masking import presentable

    storage = presentable("", params.storage or "")
    options = [("-c", params.config), ("-s", storage)]
    given = [word for option, value in options if value for word in (option, value)]
    return shlex.join(["elasticluster", *given, *words])


def add_options_to_hints(text: str, params: argparse.Namespace) -> str:
    """Add ``-c`` and ``-s`` to suggested commands, which could otherwise act on a namesake cluster."""
    return re.sub(r"(?:(?<=`)|(?<=: ))elasticluster(?= [a-z])", lambda _: format_command(params), text)


def add_cloud_option(parser: Any) -> None:
    parser.add_argument(
        "--cloud",
        action="append",
        default=[],
        metavar="NAME",
        help="Ask only the cloud of the section [cloud/NAME]; repeatable (default: all of them).",
    )


def say(text: str) -> None:
    """Tell the user something that is not a result."""
    print(text, file=sys.stderr, flush=True)
