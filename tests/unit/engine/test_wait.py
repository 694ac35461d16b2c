"""Polling, tested with a fake clock."""

from tests.support.fakes import FakeClock

from elasticluster.engine.wait import SystemClock, wait_until


def test_wait_until_returns_immediately_if_condition_holds():
    clock = FakeClock()
    assert wait_until(lambda: True, timeout=10, interval=1, clock=clock)
    assert clock.seconds == 0


def test_wait_until_polls_at_each_interval():
    clock = FakeClock()
    assert wait_until(lambda: clock.seconds >= 3, timeout=10, interval=1, clock=clock)
    assert clock.seconds == 3


def test_wait_until_times_out_exactly_at_the_deadline():
    clock = FakeClock()
    assert not wait_until(lambda: False, timeout=10, interval=4, clock=clock)
    assert clock.seconds == 10


def test_wait_until_checks_once_with_zero_timeout():
    looks = []
    wait_until(lambda: bool(looks.append(1)), timeout=0, interval=1, clock=FakeClock())
    assert looks == [1]


def test_system_clock_advances():
    clock = SystemClock()
    before = clock.now()
    clock.sleep(0.001)
    assert clock.now() > before
