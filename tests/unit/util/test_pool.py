"""Worker threads."""

import threading

import pytest

from elasticluster._util.pool import run_all


def test_run_all_preserves_item_order():
    assert run_all(lambda n: n * n, range(20), 8) == [n * n for n in range(20)]


def test_run_all_with_one_worker_runs_sequentially():
    under_way, most = [], []

    def work(number):
        under_way.append(number)
        most.append(len(under_way))
        under_way.remove(number)

    run_all(work, range(20), 1)
    assert max(most) == 1


def test_run_all_never_uses_the_main_thread():
    assert run_all(lambda _: threading.current_thread(), [1], 1) != [threading.main_thread()]


def test_run_all_with_no_items_returns_an_empty_list():
    assert run_all(len, [], 4) == []


def test_run_all_runs_items_concurrently():
    barrier = threading.Barrier(3, timeout=60)
    run_all(lambda _: barrier.wait(), range(3), 3)


def test_run_all_finishes_all_items_before_raising():
    done = []

    def work(number):
        done.append(number)
        if number == 0:
            raise ValueError(number)

    with pytest.raises(ValueError, match="0"):
        run_all(work, range(10), 4)
    assert sorted(done) == list(range(10))
