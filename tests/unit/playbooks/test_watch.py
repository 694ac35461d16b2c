"""The script that waits for a scheduler's queue files to change, on a simulated clock."""

import os
from types import SimpleNamespace

import pytest

from elasticluster._node import watch

START = 1_000_000


@pytest.fixture
def wait(tmp_path, monkeypatch):
    """Return a function that runs the watch while a file is written at the given tenths of a second."""

    def wait(writes):
        clock = SimpleNamespace(ticks=0, time=lambda: START + clock.ticks / 10)
        clock.monotonic = clock.time
        monkeypatch.setattr(watch, "time", clock)

        def sleep(_seconds):
            clock.ticks += 1
            if clock.ticks in writes:
                (tmp_path / "log.1").touch()
                os.utime(tmp_path / "log.1", (clock.time(), clock.time()))

        return watch.wait_for_change(
            START, 60, 0.8, [f"{tmp_path}/log.*", "/missing"], sleep
        ), clock.ticks / 10

    return wait


@pytest.mark.parametrize(
    ("writes", "changed", "seconds"),
    [((), False, 60), ((50,), True, 5.8), (range(10, 51, 5), True, 5.8), (range(10, 9999), True, 9)],
    ids=["nothing", "one job", "burst", "endless stream"],
)
def test_file_watcher_reports_a_change_after_a_burst_of_writes_ends(wait, writes, changed, seconds):
    assert wait(writes) == (changed, pytest.approx(seconds, abs=0.15))


def test_file_with_a_future_mtime_does_not_affect_change_detection(wait, tmp_path):
    (tmp_path / "log.0").touch()
    assert wait([50]) == (True, pytest.approx(5.8, abs=0.15))
