"""The ``ansible-playbook`` process, which can be started before its arguments are known."""

from __future__ import annotations

import contextlib
import json
import os
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import IO

from elasticluster._util.subprocesses import child
from elasticluster.engine.events import Listener
from elasticluster.setup.events import PlaybookEvents
from elasticluster.setup.pull.batch import Batch

_OUTPUT_LIMIT = 100_000  # trailing characters to keep; long usage text may follow the error
_STDERR = 2


@dataclass(frozen=True, slots=True, kw_only=True)
class AnsibleProcess:
    """A running ``ansible-playbook``.

    Attributes:
        events: the lines that the callback plugin writes.
        pause: closing this resumes a run that is waiting for a batch.
        errors: the file that receives its stderr.
    """

    process: subprocess.Popen[bytes]
    events: IO[str]
    pause: IO[bytes]
    errors: Path

    def send_arguments(self, arguments: Sequence[str]) -> None:
        """Start the run, if the process is standing by; see ``launcher.py``."""
        if stdin := self.process.stdin:
            with contextlib.suppress(BrokenPipeError), stdin:  # `follow` reports an early exit
                stdin.write(json.dumps(arguments).encode())

    def follow(self, emit: Listener, batch: Batch | None) -> tuple[PlaybookEvents, int, str]:
        """Wait for the run to end, and return its events, its exit status and the tail of its stderr."""
        events = PlaybookEvents()
        for line in self.events:
            if line.endswith("\n"):  # the last line may be truncated if Ansible was killed
                events.read(line, emit)
            if batch and events.survivors is not None and not self.pause.closed:
                batch.run(events, events.survivors, emit)
                self.pause.close()
        status = self.process.wait()
        return events, status, self.errors.read_text(encoding="utf-8", errors="replace")[-_OUTPUT_LIMIT:]


@contextlib.contextmanager
def start_ansible(
    run_dir: Path,
    command: Sequence[str],
    variables: Mapping[str, str],
    *,
    batch: Batch | None = None,
    verbose: bool = False,
    standby: bool = False,
) -> Iterator[AnsibleProcess]:
    """Start Ansible, and terminate it when the ``with`` block exits.

    Args:
        standby: whether the command reads its arguments from :meth:`AnsibleProcess.send_arguments`.
    """
    errors = run_dir / "errors"
    reader, writer = os.pipe()
    paused, resumer = os.pipe()
    descriptors = {
        "ELASTICLUSTER_EVENTS_FD": writer,
        **({"ELASTICLUSTER_RESUME_FD": paused} if batch else {}),
    }
    variables = {**variables, **(batch.environment if batch else {})}
    with (
        os.fdopen(paused, "rb"),
        os.fdopen(resumer, "wb") as pause,
        os.fdopen(reader, encoding="utf-8") as lines,
        os.fdopen(writer, "wb") as write_end,
        errors.open("wb") as output,
        child(
            command,
            cwd=_get_cwd(run_dir),
            env={**variables, **{name: str(number) for name, number in descriptors.items()}},
            pass_fds=[*descriptors.values()],
            stdin=subprocess.PIPE if standby else subprocess.DEVNULL,
            stdout=_STDERR if verbose else subprocess.DEVNULL,
            stderr=output,
        ) as process,
    ):
        write_end.close()  # otherwise the reader never sees EOF
        yield AnsibleProcess(process=process, events=lines, pause=pause, errors=errors)


def _get_cwd(run_dir: Path) -> Path:
    """Return the working directory for the user's relative paths, or `run_dir` if it was deleted."""
    try:
        return Path.cwd()
    except FileNotFoundError:
        return run_dir
