"""Which variables Prometheus would not start with."""

from __future__ import annotations

import pytest

from elasticluster.setup.schema import SetupSchema
from elasticluster.setup.settings import Settings


@pytest.mark.parametrize("value", ["36h", "15d", "1y", "1d12h", "15", "15 days", "", "12h1d"])
def test_prometheus_retention_time_is_validated(value: str) -> None:
    problem = SetupSchema(Settings(groups={})).variable_problem("prometheus_keep", value)
    is_understood = value in ("36h", "15d", "1y", "1d12h")
    assert not problem if is_understood else f"'{value}'" in problem
