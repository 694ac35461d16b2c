"""Live progress display for terminals. Imported lazily because it depends on rich."""

from __future__ import annotations

from collections.abc import Iterable

from rich.console import Console, RenderableType
from rich.progress import (
    BarColumn,
    Progress,
    SpinnerColumn,
    Task,
    TaskID,
    TextColumn,
    TimeElapsedColumn,
)
from rich.text import Text

from elasticluster.cli import signals
from elasticluster.cli.progress import format_stage, format_transfer
from elasticluster.engine.events import (
    Event,
    NodeDone,
    Phase,
    PhaseEnded,
    PhaseStarted,
    TaskDone,
    TaskStarted,
    Transferred,
    is_failure,
    message,
    title,
)
from elasticluster.naming import format_names, printable

_CLUSTER_WIDE_PHASES = (Phase.PREFLIGHT, Phase.RELEASE)  # these emit no per-node events
_MARGIN = 4  # columns for the ^C that the terminal echoes; if that wrapped, lines would be drawn twice


class _StatusColumn(SpinnerColumn):
    def render(self, task: Task) -> Text:
        if not task.fields["ended"]:
            return Text.from_ansi(str(super().render(task)))
        return Text("✓", "green") if task.finished else Text("✗", "red")


class _Bars(Progress):
    """Progress bars with details on separate lines, so that long task names cannot resize the bars."""

    activity = failures = notice = ""

    def start(self) -> None:
        super().start()
        signals.displays.append(self._set_notice)

    def stop(self) -> None:
        for task in self.task_ids:
            self.update(task, ended=True)
        self.activity = ""
        try:
            super().stop()
        finally:
            signals.displays.remove(self._set_notice)

    def _set_notice(self, text: str) -> None:
        """Called by the signal handler, so it must not draw."""
        self.notice = text

    def get_renderables(self) -> Iterable[RenderableType]:
        yield from super().get_renderables()
        for text, style in ((self.activity, "dim"), (self.failures, "red")):
            if text:
                line = Text(f"  {printable(text)}", style, no_wrap=True)
                line.truncate(max(self.console.width - _MARGIN, 1), overflow="ellipsis")
                yield line
        if self.notice:
            yield Text(self.notice)


class Live:
    """Shows one progress bar per phase, followed by the current task and the nodes that have failed."""

    def __init__(self, *, failures: bool = True) -> None:
        self.progress = _Bars(
            _StatusColumn(),
            TextColumn("{task.description:30}"),
            BarColumn(bar_width=24),
            TextColumn("{task.fields[count]:>7}", style="progress.download"),
            TimeElapsedColumn(),
            console=Console(stderr=True),
        )
        self._shows_failures = failures
        self._phase: TaskID | None = None
        self._total = 0
        self._done: set[str] = set()
        self._failed: set[str] = set()

    def show(self, event: Event) -> None:
        if (text := message(event)) and (self._shows_failures or not is_failure(event)):
            self.progress.console.print(Text(text))
        if isinstance(event, Transferred):
            self.progress.activity = "" if event.ended else format_transfer(event)
        elif isinstance(event, PhaseStarted) and event.total:
            self._total, self._done, self._failed = event.total, set(), set()
            self._phase = self.progress.add_task(
                title(event), total=event.total, count=f"0/{event.total}", ended=False
            )
        elif self._phase is not None:
            self._update(self._phase, event)

    def _update(self, bar: TaskID, event: Event) -> None:
        match event:
            case NodeDone(_, node, ""):
                self._done.add(node)
                self._set_count(bar, len(self._done))
            case NodeDone(node=node) | TaskDone(node=node):
                # A node that runs another task after a failure was rescued.
                (self._failed.add if is_failure(event) else self._failed.discard)(node)
                self.progress.failures = (
                    f"Failed: {format_names(sorted(self._failed))}" if self._failed else ""
                )
            case TaskStarted():
                self._start_task(bar, event)
            case PhaseEnded(phase, _):
                self._set_count(bar, self._total if phase in _CLUSTER_WIDE_PHASES else len(self._done))
                self.progress.update(bar, ended=True)
                self.progress.stop_task(bar)
                self.progress.activity = self.progress.failures = ""
                self._phase = None

    def _start_task(self, bar: TaskID, task: TaskStarted) -> None:
        stage = format_stage(task) if task.progress else task.role
        self.progress.activity = f"{stage}: {task.task.split(' : ', 1)[-1]}" if stage else task.task
        if task.progress:
            self.progress.update(
                bar, completed=task.progress * self._total, count=f"{int(task.progress * 100)}%"
            )

    def _set_count(self, bar: TaskID, done: int) -> None:
        self.progress.update(bar, completed=done, count=f"{done}/{self._total}")
