"""The scripts for existing hosts, through a real SSH server."""

import pytest

from elasticluster.exceptions import InstanceError
from elasticluster.model import Login, NodeSpec
from elasticluster.providers.ssh.client import FACTS_SCRIPT, HostClient
from elasticluster.providers.ssh.replies import Facts, Summary

pytestmark = pytest.mark.requires("root", "iproute")

OTHER_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f"


@pytest.fixture
def client(server):
    host = f"127.0.0.1:{server.port}"
    spec = NodeSpec(
        kind="compute", image_id="", image_user=server.user, flavor="", security_group="", host=host
    )
    return HostClient(spec, Login(user_key_private=str(server.key), probe_timeout=60))


def test_first_contact_pins_the_host_key_and_returns_the_facts(client, server):
    request = {"users": [server.user], "groups": [], "services": [], "mounts": [], "data": []}
    assert server.user in client.call(Facts, FACTS_SCRIPT, request)["users"]
    assert (client.is_new, client.target.host_keys) == (True, (server.host_key,))


def test_empty_reply_does_not_pass_for_an_unclaimed_host(client, tmp_path):
    (script := tmp_path / "facts.sh").write_text("echo {}")
    with pytest.raises(
        InstanceError, match=r"^sent an invalid reply to facts\.sh: missing: addresses, claim"
    ):
        client.call(Summary, script)


@pytest.mark.parametrize(
    ("lines", "problem"),
    [
        (["@revoked * {key}"], "revoked"),
        (["@revoked * {key}", "* {key}"], "revoked"),
        (["@revoked * {key}", "* {key}", "* {other}"], "revoked"),
        (["@revoked * {other}", "* {other}"], "does not match known_hosts"),
        (["* {other}"], "does not match known_hosts"),
    ],
)
def test_host_with_a_revoked_or_changed_key_is_rejected(
    client, server, tmp_path, monkeypatch, lines, problem
):
    (tmp_path / ".ssh").mkdir()
    text = "\n".join([*lines, ""]).format(key=server.host_key, other=OTHER_KEY)
    (tmp_path / ".ssh/known_hosts").write_text(text)
    monkeypatch.setenv("HOME", str(tmp_path))
    logins = server.logins
    with pytest.raises(InstanceError, match=problem):
        client.call(Summary, FACTS_SCRIPT)
    assert (client.target.host_keys, server.logins) == ((), logins)
