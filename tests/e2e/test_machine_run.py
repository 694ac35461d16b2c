"""A rehearsal of ``run`` on the virtual EC2 cloud. Its logs are in ``build/rehearsal/run``.

It has its own file because a full run records results by file, and each rehearsal takes an hour or more.
"""

from __future__ import annotations

from typing import Any

import pytest
from tests.clouds.ec2.virtual.image import debian_image
from tests.rehearsal.run import RunRehearsal

pytestmark = [
    pytest.mark.e2e,
    pytest.mark.full,
    pytest.mark.requires("dnsmasq", "iproute", "faketime", "micromamba"),
    pytest.mark.timeout(12 * 3600, method="signal"),
]


def test_run_returns_its_results_and_leaves_nothing(engine: Any) -> None:
    """After a fix, finish the remaining steps, and then repeat all of them on the fixed code."""
    image = debian_image(engine.api)
    assert RunRehearsal(image).perform() or RunRehearsal(image).perform()
