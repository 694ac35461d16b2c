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
def test_first_signal_is_a_keyboard_interrupt_and_gives_the_exit_status(
    number, status, capfd, snapshot: Snapshot
):
    before = handlers()
    with pytest.raises(KeyboardInterrupt), Interruptions() as interruptions:
        os.kill(os.getpid(), number)
    assert interruptions.status == status
    assert handlers() == before
    assert capfd.readouterr().err == snapshot("Ctrl-C")


def test_signal_that_comes_while_a_destructor_runs_interrupts_all_the_same():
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


def test_later_hangups_do_not_end_the_program():
    with Interruptions():
        with pytest.raises(KeyboardInterrupt):
            os.kill(os.getpid(), signal.SIGHUP)
        os.kill(os.getpid(), signal.SIGHUP)


def test_second_signal_ends_the_program_at_once():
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


def test_signals_that_are_to_be_ignored_stay_so(ignoring_hangups):
    with Interruptions():
        assert signal.getsignal(signal.SIGHUP) == signal.SIG_IGN
        os.kill(os.getpid(), signal.SIGHUP)


def test_nothing_is_taken_over_outside_of_the_main_thread():
    seen = []

    def work():
        with Interruptions():
            seen.append(handlers())

    thread = threading.Thread(target=work)
    thread.start()
    thread.join()
    assert seen == [handlers()]


def test_command_line_that_is_called_from_python_gives_signals_back(tmp_path, capsys):
    before = handlers()
    assert main(["-s", str(tmp_path), "list"]) == 0
    assert handlers() == before


def test_live_display_shows_the_notice_as_its_last_line(capfd, monkeypatch):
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
