"""The self-test on the virtual EC2 cloud. Its logs are in ``build/rehearsal/selftest``."""

from __future__ import annotations

from typing import Any

import pytest
from tests.clouds.ec2.virtual.image import debian_image
from tests.rehearsal.selftest import SelfTestRehearsal

pytestmark = [
    pytest.mark.e2e,
    pytest.mark.full,
    pytest.mark.requires("root", "qemu", "iproute", "faketime", "browser"),
    pytest.mark.timeout(12 * 3600, method="signal"),
]


def test_selftest_passes_on_a_new_account(engine: Any) -> None:
    image = debian_image(engine.api)
    assert SelfTestRehearsal(image).perform() or SelfTestRehearsal(image).perform()
