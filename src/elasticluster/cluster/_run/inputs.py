"""Validate and read a run's local files."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Sequence
from pathlib import Path

from elasticluster._node.files.selection import Selection
from elasticluster._node.files.sources import merge
from elasticluster._node.files.spelling import Expander
from elasticluster._node.files.tree import Entry
from elasticluster._node.run.script import DIRECTIVE_RE
from elasticluster._util.text import CODE_PAGE, decode_file
from elasticluster.cluster._access.copy import list_paths
from elasticluster.engine.events import Listener, Notice, ignore
from elasticluster.exceptions import UsageError
from elasticluster.model import RunRecord
from elasticluster.naming import printable
from elasticluster.ssh.copy import reject_bad_spelling
from elasticluster.ssh.exclusions import (
    IgnoreFiles,
    compile_patterns,
    format_failures,
    report_changes,
    report_omissions,
)

_RUN_NAME = r"[^/]+-run-[0-9a-f]{6}"  # see `generate_name`
_EARLIER_RESULTS_RE = re.compile(rf"/(results/{_RUN_NAME}|\.{_RUN_NAME}\.partial)$")
_HERE_DOCUMENT_RE = re.compile(r"""(?m)^[^#\n]*(?<!<)<<-?\s*[\\'"]?[A-Za-z_]""")
_LEAVE_OUT = "To leave it out, use `--exclude`."


def read_script(path: str) -> str:
    """Return a job script with Unix line endings and no byte order mark."""
    try:
        if Path(path).exists() and not Path(path).is_file():
            raise UsageError(f"The job script {path} is not a regular file.")
        data = Path(path).read_bytes()
        decoded = decode_file(data)
    except OSError as error:
        raise UsageError(f"Cannot read the job script {path}: {error.strerror}.") from error
    except UnicodeError as error:
        raise UsageError(
            f"Cannot read the job script {path}: {error}.",
            hint="If it is a program, send it with `--upload`, and call it from a script.",
        ) from error
    # A shell uses a script's bytes as they are, so converting them would change what the job does.
    text = data.decode(errors="surrogateescape") if decoded.encoding == CODE_PAGE else decoded.text
    text = text.replace("\r\n", "\n")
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


def check_directives(path: str, script: str, accepted: Sequence[str]) -> None:
    """Reject a script whose directives are all for schedulers other than the one that reads `accepted`."""
    own_text = _HERE_DOCUMENT_RE.split(script, maxsplit=1)[
        0
    ]  # a here-document may hold a script for another cluster
    first = DIRECTIVE_RE.search(own_text)
    if first and not {*DIRECTIVE_RE.findall(own_text)} & {*accepted}:
        line = own_text.count("\n", 0, first.start()) + 1
        remedy = f"Rewrite them as {accepted[0]} lines" if accepted else "Remove them"
        raise UsageError(
            f"{path}, line {line}: this cluster's scheduler ignores {first[1]} directives, so the script "
            "would run as one task with default resources.",
            hint=f"{remedy}, or use a cluster with the scheduler that they are for.",
        )


def resolve_path(path: str | os.PathLike[str]) -> str:
    """Return the real path of a local file or directory, with ``~`` and variables expanded."""
    text = os.path.expanduser(path)  # noqa: PTH111 - Path raises for names such as `~draft`
    if "$" in text:
        with reject_bad_spelling():
            text = Expander(os.environ).expand_destination(text)
    return os.path.realpath(text)


def resolve_uploads(upload: str | os.PathLike[str] | Sequence[str | os.PathLike[str]] | None) -> list[str]:
    paths = [] if upload is None else list_paths(upload)
    if "" in paths:
        raise UsageError("An upload directory cannot be an empty string.")
    return [*dict.fromkeys(map(resolve_path, paths))]


def check_fetch(fetch: str | Sequence[str]) -> list[str]:
    patterns = [fetch] if isinstance(fetch, str) else [*map(str, fetch)]
    compile_patterns(patterns, "--fetch")
    for pattern in patterns:
        if ".." in Path(pattern).parts or pattern.startswith("~/") or not Path(pattern).name:
            raise UsageError(
                f"Invalid pattern {pattern!r} in `--fetch`; expected files in the job's directory.",
                hint="For example: --fetch 'results/**'. To fetch everything, omit the option.",
            )
    return patterns


def get_uploads(run: RunRecord) -> list[str]:
    return [run.upload, *run.extra_uploads] if run.upload else []


def list_upload(run: RunRecord, tell: Listener = ignore) -> dict[Entry, str]:
    """List the files to upload, each with its upload directory, and report those left out.

    The default results directories of earlier runs count as ignored, so a ``!`` pattern can include them.
    """
    if not run.upload:
        if run.exclude:
            raise UsageError(
                "`--exclude` has no effect without `--upload`.",
                hint="It selects the files to upload. To select the results, use `--fetch`.",
            )
        return {}
    ignore_files = IgnoreFiles(default=lambda path: bool(_EARLIER_RESULTS_RE.search(str(path))))
    selection = Selection(compile_patterns(run.exclude), ignore_files)
    trees = {directory: _scan(directory, selection) for directory in get_uploads(run)}
    if unreadable := selection.omissions.unreadable:
        raise UsageError(f"Cannot upload {format_failures(unreadable)}.", hint=_LEAVE_OUT)
    try:
        entries = merge(trees.items())
    except FileExistsError as error:
        raise UsageError(
            printable(f"Cannot upload {error.filename}: {error.strerror}."),
            hint="Rename one of them, or leave both out with `--exclude`.",
        ) from error
    report_omissions(selection.omissions, tell)
    report_changes(selection.omissions.vanished, (), tell)
    for directory, tree in trees.items():
        results = os.path.relpath(run.results, directory)
        if not tree:
            tell(Notice(f"There are no files to upload in {directory}."))
        elif any(entry.path.startswith(f"{results}/") for entry in tree):
            option = shlex.join(["--exclude", f"/{results}"])
            tell(Notice(f"The upload includes the results directory. To leave it out, add `{option}`."))
    return entries


def _scan(directory: str, selection: Selection) -> list[Entry]:
    try:
        return selection.scan(Path(directory))
    except OSError as error:
        raise UsageError(
            printable(f"Cannot upload {error.filename}: {error.strerror}."),
            hint="`--upload` takes a readable directory." if error.filename == directory else _LEAVE_OUT,
        ) from error


def check_results(directory: str) -> None:
    existing = next(path for path in (Path(directory), *Path(directory).parents) if os.path.lexists(path))
    if not existing.is_dir() or not os.access(existing, os.W_OK | os.X_OK):
        raise UsageError(
            f"Cannot save results in {directory}: {existing} is not a writable directory.",
            hint="Choose another directory with `--results`.",
        )
