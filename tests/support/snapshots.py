"""The ``snapshot`` fixture: tests assert the values in a message, and a snapshot holds its wording.

::

    assert result.stderr == snapshot("config:4", "floating", "perhaps")
    with snapshot.raises(NodeNotFound, "compute009"):
        cluster.get_node_by_name("compute009")

The message must contain every value, in any order, and match the test's next entry in
``snapshots/MODULE.yaml`` beside the test module. In an entry, ``…`` matches any text.

After rewording a message or adding a test, run ``UPDATE_SNAPSHOTS=1 pytest ...`` and review the diff. That
rewrites the entries that no longer match; a missing value still fails. Output that scripts parse does not
belong in a snapshot: compare it literally.
"""

from __future__ import annotations

import contextlib
import fcntl
import os
import re
import sys
import tempfile
import zlib
from collections.abc import Container, Iterator, Sequence
from functools import cache
from pathlib import Path

import pytest
import yaml

WILDCARD = "…"
_MAX_CASE_ID = 40
_DIRECTORIES = (str(Path(__file__).parents[2]), sys.prefix, os.path.realpath(tempfile.gettempdir()))
_VOLATILE = re.compile(
    "|".join(
        [
            *(rf"{re.escape(directory)}/[\w./-]*\w" for directory in _DIRECTORIES),
            r"\b[0-9a-f]{8}[0-9a-f-]*\b",  # IDs
            re.escape(f"{Path.home()}/"),
            r"\b\w+\.py:\d+",  # source locations in log records
            r"SHA256:[\w+/]+",  # key fingerprints
            r"\b\d{4}-\d\d-\d\d[ T][\d:]+",  # timestamps
            r"\b\d{4,}\b",  # ports and process IDs
            r"\b[\d.]+(?= m?s\b)",  # durations
        ]
    )
)


def contains_value(text: str, value: object) -> bool:
    """Return whether `value` occurs in `text`, other than inside a longer word or number."""
    literal = str(value)
    before = r"(?<![^\W_])" if literal[:1].isalnum() else ""
    after = r"(?![^\W_])" if literal[-1:].isalnum() else ""
    return bool(re.search(before + re.escape(literal) + after, text))


class Message:
    """Equal to a non-empty string that contains the values and matches the wording."""

    __hash__ = None

    def __init__(self, values: Sequence[object], wording: str, *, update: bool) -> None:
        self.values = values
        self.wording = wording
        self._update = update

    def __eq__(self, text: object) -> bool:
        if not (isinstance(text, str) and text and all(contains_value(text, value) for value in self.values)):
            return False
        if re.fullmatch(".*".join(map(re.escape, self.wording.split(WILDCARD))), text, re.DOTALL):
            return True
        if self._update:
            self.wording = _VOLATILE.sub(WILDCARD, text)
        return self._update

    def __repr__(self) -> str:
        return f"<message with {list(self.values)}, worded {self.wording!r} (see tests/support/snapshots.py)>"


class Snapshot:
    """The messages that one test expects, in order."""

    def __init__(self, stored: Sequence[str], *, update: bool = False) -> None:
        self.messages: list[Message] = []
        self._stored = iter(stored)
        self._update = update

    def __call__(self, *values: object) -> Message:
        """Return a matcher for the next message."""
        self.messages.append(Message(values, next(self._stored, ""), update=self._update))
        return self.messages[-1]

    @contextlib.contextmanager
    def raises(self, error: type[BaseException], *values: object) -> Iterator[pytest.ExceptionInfo]:
        """Expect an exception whose message and hint contain the values."""
        expected = self(*values)
        with pytest.raises(error) as caught:
            yield caught
        assert str(caught.value) == expected, f"{str(caught.value)!r} != {expected}"


@cache
def _load(path: Path) -> dict[str, list[str]]:
    return (yaml.safe_load(path.read_text(encoding="utf-8")) if path.exists() else None) or {}


def _save(path: Path, key: str, wordings: list[str], tests: Container[str]) -> None:
    """Store one test's entries and drop those of deleted tests."""
    path.parent.mkdir(exist_ok=True)
    with path.open("a+", encoding="utf-8") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        file.seek(0)
        entries = (yaml.safe_load(file) or {}) | {key: wordings}
        current = {name: texts for name, texts in entries.items() if name.partition("[")[0] in tests}
        file.truncate(0)
        yaml.safe_dump(current, file, allow_unicode=True, width=sys.maxsize)


@pytest.fixture
def snapshot(request: pytest.FixtureRequest) -> Iterator[Snapshot]:
    """Return matchers for the messages of the current test."""
    path = request.path.with_name("snapshots") / f"{request.path.stem}.yaml"
    key = request.node.name
    function, _, case = key.partition("[")
    if len(case) > _MAX_CASE_ID:
        key = f"{function}[{zlib.crc32(case.encode()):08x}]"
    stored, update = _load(path).get(key, []), os.environ.get("UPDATE_SNAPSHOTS") == "1"
    expected = Snapshot(stored, update=update)
    yield expected
    wordings = [message.wording for message in expected.messages]
    if update and wordings != stored[: len(wordings)]:
        _save(path, key, wordings, vars(request.module))
