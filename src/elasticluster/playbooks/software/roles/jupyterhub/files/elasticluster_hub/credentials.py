"""Read, check and store the passwords with which users log in.

A user's file has the generated password, which `handout` prints, or the hash of one that they have chosen.
"""

from __future__ import annotations

import hashlib
import hmac
import os
import secrets
import unicodedata
from pathlib import Path

PASSWORDS = Path("/etc/jupyterhub/passwords")  # also in passwords.py
HASH_PREFIX = b"scrypt:"  # also in passwords.py and jupyterhub-password
MIN_LENGTH = 10
SHADOW = Path("/etc/shadow")
EXPIRED = b"1"  # the expiry date with which the elasticluster_accounts module locks an account


def list_locked() -> set[str]:
    """Setup locks a removed user's account first, and may fail before it deletes their password."""
    try:
        rows = [line.split(b":") for line in SHADOW.read_bytes().splitlines()]
    except OSError:  # a security policy must not lock everyone out
        return set()
    return {os.fsdecode(row[0]) for row in rows if row[7:8] == [EXPIRED]}


def read_password(name: str) -> bytes:
    """Return a user's password or its hash, which is empty if they have none or their account is locked."""
    try:
        if "/" in name or name.startswith(".") or name in list_locked():
            return b""
        return (PASSWORDS / name).read_bytes().strip()
    except (OSError, ValueError):
        return b""


def hash_password(password: str, salt: bytes = b"") -> bytes:
    """The cost is not stored with the hash, because users own their files and could raise it."""
    salt = salt or secrets.token_hex(16).encode()
    text = unicodedata.normalize("NFKC", password).encode(errors="replace")  # keyboards differ
    digest = hashlib.scrypt(text, salt=salt, n=2**14, r=8, p=5)
    return b"%s%s:%s" % (HASH_PREFIX, salt, digest.hex().encode())


def is_correct(password: str, stored: bytes) -> bool:
    if stored.startswith(HASH_PREFIX):
        return hmac.compare_digest(stored, hash_password(password, stored.split(b":")[1]))
    return bool(stored) and hmac.compare_digest(stored, password.encode(errors="replace"))


def store_password(name: str, hashed: bytes) -> None:
    path, new = PASSWORDS / name, PASSWORDS / ".chosen.new"
    new.unlink(missing_ok=True)
    with os.fdopen(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o400), "wb") as file:
        os.fchown(file.fileno(), path.stat().st_uid, -1)
        file.write(hashed + b"\n")
        file.flush()
        os.fsync(file.fileno())
    new.replace(path)
