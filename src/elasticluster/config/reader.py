"""Parse INI files, recording the file and line of every section and key.

:mod:`configparser` does not track positions, so this module reimplements its rules as version 1.x
configured them (``strict=False``, case-sensitive keys):

- ``[section]``, ``key = value`` or ``key: value``; lines that begin with ``#`` or ``;`` are comments;
- a line indented deeper than its key continues the key's value, even after blank lines;
- repeated sections are merged; a repeated key keeps its first position and its last value.

In addition, an indented ``#!…`` or ``#cloud-config`` line continues a value, so that a script can
begin on its own line.

Any other line is an error in its section. Templates that do not use that section still work.

Parsing takes linear time on any input.
"""

from __future__ import annotations

import io
import os
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from fnmatch import fnmatchcase
from pathlib import Path

from elasticluster._util.input_limits import CONFIGURATION_BYTES, CONFIGURATION_LINES, read_limited
from elasticluster._util.parsing import quote
from elasticluster._util.text import MIXED_ENCODINGS, DecodedText, decode_file
from elasticluster.config.problems import Position, Problem, build_error

DEFAULT = "DEFAULT"
"""The section whose keys other sections inherit."""

LOCAL_SUFFIX = ".local.conf"
"""Ends the name of a drop-in file that `config set` creates for values that another file cannot take."""

_HEADER_RE = re.compile(r"\[([^\[\]]+)\]\s*(?:[#;].*)?")
_SEPARATOR_RE = re.compile(r"[=:]")
_MAX_PROBLEMS = 100  # syntax errors reported per section, and outside sections
_SCRIPT_STARTS = ("#!", "#cloud-config")


@dataclass(frozen=True, slots=True)
class Entry:
    """A key and its value.

    Attributes:
        key: the key as written in the file.
        text: the stripped value, with continuation lines joined by newlines.
        at: the position of the key.
        file: the index of the file, in reading order.
        replaces: the positions of the other values that earlier files gave this key.
        lines: the line number of each line of `text`, which skips the comments between them.
    """

    section: str
    key: str
    text: str
    at: Position
    file: int = 0
    replaces: tuple[Position, ...] = ()
    lines: tuple[int, ...] = field(default=(), compare=False)

    @property
    def weight(self) -> tuple[bool, int]:
        """This entry's precedence when the same key is set under several aliases.

        Entries in ``[DEFAULT]`` rank lowest, and later files override earlier ones.
        """
        return self.section != DEFAULT, self.file

    def problem(self, message: str) -> Problem:
        """Return a :class:`Problem` that points to this entry's file and line.

        Only the key's first word is shown: if the line is missing its ``=``, the rest may be a secret.
        """
        word, *rest = self.key.split(maxsplit=1)
        return Problem(self.at, message, self.section, f"{word} …" if rest else self.key)

    def unused(self, message: str, *, is_harmless: bool = False) -> Problem:
        """Return a warning that a template makes no use of this entry, or of a part of its value."""
        return replace(self.problem(message), code="unused", is_harmless=is_harmless)

    def ignored(self, reason: str) -> Problem:
        """Return a warning that this key is not read at all."""
        return replace(self.problem(f"ignored: {reason}"), ignored_because=reason)

    def unread(self, reason: str) -> Problem:
        """Return a warning that this key is ignored, because it is unknown or in the wrong section."""
        return replace(self.ignored(reason), code="unread")

    def conflict(self, other: Entry, *, opposite: bool = False) -> Problem:
        """Return a :class:`Problem` reporting that this key conflicts with its alias or inverse, `other`."""
        relation = "inverse" if opposite else "alias"
        return self.problem(f"conflicts with its {relation} '{other.key}' ({other.at}); remove one")


@dataclass(frozen=True, slots=True)
class Section:
    """A section with its keys, in order.

    Attributes:
        name: the text between the brackets.
        at: the position of the section's first header.
        problems: syntax errors.
        warnings: likely mistakes.
        named: the keys referenced as ``%(NAME)s``; populated during interpolation.
        headers: the positions of all of the section's headers; not kept by interpolation.
    """

    name: str
    at: Position
    entries: dict[str, Entry] = field(default_factory=dict)
    problems: list[Problem] = field(default_factory=list)
    warnings: list[Problem] = field(default_factory=list)
    named: set[str] = field(default_factory=set)
    headers: list[Position] = field(default_factory=list, compare=False)

    def problem(self, message: str, key: str = "") -> Problem:
        """Return a :class:`Problem` that points to the section header. `key` may name a missing key."""
        return Problem(self.at, message, self.name, key)

    def text(self, key: str) -> str:
        """Return the value of `key`, or an empty string if it is unset."""
        entry = self.entries.get(key)
        return entry.text if entry else ""


@dataclass(frozen=True, slots=True)
class Document:
    """The merged contents of all configuration files.

    Attributes:
        paths: the files, in reading order.
        sections: the sections by name, in file order.
        problems: errors outside any section.
        literal: whether interpolation is disabled.
        directories: the drop-in directories, which need not exist.
    """

    paths: tuple[str, ...]
    sections: dict[str, Section] = field(default_factory=dict)
    problems: list[Problem] = field(default_factory=list)
    literal: bool = False
    directories: tuple[str, ...] = ()


def config_files(path: str | Path) -> list[Path]:
    """Return `path` followed by the sorted drop-in files ``path.d/*.conf``.

    Hidden files are skipped. A missing `path` is omitted if there are drop-in files.
    """
    main = Path(os.path.expanduser(path))  # noqa: PTH111 - Path.expanduser() raises for unknown users
    directory = locate_drop_ins(path)
    try:
        names = os.listdir(directory)  # noqa: PTH208 - glob() would ignore an unreadable directory
    except (FileNotFoundError, NotADirectoryError, ValueError):
        names = []
    except OSError as exc:
        raise build_error([Problem(Position(directory), f"cannot read directory: {exc.strerror}")]) from exc
    drop_ins = [Path(directory, name) for name in sorted(names) if fnmatchcase(name, "[!.]*.conf")]
    # A dangling symlink is kept so that reading it reports an error.
    return [main, *drop_ins] if os.path.lexists(main) or not drop_ins else drop_ins


def locate_drop_ins(path: str | Path) -> str:
    """Return the directory of a configuration file's drop-in files."""
    return f"{Path(os.path.expanduser(path))}.d"  # noqa: PTH111 - Path.expanduser() raises for unknown users


def read_files(paths: Iterable[Path], texts: Mapping[Path, str] | None = None) -> Document:
    """Read configuration files; later files take precedence. `texts` replaces the content of all."""
    files = list(paths)
    document = Document(tuple(map(str, files)))
    for index, path in enumerate(files):
        parser = _Parser(str(path), document, index)
        text = decode_content(path, read_file(path)).text if texts is None else texts[path]
        for number, line in enumerate(io.StringIO(text, newline=None), start=1):
            parser.feed(number, line)
        parser.finish()
    return document


def read_file(path: Path) -> bytes:
    try:
        content = read_limited(path, CONFIGURATION_BYTES)
    except FileNotFoundError as exc:
        raise build_error([Problem(Position(str(path)), "file not found")]) from exc
    except (OSError, ValueError) as exc:
        reason = getattr(exc, "strerror", None) or exc
        raise build_error([Problem(Position(str(path)), f"cannot read file: {reason}")]) from exc
    if max(content.count(b"\n"), content.count(b"\r")) > CONFIGURATION_LINES:
        message = f"cannot read file: it has more than the limit of {CONFIGURATION_LINES:,} lines"
        raise build_error([Problem(Position(str(path)), message)])
    return content


def decode_content(path: Path, content: bytes) -> DecodedText:
    try:
        decoded = decode_file(content)
    except UnicodeError as exc:
        raise build_error([Problem(Position(str(path)), str(exc))]) from exc
    if number := decoded.find_garbled_line(("#", ";")):
        raise build_error([Problem(Position(str(path), number), MIXED_ENCODINGS)])
    return decoded


def _check_encoding(line: str) -> str:
    """Return an error message if `line` is not valid text, otherwise an empty string."""
    if "\0" in line:
        return "line contains a NUL byte"
    try:
        line.encode()
    except UnicodeEncodeError:
        return "line is not valid UTF-8"
    return ""


class _Parser:
    """Parses one configuration file into a :class:`Document`."""

    def __init__(self, path: str, document: Document, file: int) -> None:
        self._path = path
        self._file = file
        self._document = document
        self._section: Section | None = None  # None after an invalid header, so its keys are skipped
        self._broken_header = False
        self._key = ""  # the key that the next line may continue
        self._value: list[str] = []
        self._at = Position(path)
        self._indent = 0
        self._lines: list[int] = []
        self._blanks: list[int] = []  # pending blank lines, kept only if the value continues

    def feed(self, number: int, line: str) -> None:
        text = line.strip()
        indent = len(line) - len(line.lstrip())
        continues = bool(self._key) and indent > self._indent
        at = Position(self._path, number)
        if not text:
            self._blanks.append(number)
        elif text[0] in "#;" and not (continues and text.startswith(_SCRIPT_STARTS)):
            return
        elif problem := _check_encoding(text):
            if text.startswith("["):
                self.finish()
                self._section, self._broken_header = None, True
            self._report(at, problem)
        elif continues:
            self._value += ["" for _ in self._blanks] + [text]
            self._lines += [*self._blanks, number]
            self._blanks = []
        else:
            self.finish()
            self._indent = indent
            self._parse_line(text, at)

    def finish(self) -> None:
        """Store the pending entry, if any."""
        section, key = self._section, self._key
        if section and key:
            entry = Entry(
                section.name,
                key,
                "\n".join(self._value),
                self._at,
                self._file,
                lines=(self._at.line, *self._lines),
            )
            old = section.entries.get(key)
            if old and old.text != entry.text and old.at.path == self._path:
                warning = entry.problem(f"duplicate key; overrides line {old.at.line}")
                section.warnings.append(replace(warning, code="duplicate" if old.text else ""))
            if old:
                differs = old.text != entry.text and old.at.path != self._path
                entry = replace(entry, replaces=(*old.replaces, old.at) if differs else old.replaces)
            section.entries[key] = entry
        self._key, self._value, self._lines, self._blanks = "", [], [], []

    def _parse_line(self, text: str, at: Position) -> None:
        """Parse a line that is not a continuation."""
        separator = _SEPARATOR_RE.search(text)
        if text.startswith("["):
            self._start_section(text, at)
        elif not separator or not separator.start():
            self._report(at, "expected [SECTION], KEY=VALUE or a comment")
        else:
            key = text[: separator.start()].rstrip()
            if self._section:
                self._key, self._value, self._at = key, [text[separator.end() :].lstrip()], at
            elif not self._broken_header:
                self._report(at, f"key {quote(key)} comes before the first [SECTION]")

    def _start_section(self, text: str, at: Position) -> None:
        match = _HEADER_RE.fullmatch(text)
        name = match[1].strip() if match else ""
        self._broken_header = not name
        if name:
            self._section = self._document.sections.setdefault(name, Section(name, at))
            self._section.headers.append(at)
        else:
            self._section = None
            self._report(at, "expected a section such as [cluster/NAME]")

    def _report(self, at: Position, message: str) -> None:
        problems = self._section.problems if self._section else self._document.problems
        if len(problems) == _MAX_PROBLEMS:
            message = "too many syntax errors: is this a configuration file?"
        if len(problems) <= _MAX_PROBLEMS:
            problems.append(Problem(at, message, self._section.name if self._section else ""))
