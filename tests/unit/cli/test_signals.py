"""The CLI installs and restores signal handlers."""

import os
import signal
import sys
import threading
import time

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.cli.app import main
from elasticluster.cli.live import Live
from elasticluster.cli.signals import Interruptions
from elasticluster.engine.events import Phase, PhaseStarted, TaskStarted

ALL = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def handlers():
    return [signal.getsignal(number) for number in ALL]


@pytest.fixture
def ignoring_hangups():
    before = signal.signal(signal.SIGHUP, signal.SIG_IGN)
    yield
    signal.signal(signal.SIGHUP, before)


@pytest.fixture(autouse=True)
def default_sigint():
    """Restore the default SIGINT handler, which background processes lack."""
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    yield
    signal.signal(signal.SIGINT, before)


@pytest.mark.parametrize(("number", "status"), [*zip(ALL, (130, 143, 129), strict=True)])
def test_first_signal_raises_keyboard_interrupt_and_sets_exit_status(
    number, status, capfd, snapshot: Snapshot
):
    before = handlers()
    with pytest.raises(KeyboardInterrupt), Interruptions() as interruptions:
        os.kill(os.getpid(), number)
    assert interruptions.status == status
    assert handlers() == before
    assert capfd.readouterr().err == snapshot("Ctrl-C")


def test_signal_during_a_destructor_still_interrupts():
    class Closing:
        def __del__(self):
            os.kill(os.getpid(), signal.SIGINT)

    def work():
        Closing()
        time.sleep(60)

    before = sys.unraisablehook, signal.getsignal(signal.SIGALRM)
    with pytest.raises(KeyboardInterrupt), Interruptions():
        work()
    assert (sys.unraisablehook, signal.getsignal(signal.SIGALRM)) == before


def test_repeated_sighup_does_not_terminate_the_process():
    with Interruptions():
        with pytest.raises(KeyboardInterrupt):
            os.kill(os.getpid(), signal.SIGHUP)
        os.kill(os.getpid(), signal.SIGHUP)


def test_second_signal_exits_immediately():
    child = os.fork()
    if not child:
        with Interruptions():
            try:
                os.kill(os.getpid(), signal.SIGINT)
            except KeyboardInterrupt:
                os.kill(os.getpid(), signal.SIGTERM)
            os._exit(1)
    _, status = os.waitpid(child, 0)
    assert os.waitstatus_to_exitcode(status) == 143


def test_ignored_signals_stay_ignored(ignoring_hangups):
    with Interruptions():
        assert signal.getsignal(signal.SIGHUP) == signal.SIG_IGN
        os.kill(os.getpid(), signal.SIGHUP)


def test_handlers_are_not_installed_outside_the_main_thread():
    seen = []

    def work():
        with Interruptions():
            seen.append(handlers())

    thread = threading.Thread(target=work)
    thread.start()
    thread.join()
    assert seen == [handlers()]


def test_main_restores_signal_handlers(tmp_path, capsys):
    before = handlers()
    assert main(["-s", str(tmp_path), "list"]) == 0
    assert handlers() == before


def test_live_display_ends_with_the_interruption_notice(capfd, monkeypatch):
    monkeypatch.setenv("FORCE_COLOR", "1")
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setenv("COLUMNS", "80")
    live = Live()

    def work():
        live.show(PhaseStarted(Phase.SETUP, 2))
        live.show(TaskStarted("play", "long " * 30))
        assert all(len(line) < 78 for line in [*live.progress.get_renderables()][1:])  # room for ^C
        os.kill(os.getpid(), signal.SIGINT)

    with pytest.raises(KeyboardInterrupt), Interruptions(), live.progress:
        work()
    bar, notice = capfd.readouterr().err.rpartition("\x1b[2K")[2].splitlines()[:2]
    assert "✗" in bar
    assert notice.startswith("Interrupted")
