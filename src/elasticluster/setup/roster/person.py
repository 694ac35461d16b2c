"""The people in a roster, and the rows that get no account."""

from __future__ import annotations

import hashlib
import re
from dataclasses import dataclass, field

from elasticluster._util.parsing import quote
from elasticluster.playbooks.roles.common.files.matching import digest
from elasticluster.setup.roster.columns import EMAIL_RE, fold
from elasticluster.setup.roster.table import Row

IDENTIFIERS = {"email": "e-mail address", "login": "user name", "id": "ID"}

_MAX_USER = 27  # leaves room for a number that tells namesakes apart


@dataclass(frozen=True, slots=True, kw_only=True, order=True)
class Person:
    """A roster's entry.

    Attributes:
        user: the preferred account name. The cluster adds a number if it is taken.
        login: the user name in the roster, if it has such a column.
        spare: digests of the row's identifiers that were passed over, separated by spaces. With these, the
            cluster recognizes an account that was created from another column.
        columns: the headings or numbers of the columns that were used.
    """

    user: str = ""
    name: str = ""
    email: str = ""
    login: str = ""
    id: str = ""
    spare: str = ""
    line: int = field(default=0, compare=False)
    columns: tuple[str, ...] = field(default=(), compare=False)

    @property
    def is_identified(self) -> bool:
        return bool(self.email or self.login or self.id)

    def may_be(self, other: Person) -> bool:
        """Return whether no detail differs, apart from accents and the order of words."""

        def list_words(text: str) -> list[str]:
            return sorted(re.findall(r"\w+", fold(text)))

        pairs = [(getattr(self, kind), getattr(other, kind)) for kind in ("name", *IDENTIFIERS)]
        return all(list_words(ours) == list_words(theirs) for ours, theirs in pairs if ours and theirs)


@dataclass(slots=True)
class Roster:
    """What was read. Each row with content is the line of one person, or is in `skipped`.

    Attributes:
        warnings: a line and a message for each guess. Line 0 stands for the whole file.
        skipped: the text of each row without an account and the reason, by line.
        source: the encoding or sheet, if that was a choice.
        traces: for each skipped row that may have an account already, the digests of its details.
    """

    people: list[Person] = field(default_factory=list)
    warnings: list[tuple[int, str]] = field(default_factory=list)
    skipped: dict[int, tuple[str, str]] = field(default_factory=dict)
    source: str = ""
    traces: list[str] = field(default_factory=list)

    def skip(self, row: Row, reason: str, advice: str = "") -> None:
        """Note a row that gets no account. If it may be a person, pass `advice`, which makes it a warning."""
        self.skipped[row.line] = (row.text, reason)
        if advice:
            self.warnings.append((row.line, f"skipped {quote(row.text)}: {reason}; {advice}"))

    def skip_in_doubt(self, row: Row, person: Person | None, reason: str, advice: str) -> None:
        """Give a row no new account, but let it keep the one that it got when it was read differently."""
        self.skip(row, reason, advice)
        details = [person.name, person.login, person.id] if person else []
        if digests := {digest(text) for text in (*details, *EMAIL_RE.findall(row.text)) if text}:
            self.traces.append(" ".join(sorted(digests)))


def build_person(row: Row, words: str, *, name: str, email: str, number: str, login: str = "") -> Person:
    """Derive the account name from the user name, the address, the name's `words` or the number."""
    email, login = email.lower(), login.lower()
    # systemd creates accounts in bulk, but rejects names with dots.
    sources = (
        re.sub(r"[^\w\s.,+-]", "", fold(text)) for text in (login, email.partition("@")[0], words, number)
    )
    candidates = ("-".join(re.findall("[a-z0-9_]+", text)) for text in sources)
    user = next(
        filter(None, candidates), f"user-{hashlib.sha256((email or login or words).encode()).hexdigest()[:6]}"
    )
    user = (user if user[0].isalpha() else f"u{user}")[:_MAX_USER].rstrip("-")
    return Person(user=user, name=name, email=email, login=login, id=normalize_id(number), line=row.line)


def normalize_id(number: str) -> str:
    return number.lower().lstrip("0")  # spreadsheets drop leading zeros
