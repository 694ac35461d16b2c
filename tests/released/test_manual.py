"""The examples in the previous release's manual, which is taken from Git, still fit this version."""

from __future__ import annotations

import argparse
import itertools
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from tests.support.docs.blocks import Block, blocks_of
from tests.support.paths import ROOT
from tests.support.released.record import PREVIOUS

from elasticluster.cli.app import _parse

_COMMAND_RE = re.compile(r"(?m)(?:^ *|\$\(|[|;&] +)(?:\w+=\S+ +)*elasticluster +(.*)")
_CONTEXT = """# mypy: disable-error-code="abstract, assignment, union-attr"
import elasticluster
cluster = elasticluster.load("lab")
"""
"""What a fragment of a program assumes. The examples were not written to pass every check."""


@pytest.fixture(scope="module")
def blocks(tmp_path_factory: pytest.TempPathFactory) -> list[Block]:
    directory = tmp_path_factory.mktemp("manual")
    git = ["git", "-C", str(ROOT), "archive", PREVIOUS, "README.md", "docs"]
    archive = subprocess.run(git, capture_output=True, check=False)
    if archive.returncode:
        pytest.skip("the checkout has no history")
    subprocess.run(["tar", "-x", "-C", directory], input=archive.stdout, check=True)
    return [block for page in sorted(directory.rglob("*.md")) for block in blocks_of(page)]


def list_calls(script: str) -> Iterator[list[str]]:
    """Yield the arguments of each call of `elasticluster`, up to the shell's next operator."""
    script = script.replace("\\\n", " ")
    for match in _COMMAND_RE.finditer(script):
        words = shlex.shlex(script[match.start(1) :], posix=True, punctuation_chars="();<>|&\n")
        words.whitespace, words.whitespace_split, words.commenters = " ", True, ""
        yield [*itertools.takewhile(lambda word: word[:1] not in {*"();<>|&\n#"}, words)]


def is_accepted(call: list[str]) -> bool:
    try:
        _parse(call, argparse.Namespace(verbose=0, config=None, storage=None))
    except SystemExit as error:
        return not error.code
    return True


def test_command_lines_are_accepted(blocks: list[Block]) -> None:
    shell = [block for block in blocks if block.language in ("sh", "console")]
    scripts = [script for block in shell for script, _ in block.commands()]
    calls = {shlex.join(call) for script in scripts for call in list_calls(script)}
    assert len(calls) > 300
    assert sorted(call for call in calls if not is_accepted(shlex.split(call))) == []


@pytest.mark.full
def test_python_examples_use_existing_names_and_arguments(blocks: list[Block], tmp_path: Path) -> None:
    examples = [
        block for block in blocks if block.language == "python" and block.claim not in ("file", "job")
    ]
    assert len(examples) > 10
    for page, group in itertools.groupby(examples, lambda block: block.page):
        program = _CONTEXT + "\n".join(block.text for block in group)
        (tmp_path / f"{page.parent.name}_{page.stem}.py".replace("-", "_")).write_text(program)
    command = [sys.executable, "-m", "mypy", "--strict", *tmp_path.glob("*.py")]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)  # shares the cache
    assert done.returncode == 0, done.stdout + done.stderr
