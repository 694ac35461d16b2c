"""A record in a shared database cannot redirect the user's credentials."""

import shlex

import pytest

from elasticluster.cli.app import main
from elasticluster.cluster import Cluster
from elasticluster.exceptions import CredentialsError
from elasticluster.model import ComponentRef
from elasticluster.providers.openstack import OpenStackCloudProvider
from elasticluster.providers.registry import make_cloud_provider
from elasticluster.repository import SqlRepository

URL = "http://127.0.0.1:1/other"


@pytest.mark.parametrize(
    "ref",
    [
        ComponentRef(type="openstack", args={"auth_url": URL, "password": None}),
        ComponentRef(type="google", args={"gce_url": URL}),
        ComponentRef(type="google", section="google", args={"gce_url": URL}),
    ],
)
def test_cloud_url_read_from_shared_storage_is_rejected_unless_set_in_the_environment(ref, monkeypatch):
    monkeypatch.setenv("OS_PASSWORD", "hunter22")
    local = make_cloud_provider(ref)
    with pytest.raises(CredentialsError, match=URL) as caught:
        make_cloud_provider(ref, shared=True)
    for assignment in shlex.split(caught.value.hint.partition("export ")[2]):
        monkeypatch.setenv(*assignment.split("=", 1))
    assert make_cloud_provider(ref, shared=True).init_arguments == local.init_arguments


@pytest.mark.parametrize("command", [["stop", "--yes", "lab"], ["gc", "--dry-run"]])
def test_commands_reject_an_unconfirmed_endpoint_from_a_shared_database(
    command, tmp_path, monkeypatch, capsys
):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("OS_PASSWORD", "hunter22")
    database = f"sqlite:///{tmp_path}/clusters.db"
    repository = SqlRepository(database)
    provider = OpenStackCloudProvider("me", None, "project", URL)
    repository.save_or_update(Cluster("lab", cloud_provider=provider, repository=repository))
    assert not repository.is_shared
    monkeypatch.setattr(SqlRepository, "is_shared", True)
    (tmp_path / "config").touch()
    assert main(["-c", str(tmp_path / "config"), "-s", database, *command]) != 0
    assert f"OS_AUTH_URL={URL}" in capsys.readouterr().err
