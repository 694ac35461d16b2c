"""The local host's CA bundle, for nodes that download software, and certificates for test servers."""

import ssl
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

# Nodes trust the same authorities as the host, which may be behind a TLS proxy.
HOST_CERTIFICATES = ssl.get_default_verify_paths().cafile or ""


def write_certificate(prefix: Path, *addresses: str) -> tuple[Path, Path]:
    """Write a self-signed certificate to PREFIX.crt and its key to PREFIX.key, and return both paths."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    name = x509.Name.from_rfc4514_string(f"CN={prefix.name}")
    certificate = (
        x509.CertificateBuilder(name, name, key.public_key(), 1, now - timedelta(1), now + timedelta(2))
        .add_extension(
            x509.SubjectAlternativeName(x509.IPAddress(ip_address(a)) for a in addresses), critical=False
        )
        .sign(key, hashes.SHA256())
    )
    paths, pem = (prefix.with_suffix(".crt"), prefix.with_suffix(".key")), serialization.Encoding.PEM
    paths[0].write_bytes(certificate.public_bytes(pem))
    paths[1].write_bytes(
        key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    )
    return paths
