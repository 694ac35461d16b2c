"""Locking, cleanup and tagging for node image builds."""

from __future__ import annotations

import threading
from pathlib import Path

import pytest
from tests.clouds.assertions import assert_mentions
from tests.support.fakes import FakeClock

from elasticluster._util.host import contains_mounts
from elasticluster.engine.events import Event, Notice, ignore
from elasticluster.exceptions import ImageError
from elasticluster.providers.docker import images
from elasticluster.providers.docker.client import Engine


def test_second_build_waits_for_the_first_with_a_notice() -> None:
    told: list[Event] = []
    waits, done = threading.Event(), threading.Event()

    def tell(event: Event) -> None:
        told.append(event)
        waits.set()

    def second() -> None:
        with images._hold_build_lock(Engine(), tell):
            done.set()

    thread = threading.Thread(target=second)
    with images._hold_build_lock(Engine(), ignore):
        thread.start()
        assert waits.wait(10)
        assert not done.is_set()
    thread.join(10)
    assert done.is_set()
    assert [type(event) for event in told] == [Notice]


def test_waiting_for_the_build_lock_times_out() -> None:
    impatient = Engine()
    impatient.clock = FakeClock()
    with (
        images._hold_build_lock(Engine(), ignore),
        pytest.raises(ImageError) as caught,
        images._hold_build_lock(impatient, ignore),
    ):
        pass
    assert_mentions(str(caught.value), "20", "fuser /var/tmp")


def test_cleanup_removes_only_stale_build_directories(tmp_path: Path) -> None:
    killed = tmp_path / "elasticluster-image-x1"
    (killed / "chroot").mkdir(parents=True)
    (killed / "base.tar").write_text("half")
    outside = tmp_path / "work"
    (outside / "file").parent.mkdir()
    (outside / "file").touch()
    (tmp_path / "elasticluster-image-link").symlink_to(outside)
    (tmp_path / "elasticluster-image-file").touch()
    (tmp_path / "elasticluster-mine").mkdir()
    images._remove_stale_builds(tmp_path)
    assert {path.name for path in tmp_path.iterdir()} == {
        "work",
        "elasticluster-image-link",
        "elasticluster-image-file",
        "elasticluster-mine",
    }
    assert (outside / "file").exists()


def test_mounts_inside_a_directory_are_detected(tmp_path: Path) -> None:
    assert contains_mounts(Path("/"))
    assert not contains_mounts(tmp_path)


def test_image_name_is_valid_and_depends_on_content() -> None:
    names = {
        images._build_tag("Registry.example:5000/a_b/c@sha256:00", content) for content in ("id-1", "id-2")
    }
    assert len(names) == 2
    assert all(name.startswith("elasticluster/node:registry-example-5000-a-b-c-sha256-00-") for name in names)
