"""Clean up the in-memory clusters that Python API tests leave behind."""

import gc

import pytest


@pytest.fixture(scope="module", autouse=True)
def collect_clusters():
    """Garbage-collect clusters now, so that their leak warnings do not appear in a later test's log."""
    yield
    gc.collect()
