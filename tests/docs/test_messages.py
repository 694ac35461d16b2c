"""Check that the messages quoted in the manual exist in the source."""

from __future__ import annotations

import ast
import re
from functools import cache

import pytest
from tests.support.docs.blocks import ROOT, claiming

pytestmark = pytest.mark.integration


ENOUGH = 6
"""Minimum number of literal letters for a string to count as a message."""
EXAMPLES = re.compile("azure|debian|elasticluster|frontend|key|password|refused|slrum|slurm|start|ubuntu")
"""Lowercase words that the manual uses as example values."""


@cache
def messages() -> list[re.Pattern[str]]:
    """Return a pattern for each string in the source, with a group per interpolated value."""
    found = set()
    for path in sorted((ROOT / "src" / "elasticluster").rglob("*.py")):
        nodes = list(ast.walk(ast.parse(path.read_text(encoding="utf-8"))))
        docstrings = {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
        for parts in (parts_of(node) for node in nodes if id(node) not in docstrings):
            if sum(letter.isalpha() for part in parts for letter in part or "") >= ENOUGH:
                found.add("".join("(.*?)" if part is None else re.escape(part) for part in parts))
    return [re.compile(pattern) for pattern in sorted(found)]


def parts_of(text: ast.AST) -> list[str | None]:
    """Return the parts of a string's first line, with None for interpolated values."""
    values = text.values if isinstance(text, ast.JoinedStr) else [text]
    parts: list[str | None] = []
    for value in values:
        if not isinstance(value, ast.Constant):
            parts.append(None)
        elif isinstance(value.value, str):
            line, end, _ = value.value.partition("\n")
            parts.append(line)
            if end:
                break
    return parts if any(parts) else []


def is_value(text: str) -> bool:
    """Return whether text can be an interpolated value: an example, or another message."""
    words = [word.strip(",.;:") for word in text.split()]
    plain = [word for word in words if word.isalpha() and word.islower()]
    return all(map(EXAMPLES.fullmatch, plain)) or matches_source(text)


def matches_source(text: str) -> bool:
    """Return whether a string in the source can produce this text."""
    text = text.strip()
    for pattern in messages():
        found = pattern.fullmatch(text)
        if found and text not in found.groups() and all(map(is_value, found.groups())):
            return True
    return False


QUOTED = [(str(block), line) for block in claiming("messages") for line in block.text.splitlines()]


@pytest.mark.parametrize(("place", "line"), QUOTED)
def test_message_quoted_in_the_docs_exists_in_the_source_code(place: str, line: str) -> None:
    assert matches_source(line), f"{place}: message not found in the source"


@pytest.mark.parametrize(
    "line",
    [
        "Totally Invented Message 42",
        "its instance 1f0c5d3a9b72 is a banana",
        "its instance 1f0c5d3a9b72 banana.",
        "no such thing in any role; did you mean 'slurm_mpi'?",
        "The key is bad: nobody in the world accepts it, is protected by a passphrase, and x.",
    ],
)
def test_message_matcher_rejects_a_quote_that_differs_slightly_from_the_source_code(line: str) -> None:
    assert not matches_source(line)


def test_docs_scan_finds_a_minimum_number_of_quoted_messages() -> None:
    assert len(QUOTED) >= 5
