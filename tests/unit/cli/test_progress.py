"""Progress output, which goes only to stderr."""

from argparse import Namespace

import pytest
from rich.console import Console

from elasticluster.cli.live import Live
from elasticluster.cli.progress import print_event
from elasticluster.cli.start import Start
from elasticluster.engine.events import (
    NodeDone,
    Notice,
    Phase,
    PhaseEnded,
    PhaseStarted,
    TaskDone,
    TaskStarted,
    TaskStatus,
    Warned,
    title,
)
from elasticluster.engine.progress.meter import Meter
from elasticluster.setup.progress import ProgressEstimator

LOST = [
    PhaseStarted(Phase.CREATE, 2),
    NodeDone(Phase.CREATE, "compute001"),
    NodeDone(Phase.CREATE, "compute002", "create: no quota"),
    PhaseEnded(Phase.CREATE, 1.0),
]
SETUP = [
    PhaseStarted(Phase.SETUP, 1),
    TaskStarted("A play", "Install [packages]"),
    TaskDone("compute001", "Install [packages]", TaskStatus.CHANGED),
    TaskDone("compute001", "Start", TaskStatus.FAILED, "no such unit"),
    Warned("The disk is nearly full."),
    Notice("Building an image."),
    PhaseEnded(Phase.SETUP, 2.0),
]


def lines(capsys, events, verbosity=0):
    with Start(Namespace(verbose=verbosity, config=None, storage=None)).show_progress() as tell:
        for event in events:
            tell(event)
    printed = capsys.readouterr()
    assert printed.out == ""
    return printed.err.splitlines()


def test_piped_progress_prints_one_line_per_phase_and_per_failed_node(capsys):
    assert lines(capsys, LOST) == ["Creating 2 nodes …", "  compute002: create: no quota"]


def test_piped_progress_reports_failures_warnings_and_notices(capsys):
    assert lines(capsys, SETUP) == [
        "Configuring 1 node …",
        "  compute001: Start: no such unit",
        "WARNING: The disk is nearly full.",
        "Building an image.",
    ]


def test_verbose_progress_shows_tasks_and_durations(capsys):
    output = lines(capsys, SETUP, verbosity=1)
    assert "  Install [packages]" in output
    assert output[-1] == "  (setup: 2.0 s)"


def test_phase_without_nodes_prints_no_progress_line(capsys):
    assert lines(capsys, [PhaseStarted(Phase.CREATE, 0), PhaseEnded(Phase.CREATE, 0)]) == []


@pytest.mark.parametrize("events", [LOST, SETUP])
def test_live_display_marks_a_phase_as_failed_if_a_node_fails(capsys, events):
    live = Live()
    with live.progress:
        for event in events:
            live.show(event)
    printed = capsys.readouterr()
    assert printed.out == ""
    assert "✗" in printed.err
    assert "✓" not in printed.err


def test_live_display_marks_a_phase_as_successful_if_no_node_fails(capsys):
    live = Live()
    with live.progress:
        for event in (LOST[0], LOST[1], NodeDone(Phase.CREATE, "compute002"), LOST[3]):
            live.show(event)
    assert "✓ Creating 2 nodes" in capsys.readouterr().err


def test_every_phase_has_a_title():
    for phase in Phase:
        assert title(PhaseStarted(phase, 1))


def estimate(*tasks):
    events = [PhaseStarted(Phase.SETUP, 3)]
    estimator = ProgressEstimator(["glusterfs", "slurm"], events.append)
    for role, checking, name in tasks:
        estimator.listen(TaskStarted("A play", name, role=role, checking=checking))
    return events


def test_progress_estimate_increases_but_never_reaches_100_percent():
    stages = [("mine", False), ("common", False), ("slurm", False), ("slurm", True), ("common", False)]
    values = [
        event.progress for event in estimate(*((*stage, "Work") for stage in stages for _ in range(99)))[1:]
    ]
    assert values == sorted(set(values))
    assert 0 < values[0] < 0.1
    assert 0.9 < values[-1] < 1


def test_piped_progress_announces_each_setup_stage_once(capsys):
    events = estimate(("slurm", False, "a"), ("", False, "b"), ("slurm", False, "c"), ("slurm", True, "d"))
    assert ["slurm" in line for line in lines(capsys, events)] == [False, True, True]


def test_live_bar_advances_and_keeps_its_width_with_long_task_names():
    live, console, frames = Live(), Console(width=80), []
    for event in estimate(("common", False, "a"), ("slurm", False, "common : Install [/x] " + "y" * 200)):
        live.show(event)
        with console.capture() as capture:
            console.print(live.progress)
        frames.append(capture.get().splitlines())
    _, (first, _), (second, task) = frames
    assert first.index("%") == second.index("%")
    assert first.count("━") < second.count("━")
    assert "slurm: Install [/x]" in task


def transfer(seconds):
    """Return the events of a transfer at 1 MB/s."""
    events, clock = [], [0]
    with Meter(seconds * 10**6, events.append, lambda: clock[0]) as meter:
        for step in range(seconds * 4):
            clock[0] = step / 4
            meter.update(step * 250_000 or 1)
        clock[0] = seconds
    return events


def test_piped_transfer_prints_a_line_every_ten_seconds(capsys):
    assert lines(capsys, transfer(1)) == []
    assert lines(capsys, transfer(20)) == [
        "  5% of 20 MB, 1 MB/s, 0:00:19 left",
        "  55% of 20 MB, 1 MB/s, 0:00:09 left",
        "  100% of 20 MB, 1 MB/s",
    ]


def test_transfer_on_a_terminal_updates_one_line(capsys, monkeypatch):
    monkeypatch.setattr("sys.stderr.isatty", lambda: True)
    live, shown = Live(), []
    for event in transfer(4):
        print_event(0, event)
        live.show(event)
        shown += [live.progress.activity[:3]]
    output = capsys.readouterr().err
    assert (output.count("\r"), output.count("\n")) == (4, 1)
    assert shown == ["25%", "50%", "75%", ""]
