"""Keep the unit tests out of the developer's own ``~/.elasticluster``."""

import pytest


@pytest.fixture(scope="session")
def spare_home(tmp_path_factory):
    return tmp_path_factory.mktemp("home")


@pytest.fixture(autouse=True)
def hide_real_home(spare_home, monkeypatch):
    monkeypatch.setenv("HOME", str(spare_home))
