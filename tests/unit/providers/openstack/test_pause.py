"""The server actions that `pause` requests."""

from types import SimpleNamespace

import pytest

from elasticluster.exceptions import CredentialsError
from elasticluster.providers.openstack import servers
from elasticluster.providers.openstack.provider import OpenStackCloudProvider


@pytest.mark.parametrize(
    ("status", "shelving", "expected"),
    [
        ("ACTIVE", "allowed", ["shelve_server"]),
        ("ACTIVE", "forbidden", ["stop_server"]),
        ("SHUTOFF", "allowed", ["shelve_server"]),
        ("SHUTOFF", "forbidden", []),
        ("SHUTOFF", "disabled", []),
        ("SHELVED_OFFLOADED", "allowed", []),
    ],
)
def test_server_is_shelved_if_possible(status, shelving, expected):
    actions = []

    def change_state(server, action):
        if (action, shelving) == ("shelve_server", "forbidden"):
            raise CredentialsError("forbidden by policy")
        actions.append(action)

    provider = SimpleNamespace(config={"shelve": shelving != "disabled"}, _change_state=change_state)
    OpenStackCloudProvider._power_off(provider, SimpleNamespace(status=status, task_state=None))
    assert actions == expected


@pytest.mark.parametrize(
    ("changes", "waits"),
    [
        ({"task_state": "shelving"}, True),
        ({"task_state": "shelving_offloading"}, True),
        ({"task_state": "unshelving"}, True),
        ({"task_state": "spawning", "status": "SHELVED_OFFLOADED"}, True),
        ({"task_state": "spawning", "status": "BUILD"}, False),
        ({"task_state": "shelving", "attached_volumes": []}, False),
        ({"task_state": "shelving", "id": "other"}, False),
        ({"status": "SHELVED_OFFLOADED"}, False),
    ],
)
def test_deletion_waits_while_nova_replaces_volume_attachments(monkeypatch, changes, waits):
    settled = {"id": "ours", "status": "ACTIVE", "task_state": None, "attached_volumes": [{"id": "boot"}]}
    first, second = [SimpleNamespace(**settled | changes)], [SimpleNamespace(**settled)]
    listings = iter([first, second])
    monkeypatch.setattr(servers, "list_servers", lambda _: next(listings))
    cloud = SimpleNamespace(wait_until=lambda is_settled, _: is_settled() or is_settled())
    assert servers.wait_for_shelving(cloud, ["ours"], 900) == (second if waits else first)


def test_timeout_warning_lists_volumes_that_may_stay_reserved(monkeypatch, caplog):
    server = SimpleNamespace(id="ours", task_state="shelving", attached_volumes=[{"id": "boot-volume"}])
    monkeypatch.setattr(servers, "list_servers", lambda _: [server])
    cloud = SimpleNamespace(wait_until=lambda is_settled, _: is_settled() or is_settled())
    servers.wait_for_shelving(cloud, ["ours"], 900)
    _, timeout = caplog.messages
    assert "boot-volume" in timeout
