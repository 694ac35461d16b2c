"""Read the guests' addresses and the hub's groups, which setup rewrites while the hub is running."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, NamedTuple

from .credentials import read_password

PEOPLE_FILE = Path("/etc/jupyterhub/people.json")  # also in ../people.py


class People(NamedTuple):
    """The user of each address, which is in lower case, and the members of each group."""

    addresses: dict[str, str]
    groups: dict[str, list[str]]


def load_people() -> People:
    people: Any = json.loads(PEOPLE_FILE.read_text())
    return People(**people)


def find_user_name(text: str) -> str:
    """Return the user that somebody means by what they have typed in the login form."""
    text = text.strip()
    if read_password(text):
        return text
    text = text.lower()  # phones capitalize
    return load_people().addresses.get(text) or text.replace(".", "-")  # guest accounts have no dots
