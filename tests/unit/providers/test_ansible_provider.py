"""The documented setup provider."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest

from elasticluster.model import ClusterRecord, ComponentRef
from elasticluster.providers.ansible_provider import SETUP_KEYS, AnsibleSetupProvider
from elasticluster.providers.registry import build_provider_ref, make_setup_provider
from elasticluster.setup.secrets import REQUIRED_SECRETS

GROUPS = {"frontend": ["slurm_master"], "compute": ["slurm_clients"]}


@pytest.fixture
def cluster() -> ClusterRecord:
    none = ComponentRef(type="none")
    return ClusterRecord(uuid="u", name="c", template="t", cloud=none, setup=none)


def test_provider_accepts_documented_positional_arguments() -> None:
    provider = AnsibleSetupProvider(GROUPS, "/p.yml", {"compute": {"a": "1"}}, "/s", False, "admin", "/m")  # noqa: FBT003
    assert provider.groups == {"frontend": ["slurm_master"], "compute": ["slurm_clients"]}
    assert provider.environment == {"compute": {"a": "1"}}
    assert provider._settings.playbook == "/p.yml"
    assert provider._settings.storage_path == "/s"
    assert not provider._settings.become
    assert provider._settings.become_user == "admin"
    assert provider._settings.library == "/m"


def test_provider_has_a_human_readable_name() -> None:
    assert AnsibleSetupProvider.HUMAN_READABLE_NAME == "Ansible"


def test_provider_round_trips_through_json() -> None:
    provider = AnsibleSetupProvider(GROUPS, ansible_forks="9", after="a.yml")
    ref = build_provider_ref(provider)
    stored = json.loads(json.dumps(dict(ref.args)))
    again = make_setup_provider(ComponentRef(type=ref.type, args=stored))
    assert again._settings == provider._settings


def test_ansible_command_key_is_used_by_the_provider_and_not_passed_on_as_a_setting() -> None:
    provider = AnsibleSetupProvider(GROUPS, ansible_command="mine -x 'a b'", ansible_ssh_pipelining="no")
    assert provider._settings.command == ("mine", "-x", "a b")
    assert provider._settings.ansible == {"ansible_ssh_pipelining": "no"}


def test_every_setup_key_is_accepted_as_an_argument() -> None:
    values = {key.name: "x" for key in SETUP_KEYS}
    assert AnsibleSetupProvider(GROUPS, **values).groups


def test_generated_secrets_are_complete_and_unique(cluster: ClusterRecord) -> None:
    provider = AnsibleSetupProvider(GROUPS)
    first, second = provider.make_secrets(cluster), provider.make_secrets(cluster)
    assert first.keys() == {"munge_key", *REQUIRED_SECRETS}
    assert first != second


def test_existing_secrets_are_not_regenerated(cluster: ClusterRecord) -> None:
    known = replace(cluster, secrets=dict.fromkeys(("munge_key", *REQUIRED_SECRETS), "k"))
    assert AnsibleSetupProvider(GROUPS).make_secrets(known) == {}


def test_secrets_are_not_generated_for_unused_services(cluster: ClusterRecord) -> None:
    assert AnsibleSetupProvider({"node": ["mine"]}).make_secrets(cluster).keys() == {*REQUIRED_SECRETS}


def test_existing_cluster_gets_only_its_missing_secrets(cluster: ClusterRecord) -> None:
    known = replace(cluster, secrets={"munge_key": "k"})
    assert AnsibleSetupProvider(GROUPS).make_secrets(known).keys() == {*REQUIRED_SECRETS}


def test_cleanup_removes_the_saved_inventory(cluster: ClusterRecord, tmp_path: Path) -> None:
    kept = tmp_path / "c.inventory.json"
    kept.touch()
    provider = AnsibleSetupProvider(GROUPS, storage_path=str(tmp_path))
    provider.cleanup(cluster)
    provider.cleanup(cluster)
    assert not kept.exists()
