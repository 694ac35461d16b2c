"""Install a job script, and read what its tasks produce. Python 3.8, standard library only."""

from __future__ import annotations

import base64
import json
import os
import pwd
import re
import resource
import shlex
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any, NamedTuple

from elasticluster._node.run.job_options import add_directives, find_first_command
from elasticluster._node.run.site_variables import list_needed
from elasticluster._node.run.submit import MARKER, OFFSET
from elasticluster._node.run.tally import TASK_LIST, list_names, list_tasks, load, read_statuses
from elasticluster._node.run.task_list import TASK_LOGS
from elasticluster.playbooks.nodelib import replace_file, run

OUTPUT_LIMIT = 8 << 20  # bytes per reply
OPTIONS = {
    "cpus": "--cpus",
    "memory_mb": "--memory",
    "gpus": "--gpus",
    "seconds": "--time",
    "array": "--each",
}
PREFIXES = ("BSUB", "COBALT", "CONDOR", "FLUX", "HQ", "MSUB", "OAR", "PBS", "PJM", "SBATCH")
DIRECTIVE_RE = re.compile(
    rf"(?m)^(#(?:{'|'.join(PREFIXES)})(?=[ \t:-])|#\$(?=[ \t]*-)|# ?flux:|# ?@(?= *(?:\w+ *=|queue\b)))"
)
SHELL_RE = re.compile(r"(?<=[\s$])-S\s*([^\s@,]+)\S*")
PRINT_STATE = """import json, os, resource
limits = {n: resource.getrlimit(n) for name, n in vars(resource).items() if name.startswith("RLIMIT_")}
print("\\0" + json.dumps([dict(os.environ), os.umask(0), list(limits.items())]))"""


class Settings(NamedTuple):
    """How to run a script, besides what its own directives specify.

    Attributes:
        resources: the fields of :class:`.Options` that the user has set.
        directives: further directives, with or without their prefix.
        has_lines: whether there is a task for each line of a list.
        variables: set in the job, unless ``--env`` sets them too.
        path: directories to put first on the job's ``PATH``.
    """

    resources: dict[str, int] | None = None
    directives: Sequence[str] = ()
    has_lines: bool = False
    variables: dict[str, str] | None = None
    path: Sequence[str] = ()


def find_unsupported(system: dict[str, Any], settings: Settings) -> list[str]:
    """Return the options of ``run`` that the role's reply to ``describe`` does not declare."""
    requested = {**(settings.resources or {}), "array": settings.has_lines}
    missing = [name for name, value in requested.items() if value and name not in system.get("options", ())]
    lacks_prefix = settings.directives and not system["directives"]
    return [*(OPTIONS[name] for name in missing), *(["--directive"] if lacks_prefix else [])]


def store_variables(root: Path, names: Sequence[str], values: dict[str, str]) -> list[str]:
    """Store the values of ``--env``, or else those of the last attempt, and return the names without one."""
    known = {**load(root / "variables"), **values}
    replace_file(root / "variables", json.dumps({n: known[n] for n in names if n in known}), 0o600)
    return [name for name in names if name not in known]


def build_wrapper(script: str, prefix: str, commands: str) -> tuple[str, list[str], str]:
    """Return a copy of `script` that runs `commands` instead, its interpreter, and any ``-S`` shell.

    The commands go before the script's first one, so the scheduler reads and ignores the same directives.
    """
    lines, shell = script.split("\n"), ""
    shebang = lines.pop(0)[2:].strip() if script.startswith("#!") else ""
    first = find_first_command(lines, prefix)
    for index, line in enumerate(lines[: {"#$": len(lines), "#PBS": first}.get(prefix, 0)]):
        if line.startswith(prefix) and (found := SHELL_RE.search(line.partition(" #")[0])):
            shell, lines[index] = found[1].strip("'\""), line.replace(found[0], "-S /bin/bash")
    header = [re.sub(r"^\s*:", "#:", line) for line in lines[:first]]
    interpreter = [shell] if shell else shebang.split(None, -1 if prefix == "#PBS" else 1)
    # With -p, only the script's own shell reads $BASH_ENV.
    wrapper = "\n".join(["#!/bin/bash -p", *header, commands, *lines[first:], ""])
    return wrapper, interpreter or ["/bin/bash"], shell


def read_login_environment() -> dict[str, str]:
    """Return the environment that a job would inherit if the user logged in to submit it.

    Jobs also inherit the login's umask and resource limits, so this process adopts those.
    """
    session = re.search(r"(?m)^Umask:\s*(\d+)", run("cat", f"/proc/{os.getppid()}/status").stdout)
    if session:  # as PAM set it
        os.umask(int(session[1], 8))
    shell = f"SHELL={pwd.getpwuid(os.getuid()).pw_shell}"
    login = ("/bin/bash", "-lc", f"exec {shlex.join([sys.executable, '-IS', '-c', PRINT_STATE])}")
    printed = run("env", "-u", "LC_ALL", "LANG=C.UTF-8", shell, *login, timeout=60).stdout
    try:
        environment, umask, limits = json.loads(printed.rpartition("\0")[2])
    except ValueError:  # the profile exits, or starts another shell
        return dict(os.environ)
    os.umask(umask)
    for number, limit in limits:
        resource.setrlimit(number, tuple(limit))
    return dict(environment)


def install_script(
    root: Path, system: dict[str, Any], path: str, script: str, launcher: str, job: Settings | None = None
) -> list[str]:
    """Write the script and its wrapper, and return the script's command."""
    job = job or Settings()
    used = set(DIRECTIVE_RE.findall("\n".join([script, *job.directives])))
    prefix = next((prefix for prefix in system["directives"] if prefix in used), "")
    if job.directives:
        prefix = prefix or system["directives"][0]
    added = [re.sub(rf"^{re.escape(prefix)}\s*", "", directive) for directive in job.directives]
    launch = shlex.join(["/usr/bin/python3", "-IS", str(root / "launcher.py")])
    commands = f'{system.get("prologue", "")}\nexec {launch} "$(/bin/grep SigIgn /proc/self/status)" "$@"'
    if job.has_lines:
        commands = f"export {OFFSET}=0\n{commands}"
    wrapper, interpreter, shell = build_wrapper(add_directives(script, prefix, added), prefix, commands)
    login_shells = system.get("login_shells")
    settings = {
        "script": path,
        "argv0": f"-{Path(shell).name}" if Path(shell).name in (login_shells or ()) else interpreter[0],
        "environment": {
            MARKER: str(root / "work"),
            **({"SHELL": shell} if shell and login_shells is not None else {}),
            **(job.variables or {}),
        },
        "path": job.path,
        "site_variables": list_needed(script),
        "resources": job.resources or {},
        "first_task": system.get("first_task", 1),
        "index_variables": system.get("index_variables", []),
        "task_logs": TASK_LOGS,
        "requeues": bool("requeues" in system and re.search(system["requeues"], wrapper)),
    }
    # The wrapper's name is a job name that every scheduler accepts.
    name = re.sub(r"^(?![A-Za-z])", "job", re.sub(r"[^A-Za-z0-9_.-]", "_", Path(path).name))[:60]
    files = {
        path: script,
        f"original/{path}": script,
        f"wrapper/{name}": wrapper,
        "launcher.py": launcher,
        "launch.json": json.dumps(settings),
    }
    for target, text in files.items():
        file = root / target
        file.parent.mkdir(parents=True, exist_ok=True)
        file.unlink(missing_ok=True)
        file.write_bytes(os.fsencode(text))
        file.chmod(0o755)
    return [*interpreter, str(root / path)]


def read_output(
    directory: Path, offsets: dict[str, int], *, finished: bool, task: int | None = None
) -> dict[str, str]:
    chunks, budget = {}, OUTPUT_LIMIT
    names = [
        name for name in list_names(directory, (".out", ".err")) if task is None or name[:-4] == str(task)
    ]
    for name in sorted(names, key=lambda name: (len(name), name)):
        offset = offsets.get(name, 0)
        if budget > 0 and os.stat(f"{directory}/{name}").st_size > offset:  # noqa: PTH116 - see `list_names`
            with (directory / name).open("rb") as file:
                file.seek(offset)
                data = file.read(OUTPUT_LIMIT)
            if not finished and len(data) < OUTPUT_LIMIT:  # do not mix the lines of different tasks
                data = data[: max(data.rfind(b"\n"), data.rfind(b"\r")) + 1]
            if data:
                chunks[name] = base64.b64encode(data).decode()
                budget -= len(data)
    return chunks


def summarize(directory: Path, error: str) -> dict[str, Any]:
    tasks, total = list_tasks(directory.parent)
    started = read_statuses(directory.parent)
    return {
        "codes": {str(task["number"]): task["exit_code"] for task in tasks if task["number"] in started},
        "total": total,
        "tasks": tasks,
        "outside": sorted({status.get("outside", "") for status in started.values()} - {""}),
        "error": error,
    }


def have_all_ended(directory: Path) -> bool:
    """Return whether every task has left an exit code."""
    listed = load(directory.parent / TASK_LIST).get("numbers") or ()
    if len(list_names(directory, ".json")) < len(listed):  # spares a long sweep the reading of every file
        return False
    summary = summarize(directory, "")
    return bool(sum(code is not None for code in summary["codes"].values()) >= summary["total"])
