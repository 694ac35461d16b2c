"""The README's example on the virtual EC2 cloud. Its logs are in ``build/rehearsal/readme``."""

from __future__ import annotations

from typing import Any

import pytest
from tests.clouds.ec2.virtual.image import debian_image
from tests.rehearsal.readme import ReadmeRehearsal

pytestmark = [
    pytest.mark.e2e,
    pytest.mark.full,
    pytest.mark.requires("root", "qemu", "iproute", "faketime", "browser"),
    pytest.mark.timeout(12 * 3600, method="signal"),
]


def test_readme_example_works_on_a_new_account(engine: Any) -> None:
    """After a fix, finish the remaining steps, and then repeat all of them on the fixed code."""
    image = debian_image(engine.api)
    assert ReadmeRehearsal(image).perform() or ReadmeRehearsal(image).perform()
