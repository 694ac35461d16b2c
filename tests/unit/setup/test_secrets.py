"""Secrets of a cluster, and the authority that vouches for its nodes."""

from __future__ import annotations

import base64
import json
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from elasticluster.engine.ports import SetupJob
from elasticluster.model import NodeRecord
from elasticluster.setup.authority import generate_key, get_public_key, host_certificates
from elasticluster.setup.inventory import build_run_inventory, inventory
from elasticluster.setup.secrets import AUTHORITY_KEY, REQUIRED_SECRETS, exclude_ca_key, make
from elasticluster.setup.settings import Settings

AUTHORITY = generate_key()
ED25519 = get_public_key(generate_key())


def keygen(*arguments: str, text: str = "") -> str:
    """Return what OpenSSH itself says."""
    done = subprocess.run(
        ["ssh-keygen", *arguments], input=text, capture_output=True, text=True, check=False, timeout=60
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


def host_key(folder: Path, kind: str) -> str:
    keygen("-q", "-t", kind, "-N", "", "-f", str(folder / kind))
    return " ".join((folder / f"{kind}.pub").read_text().split()[:2])


def signed(job: SetupJob, *keys: str, private_ip: str | None = "10.0.0.7") -> list[str]:
    node: NodeRecord = replace(job.cluster.nodes[1], host_keys=keys, private_ip=private_ip)
    return host_certificates(AUTHORITY, [node])["compute001"]


def trusting(job: SetupJob) -> SetupJob:
    """Return the work on a cluster that has all secrets and pinned keys."""
    nodes = tuple(replace(node, host_keys=(get_public_key(generate_key()),)) for node in job.cluster.nodes)
    secrets = {**job.cluster.secrets, **make(REQUIRED_SECRETS)}
    return replace(job, cluster=replace(job.cluster, nodes=nodes, secrets=secrets))


def test_generated_secrets_are_different_on_every_call() -> None:
    first, second = make(["munge_key", *REQUIRED_SECRETS]), make(["munge_key", *REQUIRED_SECRETS])
    assert not {*first.values()} & {*second.values()}


def test_service_secret_is_128_hex_digits() -> None:
    made = make(["munge_key"])["munge_key"]
    assert (len(made), {*made} - {*"0123456789abcdef"}) == (128, set())


def test_generated_keys_are_readable_by_openssh(tmp_path: Path) -> None:
    key = tmp_path / "key"
    key.write_text(make(REQUIRED_SECRETS)[AUTHORITY_KEY])
    key.chmod(0o600)
    assert keygen("-y", "-f", str(key)).strip() == get_public_key(key.read_text())
    assert keygen("-l", "-f", str(key)).endswith("(ED25519)\n")


def test_ca_key_is_excluded_from_node_secrets() -> None:
    made = make(["munge_key", *REQUIRED_SECRETS])
    assert made.keys() - exclude_ca_key(made).keys() == {AUTHORITY_KEY}


def test_certificate_covers_node_name_and_address_and_never_expires(job: SetupJob) -> None:
    (line,) = signed(job, ED25519)
    said = keygen("-L", "-f", "-", text=line)
    assert "Type: ssh-ed25519-cert-v01@openssh.com host certificate" in said
    assert 'Key ID: "compute001"' in said
    assert "Valid: forever" in said
    principals = said.partition("Principals:")[2].partition("Critical")[0]
    assert principals.split() == ["compute001", "compute001.elasticluster.internal", "10.0.0.7"]
    authority = keygen("-l", "-f", "-", text=get_public_key(AUTHORITY)).split()[1]
    assert f"Signing CA: ED25519 {authority}" in said


def test_certificate_lists_only_hostnames_if_the_node_has_no_private_ip(job: SetupJob) -> None:
    (line,) = signed(job, ED25519, private_ip=None)
    said = keygen("-L", "-f", "-", text=line)
    principals = said.partition("Principals:")[2].partition("Critical")[0]
    assert principals.split() == ["compute001", "compute001.elasticluster.internal"]


@pytest.mark.parametrize("kind", ["ed25519", "ecdsa", "rsa"])
def test_every_host_key_type_is_signed(job: SetupJob, tmp_path: Path, kind: str) -> None:
    key = host_key(tmp_path, kind)
    (line,) = signed(job, key)
    fingerprint = keygen("-l", "-f", "-", text=key).split()[1]
    assert f"-CERT {fingerprint}\n" in keygen("-L", "-f", "-", text=line)


def test_unsupported_host_keys_are_skipped(job: SetupJob) -> None:
    unknown = "ssh-future " + base64.b64encode(b"?").decode()
    assert len(signed(job, unknown, ED25519, "nonsense")) == 1


def test_inventory_has_certificates_only_for_nodes_being_set_up(job: SetupJob) -> None:
    everybody = build_run_inventory(trusting(job))["all"]["hosts"]
    assert list(everybody) == ["frontend001", "compute001", "compute002"]
    joining = build_run_inventory(replace(trusting(job), joining=("compute002",)))["all"]["hosts"]
    assert list(joining) == ["compute002"]


def test_ca_key_is_absent_from_all_inventories(job: SetupJob, settings: Settings) -> None:
    job = trusting(job)
    key = job.cluster.secrets[AUTHORITY_KEY]
    for content in (inventory(job, settings), build_run_inventory(job)):
        assert json.dumps(key)[1:-1] not in json.dumps(content)


def test_saved_inventory_contains_no_secrets(job: SetupJob, settings: Settings) -> None:
    job = trusting(job)
    text = json.dumps(inventory(job, settings))
    assert [name for name, value in job.cluster.secrets.items() if json.dumps(value)[1:-1] in text] == []


def test_inventory_can_be_built_before_keys_exist(job: SetupJob) -> None:
    assert build_run_inventory(job)["all"]["hosts"] == {}


@pytest.mark.parametrize(
    ("told", "expected"),
    [(["provider"] * 3, "provider"), (["provider", "frontend", "provider"], "frontend"), ([], "frontend")],
)
def test_inventory_uses_the_hostname_resolver_chosen_by_the_cloud_provider(
    job: SetupJob, settings: Settings, told: list[str], expected: str
) -> None:
    node_vars = {n.name: {"resolver": who} for n, who in zip(job.cluster.nodes, told, strict=False)}
    told_roles = inventory(replace(job, node_vars=node_vars), settings)["all"]["vars"]["elasticluster"]
    assert told_roles["resolver"] == expected
