"""``elasticluster ssh`` and ``elasticluster sftp``: connect to a node."""

from __future__ import annotations

import os
import re
import sys
from functools import partial
from typing import Any

from elasticluster.cli.command import Command
from elasticluster.exceptions import UnsupportedError


def _split_arguments(args: list[str]) -> tuple[list[str], list[str]]:
    """Split `args` into ElastiCluster's arguments and OpenSSH's.

    OpenSSH's arguments begin at the first unrecognized word. From there on, ElastiCluster takes only a
    trailing ``-n NODE``, so remote commands such as ``df -h`` and ``srun -n 4 job`` stay intact.
    """
    index, has_cluster = 0, False
    while index < len(args):
        word = args[index]
        if has_cluster and not re.match(r"--|-[ncsvh]", word):
            break
        has_cluster |= not word.startswith("-")
        index += 2 if re.fullmatch(r"-v*[ncs]|--[ncs][a-z]*", word) else 1  # --node, --config, --storage
    match args[index:]:
        case [*remote, "-n" | "--node", node]:
            return [*args[:index], "--node", node], remote
        case [*remote, option] if option.startswith("--node="):
            return [*args[:index], option], remote
    return args[:index], args[index:]


class _RemoteCommand(Command):
    takes_rest = True

    def add_arguments(self, parser: Any) -> None:
        parser.set_defaults(split_arguments=_split_arguments)
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument(
            "-n",
            "--node",
            metavar="NODE",
            help="Node name or kind to connect to (default: the frontend).",
        )

    def execute(self) -> int:
        """Replace this process with ``ssh`` or ``sftp``."""
        from elasticluster._util.openssh import ENVIRONMENT
        from elasticluster.cluster._core.handle import Handle
        from elasticluster.ssh.client import sftp_command, ssh_command

        self.needs_current_record = bool(self.params.node)  # the autoscaler never changes the login node
        cluster = self.load(self.params.cluster)
        node = self.entrance(cluster, self.params.node, keepalive=False)  # a shell survives an outage
        command = ssh_command if self.name == "ssh" else partial(sftp_command, batch=not sys.stdin.isatty())
        with Handle.of(cluster).runner as runner:
            argv = command(
                node.ssh_target(), cluster.known_hosts_file, self.params.rest, reuse=runner.hand_over
            )
        try:
            os.execvpe(argv[0], argv, {**os.environ, **ENVIRONMENT})  # noqa: S606 - exec preserves signals and the exit code
        except OSError as exc:
            raise UnsupportedError(
                f"Cannot run `{argv[0]}`: {exc.strerror}.", hint="Install the OpenSSH client."
            ) from exc


class SshFrontend(_RemoteCommand):
    name = "ssh"
    description = "Log in to a node, or run a command there. Arguments after `--` are passed to ssh."
    example = "elasticluster ssh slurm -- sinfo"


class SftpFrontend(_RemoteCommand):
    name = "sftp"
    description = "Upload and download files. Arguments after `--` are passed to sftp."
    example = "echo 'put data.csv' | elasticluster sftp slurm"
