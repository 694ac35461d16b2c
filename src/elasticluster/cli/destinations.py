"""File options for which ``-`` means standard output."""

from __future__ import annotations

import contextlib
import sys
from collections.abc import Iterator
from pathlib import Path

from elasticluster.exceptions import UsageError

STDOUT = "-"


@contextlib.contextmanager
def archive_destination(file: str) -> Iterator[str]:
    """Yield where to write a ZIP archive. For ``-``, it is copied to standard output afterwards."""
    if file != STDOUT:
        yield file
        return
    if sys.stdout.isatty():
        raise UsageError(
            "Cannot write a ZIP archive to a terminal.",
            hint="Redirect the output, or replace `-` with a file.",
        )
    import tempfile

    with tempfile.TemporaryDirectory() as directory:
        path = Path(directory, "archive.zip")
        yield str(path)
        sys.stdout.buffer.write(path.read_bytes())
        sys.stdout.buffer.flush()
