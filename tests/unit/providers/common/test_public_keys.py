"""Public key fingerprints, checked against OpenSSH and OpenSSL, and host keys in console output."""

from __future__ import annotations

import hashlib
import subprocess
from pathlib import Path

import pytest
from tests.clouds.assertions import assert_mentions

from elasticluster.exceptions import KeypairError
from elasticluster.providers.common.public_keys import PublicKey, parse_console_host_keys

KINDS = {"ed25519": "ssh-ed25519", "rsa": "ssh-rsa", "ecdsa": "ecdsa-sha2-nistp256"}
BEGIN, END = "-----BEGIN SSH HOST KEY KEYS-----", "-----END SSH HOST KEY KEYS-----"


@pytest.fixture(scope="module")
def paths(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Path]:
    """A public key of each kind, with a comment."""
    folder = tmp_path_factory.mktemp("keys")
    for kind in KINDS:
        subprocess.run(["ssh-keygen", "-q", "-t", kind, "-N", "", "-f", folder / kind], check=True)
    return {kind: folder / f"{kind}.pub" for kind in KINDS}


@pytest.fixture
def lines(paths: dict[str, Path]) -> list[str]:
    return [path.read_text().strip() for path in paths.values()]


@pytest.fixture(params=KINDS)
def path(request: pytest.FixtureRequest, paths: dict[str, Path]) -> Path:
    return paths[request.param]


@pytest.fixture
def key(path: Path) -> PublicKey:
    return PublicKey.read(str(path))


def read_fingerprint(path: Path, kind: str) -> str:
    """Return the fingerprint printed by ssh-keygen, including the hash prefix."""
    command = ["ssh-keygen", "-l", "-E", kind, "-f", path]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.split()[1]


def der(path: Path) -> bytes:
    """Return the key as OpenSSL writes it."""
    pem = subprocess.run(["ssh-keygen", "-e", "-m", "PKCS8", "-f", path], check=True, capture_output=True)
    command = ["openssl", "pkey", "-pubin", "-outform", "DER"]
    return subprocess.run(command, input=pem.stdout, check=True, capture_output=True).stdout


def test_key_is_read_without_its_comment(path: Path, key: PublicKey) -> None:
    assert key.line == " ".join(path.read_text().split()[:2])
    assert key.type == KINDS[path.stem]


def test_key_matches_all_cloud_fingerprint_formats(path: Path, key: PublicKey) -> None:
    md5, sha256 = read_fingerprint(path, "md5"), read_fingerprint(path, "sha256")
    assert sha256 == f"SHA256:{key.sha256}"
    forms = [md5, md5.removeprefix("MD5:").upper(), sha256, f"{key.sha256}="]
    forms.append(hashlib.sha256(key.blob).digest().hex(":"))
    if path.stem != "ed25519":  # OpenSSH cannot export Ed25519 keys for OpenSSL
        forms.append(hashlib.md5(der(path), usedforsecurity=False).hexdigest())
        forms.append(hashlib.sha256(der(path)).digest().hex(":"))
    assert [form for form in forms if not key.matches(form)] == []


def test_key_does_not_match_other_fingerprints(paths: dict[str, Path]) -> None:
    key, other = (PublicKey.read(str(paths[kind])) for kind in ("rsa", "ed25519"))
    for fingerprint in ("", ":", "SHA256:", "MD5:", other.sha256, key.sha256[:-1]):
        assert not key.matches(fingerprint), fingerprint


def test_parse_ignores_comments_and_rejects_malformed_keys(path: Path, key: PublicKey) -> None:
    assert PublicKey.parse(f"{key.line} whatever comment") == key
    assert PublicKey.parse(key.line.replace(key.type, "ssh-dss", 1)) is None
    for nonsense in ("", "ssh-rsa", "ssh-rsa ****"):
        assert PublicKey.parse(nonsense) is None


def test_missing_or_invalid_public_key_file_is_reported(tmp_path: Path) -> None:
    with pytest.raises(KeypairError) as caught:
        PublicKey.read(f"{tmp_path}/key.pub")
    assert_mentions(caught.value.message, tmp_path)
    (tmp_path / "key.pub").write_text("-----BEGIN OPENSSH PRIVATE KEY-----\n")
    with pytest.raises(KeypairError) as caught:
        PublicKey.read(f"{tmp_path}/key.pub")
    assert_mentions(caught.value.message, tmp_path / "key.pub", "private")


def strip_comments(lines: list[str]) -> tuple[str, ...]:
    return tuple(" ".join(line.split()[:2]) for line in lines)


@pytest.mark.parametrize("prefix", ["", "[   14.1] cloud-init[712]: ", "<14>Nov 21 10:00:00 ec2: "])
@pytest.mark.parametrize("end", ["\n", "\r\n"])
def test_host_keys_are_parsed_despite_line_prefixes(lines: list[str], prefix: str, end: str) -> None:
    console = ["Debian GNU/Linux 13 ttyS0", BEGIN, *lines, END, "login:"]
    assert parse_console_host_keys("".join(f"{prefix}{line}{end}" for line in console)) == strip_comments(
        lines
    )


def test_last_complete_host_key_block_is_used(lines: list[str]) -> None:
    blocks = [lines[2], BEGIN, lines[0], END, BEGIN, lines[1], END]
    assert parse_console_host_keys("\n".join([*blocks, BEGIN, lines[2]])) == strip_comments([lines[1]])
    for console in ([BEGIN, *lines], [BEGIN, *lines, END[:-12]], [*lines, END], [""]):
        assert parse_console_host_keys("\n".join(console)) == ()


def test_corrupt_unknown_and_duplicate_host_keys_are_skipped(lines: list[str]) -> None:
    kind, text = lines[0].split()[:2]
    broken = [f"{kind} {text[4:]}", f"{kind} {text[:-3]}", f"{kind} *{text}", f"ssh-dss {text}", kind]
    assert parse_console_host_keys("\n".join([BEGIN, *broken, lines[0], lines[0], END])) == strip_comments(
        [lines[0]]
    )
