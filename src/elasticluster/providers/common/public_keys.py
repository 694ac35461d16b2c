"""SSH public keys: fingerprint matching, and extraction of host keys from console output."""

from __future__ import annotations

import base64
import binascii
import hashlib
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from elasticluster.state.key_files import read_public

RSA = "ssh-rsa"
ED25519 = "ssh-ed25519"

_BEGIN = "-----BEGIN SSH HOST KEY KEYS-----"
_END = "-----END SSH HOST KEY KEYS-----"
_HOST_KEY_RE = re.compile(r"(?<!\S)(?:ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp\d+) [A-Za-z0-9+/]+={0,2}(?!\S)")


@dataclass(frozen=True, slots=True)
class PublicKey:
    """A public key.

    Attributes:
        blob: the key in OpenSSH's binary form (RFC 4253, 6.6).
    """

    blob: bytes

    @classmethod
    def read(cls, path: str) -> Self:
        return cls(read_public(Path(path).expanduser()).blob)

    @classmethod
    def parse(cls, line: str) -> Self | None:
        """Parse a ``TYPE BASE64 COMMENT`` line; return None if it is invalid."""
        words = line.split()
        try:
            key = cls(base64.b64decode(words[1], validate=True))
        except (IndexError, binascii.Error):
            return None
        return key if key.type == words[0] else None

    @property
    def type(self) -> str:
        length = int.from_bytes(self.blob[:4], "big")
        return self.blob[4 : 4 + length].decode("ascii", "replace")

    @property
    def line(self) -> str:
        return f"{self.type} {base64.b64encode(self.blob).decode()}"

    @property
    def sha256(self) -> str:
        """The SHA256 fingerprint in unpadded Base64, as printed by ``ssh-keygen -l``."""
        return base64.b64encode(hashlib.sha256(self.blob).digest()).decode().rstrip("=")

    def matches(self, fingerprint: str) -> bool:
        """Return whether a fingerprint matches this key, in any format that clouds use.

        OpenStack uses the MD5 of the OpenSSH encoding (API reference, "Keypairs"). EC2 uses the MD5 of the
        DER encoding for RSA keys and SHA256 for others (user guide, "Verify the fingerprint of your key
        pair"). EC2-compatible clouds report SHA256 in hexadecimal.
        """
        bare = fingerprint.strip().removeprefix("SHA256:").removeprefix("MD5:")
        digests = {
            hashlib.new(kind, form, usedforsecurity=False).hexdigest()
            for kind in ("md5", "sha256")
            for form in (self.blob, self._der)
        }
        return bare.rstrip("=") == self.sha256 or bare.replace(":", "").lower() in digests

    @property
    def _der(self) -> bytes:
        """The key as a DER-encoded SubjectPublicKeyInfo (RFC 5280)."""
        from cryptography.hazmat.primitives import serialization

        key = serialization.load_ssh_public_key(self.line.encode())
        return key.public_bytes(serialization.Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo)


def host_keys(text: str) -> tuple[str, ...]:
    """Extract the distinct, valid host keys from text, as ``TYPE BASE64`` lines."""
    found = filter(None, map(PublicKey.parse, _HOST_KEY_RE.findall(text)))
    return tuple(dict.fromkeys(key.line for key in found))


def parse_console_host_keys(text: str) -> tuple[str, ...]:
    """Extract the host keys printed by cloud-init's ``keys_to_console`` module, if any.

    Uses the last complete block, because the instance may have rebooted and the output may be truncated.
    Lines may be prefixed with a timestamp or program name.
    """
    _, marker, block = text[: text.rfind(_END) + 1].rpartition(_BEGIN)
    return host_keys(block) if marker else ()
