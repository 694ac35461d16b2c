# ruff: noqa: INP001 - runs on nodes
"""Decide which people already have an account. Setup, failed edits and restores all use `Matcher`.

In doubt, a person gets a new account. That can be undone, whereas showing them someone's files cannot.
"""

from __future__ import annotations

import functools
import hashlib
import itertools
import re
import unicodedata
from collections import Counter
from collections.abc import Callable, Container, Iterable
from typing import Any, Dict  # noqa: UP035 - for an alias in Python 3.8

Entry = Dict[str, Any]  # noqa: UP006

IDENTIFIERS = ("login", "email", "id")
SKIPPED = "skipped"  # the only key of a row that creates no account; it has the digests of the row's details
ENCODINGS = ("cp1250", "cp1254", "cp1257", "iso8859-2")  # that can pass for cp1252
SIMILARITY = 0.8  # "Jon" resembles "John", but "Jane" does not
NUMBERED_RE = re.compile(r"(?i)(guest|student|user|participant|train(ee|ing)?|seat|team|group)[ _-]?\d{1,4}")
SERIES_RE = re.compile(r"(\D+)(\d{1,3})")


def simplify(name: str) -> str:
    """Return a name without its accents, punctuation and order of words."""
    letters = (char for char in unicodedata.normalize("NFKD", name) if not unicodedata.combining(char))
    return " ".join(sorted(re.findall(r"\w+", "".join(letters).casefold())))


def digest(identifier: str) -> str:
    """Return a stand-in for a cell that may be someone else's, such as a tutor's address."""
    return hashlib.sha256(identifier.lower().lstrip("0").encode()).hexdigest()[:12]


@functools.lru_cache(maxsize=None)  # noqa: UP033 - Python 3.8
def list_misreadings(name: str) -> set[str]:
    texts = {name.encode(encoding, "replace").decode("cp1252", "replace") for encoding in ENCODINGS}
    return {text for text in texts if text != name and "?" not in text}


def is_reread(person: Entry, entry: Entry) -> bool:
    """Return whether an entry comes from the person's row, but from other columns or in another encoding."""
    name = person.get("name", "")
    is_garbled = entry.get("name") in list_misreadings(name)
    if not (is_garbled or ("spare" in person and name == entry.get("name", ""))):
        return False
    cells = {*person.get("spare", "").split(), *(digest(person[key]) for key in IDENTIFIERS if key in person)}
    known = {digest(entry[key]) for key in IDENTIFIERS if key in entry}
    return known <= cells and (is_garbled or bool(known))


def compare_words(first: str, second: str) -> list[bool]:
    """Return, for each word of the shorter name, whether the other name has a similar word."""
    import difflib  # `list-templates` imports this module too

    shorter, longer = sorted((simplify(first).split(), simplify(second).split()), key=len)
    return [bool(difflib.get_close_matches(word, longer, cutoff=SIMILARITY)) for word in shorter]


def agree(person: Entry, entry: Entry) -> bool:
    return all(person[key] == entry[key] for key in IDENTIFIERS if key in person and key in entry)


def share_identifier(person: Entry, entry: Entry) -> bool:
    return any(key in person and person[key] == entry.get(key) for key in IDENTIFIERS)


def has_same_key(person: Entry, entry: Entry) -> bool:
    return "key" in person and person["key"] == entry.get("key")


def has_details(entry: Entry) -> bool:
    """Return whether anything is known of an account's owner. A recovered account may have no details."""
    return any(key in entry for key in ("name", *IDENTIFIERS))


def describe(person: Entry) -> str:
    return " ".join(person[key] for key in ("name", "email") if key in person) or str(
        person.get("login", "another guest")
    )


def is_numbered(entry: Entry) -> bool:
    """Return whether the only details are names such as ``guest01``, which every class uses again."""
    details = [entry[key] for key in ("name", *IDENTIFIERS) if key in entry]
    return bool(details) and (entry.get("in_series") or all(map(NUMBERED_RE.fullmatch, details)))


def mark_series(entries: Iterable[Entry]) -> None:
    """Mark those whose only detail is a name from a series such as ``ws01``, ``ws02``, ``ws03``."""
    series: dict[str, list[tuple[int, Entry]]] = {}
    for entry in entries:
        details = {entry[key].lower() for key in ("name", *IDENTIFIERS) if key in entry}
        if len(details) == 1 and (match := SERIES_RE.fullmatch(details.pop())):
            series.setdefault(match[1], []).append((int(match[2]), entry))
    for members in series.values():
        if {number for number, _ in members} >= {1, 2, 3}:
            for _, entry in members:
                entry["in_series"] = True


def is_in_other_class(person: Entry, entry: Entry) -> bool:
    """Return whether two numbers, or a number and a person, are from different classes."""
    is_number = is_numbered(person) or is_numbered(entry)
    return is_number and person.get("class") != entry.get("class")


def guess_owners(people: list[Entry], names: Iterable[str]) -> dict[str, Entry]:
    """Return the owners of accounts that are known only by name, as far as the names leave no doubt.

    Namesakes are numbered in the order in which they joined, so either of them may own ``wei`` or ``wei2``.
    """
    wanted = Counter(person["user"] for person in people)
    accounts: dict[str, list[str]] = {user: [] for user in wanted}
    for name in names:
        stem = name if name in wanted else re.sub(r"(?<=\d)-\d+$|\d+$", "", name)
        accounts.get(stem, []).append(name)
    return {
        accounts[person["user"]][0]: person
        for person in people
        if wanted[person["user"]] == len(accounts[person["user"]]) == 1
    }


class Matcher:
    """Compares people with `entries`, which has the stored details of each account's owner.

    Besides a roster's details, people and entries may have the name of their ``class``. Those who have been
    given an account also have its ``key``, which is unique and outlasts every correction of the details.

    Attributes:
        held: after `match`, the accounts that stay as they are without one owner in the roster, and why.
        ambiguous: those of them for which the roster has to be corrected.
    """

    def __init__(self, entries: dict[str, Entry], cluster: str) -> None:
        self.held: dict[str, str] = {}
        self.ambiguous: list[str] = []
        self._entries = entries
        mark_series(entries.values())
        self._words = {name: simplify(entry.get("name", "")) for name, entry in entries.items()}
        self._current = {name for name in entries if entries[name]["active"]}
        self._people: list[Entry] = []
        self._continued: set[str | None] = set()
        self._is_new_roster = False
        self._classmates = {name for name in self._current if entries[name]["cluster"] == cluster}

    def match(self, rows: list[Entry]) -> tuple[dict[str, Entry], list[Entry]]:
        """Return the people who have an account by its name, and those who need one."""
        people = [row for row in rows if SKIPPED not in row]
        known: dict[str, Entry] = {}
        left = [{**person, "words": simplify(person.get("name", "")) or None} for person in people]
        mark_series(left)
        self._people, self._continued = people, self._list_continued_classes(left)
        named = [person["words"] for person in left if not is_numbered(person)]
        earlier = {words for name, words in self._words.items() if name not in self._classmates}
        self._is_new_roster = sum(words in earlier for words in named) <= len(named) / 2
        for is_same in self._list_rules():
            free = [name for name in self._entries if name not in known and name not in self.held]
            found = [(person, self._select(person, free, is_same)) for person in left]
            for person, names in found:
                best = [name for name in names if name in self._current] or names
                best = [name for name in best if share_identifier(person, self._entries[name])] or best
                if problem := self._find_problem(person, best, known):
                    self.held.update(dict.fromkeys(best, problem))
                    self.ambiguous += best
                else:
                    known.update(dict.fromkeys(best, person))
            left = [person for person, names in found if not names]
        self._hold_skipped(known, [{*row[SKIPPED].split()} for row in rows if SKIPPED in row])
        return {name: known[name] for name in known if name not in self.held}, left

    def _find_problem(self, person: Entry, names: list[str], known: Container[str]) -> str:
        """Return why a person cannot have the account that fits best, if there is a reason."""
        if names[1:] or (names and names[0] in known):
            return (
                f"cannot tell who owns the account {' or '.join(names)}: add a column `Username` to "
                f"the roster, and enter the account of {person.get('name', person['user'])}"
            )
        if not (names and self._is_unconfirmed(person, names[0])):
            return ""
        entry, (key,) = self._entries[names[0]], self._compare(person, names[0])[1]
        steps = (
            "restore the old row, with their name in a `Name` column, and run `setup`. Then change it again"
        )
        if key == "name":
            steps = (
                f"enter the name `{person[key]} ({entry[key]})`, and run `setup`. Then remove the old name"
            )
        used = {*self._entries, *(other.get("login") for other in (*self._entries.values(), *self._people))}
        unused = next(name for name in (f"{names[0]}{n}" for n in itertools.count(2)) if name not in used)
        return (
            f"the row of the account {names[0]} has changed from {entry[key]} to {person[key]}, and only the "
            f"user name is the same. If this is another person, give them a new user name, such as {unused}. "
            f"If it is the same person, {steps}"
        )

    def _select(self, person: Entry, names: list[str], is_same: Callable[[Entry, str], bool]) -> list[str]:
        """Return the accounts that fit a rule, and are not those of a stranger in another class."""
        found = ((name, self._entries[name]) for name in names if is_same(person, name))
        return [
            name
            for name, entry in found
            if has_same_key(person, entry)
            or not (
                is_in_other_class(person, entry)
                or self._is_namesake(person, name)
                or self._has_earlier_id(person, name)
            )
        ]

    def _has_earlier_id(self, person: Entry, name: str) -> bool:
        """Return whether a person's ID is not this account's, but fits their row in another class."""
        if "id" not in self._compare(person, name)[1]:
            return False
        others = (
            other for other, entry in self._entries.items() if entry.get("class") != person.get("class")
        )
        rows = (self._compare(person, other) for other in others)
        return any("id" in same and len(same) > 1 and not different for same, different in rows)

    def _list_continued_classes(self, roster: list[Entry]) -> set[str | None]:
        """Return the classes that had more than half of the roster's names. Every class has a ``team1``."""
        names = {person["words"] for person in roster if not is_numbered(person)}
        shared = Counter(
            entry.get("class") for name, entry in self._entries.items() if self._words[name] in names
        )
        return {label for label, count in shared.items() if count > len(roster) / 2}

    def _is_namesake(self, person: Entry, name: str) -> bool:
        """Return whether a person resembles one of another class, but has another ID or only their name."""
        entry = self._entries[name]
        if entry.get("class") in (person.get("class"), *self._continued) or not has_details(entry):
            return False
        if self._is_new_roster and "id" in self._compare(person, name)[1] and not is_reread(person, entry):
            return True  # namesakes get the same address and user name
        is_claimed = person.get("login") == name and person["words"] == self._words[name]
        return not (is_claimed or share_identifier(person, entry)) or self._is_unconfirmed(person, name)

    def _hold_skipped(self, known: dict[str, Entry], traces: list[set[str]]) -> None:
        """Keep the accounts whose rows are still in the roster, although they no longer count as people."""
        for name in sorted(self._classmates - known.keys() - self.held.keys()):
            entry = self._entries[name]
            details = {digest(entry[key]) for key in ("name", *IDENTIFIERS) if key in entry}
            if details and any(details <= trace for trace in traces):
                self.held[name] = (
                    f"The account {name} stays open, although its row in the roster is skipped. If it is a "
                    f"person's, enter {name} in a `Username` column. To lock it, delete the row."
                )

    def is_doubtful(self, person: Entry, name: str) -> bool:
        """Return whether a matched person's details have changed enough to suggest someone else."""
        same, different = self._compare(person, name)
        if "name" in different:
            return not all(compare_words(person["name"], self._entries[name]["name"]))
        return bool(different) and same in ({"login"}, {"id"})

    def _is_unconfirmed(self, person: Entry, name: str) -> bool:
        """Return whether a detail suggests someone else, and nothing but the user name speaks against it."""
        entry, (same, different) = self._entries[name], self._compare(person, name)
        if (
            same != {"login"}
            or len(different) != 1
            or has_same_key(person, entry)
            or is_reread(person, entry)
        ):
            return False
        if different == {"email"} and person["email"].split("@")[0] == entry["email"].split("@")[0]:
            return False
        # Entering the account in a `Username` column is the way to correct a bare address or ID.
        return ("login" in entry or "name" in entry) and self.is_doubtful(person, name)

    def advise(self, person: Entry, unmatched: list[str]) -> tuple[str, str] | None:
        """If an unmatched account may be a new person's after all, return why it is not, and the remedy."""
        unmatched = [name for name in unmatched if not is_in_other_class(person, self._entries[name])]
        for name in unmatched:
            if person.get("login") == name or share_identifier(person, self._entries[name]):
                return f"their details differ from those of {name}", (
                    "restore the old row and run `setup`. Then change one detail at a time, and run `setup` "
                    "after each. To change the name, enter both names first, and then remove the old one"
                )
        for name in sorted(unmatched, key=lambda name: name not in self._current):
            if person["words"] == self._words[name]:
                is_namesake = agree(person, self._entries[name]) and self._is_namesake(person, name)
                reason = f"their details differ from those of {name}"
                if is_namesake:
                    reason = f"{name} was in another class"
                return reason, f"enter {name} in a `Username` column, and run `setup` again"
        return None

    def _list_rules(self) -> list[Callable[[Entry, str], bool]]:
        """Return the ways to recognize a person's account, with the most reliable first."""
        return [
            self._has_same_key,
            self._is_reread_with_name,  # before the addresses, because the stored one may be a classmate's
            functools.partial(self._has_same_identifier, "login"),
            self._reclaims_first_account,
            functools.partial(self._has_current_identifier, "email"),
            functools.partial(self._has_current_identifier, "id"),
            functools.partial(self._has_same_identifier, "email"),
            functools.partial(self._has_same_identifier, "id"),
            self._names_account,
            self._has_same_name,
            self._has_respelled_name,
            self._suggests_same_account,
            self._is_reread_in_class,  # last, because the account may be that of a tutor who is in the roster
        ]

    def _has_same_key(self, person: Entry, name: str) -> bool:
        return has_same_key(person, self._entries[name])

    def _is_reread_with_name(self, person: Entry, name: str) -> bool:
        return name in self._current and "name" in person and is_reread(person, self._entries[name])

    def _is_reread_in_class(self, person: Entry, name: str) -> bool:
        return name in self._classmates and is_reread(person, self._entries[name])

    def _has_same_identifier(self, key: str, person: Entry, name: str) -> bool:
        is_same = key in person and person[key] == self._entries[name].get(key)
        return is_same and self._is_plausible(person, name)

    def _has_current_identifier(self, key: str, person: Entry, name: str) -> bool:
        return name in self._current and self._has_same_identifier(key, person, name)

    def _reclaims_first_account(self, person: Entry, name: str) -> bool:
        """Someone who got a second account after a change of address can ask for the first, if it is free."""
        if person.get("login") != name or person["words"] != self._words[name]:
            return False
        has_account = any(share_identifier(person, entry) for entry in self._entries.values())
        is_in_use = any(share_identifier(other, self._entries[name]) for other in self._people)
        return has_account and not is_in_use

    def _names_account(self, person: Entry, name: str) -> bool:
        """Return whether the person's `Username` cell has the account's name, and nothing contradicts it."""
        if person.get("login") != name:
            return False
        is_available = name in self._current or self._may_return(person, name)
        return is_available and self._is_plausible(person, name)

    def _has_same_name(self, person: Entry, name: str) -> bool:
        entry = self._entries[name]
        return "name" in person and person["name"] == entry.get("name") and agree(person, entry)

    def _has_respelled_name(self, person: Entry, name: str) -> bool:
        """Return whether a current guest's name differs only in accents, punctuation or order of words."""
        is_similar = person["words"] == self._words[name]
        return is_similar and name in self._current and agree(person, self._entries[name])

    def _suggests_same_account(self, person: Entry, name: str) -> bool:
        """A list of names can become a list of addresses, or the reverse."""
        if person["user"] != name or name not in self._classmates:
            return False
        entry = self._entries[name]
        return not ("name" in person and "name" in entry) and agree(person, entry)

    def _may_return(self, person: Entry, name: str) -> bool:
        """Return whether a user name may unlock an account. If its owner is unknown, only a count's may."""
        entry = self._entries[name]
        return (
            agree(person, entry) if has_details(entry) else person.keys().isdisjoint(("name", "email", "id"))
        )

    def _compare(self, person: Entry, name: str) -> tuple[set[str], set[str]]:
        """Return the details that are the same, and those that differ. The others are missing on one side."""
        entry = self._entries[name]
        equal = {key: person[key] == entry[key] for key in IDENTIFIERS if key in person and key in entry}
        if person.get("login") == name:
            equal["login"] = True
        if person["words"] == self._words[name]:
            equal["name"] = True
        elif person["words"] and self._words[name] and not self._may_change_name(person, name):
            equal["name"] = False
        return {key for key in equal if equal[key]}, {key for key in equal if not equal[key]}

    def _may_change_name(self, person: Entry, name: str) -> bool:
        """Return whether another name is no sign of another person.

        A roster without headings may have user names in place of names. And if an account's owner is known
        only by name, a `Username` column is the way to correct that name.
        """
        entry = self._entries[name]
        is_claimed = person.get("login") == name and entry.keys().isdisjoint(IDENTIFIERS)
        names = person["name"].lower(), entry["name"].lower()
        is_user_name = person.get("email", 0) == entry.get("email") and entry["email"].split("@")[0] in names
        return name in self._classmates and (is_claimed or is_user_name)

    def _is_plausible(self, person: Entry, name: str) -> bool:
        """Return whether the other details fit, because schools reuse user names, addresses and IDs."""
        same, different = self._compare(person, name)
        if len(different) > 1:
            # People with similar names get the same user name, so it cannot outweigh another student ID.
            return len(same) > 1 and not ("login" in same and "id" in different)
        if len(same) > 1 or not different:
            return True
        # One identifier is the same, and the only other detail has changed.
        if "name" in different:
            similar = compare_words(person["name"], self._entries[name]["name"])
            return any(similar) if name in self._classmates else all(similar)
        return name in self._classmates or "email" in same
