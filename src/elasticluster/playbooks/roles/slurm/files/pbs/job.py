#!/usr/bin/python3
"""Run a ``qsub`` job script with the PBS environment variables and node file.

Invoked through the script's shebang as ``pbs-job "[-V ]PROGRAM [ARGUMENT …]" SCRIPT [ARGUMENT …]``. As in
PBS, the program runs in a login shell, unless ``-V`` passes on the environment of ``qsub``. Without a
program, starts an interactive login shell.
"""

from __future__ import annotations

import os
import re
import shlex
import signal
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

JOB_SIGNALS = (signal.SIGHUP, signal.SIGINT, signal.SIGTERM)  # the script receives and handles these itself


def list_task_hosts(slurm: Mapping[str, str]) -> list[str]:
    """Return each node's name once per task."""
    command = ["scontrol", "show", "hostnames", slurm["SLURM_JOB_NODELIST"]]
    names = subprocess.run(command, capture_output=True, text=True, check=True).stdout.split()
    counts: list[int] = []
    for count, times in re.findall(r"(\d+)(?:\(x(\d+)\))?", slurm["SLURM_TASKS_PER_NODE"]):
        counts += [int(count)] * int(times or 1)
    pairs = zip(names, counts)  # noqa: B905 - nodes may have Python 3.9
    return [name for name, count in pairs for _ in range(count)]


def build_pbs_environment(slurm: Mapping[str, str], hosts: Sequence[str]) -> dict[str, str]:
    """Translate Slurm's job environment variables to their PBS equivalents."""
    job_id, index = slurm["SLURM_JOB_ID"], slurm.get("SLURM_ARRAY_TASK_ID")
    variables = {
        "PBS_JOBID": job_id,
        "PBS_JOBNAME": slurm.get("SLURM_JOB_NAME", ""),
        "PBS_QUEUE": slurm.get("SLURM_JOB_PARTITION", ""),
        "PBS_O_QUEUE": slurm.get("SLURM_JOB_PARTITION", ""),
        "PBS_NP": str(len(hosts)),
        "PBS_NUM_NODES": str(len({*hosts})),
        "PBS_NUM_PPN": str(hosts.count(hosts[0])),
        "PBS_NODENUM": "0",
        "PBS_TASKNUM": "1",
    }
    if index is not None:
        array_id = slurm["SLURM_ARRAY_JOB_ID"]
        variables |= {"PBS_JOBID": f"{array_id}[{index}]", "PBS_ARRAY_ID": f"{array_id}[]"}
        variables |= {"PBS_ARRAYID": index, "PBS_ARRAY_INDEX": index}
    return variables


def build_command(program: str, script: Sequence[str], shell: str) -> tuple[str, list[str]]:
    """Return the executable and its argv, including argv[0]."""
    login = f"-{Path(shell).name}"
    words = shlex.split(program)
    if not words:
        return shell, [login]
    if words[0] == "-V":
        return words[1], [*words[1:], *script]
    return shell, [login, "-c", f"exec {shlex.join([*words, *script])}"]


def main(program: str, *script: str) -> int:
    """Run the job; return its exit status."""
    nodes = list_task_hosts(os.environ)
    home = os.environ.get("HOME", "/")
    workdir = os.environ.get("PBS_O_INITDIR", home)
    executable, arguments = build_command(program, script, os.environ.get("SHELL", "/bin/sh"))
    for signum in JOB_SIGNALS:
        signal.signal(signum, lambda *_: None)
    with tempfile.NamedTemporaryFile("w", prefix=f"pbs.{os.environ['SLURM_JOB_ID']}.") as file:
        file.write("".join(f"{node}\n" for node in nodes))
        file.flush()
        environment = {**os.environ, **build_pbs_environment(os.environ, nodes), "PBS_NODEFILE": file.name}
        with subprocess.Popen(arguments, executable=executable, cwd=workdir, env=environment) as job:
            status = job.wait()
    return status if status >= 0 else 128 - status


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
