"""Dress rehearsals on the virtual EC2 cloud. Logs and each step's duration are in ``build/rehearsal``."""

from __future__ import annotations

from typing import Any

import pytest
from tests.clouds.ec2.virtual.image import debian_image
from tests.rehearsal.base import Rehearsal
from tests.rehearsal.readme import ReadmeRehearsal
from tests.rehearsal.run import RunRehearsal

pytestmark = [
    pytest.mark.e2e,
    pytest.mark.full,
    pytest.mark.requires("root", "qemu", "iproute", "faketime"),
    pytest.mark.timeout(12 * 3600, method="signal"),
]


def rehearse(rehearsal: type[Rehearsal], engine: Any) -> None:
    """After a fix, finish the remaining steps, and then repeat all of them on the fixed code."""
    image = debian_image(engine.api)
    assert rehearsal(image).perform() or rehearsal(image).perform()


@pytest.mark.requires("browser")
def test_readme_example_works_on_a_new_account(engine: Any) -> None:
    rehearse(ReadmeRehearsal, engine)


@pytest.mark.requires("micromamba")
def test_run_returns_its_results_and_leaves_nothing(engine: Any) -> None:
    rehearse(RunRehearsal, engine)
