"""Start options behave the same in every command that accepts them."""

from __future__ import annotations

import argparse
from dataclasses import replace

import pytest

from elasticluster.cli.app import build_parser
from elasticluster.cli.command import AbstractCommand
from elasticluster.cli.start import EXIT_NOT_VERIFIED, build_options, print_verdict
from elasticluster.cluster import Cluster
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._workflows.start import Start
from elasticluster.engine.configure import StartOptions
from elasticluster.model import ClusterRecord, ComponentRef, Report, Verdict

COMMANDS = (["start", "slurm"], ["resume", "slurm"], ["resize", "--add", "1:compute", "slurm"])


def parse_command(words: list[str]) -> AbstractCommand:
    """Parse a command line and return the selected command."""
    params = argparse.Namespace(rest=[])
    parser, commands = build_parser(params, words)
    parser.parse_args(words, namespace=params)
    return commands[words[0]]


def parse_options(words: list[str], start_failure: str = "keep") -> StartOptions:
    """Return the start options that a command line produces."""
    cluster = Cluster("c", start_failure=start_failure)
    workflow = Start(Handle.of(cluster), build_options(parse_command(words).params))
    return replace(workflow.options, stop_on_failure=workflow.stops_on_failure)


@pytest.mark.parametrize("words", COMMANDS, ids=lambda words: words[0])
def test_all_commands_that_start_nodes_parse_the_shared_options_alike(words: list[str]) -> None:
    assert parse_options(words).configure
    assert not parse_options([*words, "--no-setup"]).configure
    assert [parse_options([*words, *option]).max_parallel for option in ([], ["-p", "3"])] == [0, 3]
    assert parse_options([*words, "--max-concurrent-requests", "1"]).max_parallel == 1
    assert parse_options([*words, "--on-failure", "stop"]).stop_on_failure
    assert not parse_options([*words, "--on-failure", "keep"], start_failure="stop").stop_on_failure
    assert parse_options(words, start_failure="stop").stop_on_failure


@pytest.mark.parametrize("words", [*COMMANDS, ["setup", "slurm"]], ids=lambda words: words[0])
def test_unverified_cluster_gives_a_nonzero_exit_code_only_with_the_require_check_flag(
    words: list[str],
) -> None:
    none = ComponentRef(type="none")
    record = ClusterRecord(uuid="u", name="slurm", template="slurm", cloud=none, setup=none)
    report = Report(cluster=record, verdict=Verdict.NOT_VERIFIED, unverified=("mine",))
    assert print_verdict(parse_command(words), report) == 0
    assert print_verdict(parse_command([*words, "--require-check"]), report) == EXIT_NOT_VERIFIED
