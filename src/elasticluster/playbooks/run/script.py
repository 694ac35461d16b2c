# ruff: noqa: INP001 - runs on nodes
"""Install a job script, and read what its tasks produce. Python 3.8, standard library only."""

from __future__ import annotations

import base64
import json
import os
import pwd
import re
import shlex
from pathlib import Path
from typing import Any

from elasticluster.playbooks.nodelib import run

OUTPUT_LIMIT = 8 << 20  # bytes per reply
DIRECTIVE_RE = re.compile(r"(?m)^(#SBATCH|#PBS|#CONDOR|#\$(?=[ \t]+-))[ \t]")


def build_wrapper(script: str, prefix: str, commands: str) -> tuple[str, list[str]]:
    """Return a script that has the directives of `script` but runs `commands`, and the original interpreter.

    Comments stay before or after the first command, because most schedulers ignore the later ones.
    """
    lines = script.split("\n")
    interpreter = lines[0][2:].strip().split(None, 1) if script.startswith("#!") else []
    if prefix in ("#$", "#PBS"):
        for index, line in enumerate(lines):
            if line.startswith(prefix) and (shell := re.search(r"\s-S\s+([^\s@,]+)\S*", line)):
                interpreter, lines[index] = [shell[1].strip("'\"")], line.replace(shell[0], " -S /bin/bash")
    first = next((n for n, line in enumerate(lines) if line.strip()[:1] not in ("", "#")), len(lines))
    header = lines[int(script.startswith("#!")) : first]
    comments = [line for line in lines[first:] if line.startswith("#")]
    return "\n".join(["#!/bin/bash", *header, commands, *comments, ""]), interpreter or ["/bin/bash"]


def read_login_environment() -> dict[str, str]:
    """Return the environment that a job would inherit if the user logged in to submit it."""
    shell = f"SHELL={pwd.getpwuid(os.getuid()).pw_shell}"
    login = ("/bin/bash", "-lc", r"printf '\0'; exec /usr/bin/env -0")
    items = run("env", "-u", "LC_ALL", "LANG=C.UTF-8", shell, *login, timeout=60).stdout.split("\0")[1:-1]
    return dict(item.split("=", 1) for item in items) or dict(os.environ)


def install_script(
    root: Path, system: dict[str, Any], path: str, script: str, launcher: str
) -> tuple[list[str], list[str]]:
    """Write the script and its wrapper. Return the script's command and the directives that are ignored."""
    used = set(DIRECTIVE_RE.findall(script))
    prefix = next((prefix for prefix in system["directives"] if prefix in used), "")
    launch = shlex.join(["/usr/bin/python3", "-I", str(root / "launcher.py")])
    wrapper, interpreter = build_wrapper(script, prefix, f'{system.get("prologue", "")}\nexec {launch} "$@"')
    # The wrapper's name is the default job name, which schedulers restrict.
    name = re.sub(r"^(?![A-Za-z])", "job", re.sub(r"[^A-Za-z0-9_.-]", "_", Path(path).name))[:60]
    for target, text in ((path, script), (f"wrapper/{name}", wrapper), ("launcher.py", launcher)):
        file = root / target
        file.parent.mkdir(parents=True, exist_ok=True)
        file.unlink(missing_ok=True)
        file.write_bytes(os.fsencode(text))
        file.chmod(0o755)
    return [*interpreter, str(root / path)], [] if prefix else sorted(used)


def read_output(directory: Path, offsets: dict[str, int], *, finished: bool) -> dict[str, str]:
    chunks, budget = {}, OUTPUT_LIMIT
    for path in sorted(directory.iterdir(), key=lambda path: (len(path.name), path.name)):
        offset = offsets.get(path.name, 0)
        if path.suffix in (".out", ".err") and budget > 0 and path.stat().st_size > offset:
            with path.open("rb") as file:
                file.seek(offset)
                data = file.read(OUTPUT_LIMIT)
            if not finished and len(data) < OUTPUT_LIMIT:  # do not mix the lines of different tasks
                data = data[: max(data.rfind(b"\n"), data.rfind(b"\r")) + 1]
            if data:
                chunks[path.name] = base64.b64encode(data).decode()
                budget -= len(data)
    return chunks


def summarize(directory: Path, error: str) -> dict[str, Any]:
    paths = sorted(directory.glob("*.json"), key=lambda path: (len(path.name), path.name))
    tasks = {path.stem: json.loads(path.read_text()) for path in paths}
    total = max((task["tasks"] for task in tasks.values()), default=1)
    return {
        "codes": {name: task["exit_code"] for name, task in tasks.items()},
        "total": total,
        "error": error,
    }
