"""The ``help`` command, the grouped command list and suggestions for mistyped commands."""

# ruff: noqa: SLF001 - argparse has no public API for inspecting or grouping subcommands
from __future__ import annotations

import argparse
from collections.abc import Collection
from typing import Any

from elasticluster.cli.catalog import GROUPS
from elasticluster.cli.command import Command
from elasticluster.naming import printable

_SYNONYMS = {"create": "start", "launch": "start", "delete": "stop", "destroy": "stop", "ls": "list"}


class ShowHelp(Command):
    name = "help"
    description = "Show a command's options, or list all commands."
    example = "elasticluster help start"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("topic", nargs="?", metavar="COMMAND", help="Name of the command.")

    def execute(self) -> None:
        topic = self.params.topic
        parser, commands = self.params.build_parser(argparse.Namespace(), [topic] if topic else [])
        if topic and topic not in commands:
            parser.error(format_unknown_command(topic, commands))
        (subparsers,) = parser._get_positional_actions()
        (subparsers.choices[topic] if topic else parser).print_help()


def group_commands(parser: argparse.ArgumentParser, subparsers: Any, plugins: Collection[str]) -> None:
    """Replace the flat command list in a parser's help with one section per group, and one for plugins."""
    options = [group for group in parser._action_groups if subparsers not in group._group_actions]
    parser._action_groups.clear()
    entries = {entry.dest: entry for entry in subparsers._choices_actions}
    for title, commands in GROUPS.items():
        names = [command.name for command in commands if command.name not in plugins]
        parser.add_argument_group(title)._group_actions.extend(map(entries.pop, names))
    parser.add_argument_group("plugin commands")._group_actions.extend(entries.values())
    parser._action_groups.extend(options)


def format_unknown_command(name: str, commands: Collection[str]) -> str:
    from difflib import get_close_matches

    matches = get_close_matches(name.lower(), [*commands, *_SYNONYMS], n=1)
    suggestion = f" Did you mean '{_SYNONYMS.get(matches[0], matches[0])}'?" if matches else ""
    return f"unknown command '{printable(name)}'.{suggestion}\nTo list all commands: elasticluster --help"
