"""The program: parses the command line, runs a command, and turns errors into exit codes."""

from __future__ import annotations

import argparse
import contextlib
import logging
import os
import sys
from collections.abc import Sequence
from typing import Any

from elasticluster.cli import plugins, streams
from elasticluster.cli.abbreviations import StableAbbreviationParser
from elasticluster.cli.archives import ExportCluster, ImportCluster
from elasticluster.cli.bake import Bake
from elasticluster.cli.command import AbstractCommand, add_options_to_hints, say
from elasticluster.cli.completion import PrintCompletion
from elasticluster.cli.config import ShowConfiguration
from elasticluster.cli.exit_codes import EXIT_CODES
from elasticluster.cli.gc3pie import GC3PieConfig
from elasticluster.cli.lists import ListClusters, ListNodes, ListTemplates
from elasticluster.cli.migrate import MigrateClusters
from elasticluster.cli.orphans import Adopt, Gc
from elasticluster.cli.pages import OpenPage
from elasticluster.cli.remote import SftpFrontend, SshFrontend
from elasticluster.cli.resize import RemoveNode, Resize
from elasticluster.cli.signals import Interruptions
from elasticluster.cli.ssh_config import PrintSshConfig
from elasticluster.cli.start import SetupCluster, Start
from elasticluster.cli.status import ShowStatus
from elasticluster.cli.stop import Pause, Resume, Stop
from elasticluster.cli.volumes import Volumes
from elasticluster.exceptions import ElastiClusterError

COMMANDS: tuple[type[AbstractCommand], ...] = (
    Start,
    Stop,
    ListClusters,
    ListNodes,
    ListTemplates,
    ShowConfiguration,
    ShowStatus,
    SetupCluster,
    Resize,
    RemoveNode,
    Pause,
    Resume,
    SshFrontend,
    SftpFrontend,
    OpenPage,
    PrintSshConfig,
    Bake,
    Volumes,
    Gc,
    Adopt,
    ExportCluster,
    ImportCluster,
    GC3PieConfig,
    MigrateClusters,
    PrintCompletion,
)

_LOG_LEVELS = (logging.WARNING, logging.INFO, logging.DEBUG)  # by the number of `-v`
_TRACEBACK = 3  # that many `-v` show where an error came from
_EXIT_CODES = "\n".join(f"  {code:3}  {meaning}" for code, meaning in EXIT_CODES.items())
_EPILOG = f"""\
exit codes:
{_EXIT_CODES}

Verbosity: -v also shows Ansible's output and each task, -vv debugging messages, -vvv tracebacks of
errors, -vvvv starts nodes one after another.

New here? Run `elasticluster start slurm`: the configuration file that it writes describes a Slurm cluster
of three containers on this computer."""


def main(argv: Sequence[str] | None = None) -> int:
    """Run a command line, that of this process if none is given; return the exit status."""
    streams.prepare()
    params = argparse.Namespace(verbose=0, config=None, storage=None)
    with Interruptions() as interruptions:
        try:
            command = _parse(sys.argv[1:] if argv is None else list(argv), params)
            interruptions.records = command.records
            return _run(command)
        except KeyboardInterrupt:
            return interruptions.status
        except Exception as error:  # noqa: BLE001 - users are shown a message, not the inside of the program
            return _report(error, params)


def _parse(argv: list[str], params: argparse.Namespace) -> AbstractCommand:
    """Read a command line into `params`; return the command that it names."""
    end = argv.index("--") if "--" in argv else len(argv)
    parser, commands = build_parser(params, argv[:end])
    try:
        parser.parse_args(argv[:end], namespace=params)
    finally:
        sys.stdout.flush()  # what `--help` has printed
    params.verbose += getattr(params, "verbose_after", 0)
    params.rest = argv[end + 1 :]
    logging.basicConfig(format="%(levelname)s: %(message)s", stream=sys.stderr)
    logging.getLogger("elasticluster").setLevel(_LOG_LEVELS[min(params.verbose, len(_LOG_LEVELS) - 1)])
    command = commands[params.command]
    if params.rest and not command.takes_rest:
        parser.error(f"`{params.command}` takes nothing after `--`, but got: {' '.join(params.rest)}")
    return command


def _run(command: AbstractCommand) -> int:
    try:
        command.pre_run()
        status = getattr(command.params, "func", command.execute)() or 0
        sys.stdout.flush()
    except KeyboardInterrupt:
        say(command.how_to_go_on())
        raise
    return int(status)


def _report(error: Exception, params: argparse.Namespace) -> int:
    """Tell the user what went wrong; return the exit status."""
    if isinstance(error, BrokenPipeError):  # the reader has closed the pipe
        streams.give_up()
        return 1
    if isinstance(error, OSError) and streams.is_full(error):
        streams.give_up()
        error = ElastiClusterError(f"The results cannot be written: {error.strerror}.")
    elif not isinstance(error, ElastiClusterError):
        error = _internal(error)
    with contextlib.suppress(OSError):  # standard error cannot be written either
        if params.verbose >= _TRACEBACK:
            import traceback

            traceback.print_exception(error)
        say(
            "\n".join(
                [f"Error: {add_options_to_hints(str(error), params)}", *getattr(error, "__notes__", ())]
            )
        )
    return error.exit_code


def _internal(error: Exception) -> ElastiClusterError:
    wrapped = ElastiClusterError(
        f"Something unexpected went wrong: {type(error).__name__}: {error}",
        hint="What exists is recorded. With -vvv you see where it happened; please report that.",
    )
    wrapped.__cause__ = error
    wrapped.exit_code = os.EX_SOFTWARE
    return wrapped


def build_parser(
    params: argparse.Namespace, argv: Sequence[str] = ()
) -> tuple[argparse.ArgumentParser, dict[str, AbstractCommand]]:
    """Return the parser and, by name, the commands, all of which share `params`.

    Commands of installed packages are added unless `argv` names one of this package.
    """
    formatter = _formatter()
    parser = _Parser(
        prog="elasticluster",
        description="Start, use and stop compute clusters on clouds or on your own computer.",
        epilog=_EPILOG,
        formatter_class=formatter,
    )
    parser.add_argument("--version", action=_Version, nargs=0, help="Print the version and exit.")
    _add_global_options(parser)
    subparsers = parser.add_subparsers(
        dest="command", metavar="COMMAND", required=True, title="commands", parser_class=_CommandParser
    )
    commands: dict[str, AbstractCommand] = {}

    def add(command: AbstractCommand) -> None:
        command.setup(subparsers)
        for name in subparsers.choices.keys() - commands.keys():
            commands[name] = command
            subparsers.choices[name].formatter_class = formatter
            with contextlib.suppress(argparse.ArgumentError):  # a third party's command has such an option
                _add_global_options(subparsers.choices[name], after_command=True)

    for kind in COMMANDS:
        add(kind(params))
    if _command_in(argv) not in commands:
        plugins.mount(subparsers, params, add, say)
    return parser, commands


def _command_in(argv: Sequence[str]) -> str:
    """Return the name of the command in a command line; empty if there is none."""
    options = argparse.ArgumentParser(add_help=False, exit_on_error=False)
    _add_global_options(options)
    options.add_argument("command", nargs="?", default="")
    options.add_argument("rest", nargs=argparse.REMAINDER)
    try:
        return str(options.parse_known_args(argv)[0].command)
    except argparse.ArgumentError:
        return ""


def _formatter() -> Any:
    """Return a help formatter, with colours on a terminal."""
    if not sys.stdout.isatty():
        return argparse.RawDescriptionHelpFormatter
    from rich_argparse import RawDescriptionRichHelpFormatter

    return RawDescriptionRichHelpFormatter


class _Parser(StableAbbreviationParser):
    """Raises an error if its help cannot be written; argparse ignores that."""

    def _print_message(self, message: str, file: Any = None) -> None:
        if message and file is sys.stdout:
            file.write(message)
        else:
            super()._print_message(message, file)


class _CommandParser(_Parser):
    """Accepts options before an optional argument, as argparse does from Python 3.13 on."""

    _parsing = False

    def parse_known_args(self, args: Any = None, namespace: Any = None) -> Any:
        if self._parsing or all(action.nargs != "?" for action in self._get_positional_actions()):
            return super().parse_known_args(args, namespace)
        self._parsing = True
        try:
            return self.parse_known_intermixed_args(args, namespace)  # which calls this method again
        finally:
            self._parsing = False


class _Version(argparse.Action):
    """Print the version; it is looked up only when asked for."""

    def __call__(self, parser: argparse.ArgumentParser, *_unused: Any) -> None:
        from importlib.metadata import version

        print(f"elasticluster version {version('elasticluster')}")
        parser.exit()


def _add_global_options(parser: argparse.ArgumentParser, *, after_command: bool = False) -> None:
    """Add the options that are understood before and after the name of a command.

    Those after it replace those before it; only ``-v`` is counted in both places.
    """
    group = parser.add_argument_group("global options")
    default = argparse.SUPPRESS if after_command else None
    group.add_argument(
        "-v",
        "--verbose",
        action="count",
        default=0,
        dest="verbose_after" if after_command else "verbose",
        help="Say more; repeatable.",
    )
    group.add_argument(
        "-s",
        "--storage",
        metavar="PATH",
        default=default,
        help="Folder or database in which clusters are remembered (default: ~/.elasticluster/storage).",
    )
    group.add_argument(
        "-c",
        "--config",
        metavar="PATH",
        default=default,
        help="Configuration file (default: ~/.elasticluster/config).",
    )
