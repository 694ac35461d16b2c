"""Problems in a configuration, with file and line."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal

from elasticluster.exceptions import ConfigurationError
from elasticluster.naming import printable

_MAX_SHOWN = 60  # characters of a value in a message
_MAX_COMPARED = 500  # names that are compared with a misspelt one; comparing is slow
_MAX_SUGGESTIONS = 100  # problems of a report that suggest another name
_MISSPELT_RATIO = 0.8  # similarity of a name and its misspelt form


@dataclass(frozen=True, slots=True)
class Position:
    """A line of a file; line 0 is the file as a whole."""

    path: str
    line: int = 0

    def __str__(self) -> str:
        return f"{self.path}:{self.line}" if self.line else self.path


@dataclass(frozen=True, slots=True)
class Problem:
    """A problem or warning: ``file:line: [section] key: message``.

    Attributes:
        code: identifies the problems that callers treat specially.
    """

    at: Position
    message: str
    section: str = ""
    key: str = ""
    code: Literal["", "misspelled-section", "ineffective-variable"] = ""

    def __str__(self) -> str:
        section = f" [{shortened(self.section)}]" if self.section else ""
        key = f" {shortened(self.key)}:" if self.key else ""
        text = f"{self.at}:{section}{key} {self.message}"
        return text if text.isprintable() else printable(text)


@dataclass(slots=True)
class Report:
    """Problems, and warnings: probable mistakes, and what has no effect in this version."""

    problems: list[Problem] = field(default_factory=list)
    warnings: list[Problem] = field(default_factory=list)

    def nearest(self, word: str, known: Iterable[str]) -> str:
        """Return the same as :func:`nearest`, or nothing if the report is long already."""
        return nearest(word, known) if len(self.problems) + len(self.warnings) < _MAX_SUGGESTIONS else ""

    def sorted(self) -> Report:
        """Return the same without duplicates, in the order of files and lines.

        Warnings about a wrong key are added to its problem, as they may be the cause.
        """
        wrong = {(problem.at, problem.key) for problem in self.problems if problem.key}
        causes: dict[tuple[Position, str], list[str]] = defaultdict(list)
        warnings = []
        for warning in in_order(self.warnings):
            if (warning.at, warning.key) in wrong:
                causes[warning.at, warning.key].append(warning.message)
            else:
                warnings.append(warning)
        problems = []
        for problem in in_order(self.problems):
            more = "; ".join(text for text in causes[problem.at, problem.key] if text != problem.message)
            problems.append(replace(problem, message=f"{problem.message} ({more})") if more else problem)
        return Report(problems, warnings)


def in_order(problems: Iterable[Problem]) -> list[Problem]:
    """Return `problems` without duplicates, in the order of files and lines."""
    return sorted(set(problems), key=lambda p: (p.at.path, p.at.line, p.message, p.section, p.key))


def failure(problems: Sequence[Problem], *, hint: str = "") -> ConfigurationError:
    """Return an error with a line for each problem; it is a :class:`voluptuous.MultipleInvalid` too."""
    from elasticluster.config.invalid import InvalidConfigurationError

    return InvalidConfigurationError(problems, hint=hint)


def did_you_mean(word: str, known: Iterable[str]) -> str:
    """Return ``; did you mean 'X'?`` with the :func:`nearest` name, or nothing."""
    near = nearest(word, known)
    return f"; did you mean '{near}'?" if near else ""


def nearest(word: str, known: Iterable[str]) -> str:
    """Return the name in `known` that is most similar to `word`, but not equal; empty if none is."""
    from difflib import get_close_matches
    from itertools import islice

    if len(word) > _MAX_SHOWN:
        return ""
    folded = {name.casefold(): name for name in islice(known, _MAX_COMPARED) if name != word}
    match = get_close_matches(word.casefold(), folded, n=1)
    return folded[match[0]] if match else ""


def is_misspelt(word: str, meant: str) -> bool:
    """Return whether `word` is certainly a misspelt form of `meant`."""
    from difflib import SequenceMatcher

    return SequenceMatcher(None, word.casefold(), meant.casefold()).ratio() >= _MISSPELT_RATIO


def shown(text: str) -> str:
    """Return `text` in quotes, shortened."""
    return f"'{shortened(text)}'"


def shortened(text: str) -> str:
    """Return `text` on one line, with at most 60 characters."""
    line = " ".join(text.split())
    return line if len(line) <= _MAX_SHOWN else f"{line[:_MAX_SHOWN]}…"
