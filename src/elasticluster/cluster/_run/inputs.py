"""Validate and read a run's local files."""

from __future__ import annotations

import errno
import os
import re
import shlex
import stat
from collections.abc import Sequence
from pathlib import Path

from elasticluster._node.files.selection import Rule, Selection
from elasticluster._node.files.sources import merge
from elasticluster._node.files.spelling import Expander
from elasticluster._node.files.tree import Entry, add_slash
from elasticluster._node.files.work import TransferFilter
from elasticluster._node.run.script import DIRECTIVE_RE
from elasticluster._util.input_limits import SCRIPT_BYTES, read_limited
from elasticluster._util.text import CODE_PAGE, decode_file
from elasticluster.cluster._access.copy import list_paths
from elasticluster.cluster._run.placement import MARKER, holds_earlier_results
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
    report_left_out,
    report_omissions,
    report_paths,
)
from elasticluster.ssh.secrets import SECRET, Secrets

_DOTENV_RE = re.compile(r"\.env(rc|\..+)?|.+\.env")
_HERE_DOCUMENT_RE = re.compile(r"""(?m)^[^#\n]*(?<!<)<<-?\s*[\\'"]?[A-Za-z_]""")
_READ_HINTS: dict[int | None, str] = {
    errno.EFBIG: "Send data with `--upload`, and read it from a script.",
    errno.ENOENT: "To run a command instead of a script, put it after `--`.",
}
_LEAVE_OUT = "To leave it out, use `--exclude`."


def read_script(path: str) -> str:
    """Return a job script with Unix line endings and no byte order mark."""
    try:
        if Path(path).exists() and not Path(path).is_file():
            raise UsageError(f"The job script {path} is not a regular file.")
        data = read_limited(path, SCRIPT_BYTES)
        decoded = decode_file(data)
    except OSError as error:
        hint = _READ_HINTS.get(error.errno, "")
        raise UsageError(f"Cannot read the job script {path}: {error.strerror}.", hint=hint) from error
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
        raise UsageError("A path to upload cannot be an empty string.")
    return [*dict.fromkeys(map(_resolve_upload, paths))]


def _resolve_upload(path: str) -> str:
    """A link to a file keeps its own name."""
    real, in_parent = resolve_path(path), Path(resolve_path(Path(path).parent), Path(path).name)
    return str(in_parent) if os.path.isfile(in_parent) else real  # noqa: PTH113 - never raises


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


def list_upload(run: RunRecord, tell: Listener = ignore, secrets: Secrets | None = None) -> dict[Entry, str]:
    """List the files to upload, each with the directory that its path is relative to, and report the rest.

    The default results directories of earlier runs count as ignored, so a ``!`` pattern can include them.
    """
    if not run.upload:
        if run.exclude:
            raise UsageError(
                "`--exclude` has no effect without `--upload`.",
                hint="It selects the files to upload. To select the results, use `--fetch`.",
            )
        return {}
    sources = _Sources([*map(Path, get_uploads(run))], compile_patterns(run.exclude), secrets or Secrets())
    trees, omissions = sources.scan(), sources.selection.omissions
    if omissions.unreadable:
        raise UsageError(f"Cannot upload {format_failures(omissions.unreadable)}.", hint=_LEAVE_OUT)
    try:
        entries = merge(trees.items())
    except FileExistsError as error:
        raise UsageError(
            printable(f"Cannot upload {error.filename}: {error.strerror}."),
            hint="Rename one of them, or leave both out with `--exclude`.",
        ) from error
    report_omissions(omissions, tell)
    left_out = {path: kind for path, kind in sources.selection.left_out.items() if MARKER not in path}
    report_left_out("Not uploaded", left_out, "To send one, name it in another `--upload`.", tell)
    report_changes(omissions.vanished, (), tell)
    files = [e.path for e in entries if stat.S_ISREG(e.mode) and _DOTENV_RE.fullmatch(e.path.split("/")[-1])]
    report_paths(Notice, "These are uploaded, and only you can read them on the cluster", files, tell)
    for directory, tree in trees.items():
        results = os.path.relpath(run.results, directory)
        if not tree:
            tell(Notice(f"There are no files to upload in {directory}."))
        elif any(entry.path.startswith(f"{results}/") for entry in tree):
            option = shlex.join(["--exclude", f"/{results}"])
            tell(Notice(f"The upload includes the results directory. To leave it out, add `{option}`."))
    return entries


class _Sources:
    """Lists the paths that ``--upload`` names.

    A directory stands for its contents. A file keeps its place if another of the paths contains it, and so
    does a directory that would be left out of that one.
    """

    def __init__(self, paths: Sequence[Path], rules: Sequence[Rule], secrets: Secrets) -> None:
        self._paths, self._rules, self._secrets = paths, rules, secrets
        self._ignore_files = IgnoreFiles(default=holds_earlier_results)
        self._filter = TransferFilter(self._is_named)
        self._named_secrets = {str(path) for path in paths if path in secrets}
        self.selection = Selection(rules, self._ignore_files, classify=self._classify)

    def scan(self) -> dict[str, list[Entry]]:
        """Return the entries, by the directory that their paths are relative to."""
        trees: dict[str, list[Entry]] = {}
        for path in self._paths:
            try:
                base = self._find_base(path)
                entries = self.selection.scan(path) if base == path else self._list_in_place(path, base)
            except OSError as error:
                is_named = error.filename == str(path)
                raise UsageError(
                    printable(f"Cannot upload {error.filename}: {error.strerror}."),
                    hint="`--upload` takes a readable file or directory." if is_named else _LEAVE_OUT,
                ) from error
            trees.setdefault(str(base), []).extend(self._protect(entry, base) for entry in entries)
        return trees

    def _find_base(self, path: Path) -> Path:
        outer = min((other for other in self._paths if other in path.parents), default=None)
        if not stat.S_ISDIR(path.stat().st_mode):
            return outer or path.parent
        return outer if outer and (path in self._secrets or TransferFilter().covers(outer, path)) else path

    def _list_in_place(self, path: Path, base: Path) -> list[Entry]:
        name, info = path.relative_to(base), path.stat()
        parents = [Entry(str(p), (base / p).stat().st_mode, 0, 0, "") for p in reversed(name.parents[:-1])]
        if stat.S_ISDIR(info.st_mode):
            inner = [e._replace(path=str(name / e.path)) for e in self.selection.scan(path, str(name))]
            return [*parents, Entry(str(name), info.st_mode, 0, 0, ""), *inner]
        if not stat.S_ISREG(info.st_mode):
            raise OSError(errno.EINVAL, "Not a regular file or directory", str(path))
        entry = Entry(str(name), info.st_mode, info.st_size, info.st_mtime_ns, "")
        return [*parents, entry] if self.selection.accepts(entry, path, str(name)) else []

    def _classify(self, root: Path, path: str, info: os.stat_result | None) -> str:
        if self._secrets.includes(path, info):
            if not self._is_named(root, Path(path)):
                return SECRET
            self._named_secrets.add(path)
        return self._filter.classify(root, path, info)

    def _is_named(self, root: Path, path: Path) -> bool:
        if path in self._paths or self._ignore_files.names(root, path):
            return True
        name = path.relative_to(root)
        return any(not r.excludes and r.spells(path.name) and r.matches(name, path) for r in self._rules)

    def _protect(self, entry: Entry, base: Path) -> Entry:
        """Let only its owner read a file of variables, or a secret that was asked for."""
        is_private = stat.S_ISREG(entry.mode) and (
            _DOTENV_RE.fullmatch(entry.path.rpartition("/")[2])
            or add_slash(base) + entry.path in self._named_secrets
        )
        return entry._replace(mode=entry.mode & ~0o077) if is_private else entry


def check_results(directory: str) -> None:
    existing = next(path for path in (Path(directory), *Path(directory).parents) if os.path.lexists(path))
    if not existing.is_dir() or not os.access(existing, os.W_OK | os.X_OK):
        raise UsageError(
            f"Cannot save results in {directory}: {existing} is not a writable directory.",
            hint="Choose another directory with `--results`.",
        )
