"""Validate and read a run's local files."""

from __future__ import annotations

import codecs
import os
import re
from pathlib import Path

from elasticluster.exceptions import UsageError
from elasticluster.model import RunRecord
from elasticluster.playbooks.run.tree import Entry, scan


def read_script(path: str) -> str:
    """Return a job script with Unix line endings and no byte order mark."""
    try:
        if Path(path).exists() and not Path(path).is_file():
            raise UsageError(f"The job script {path} is not a regular file.")
        data = Path(path).read_bytes()
    except OSError as error:
        raise UsageError(f"Cannot read the job script {path}: {error.strerror}.") from error
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        data = data.decode("utf-16", "replace").encode()
    text = data.decode("utf-8-sig", "surrogateescape").replace("\r\n", "\n")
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


def list_upload(run: RunRecord) -> list[Entry]:
    if not run.upload:
        return []
    results = Path(run.results)
    skip = results.parent if results.parts[-2:] == ("results", run.name) else results  # with earlier runs
    try:
        entries = [*scan(Path(run.upload), follow=True, skip=lambda name: run.upload / name == skip)]
    except OSError as error:
        raise UsageError(
            f"Cannot upload {error.filename}: {error.strerror}.",
            hint="`--upload` takes a readable directory.",
        ) from error
    for entry in entries:
        if not entry.link and not os.access(Path(run.upload, entry.path), os.R_OK):
            raise UsageError(f"Cannot upload {Path(run.upload, entry.path)}: Permission denied.")
    return entries


def check_results(directory: str) -> None:
    existing = next(path for path in (Path(directory), *Path(directory).parents) if os.path.lexists(path))
    if not existing.is_dir() or not os.access(existing, os.W_OK | os.X_OK):
        raise UsageError(
            f"Cannot save results in {directory}: {existing} is not a writable directory.",
            hint="Choose another directory with `--results`.",
        )
