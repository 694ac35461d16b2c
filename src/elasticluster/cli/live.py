"""Live progress display for terminals. Imported lazily because it depends on rich."""

from __future__ import annotations

from rich.console import Console
from rich.progress import (
    BarColumn,
    MofNCompleteColumn,
    Progress,
    SpinnerColumn,
    Task,
    TaskID,
    TextColumn,
    TimeElapsedColumn,
)
from rich.text import Text

from elasticluster.cli.progress import message, title
from elasticluster.engine.events import (
    Event,
    NodeDone,
    Phase,
    PhaseEnded,
    PhaseStarted,
    TaskDone,
    TaskStarted,
)

_CLUSTER_WIDE_PHASES = (Phase.PREFLIGHT, Phase.RELEASE)  # these emit no per-node events


class _StatusColumn(SpinnerColumn):
    def render(self, task: Task) -> Text:
        if not task.fields["ended"]:
            return Text.from_ansi(str(super().render(task)))
        return Text("✓", "green") if task.finished else Text("✗", "red")


class Live:
    """Shows one progress bar per phase, with the current task beside it."""

    def __init__(self) -> None:
        self.progress = Progress(
            _StatusColumn(),
            TextColumn("{task.description}"),
            BarColumn(bar_width=24),
            MofNCompleteColumn(),
            TimeElapsedColumn(),
            TextColumn("[dim]{task.fields[now]}[/]"),
            console=Console(stderr=True),
        )
        self._phase: TaskID | None = None
        self._done: set[str] = set()
        self._task_done: set[str] = set()

    def show(self, event: Event) -> None:
        if isinstance(event, PhaseStarted) and event.total:
            self._phase = self.progress.add_task(title(event), total=event.total, now="", ended=False)
            self._done = set()
        elif text := message(event):
            self.progress.console.print(text, markup=False, highlight=False)
        elif self._phase is not None:
            self._update(self._phase, event)

    def _update(self, line: TaskID, event: Event) -> None:
        match event:
            case NodeDone(_, node, _):
                self._done.add(node)
                self.progress.update(line, completed=len(self._done))
            case TaskStarted(_, task):
                self._task_done = set()
                self.progress.update(line, now=task)
            case TaskDone(node, task, _, _):
                self._task_done.add(node)
                self.progress.update(line, now=f"{task} ({len(self._task_done)})")
            case PhaseEnded(phase, _):
                total = self.progress.tasks[line].total
                completed = total if phase in _CLUSTER_WIDE_PHASES else len(self._done)
                self.progress.update(line, completed=completed, now="", ended=True)
                self._phase = None
