"""Helpers for the roles that submit a run's script. Python 3.8, standard library only."""

from __future__ import annotations

import contextlib
import json
import os
import re
import shlex
import sys
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from elasticluster.playbooks.nodelib import run

MARKER = "ELASTICLUSTER_RUN"  # the variable that a script passes on to its jobs: its working directory
OFFSET = "ELASTICLUSTER_OFFSET"  # in a wrapper: how many tasks of the list the earlier arrays have
SHARED = Path("/home")
CONFIG_SET = "elasticluster config set TEMPLATE"  # the client puts in the template's name


def read_script(path: str) -> str:
    return os.fsdecode(Path(path).read_bytes())


def split_directives(lines: Iterable[str], prefix: str) -> list[str]:
    """Return the words of the lines that start with `prefix`, without their comments."""
    words = []
    for line in lines:
        if line.startswith(prefix):
            with contextlib.suppress(ValueError):  # the scheduler reports unbalanced quotes
                words += shlex.split(re.split(r"\s#", line)[0][len(prefix) :])
    return words


@contextlib.contextmanager
def present_as_script(wrapper: str) -> Iterator[str]:
    """Yield a path that leads to the wrapper now, and to the user's script from then on.

    A scheduler that copies the file at submission then names the job after the script, and the path that it
    reports leads to the uploaded files. The launcher changes the path as well, in case its job starts at
    once. Each array of a sweep has its own path, because earlier arrays run while the next is submitted.
    """
    root = Path(wrapper).parent.parent
    if not (root / "launch.json").exists():  # installed by an earlier release
        yield wrapper
        return
    directory, _, script = json.loads((root / "launch.json").read_text())["script"].partition("/")
    staged = root / "staged" / script
    staged.parent.mkdir(parents=True, exist_ok=True)
    offset = re.search(rf"(?m)^export {OFFSET}=([1-9]\d*)$", read_script(wrapper))
    suffix = f".{offset[1]}" if offset else ""
    source, final = root / f"source{suffix}", root / f"source.next{suffix}"
    for link, target in ((staged, wrapper), (source, "staged"), (final, directory)):
        link.unlink(missing_ok=True)
        link.symlink_to(target)
    try:
        yield str(source / script)
    finally:
        with contextlib.suppress(FileNotFoundError):  # the job has started, and its launcher was faster
            final.replace(source)


def prepare_log(path: str, start: str = "", *, created_by_scheduler: bool = False) -> None:
    """Create a log's directory if it is inside the working directory. Exit if it is certain to be missing.

    Args:
        path: the log file, or its directory followed by a slash. NUL stands for an unknown part.
        start: the directory that the job starts in, if it is not the working directory.
        created_by_scheduler: whether the scheduler tries to create missing directories.
    """
    known = os.path.dirname(path.partition("\0")[0])  # noqa: PTH120 - Path drops a trailing slash
    directory = Path(os.path.realpath(Path(start, known)))
    if os.path.isdir(directory) or "\0" in start:  # noqa: PTH112 - Path raises without permission
        return
    if Path.cwd() in directory.parents:
        try:
            directory.mkdir(parents=True)
        except OSError as error:
            sys.exit(f"cannot create the log directory {known}: {error.strerror}")
    elif SHARED in directory.parents:  # any other directory may exist on the workers only
        parent = next(filter(os.path.isdir, directory.parents))
        if not (os.path.isabs(known) or os.path.isdir(start or ".")):  # noqa: PTH112, PTH117
            sys.exit(
                f"the starting directory {start} does not exist on this cluster. "
                "Remove the directive that names it, so that the job starts among the uploaded files."
            )
        if not (created_by_scheduler and os.access(parent, os.W_OK)):
            sys.exit(
                f"the log directory {directory} does not exist on this cluster. "
                "Use a relative path such as logs/, which is created and fetched."
            )


def submit_or_explain(*command: str, advise: Callable[[str], str], stdin: str = "") -> str:
    """Return the output of a submit command, or exit with its error and the advice for that error."""
    result = run(*command, stdin=stdin, timeout=120)
    if not result.error:
        return result.stdout
    error = result.error if result.timed_out else result.stderr.strip() or result.error
    error = re.sub(r"\nExiting\.$", "", error)
    with contextlib.suppress(SystemExit):  # a failed query must not hide the error
        if advice := advise(error):
            error = f"{error.rstrip('.')}. {advice}"
    sys.exit(error)


def suggest_setting(*assignments: str) -> str:
    return f"`{CONFIG_SET} {shlex.join(assignments)}`"


def get_kind(node: str) -> str:
    return re.sub(r"-?\d+$", "", node)


def suggest_larger_cluster(node: str) -> str:
    """Return the advice for a request that exceeds the workers, of which `node` is the largest."""
    kind = get_kind(node)
    return (
        f"Request less, or get larger workers with {suggest_setting(f'{kind}.flavor=FLAVOR')}. "
        f"If the job can span several workers, add some with {suggest_setting(f'{kind}_nodes=NUMBER')}."
    )


def list_choices(plural: str, names: Iterable[str], option: str) -> str:
    """Return the advice for an option that names something from another cluster."""
    if choices := ", ".join(sorted(set(names))):
        return f"Remove {option}, or choose from this cluster's {plural}: {choices}."
    return f"This cluster has no {plural}, so remove {option}."
