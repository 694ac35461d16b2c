"""Decode SSH public keys as strictly as sshd does. Errors are ValueErrors that never quote the input."""

from __future__ import annotations

import base64
import re

_FIELD_COUNTS = {  # after the type; see RFC 4253, 5656 and 8709, and PROTOCOL.u2f in the OpenSSH sources
    "ssh-rsa": 2,
    "ssh-ed25519": 1,
    "sk-ssh-ed25519@openssh.com": 2,
    **{f"ecdsa-sha2-nistp{bits}": 2 for bits in (256, 384, 521)},
    "sk-ecdsa-sha2-nistp256@openssh.com": 3,
}
_ED25519_BYTES = 32
_MIN_RSA_BITS = 1024
_TYPE = r"(?:ssh|ecdsa|sk)-\S+"
_QUOTED = r'"(?:\\.|[^"\\])*"'
_LINE_RE = re.compile(rf'(?:((?:[^\s"]|{_QUOTED})+)[ \t]+)??({_TYPE})[ \t]+([^ \t]+)(.*)')
_OPTION = (  # from "AUTHORIZED_KEYS FILE FORMAT" in sshd(8)
    r"(no-)?(agent-forwarding|port-forwarding|pty|user-rc|x11-forwarding|(touch|verify)-required)|restrict"
    rf"|cert-authority|(command|environment|expiry-time|from|permitlisten|permitopen|principals|tunnel)={_QUOTED}"
)
_OPTIONS_RE = re.compile(rf"(({_OPTION})(,|$))+", re.IGNORECASE)
_DAMAGED = "the key is incomplete or damaged; paste it again on one line, with no spaces in its long part"


def check_key_line(line: str) -> None:
    """Check a line of ``authorized_keys``: ``[OPTIONS] TYPE BASE64 [COMMENT]``."""
    match = _LINE_RE.fullmatch(line.strip())
    if not match:
        raise ValueError("expected a public key such as ssh-ed25519 AAAA…")
    options, key_type, encoded, comment = match.groups()
    if options and not _OPTIONS_RE.fullmatch(options):
        raise ValueError("expected only options of authorized_keys, such as no-pty, before the key's type")
    try:
        blob = base64.b64decode(encoded, validate=True)
    except ValueError:
        raise ValueError(_DAMAGED) from None
    if check_key_blob(blob) != key_type or base64.b64encode(blob).decode() != encoded:
        raise ValueError(_DAMAGED)
    if key_type == "ssh-dss" or "-cert-v01@" in key_type:
        raise ValueError("DSA keys and certificates are not supported; use an ed25519, RSA or ECDSA key")
    if re.search(rf"{_TYPE}\s+AAAA", comment):
        raise ValueError("expected one key; write several as a list: [KEY, KEY]")


def check_key_blob(blob: bytes) -> str:
    """Check a key in wire format, and return its type. A key of an unknown type only has to be complete."""
    name, *fields = _split(blob)
    key_type = name.decode("ascii", "replace")
    if key_type in _FIELD_COUNTS and not (
        len(fields) == _FIELD_COUNTS[key_type] and _is_valid(key_type, fields)
    ):
        raise ValueError(_DAMAGED)
    if key_type == "ssh-rsa" and int.from_bytes(fields[1]).bit_length() < _MIN_RSA_BITS:
        raise ValueError(f"sshd accepts no RSA key of fewer than {_MIN_RSA_BITS} bits")
    return key_type


def _split(blob: bytes) -> list[bytes]:
    fields: list[bytes] = []
    offset = 0
    while offset < len(blob) and b"-cert-v01@" not in b"".join(fields[:1]):  # the rest has bare integers
        start, offset = offset + 4, offset + 4 + int.from_bytes(blob[offset : offset + 4])
        fields.append(blob[start:offset])
    if not fields or offset > len(blob):
        raise ValueError(_DAMAGED)
    return fields


def _is_valid(key_type: str, fields: list[bytes]) -> bool:
    if key_type == "ssh-rsa":
        return all(int.from_bytes(number) % 2 for number in fields)
    if "ed25519" in key_type:
        return len(fields[0]) == _ED25519_BYTES
    from cryptography.hazmat.primitives.asymmetric import ec

    curve = {b"nistp256": ec.SECP256R1(), b"nistp384": ec.SECP384R1(), b"nistp521": ec.SECP521R1()}.get(
        fields[0]
    )
    if not curve or fields[0].decode() not in key_type:
        return False
    try:
        ec.EllipticCurvePublicKey.from_encoded_point(curve, fields[1])
    except ValueError:
        return False
    return True
