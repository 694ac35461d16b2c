"""Readable labels for the names of cloud calls, which ``--timings --json`` keeps unchanged for programs."""

from __future__ import annotations

import re

_WORDING = {
    r"^ask container engine who it is$": "get container engine ID",
    r"^ask container engine about itself$": "get container engine info",
    r"^ask for project's\b": "get project",
    r"^ask\b": "query",
    r"^fetch\b": "pull",
    r"^give\b": "associate",
    r"^take\b": "disassociate",
    r"^look at\b": "get",
    r"^look for\b": "look up",
    r"^look into\b": "inspect",
    r"^make\b": "create",
    r"\bimage of\b": "image from",
    r"\bmachine(?=s?$)": "instance",
    r"\bprepared\b": "baked",
    r"\bwhat is shared$": "shared resources",
}


def label_call(name: str) -> str:
    for pattern, replacement in _WORDING.items():
        name = re.sub(pattern, replacement, name)
    return name
