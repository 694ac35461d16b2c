"""Record who has switched to the OpenID provider, and whose last sign-in failed.

A student's password works until the provider has worked for that student, so no setting can lock them out.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
from collections.abc import Collection, Iterator, Mapping
from pathlib import Path
from typing import Any

IDENTITIES = Path(
    "/etc/jupyterhub/identities.json"
)  # the issuer and address of each student who has switched
FAILURES = Path("/etc/jupyterhub/sign-in-failures.json")
EVERYONE = ""  # in place of a user's name, if the provider has rejected the hub


def read(path: Path) -> dict[str, Any]:
    return dict(json.loads(path.read_text())) if path.exists() else {}


@contextlib.contextmanager
def edit(path: Path, mode: int) -> Iterator[dict[str, Any]]:
    """Yield a file's content, and save it if the block has changed it without an error."""
    with os.fdopen(os.open(path.with_suffix(".lock"), os.O_WRONLY | os.O_CREAT, 0o600), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        content = read(path)
        yield content
        if content == read(path):
            return
        new = path.with_suffix(".new")
        with os.fdopen(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, mode), "w") as file:
            json.dump(content, file, indent=1, sort_keys=True)
            file.flush()
            os.fsync(file.fileno())
        new.replace(path)


def list_switched() -> set[str]:
    return {*read(IDENTITIES)}


def record_switch(name: str, issuer: str, address: str) -> None:
    with edit(IDENTITIES, 0o600) as identities:
        identities.setdefault(name, [issuer, address])


def record_outcome(provider: Mapping[str, Any], name: str, cause: str = "") -> None:
    """Record why a sign-in failed or, without a cause, that it succeeded."""
    with edit(FAILURES, 0o644) as content:  # `status` reads it
        causes = content["causes"] if content.get("provider") == provider else {}
        causes.pop(EVERYONE, None)
        causes[name] = cause
        content.update(provider=provider, causes={user: text for user, text in causes.items() if text})


def drop_failures(*, keep: Collection[str]) -> None:
    with edit(FAILURES, 0o644) as content:
        for name in {*content.get("causes", ())} - {*keep, EVERYONE}:
            del content["causes"][name]


def read_failures(provider: Mapping[str, Any]) -> dict[str, str]:
    """Return the causes by user, unless the provider's settings have changed since."""
    content = read(FAILURES)
    return dict(content["causes"]) if content.get("provider") == provider else {}
