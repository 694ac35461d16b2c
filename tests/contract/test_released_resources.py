"""Volumes and images that a release created are still found; see tests/released/README.md."""

from __future__ import annotations

import json
from dataclasses import asdict

import pytest
from tests.support.paths import RELEASED
from tests.support.providers.clouds_under_test import CloudUnderTest, on
from tests.support.released.record import RELEASES, mark_slow
from tests.support.released.resources import CREATE, OWNER, select

from elasticluster.engine.ports import CloudProvider
from elasticluster.engine.worker_images import is_worker_image

pytestmark = pytest.mark.integration


@on(*CREATE)
@pytest.mark.parametrize("release", mark_slow(RELEASES[1:]))
def test_volume_and_image_from_earlier_release_are_found_and_deleted(
    cloud: CloudUnderTest, provider: CloudProvider, release: str
) -> None:
    name = type(cloud).__name__.lower()
    sample = json.loads((RELEASED / f"{release}/resources/{name}.json").read_text())
    if (release, name) == ("a8d6ee0", "docker"):  # wrongly reported as blank, even with data
        del sample["volume"]["state"]
    with CREATE[name](cloud, *sample["stored"]):
        (volume,) = [found for found in provider.list_volumes() if found.owner == OWNER]
        assert select(asdict(volume), *sample["volume"]) == sample["volume"]
        (image,) = [found for found in provider.list_images() if found.tags.owner == OWNER]
        assert image.key == sample["image"]["key"]
        assert select(asdict(image.tags), *sample["image"]["tags"]) == sample["image"]["tags"]
        assert is_worker_image(image) == (release in RELEASES[5:])

        provider.remove_volume(volume)
        assert not provider.remove_images([image.id])
        assert volume.id not in [found.id for found in provider.list_volumes()]
        assert image.id not in [found.id for found in provider.list_images()]
