"""The proxy through which a frontend installs the autoscaler."""

from types import SimpleNamespace

import pytest

from elasticluster.cluster._managed.maintenance import find_proxy
from elasticluster.model import ComponentRef


@pytest.mark.parametrize("name", ["common_proxy_url", "proxy_url"])
def test_proxy_is_read_from_the_current_or_legacy_variable(name):
    setup = ComponentRef(type="ansible", args={"environment_vars": {"frontend": {name: "http://proxy:3128"}}})
    assert find_proxy(SimpleNamespace(setup=setup), SimpleNamespace(kind="frontend")) == "http://proxy:3128"
