"""The cluster's SSH certificate authority (CA), which signs pinned host keys.

A host that trusts the CA trusts every node, including nodes added later. Private keys are unencrypted
OpenSSH-format strings; public keys are ``"TYPE BASE64"``.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from elasticluster.model import NodeRecord
from elasticluster.naming import NODE_DOMAIN

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
    from cryptography.hazmat.primitives.serialization import SSHCertPublicKeyTypes

_NO_EXPIRY = 2**64 - 1  # certificates last for the lifetime of their node


def generate_key() -> str:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
    from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

    key = Ed25519PrivateKey.generate()
    return key.private_bytes(Encoding.PEM, PrivateFormat.OpenSSH, NoEncryption()).decode()


def get_public_key(key: str) -> str:
    from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

    return _load_private_key(key).public_key().public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH).decode()


def host_certificates(key: str, nodes: Iterable[NodeRecord]) -> dict[str, list[str]]:
    """Sign each node's pinned host keys, with its host names and private IP as principals."""
    authority = _load_private_key(key)
    return {node.name: list(_sign_host_keys(authority, node)) for node in nodes}


def _load_private_key(key: str) -> Ed25519PrivateKey:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
    from cryptography.hazmat.primitives.serialization import load_ssh_private_key

    loaded = load_ssh_private_key(key.encode(), password=None)
    if not isinstance(loaded, Ed25519PrivateKey):
        raise TypeError(f"expected an Ed25519 key, found {type(loaded).__name__}")
    return loaded


def _sign_host_keys(authority: Ed25519PrivateKey, node: NodeRecord) -> Iterator[str]:
    from cryptography.hazmat.primitives.serialization import SSHCertificateBuilder, SSHCertificateType

    names = [node.name, f"{node.name}.{NODE_DOMAIN}", node.private_ip]
    certificate = (
        SSHCertificateBuilder()
        .type(SSHCertificateType.HOST)
        .key_id(node.name.encode())
        .valid_principals([name.encode() for name in names if name])
        .valid_after(0)
        .valid_before(_NO_EXPIRY)
    )
    for host_key in map(_parse_host_key, node.host_keys):
        if host_key:
            yield certificate.public_key(host_key).sign(authority).public_bytes().decode()


def _parse_host_key(line: str) -> SSHCertPublicKeyTypes | None:
    """Parse a host key, returning None if it is invalid or of an unsupported type."""
    from cryptography.exceptions import UnsupportedAlgorithm
    from cryptography.hazmat.primitives.asymmetric.ec import EllipticCurvePublicKey
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
    from cryptography.hazmat.primitives.asymmetric.rsa import RSAPublicKey
    from cryptography.hazmat.primitives.serialization import load_ssh_public_identity

    try:
        loaded = load_ssh_public_identity(line.encode())
    except (UnsupportedAlgorithm, ValueError):
        return None
    return loaded if isinstance(loaded, EllipticCurvePublicKey | Ed25519PublicKey | RSAPublicKey) else None
