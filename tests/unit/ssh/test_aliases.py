import socket

import pytest

from elasticluster.model import SshTarget
from elasticluster.ssh.probe import SshProber


@pytest.mark.parametrize(
    ("host", "ending"),
    [
        ("head", "~/.ssh/config is not read, so use its HostName, head.example.org, with port 2222"),
        ("inner", "set ssh_proxy_command to reach it through its jump host"),
        ("Other", "unknown name"),
    ],
)
def test_connecting_to_an_ssh_config_alias_fails_with_a_hint_on_what_to_use_instead(
    tmp_path, monkeypatch, host, ending
):
    def fail(*_args, **_kwargs):
        raise socket.gaierror(socket.EAI_NONAME, "unknown name")

    (tmp_path / ".ssh").mkdir()
    (tmp_path / ".ssh/config").write_text(
        "Host head\n HostName head.example.org\n Port 2222\nHost inner\n ProxyJump head\n"
    )
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setattr(socket, "getaddrinfo", fail)
    target = SshTarget(name="frontend001", host=host, port=22, user="me", key_path="", timeout=2)
    assert SshProber().probe([target])[target.name].failure.message.endswith(ending)
