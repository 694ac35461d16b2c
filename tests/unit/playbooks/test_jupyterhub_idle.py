"""Which requests keep a notebook server running. Tornado is installed only on nodes, so it has a stand-in."""

import runpy
import sys
import time
from types import SimpleNamespace
from unittest.mock import MagicMock, Mock

import pytest

from elasticluster.setup.settings import PLAYBOOKS

SOURCE = PLAYBOOKS / "software/roles/jupyterhub/files/elasticluster_server/idle.py"


@pytest.mark.parametrize(
    ("method", "path", "stops"),
    [
        ("GET", "api/contents", True),
        ("PUT", "lab/api/workspaces/default", True),
        ("PUT", "api/contents/task.ipynb", False),
        ("PUT", "api/contents/lab/api/workspaces/notes.txt", False),
        ("POST", "api/sessions", False),
    ],
)
def test_server_stops_unless_its_user_changes_something(monkeypatch, method, path, stops):
    for name in ("psutil", "tornado.ioloop", "tornado.web"):
        monkeypatch.setitem(sys.modules, name, Mock())
    server = MagicMock(base_url="/user/ada/")
    timer = runpy.run_path(str(SOURCE))["IdleTimer"](server, 60)
    later = time.time() + 60
    monkeypatch.setattr(time, "time", lambda: later)
    timer.note_request(SimpleNamespace(method=method, path=server.base_url + path))
    timer.check()
    assert server.stop.called == stops
