"""Configuration errors and warnings, with their file positions."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal

from elasticluster._util.parsing import truncate
from elasticluster._util.setting_names import spell, spell_in_text
from elasticluster._util.spelling import closest_match
from elasticluster.exceptions import ConfigurationError
from elasticluster.naming import printable

_MAX_SUGGESTIONS = 100  # spelling suggestions per report
_TYPO_RATIO = 0.8  # minimum similarity for a name to be treated as a typo


@dataclass(frozen=True, slots=True)
class Position:
    """A position in a file. Line 0 refers to the whole file."""

    path: str
    line: int = 0

    def __str__(self) -> str:
        return f"{self.path}:{self.line}" if self.line else self.path


LOST_CODES = ("duplicate", "unread", "unused")
"""The codes of the warnings that become errors if they are about a protective setting."""

OVERRIDE = Position("--set")
"""The position of a value that overrides a template's."""


@dataclass(frozen=True, slots=True)
class Problem:
    """An error or warning, formatted as ``file:line: [section] key: message``.

    Attributes:
        code: identifies the problems that callers treat specially. An ``unused`` warning is about one
            template, and is dropped if another template uses the same line. An ``unread`` one is about
            a key that is unknown or in the wrong place. A ``duplicate`` has discarded another value.
        ignored_because: why a key is not read at all. A command that sets such a key fails.
        meant: the ``unread`` key, if it is not `key`.
        is_harmless: whether an ``unused`` line is known to leave no node without the setting.
    """

    at: Position
    message: str
    section: str = ""
    key: str = ""
    code: Literal["", "duplicate", "misspelled-section", "unread", "unused", "unsupported"] = field(
        default="", compare=False
    )
    ignored_because: str = field(default="", compare=False)
    meant: str = field(default="", compare=False)
    is_harmless: bool = field(default=False, compare=False)

    def __str__(self) -> str:
        shown = self.respell() if self.at == OVERRIDE else self
        section = f" [{truncate(self.section)}]" if self.section else ""
        key = f" {truncate(shown.key)}:" if self.key else ""
        text = f"{self.at}:{section}{key} {shown.message}"
        return text if text.isprintable() else printable(text)

    def respell(self) -> Problem:
        """Return the problem with the command line's names for settings, instead of a file's keys."""
        return replace(self, key=spell(self.key), message=spell_in_text(self.message))


@dataclass(slots=True)
class Report:
    """Validation results: errors, and warnings about likely mistakes or ignored settings."""

    problems: list[Problem] = field(default_factory=list)
    warnings: list[Problem] = field(default_factory=list)

    def find_closest(self, word: str, known: Iterable[str]) -> str:
        """Return the closest match for `word` in `known`, or an empty string.

        Fuzzy matching is slow, so it is skipped once the report is very long.
        """
        if len(self.problems) + len(self.warnings) >= _MAX_SUGGESTIONS:
            return ""
        return closest_match(word, known)

    def sorted(self) -> Report:
        """Return a deduplicated copy, sorted by file and line.

        If a key has both an error and warnings, the warnings are appended as a possible explanation.
        """
        invalid_keys = {(problem.at, problem.key) for problem in self.problems if problem.key}
        causes: dict[tuple[Position, str], list[str]] = defaultdict(list)
        warnings = []
        for warning in sort_problems(self.warnings):
            if (warning.at, warning.key) in invalid_keys:
                causes[warning.at, warning.key].append(warning.message)
            else:
                warnings.append(warning)
        problems = []
        for problem in sort_problems(self.problems):
            details = "; ".join(text for text in causes[problem.at, problem.key] if text != problem.message)
            problems.append(
                replace(problem, message=f"{problem.message} ({details})") if details else problem
            )
        return Report(problems, warnings)


def sort_problems(problems: Iterable[Problem]) -> list[Problem]:
    """Deduplicate `problems` and sort them by file and line."""
    return sorted(set(problems), key=lambda p: (p.at.path, p.at.line, p.message, p.section, p.key))


def build_error(problems: Sequence[Problem], *, hint: str = "") -> ConfigurationError:
    """Build a ConfigurationError that lists one problem per line.

    The error can also be caught as :class:`voluptuous.MultipleInvalid`.
    """
    from elasticluster.config.legacy_errors import InvalidConfigurationError

    return InvalidConfigurationError(problems, hint=hint)


def did_you_mean(word: str, known: Iterable[str]) -> str:
    """Return ``; did you mean 'X'?`` if :func:`closest_match` finds a name, or else an empty string."""
    suggestion = closest_match(word, known)
    return f"; did you mean '{suggestion}'?" if suggestion else ""


def is_typo(word: str, intended: str) -> bool:
    from difflib import SequenceMatcher

    return SequenceMatcher(None, word.casefold(), intended.casefold()).ratio() >= _TYPO_RATIO
