"""The hub's start when its proxy is slow. JupyterHub is installed only on nodes, so it has a stand-in."""

import asyncio
import runpy
import sys
from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pytest

from elasticluster.setup.settings import PLAYBOOKS

SOURCE = PLAYBOOKS / "software/roles/jupyterhub/files/elasticluster_hub/proxy.py"


class ImpatientProxy:
    api_url, check_running_interval = "http://127.0.0.1:8001", 5
    log, check_running = Mock(), Mock()

    async def start(self):
        raise TimeoutError


def start_proxy(monkeypatch, *, connections, exit_code=None, seconds=240):
    """Return the watchdog that would restart the proxy."""
    watchdog = Mock()
    modules = {
        "jupyterhub.proxy": SimpleNamespace(ConfigurableHTTPProxy=ImpatientProxy),
        "jupyterhub.utils": SimpleNamespace(can_connect=Mock(side_effect=connections)),
        "tornado.ioloop": SimpleNamespace(PeriodicCallback=Mock(return_value=watchdog)),
    }
    for name, module in modules.items():
        monkeypatch.setitem(sys.modules, name, module)
    monkeypatch.setattr(asyncio, "sleep", AsyncMock())
    proxy = runpy.run_path(str(SOURCE))["PatientProxy"]()
    proxy.start.__globals__["EXTRA_SECONDS"] = seconds
    proxy.proxy_process = SimpleNamespace(poll=lambda: exit_code)
    asyncio.run(proxy.start())
    return watchdog


def test_hub_waits_for_a_slow_proxy_and_then_watches_it(monkeypatch):
    start_proxy(monkeypatch, connections=[False, False, True]).start.assert_called_once_with()


@pytest.mark.parametrize("problem", [{"exit_code": 1}, {"seconds": 0}], ids=["exited", "too slow"])
def test_hub_gives_up_on_a_proxy_that_does_not_start(monkeypatch, problem):
    with pytest.raises(TimeoutError):
        start_proxy(monkeypatch, connections=[], **problem)
