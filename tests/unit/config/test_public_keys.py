"""Public keys are decoded wherever a user can give one."""

import base64
import json
import struct

import pytest
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from elasticluster.exceptions import KeyFileError
from elasticluster.state.key_files import read_public


def format_key(private):
    return private.public_key().public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH).decode()


def build_key(*fields):
    blob = b"".join(struct.pack(">I", len(field)) + field for field in fields)
    return f"{fields[0].decode()} {base64.b64encode(blob).decode()}"


ED25519 = format_key(ed25519.Ed25519PrivateKey.generate())
ECDSA = format_key(ec.generate_private_key(ec.SECP384R1()))
RSA = format_key(rsa.generate_private_key(65537, 2048))
DAMAGED = {
    "truncated": ED25519[:-9],
    "truncated-but-valid-base64": RSA[:-8],
    "space": f"{ED25519[:52]} {ED25519[52:]}",
    "doubled": ED25519 + ED25519[-4:],
    "wrong-type": ED25519.replace("ssh-ed25519", "ssh-rsa"),
    "short-field": build_key(b"ssh-ed25519", bytes(31)),
    "off-curve": build_key(b"ecdsa-sha2-nistp256", b"nistp256", b"\4" + b"\1" * 64),
    "weak": build_key(b"ssh-rsa", b"\1\0\1", b"\x7f" * 64),
    "dsa": build_key(b"ssh-dss", b"p", b"q", b"g", b"y"),
}
MISPLACED = {
    "name-first": f"bob@laptop {ED25519}",
    "missing-comma": f"{ED25519} bob@laptop {RSA}",
    "second-line": f"{ED25519}\n{RSA[:-9]}",
    "no-break-space": ED25519.replace(" ", "\xa0"),
}


def find_errors(files, value):
    text = f"{files.good}global_var_common_user_keys={{alice: {ED25519}, bob: {value}}}\n"
    return [problem.message for problem in files.read(text).problems()]


@pytest.mark.parametrize(
    "key",
    [
        f"{RSA} Bob's laptop",
        f'from="10.0.0.0/8,::1",command="echo \\"ssh-rsa x\\"",no-pty {ECDSA}',
        f"# laptop\n{ED25519}\n\n{RSA}\n",
        build_key(b"sk-ssh-ed25519@openssh.com", bytes(32), b"ssh:"),
        build_key(b"ssh-future", b"key"),
        "",
    ],
    ids=["comment", "options", "file", "security-key", "unknown-type", "empty"],
)
def test_valid_user_key_is_accepted(files, key):
    assert find_errors(files, json.dumps(key)) == find_errors(files, json.dumps([key, ECDSA])) == []


@pytest.mark.parametrize("name", [*DAMAGED, *MISPLACED])
def test_unusable_user_key_is_reported_with_its_user(files, name):
    key = (DAMAGED | MISPLACED)[name]
    for value in (key, [ECDSA, key]):
        (message,) = find_errors(files, json.dumps(value))
        assert "'bob'" in message


def test_user_key_that_an_email_has_wrapped_is_rejected(files):
    (message,) = find_errors(files, f"{RSA[:72]}\n    {RSA[72:]} bob@laptop")
    assert ("'bob'" in message, "one line" in message) == (True, True)


@pytest.mark.parametrize("name", DAMAGED)
def test_damaged_login_key_is_rejected(tmp_path, name):
    (tmp_path / "id.pub").write_text(f"{DAMAGED[name]} me@laptop\n")
    with pytest.raises(KeyFileError, match=r"id\.pub"):
        read_public(tmp_path / "id.pub")
