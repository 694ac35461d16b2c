from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from tests.support.snapshots import Snapshot

from elasticluster._util.subprocesses import child
from elasticluster.exceptions import KeypairError
from elasticluster.model import ClusterRecord, ComponentRef, KeyPair, Login
from elasticluster.state.keys import check_login, ensure_generated_key_pair, load_configured_key_pair

PEM = serialization.Encoding.PEM
NO_COPY = Path("/no/folder/to/write/to")

Maker = Callable[..., Path]


@pytest.fixture
def key(tmp_path: Path) -> Maker:
    """Generate key pairs with ssh-keygen."""

    def make(name: str = "key", kind: str = "ed25519", passphrase: str = "", *more: str) -> Path:
        path = tmp_path / name
        command = ["ssh-keygen", "-q", "-t", kind, "-N", passphrase, "-f", str(path), *more]
        subprocess.run(command, check=True)
        return path

    return make


@pytest.fixture
def agent(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Run an SSH agent that the environment points at."""
    socket = tmp_path / "agent"
    with child(["ssh-agent", "-D", "-a", str(socket)], stdout=subprocess.PIPE) as process:
        assert process.stdout
        process.stdout.readline()
        monkeypatch.setenv("SSH_AUTH_SOCK", str(socket))
        yield


@pytest.fixture(autouse=True)
def no_agent(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("SSH_AUTH_SOCK", raising=False)


def public(private: Path) -> Path:
    return private.with_name(f"{private.name}.pub")


def check_pair(public: Path, private: Path | None) -> None:
    check_login(Login(user_key_public=str(public), user_key_private=str(private or "")))


def cluster(private: str = "", public: str = "") -> ClusterRecord:
    return ClusterRecord(
        uuid="11111111-2222-3333-4444-555555555555",
        name="slurm",
        template="slurm",
        cloud=ComponentRef(type="docker"),
        setup=ComponentRef(type="ansible"),
        login=Login(user_key_name="mine", user_key_private=private, user_key_public=public),
    )


def write(path: Path, data: bytes) -> Path:
    path.write_bytes(data)
    path.chmod(0o600)
    return path


def pem(
    key: rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey | ed25519.Ed25519PrivateKey,
    form: str,
    passphrase: bytes = b"",
) -> bytes:
    protection = (
        serialization.BestAvailableEncryption(passphrase) if passphrase else serialization.NoEncryption()
    )
    return key.private_bytes(PEM, getattr(serialization.PrivateFormat, form), protection)


@pytest.mark.parametrize(("kind", "more"), [("ed25519", []), ("ecdsa", []), ("rsa", ["-b", "2048"])])
def test_ed25519_ecdsa_and_rsa_key_pairs_are_accepted(key: Maker, kind: str, more: list[str]) -> None:
    private = key("key", kind, "", *more)
    pair = load_configured_key_pair(cluster(str(private), str(public(private))), NO_COPY)
    assert pair == KeyPair(name="mine", public_path=str(public(private)), private_path=str(private))


@pytest.mark.parametrize("form", ["TraditionalOpenSSL", "PKCS8"])
def test_pem_private_key_is_accepted_only_with_its_matching_public_key(
    tmp_path: Path, key: Maker, form: str, snapshot: Snapshot
) -> None:
    made = ec.generate_private_key(ec.SECP256R1())
    private = write(tmp_path / "old", pem(made, form))
    line = made.public_key().public_bytes(serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH)
    right, wrong = write(tmp_path / "old.pub", line), public(key())
    check_pair(right, private)
    with snapshot.raises(KeypairError, "user_key_public"):
        check_pair(wrong, private)


def test_tilde_in_key_paths_expands_to_the_home_directory(
    key: Maker, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HOME", str(tmp_path))
    key("id_x")
    path = tmp_path / "id_x"
    assert load_configured_key_pair(cluster("~/id_x", "~/id_x.pub"), NO_COPY) == KeyPair(
        name="mine", public_path=f"{path}.pub", private_path=str(path)
    )


def test_loading_the_key_pair_returns_none_if_no_key_is_configured() -> None:
    assert load_configured_key_pair(cluster(), NO_COPY) is None


def test_mismatched_key_pair_is_rejected(key: Maker, snapshot: Snapshot) -> None:
    one, two = key("one"), key("two")
    with pytest.raises(KeypairError) as caught:
        check_pair(public(two), one)
    assert str(caught.value) == snapshot(one, public(two), "user_key_public")


@pytest.mark.parametrize("half", ["private", "public"])
def test_missing_key_file_is_reported(key: Maker, half: str, snapshot: Snapshot) -> None:
    private = key()
    missing = private if half == "private" else public(private)
    missing.unlink()
    with pytest.raises(KeypairError) as caught:
        check_pair(public(private), private)
    assert str(caught.value) == snapshot(
        "No such file or directory", half, missing, f"user_key_{half}", "user_key_private", "user_key_public"
    )


def test_world_readable_private_key_is_rejected(key: Maker, snapshot: Snapshot) -> None:
    private = key()
    private.chmod(0o644)
    with pytest.raises(KeypairError) as caught:
        check_pair(public(private), private)
    assert str(caught.value) == snapshot(private, "0644", "OpenSSH", f"chmod 600 {private}")


DSA_PUBLIC = b"ssh-dss AAAAB3NzaC1kc3MAAAABAQ== old\n"


def test_dsa_public_key_is_rejected(tmp_path: Path, snapshot: Snapshot) -> None:
    path = write(tmp_path / "id_dsa.pub", DSA_PUBLIC)
    with pytest.raises(KeypairError) as caught:
        check_pair(path, None)
    assert str(caught.value) == snapshot(
        path, "DSA", "OpenSSH", "7.0", "ed25519", "RSA", "ECDSA", "ssh-keygen -t ed25519"
    )


# Made for these tests: libraries that could make one are dropping DSA.
DSA_PKCS8 = """
MIIBSwIBADCCASwGByqGSM44BAEwggEfAoGBAJ0ng8mW2Twqt3kTjGNz8oJwe8eVLlJ026jIXeqglD136G2FT3LFE/1wUnBROxCmxAXV
asXFcizqgt7uB7c0XzciBWx9MNF05tb8EltwXiYZ4q4siPLtG2Jux1YuK2S3Zw8bBk2bTAiSG5kShE8WkhPunjY3SAKLkGLFvijiQXoH
AhUAyUfjR6XcYke9aSgFblehGX2JGBECgYEAj3NptQXMyGF9szJoNp6QW4PEdG0L4g3xciKKkUmoKPsg4qK0bYAAfbKCamqkLKNzHnHE
6qXSaCvi4a89D92Aq7f0yR2MkueofxnMAmGWLShYpsWHODO4ZbkVv42/3A3+djqCiKeAqsf4Px4WkvNFBTrQJm0nhcNA/uc/Bob39RgE
FgIUUQNEF9prxABhEe/v+Bs3lkxtPpg=
"""


@pytest.mark.parametrize(("kind", "body"), [("DSA ", "MIIBuwIBAAKBgQCdJ4PJ"), ("", DSA_PKCS8)])
def test_dsa_private_key_is_rejected(
    key: Maker, tmp_path: Path, kind: str, body: str, snapshot: Snapshot
) -> None:
    data = f"-----BEGIN {kind}PRIVATE KEY-----\n{body}\n-----END {kind}PRIVATE KEY-----\n"
    path = write(tmp_path / "id_dsa", data.encode())
    with pytest.raises(KeypairError) as caught:
        check_pair(public(key()), path)
    assert str(caught.value) == snapshot(
        path, "DSA", "OpenSSH", "7.0", "ed25519", "RSA", "ECDSA", "ssh-keygen -t ed25519"
    )


def test_unsupported_key_type_is_rejected(tmp_path: Path, snapshot: Snapshot) -> None:
    line = b"sk-ssh-ed25519@openssh.com AAAAGnNrLXNzaC1lZDI1NTE5QG9wZW5zc2guY29t\n"
    path = write(tmp_path / "sk.pub", line)
    with pytest.raises(KeypairError) as caught:
        check_pair(path, None)
    kind = "sk-ssh-ed25519@openssh.com"
    assert caught.value.message == snapshot(path, kind, "ed25519", "RSA", "ECDSA")


@pytest.mark.parametrize(
    "content",
    [
        b"",
        b"hello",
        b"ssh-ed25519",
        b"ssh-ed25519 !!!!",
        b"ssh-ed25519 AAAA",
        b"ssh-rsa AAAAC3NzaC1lZDI1NTE5",
    ],
)
def test_invalid_public_key_is_rejected(tmp_path: Path, content: bytes, snapshot: Snapshot) -> None:
    path = write(tmp_path / "key.pub", content)
    with pytest.raises(KeypairError) as caught:
        check_pair(path, None)
    assert caught.value.message == snapshot(path, "ssh-ed25519 AAAA")


OPENSSH = b"-----BEGIN OPENSSH PRIVATE KEY-----\n%s\n-----END OPENSSH PRIVATE KEY-----\n"
RSA = b"-----BEGIN RSA PRIVATE KEY-----\nAAAA\n-----END RSA PRIVATE KEY-----\n"


@pytest.mark.parametrize(
    "content",
    [
        b"",
        OPENSSH % b"AAAA",
        OPENSSH % b"!",
        OPENSSH % b"b3BlbnNzaC1rZXktdjEA",
        OPENSSH[:40],
        RSA,
    ],
)
def test_invalid_private_key_is_rejected(
    key: Maker, tmp_path: Path, content: bytes, snapshot: Snapshot
) -> None:
    path = write(tmp_path / "bad", content)
    with pytest.raises(KeypairError) as caught:
        check_pair(public(key()), path)
    assert str(caught.value) == snapshot(path, "-----BEGIN", "user_key_private", ".pub")


def test_encrypted_key_without_an_ssh_agent_is_rejected(key: Maker, snapshot: Snapshot) -> None:
    private = key("key", "ed25519", "secret")
    with pytest.raises(KeypairError) as caught:
        check_pair(public(private), private)
    assert str(caught.value) == snapshot(
        private, "SSH_AUTH_SOCK", f"ssh-add {private}", "eval $(ssh-agent)", "ssh-add -L"
    )


def test_encrypted_key_loaded_in_the_ssh_agent_is_accepted(key: Maker, agent: None) -> None:
    private = key()
    subprocess.run(["ssh-add", "-q", str(private)], check=True)
    subprocess.run(["ssh-keygen", "-q", "-p", "-N", "secret", "-f", str(private)], check=True)
    check_pair(public(private), private)


def test_encrypted_key_mismatch_is_detected_without_the_passphrase(key: Maker, snapshot: Snapshot) -> None:
    private, other = key("key", "ed25519", "secret"), key("other")
    with snapshot.raises(KeypairError, "user_key_public"):
        check_pair(public(other), private)


def test_encrypted_pkcs8_key_skips_the_match_check(key: Maker, tmp_path: Path, snapshot: Snapshot) -> None:
    private = write(tmp_path / "old", pem(ec.generate_private_key(ec.SECP256R1()), "PKCS8", b"secret"))
    with snapshot.raises(KeypairError, "SSH_AUTH_SOCK"):
        check_pair(public(key()), private)


def test_public_key_without_a_private_key_or_ssh_agent_is_rejected(key: Maker, snapshot: Snapshot) -> None:
    path = public(key())
    with pytest.raises(KeypairError) as caught:
        load_configured_key_pair(cluster(public=str(path)), NO_COPY)
    assert str(caught.value) == snapshot(
        path, "SSH_AUTH_SOCK", "user_key_private", "ssh-add PRIVATE_KEY", "eval $(ssh-agent)", "ssh-add -L"
    )


def test_missing_ssh_agent_socket_is_reported(
    key: Maker, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, snapshot: Snapshot
) -> None:
    monkeypatch.setenv("SSH_AUTH_SOCK", str(tmp_path / "gone"))
    with pytest.raises(KeypairError) as caught:
        check_pair(public(key()), None)
    assert caught.value.message == snapshot(f"SSH_AUTH_SOCK={tmp_path / 'gone'}")


def test_key_missing_from_the_ssh_agent_is_reported(key: Maker, agent: None, snapshot: Snapshot) -> None:
    subprocess.run(["ssh-add", "-q", str(key("other"))], check=True)
    with pytest.raises(KeypairError) as caught:
        check_pair(public(key()), None)
    socket = os.environ["SSH_AUTH_SOCK"]
    assert caught.value.message == snapshot(f"SSH_AUTH_SOCK={socket}")


def test_public_key_alone_is_accepted_if_ssh_agent_holds_the_private_key(key: Maker, agent: None) -> None:
    private = key()
    subprocess.run(["ssh-add", "-q", str(private)], check=True)
    assert load_configured_key_pair(cluster(public=str(public(private))), NO_COPY) == KeyPair(
        name="mine", public_path=str(public(private)), private_path=""
    )


def test_interrupted_key_generation_is_redone(tmp_path: Path) -> None:
    path = tmp_path / "slurm.key"
    public(path).write_text("ssh-ed25519 AAAA left over\n")
    pair = ensure_generated_key_pair(cluster(), path)
    assert re.fullmatch(r"ssh-ed25519 \S+ elasticluster slurm\n", public(path).read_text())
    assert ensure_generated_key_pair(cluster(), path) == pair


def test_missing_public_key_is_regenerated_from_the_private_key(tmp_path: Path) -> None:
    path = tmp_path / "slurm.key"
    pair = ensure_generated_key_pair(cluster(), path)
    line = public(path).read_bytes()
    public(path).unlink()
    assert ensure_generated_key_pair(cluster(), path) == pair
    assert public(path).read_bytes() == line


def test_generated_key_pair_with_crlf_is_repaired(tmp_path: Path) -> None:
    path = tmp_path / "slurm.key"
    ensure_generated_key_pair(cluster(), path)
    good = path.read_bytes()
    for half in (path, public(path)):
        half.write_bytes(half.read_bytes().replace(b"\n", b"\r\n"))
    ensure_generated_key_pair(cluster(), path)
    assert path.read_bytes() == good
    assert b"\r" not in public(path).read_bytes()


def test_corrupt_private_key_is_reported_when_public_key_is_missing(
    tmp_path: Path, snapshot: Snapshot
) -> None:
    path = write(tmp_path / "slurm.key", b"hello")
    with pytest.raises(KeypairError) as caught:
        ensure_generated_key_pair(cluster(), path)
    assert caught.value.message == snapshot(path, "-----BEGIN")


def test_generated_key_is_private_regardless_of_umask(tmp_path: Path) -> None:
    old = os.umask(0)
    try:
        ensure_generated_key_pair(cluster(), tmp_path / "slurm.key")
    finally:
        os.umask(old)
    assert {path.stat().st_mode & 0o777 for path in tmp_path.iterdir()} == {0o600}


# -- keys as people have them ------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("kind", "form", "saved"),
    [
        ("rsa", "TraditionalOpenSSL", "as it is"),  # as Amazon makes them
        ("rsa", "PKCS8", "CRLF"),
        ("ecdsa", "TraditionalOpenSSL", "BOM"),
        ("ecdsa", "PKCS8", "as it is"),
        ("ed25519", "PKCS8", "as it is"),
        *(("ed25519", "OpenSSH", saved) for saved in ("CRLF", "no end of line", "BOM", "UTF-16", "indented")),
    ],
)
def test_private_key_alone_is_accepted_in_any_format(
    tmp_path: Path, kind: str, form: str, saved: str
) -> None:
    made = MADE[kind]
    data = SAVED[saved](pem(made, form))
    private = write(tmp_path / "aws.pem", data)
    pair = load_configured_key_pair(cluster(str(private)), tmp_path / "slurm.key")
    assert pair
    line = made.public_key().public_bytes(serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH)
    assert Path(pair.public_path).read_bytes() == line + b"\n"
    shown = subprocess.run(["ssh-keygen", "-y", "-f", pair.private_path], capture_output=True, check=True)
    assert shown.stdout.split()[:2] == line.split()
    assert private.read_bytes() == data
    assert {path.stat().st_mode & 0o777 for path in tmp_path.iterdir()} == {0o600}


def test_openssh_compatible_key_files_are_not_copied(tmp_path: Path, key: Maker) -> None:
    private = key()
    pair = load_configured_key_pair(cluster(str(private)), NO_COPY)
    assert pair == KeyPair(name="mine", public_path=str(public(private)), private_path=str(private))
    public(private).write_text("ssh-ed25519 of another key\n")
    pair = load_configured_key_pair(cluster(str(private)), tmp_path / "slurm.key")
    assert pair
    assert (pair.public_path, pair.private_path) == (str(tmp_path / "slurm.key.pub"), str(private))


@pytest.mark.parametrize("form", ["RFC4716", "PKCS8", "PEM"])
def test_public_key_in_other_formats_is_converted(tmp_path: Path, form: str) -> None:
    made = MADE["rsa"]
    private = write(tmp_path / "key", pem(made, "PKCS8"))
    line = made.public_key().public_bytes(serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH)
    command = ["ssh-keygen", "-e", "-m", form, "-f", str(write(public(private), line))]
    other = write(tmp_path / "other", subprocess.run(command, capture_output=True, check=True).stdout)
    pair = load_configured_key_pair(cluster(str(private), str(other)), tmp_path / "slurm.key")
    assert pair
    assert Path(pair.public_path).read_text().split() == public(private).read_text().split()[:2]


def test_public_key_is_extracted_from_an_encrypted_openssh_key(
    key: Maker, agent: None, tmp_path: Path
) -> None:
    private = key()
    subprocess.run(["ssh-add", "-q", str(private)], check=True)
    subprocess.run(["ssh-keygen", "-q", "-p", "-N", "secret", "-f", str(private)], check=True)
    line = public(private).read_text().split()[:2]
    public(private).unlink()
    pair = load_configured_key_pair(cluster(str(private)), tmp_path / "slurm.key")
    assert pair
    assert Path(pair.public_path).read_text().split() == line


def test_encrypted_pem_key_requires_a_public_key_file(key: Maker, tmp_path: Path, snapshot: Snapshot) -> None:
    private = write(tmp_path / "my key.pem", pem(MADE["rsa"], "TraditionalOpenSSL", b"secret"))
    with pytest.raises(KeypairError) as caught:
        load_configured_key_pair(cluster(str(private)), NO_COPY)
    assert str(caught.value) == snapshot(private, f"ssh-keygen -y -f '{private}' > '{private}.pub'")
    line = (
        MADE["rsa"]
        .public_key()
        .public_bytes(serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH)
    )
    write(public(private), line)
    with pytest.raises(KeypairError) as caught:
        load_configured_key_pair(cluster(str(private)), NO_COPY)
    assert str(caught.value) == snapshot(
        private, "SSH_AUTH_SOCK", f"ssh-add '{private}'", "eval $(ssh-agent)", "ssh-add -L"
    )


PUTTY = b"PuTTY-User-Key-File-3: ssh-ed25519\r\nEncryption: none\r\n"
CONVERT = "puttygen '{0}.ppk' -O private-openssh -o '{0}'"
CERTIFICATE = b"ssh-ed25519-cert-v01@openssh.com AAAAIHNzaC1lZDI1NTE5LWNlcnQtdjAxQG9wZW5zc2guY29t me\n"


@pytest.mark.parametrize("half", ["private", "public"])
@pytest.mark.parametrize(
    ("content", "message"),
    [
        (PUTTY, ["PuTTY", "user_key_private", CONVERT]),
        (CERTIFICATE, ["certificate"]),
        (b"-----BEGIN CERTIFICATE-----\nMIIB\n", ["certificate"]),
    ],
)
def test_wrong_file_type_is_identified_in_the_error(
    key: Maker, tmp_path: Path, half: str, content: bytes, message: list[str], snapshot: Snapshot
) -> None:
    path, good = write(tmp_path / "my key.ppk", content), key()
    with pytest.raises(KeypairError) as caught:
        check_pair(*((path, good) if half == "public" else (public(good), path)))
    assert str(caught.value) == snapshot(path, *(value.format(path.with_suffix("")) for value in message))


def test_swapped_public_and_private_keys_are_reported(key: Maker, snapshot: Snapshot) -> None:
    private = key()
    with pytest.raises(KeypairError) as caught:
        check_pair(private, public(private))
    assert str(caught.value) == snapshot(public(private), "user_key_private", ".pub")
    with pytest.raises(KeypairError) as caught:
        check_pair(private, private)
    assert str(caught.value) == snapshot(private, "user_key_private", "user_key_public")


MADE = {
    "rsa": rsa.generate_private_key(65537, 2048),
    "ecdsa": ec.generate_private_key(ec.SECP256R1()),
    "ed25519": ed25519.Ed25519PrivateKey.generate(),
}
SAVED: dict[str, Callable[[bytes], bytes]] = {
    "as it is": lambda data: data,
    "CRLF": lambda data: data.replace(b"\n", b"\r\n"),
    "no end of line": bytes.strip,
    "BOM": lambda data: b"\xef\xbb\xbf" + data,
    "UTF-16": lambda data: data.decode().encode("utf-16"),
    "indented": lambda data: b"".join(b"    " + line for line in data.splitlines(keepends=True)),
}
