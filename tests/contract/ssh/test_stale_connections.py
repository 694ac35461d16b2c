"""A long-lived program does not keep an outdated login for its next run."""

from pathlib import Path
from types import SimpleNamespace

import pytest
from tests.contract.ssh.test_exec import connect

from elasticluster import Cluster
from elasticluster.cluster._run.remote import Remote

pytestmark = pytest.mark.requires("linux")


def test_run_does_not_use_a_login_from_before_it(server, tmp_path, monkeypatch):
    cluster = connect(server, tmp_path)
    provider = SimpleNamespace(find_job_script=lambda _record: ("frontend001", Path(__file__)))
    monkeypatch.setattr(Cluster, "setup_provider", provider)
    cluster.exec("true")
    before = server.logins
    assert Remote(cluster, "example").call("hash", files=[]) == {"digests": []}
    assert server.logins == before + 1
