"""Validate and read a run's local files."""

from __future__ import annotations

import os
import re
import shlex
from pathlib import Path

from elasticluster._util.text import decode_text
from elasticluster.engine.events import Listener, Notice, ignore
from elasticluster.exceptions import UsageError
from elasticluster.model import RunRecord
from elasticluster.naming import printable
from elasticluster.playbooks.run.selection import Selection
from elasticluster.playbooks.run.tree import Entry
from elasticluster.ssh.exclusions import IgnoreFiles, compile_patterns, report_omissions

_RUN_NAME = r"[^/]+-run-[0-9a-f]{6}"  # see `generate_name`
_EARLIER_RESULTS_RE = re.compile(rf"/(results/{_RUN_NAME}|\.{_RUN_NAME}\.partial)$")


def read_script(path: str) -> str:
    """Return a job script with Unix line endings and no byte order mark."""
    try:
        if Path(path).exists() and not Path(path).is_file():
            raise UsageError(f"The job script {path} is not a regular file.")
        data = Path(path).read_bytes()
    except OSError as error:
        raise UsageError(f"Cannot read the job script {path}: {error.strerror}.") from error
    text = decode_text(data)
    if not text.strip():
        raise UsageError(f"The job script {path} is empty.")
    if "\0" in text:
        raise UsageError(
            f"{path} is a binary file; expected a job script.",
            hint="Send the program with `--upload`, and call it from a script.",
        )
    if not text.startswith("#!") and re.search(r"(?ims)^executable\s*=.*^queue\b", text):
        raise UsageError(
            f"{path} is an HTCondor submit description; expected a job script.",
            hint="Put its settings in the script, as lines such as `#CONDOR request_cpus = 2`.",
        )
    return text


def list_upload(run: RunRecord, tell: Listener = ignore) -> list[Entry]:
    """List the files to upload, and report those left out.

    The default results directories of earlier runs count as ignored, so a ``!`` pattern can include them.
    """
    if not run.upload:
        if run.exclude:
            raise UsageError(
                "`--exclude` has no effect without `--upload`.",
                hint="It selects the files to upload. All new and changed files are fetched.",
            )
        return []
    ignore_files = IgnoreFiles(default=lambda path: bool(_EARLIER_RESULTS_RE.search(str(path))))
    selection = Selection(compile_patterns(run.exclude), ignore_files)
    try:
        entries = selection.scan(Path(run.upload))
    except OSError as error:
        is_root = error.filename == run.upload
        raise UsageError(
            printable(f"Cannot upload {error.filename}: {error.strerror}."),
            hint="`--upload` takes a readable directory." if is_root else "To leave it out, use `--exclude`.",
        ) from error
    report_omissions(selection.omissions, tell)
    results = os.path.relpath(run.results, run.upload)
    if not entries:
        tell(Notice(f"There are no files to upload in {run.upload}."))
    elif any(entry.path.startswith(f"{results}/") for entry in entries):
        option = shlex.join(["--exclude", f"/{results}"])
        tell(Notice(f"The upload includes the results directory. To leave it out, add `{option}`."))
    return entries


def check_results(directory: str) -> None:
    existing = next(path for path in (Path(directory), *Path(directory).parents) if os.path.lexists(path))
    if not existing.is_dir() or not os.access(existing, os.W_OK | os.X_OK):
        raise UsageError(
            f"Cannot save results in {directory}: {existing} is not a writable directory.",
            hint="Choose another directory with `--results`.",
        )
