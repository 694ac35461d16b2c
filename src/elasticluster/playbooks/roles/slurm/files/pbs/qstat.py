#!/usr/bin/python3
# ruff: noqa: T201 - standalone script
"""PBS-compatible ``qstat`` for Slurm.

``qstat [-a] [-n] [-1] [-r] [-i] [-t] [-x] [-u USER] [JOB …]`` lists jobs, ``qstat -f [JOB …]`` shows details
and ``qstat -Q`` lists queues. Finished jobs remain visible to ``-x`` and ``-f`` for five minutes. Exits with
status 153 if a job is unknown.
"""

from __future__ import annotations

import getopt
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

EXIT_UNKNOWN_JOB = 153
FIELDS = "%i|%u|%P|%T|%r|%M|%l|%D|%C|%m|%N|%j"  # the name comes last, since it may contain "|"
STATES = {
    "PENDING": "Q",
    "REQUEUED": "Q",
    "CONFIGURING": "R",
    "RUNNING": "R",
    "COMPLETING": "E",
    "SUSPENDED": "S",
}
REASONS = {"JobHeldUser": "H", "JobHeldAdmin": "H", "Dependency": "H", "BeginTime": "W"}
PLAIN = "{:<25} {:<16} {:<15} {:>8} {} {}"
WIDE = "{:<15} {:<11} {:<8} {:<16} {:>5} {:>5} {:>6} {:>10} {} {:>10}"
DETAILS = {
    "Job_Name": "JobName",
    "Job_Owner": "UserId",
    "queue": "Partition",
    "exec_host": "NodeList",
    "Resource_List.nodect": "NumNodes",
    "Resource_List.ncpus": "NumCPUs",
    "Resource_List.walltime": "TimeLimit",
    "resources_used.walltime": "RunTime",
    "Output_Path": "StdOut",
    "Error_Path": "StdErr",
    "comment": "Reason",
}


def run_command(*command: str) -> list[str]:
    """Return the command's output lines; exit on failure."""
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode and "Invalid job id" not in result.stderr:
        sys.exit(f"qstat: {result.stderr.strip()}")
    return result.stdout.splitlines()


def to_pbs_state(state: str, reason: str) -> str:
    waiting = REASONS.get(reason, "Q") if state == "PENDING" else ""
    return waiting or STATES.get(state, "C")


def to_pbs_id(job: str) -> str:
    """Convert a Slurm job ID to PBS format, e.g. ``7_1`` to ``7[1]``."""
    return re.sub(r"_\[?([^\]]*)\]?", r"[\1]", job)


def base_job_id(job: str) -> str:
    """Strip the array index and server from a job ID."""
    return re.split(r"[\[._]", job)[0]


def query_jobs(options: Mapping[str, str], wanted: Sequence[str]) -> list[list[str]]:
    """Return the fields of each job."""
    command = ["squeue", "--noheader", "--sort=i", f"--format={FIELDS}"]
    command += ["--states=all"] if "-x" in options else ["--states=R,S,CG"] if "-r" in options else []
    command += ["--states=PD"] if "-i" in options else []
    command += ["--array"] if "-t" in options else []
    command += [f"--user={options['-u']}"] if "-u" in options else []
    command += [f"--jobs={','.join(map(base_job_id, wanted))}"] if wanted else []
    return [line.split("|", FIELDS.count("|")) for line in run_command(*command)]


def format_table(rows: Iterable[Sequence[str]], options: Mapping[str, str]) -> list[str]:
    """Return two header lines followed by one line per job."""
    lines = []
    for job, user, queue, state, reason, used, limit, nodes, cpus, memory, hosts, name in rows:
        pbs_state = to_pbs_state(state, reason)
        if options.keys() & {"-a", "-n", "-r", "-i", "-u"}:
            line = WIDE.format(
                to_pbs_id(job), user, queue, name[:16], nodes, cpus, memory, limit, pbs_state, used
            )
            line += f"{' ' if '-1' in options else chr(10) + '   '}{hosts or '--'}" if "-n" in options else ""
        else:
            line = PLAIN.format(to_pbs_id(job), name[:16], user, used, pbs_state, queue)
        lines.append(line)
    if not lines:
        return []
    if options.keys() & {"-a", "-n", "-r", "-i", "-u"}:
        heading = WIDE.format(
            "Job ID", "Username", "Queue", "Jobname", "NDS", "TSK", "Memory", "Time", "S", "Elapsed"
        )
    else:
        heading = PLAIN.format("Job ID", "Name", "User", "Time Use", "S", "Queue")
    return [heading, "-" * len(heading), *lines]


def format_details(wanted: Sequence[str]) -> tuple[list[str], list[str]]:
    """Return the ``qstat -f`` output lines and the IDs of the jobs found."""
    lines, job_ids = [], []
    for job in wanted or [""]:
        for text in run_command("scontrol", "--oneliner", "show", "job", *filter(None, [base_job_id(job)])):
            pairs = re.findall(r"(\S+?)=(.*?)(?= [\w:/]+=|$)", text)
            if not pairs or pairs[0][0] != "JobId":
                continue
            fields = {name.strip(): value.strip() for name, value in pairs}
            job_id = fields["JobId"]
            if "ArrayTaskId" in fields:
                job_id = f"{fields['ArrayJobId']}[{fields['ArrayTaskId']}]"
            state = to_pbs_state(fields["JobState"], fields["Reason"])
            job_ids.append(job_id)
            lines += [f"Job Id: {job_id}", f"    job_state = {state}"]
            lines += [f"    {name} = {fields[key]}" for name, key in DETAILS.items() if fields.get(key)]
            if state == "C":
                lines.append(f"    exit_status = {fields['ExitCode'].partition(':')[0]}")
            lines.append("")
    return lines, job_ids


def format_queues() -> list[str]:
    """Return one line per queue with its state and its running and pending job counts."""
    count = Counter(
        tuple(line.split("|")) for line in run_command("squeue", "--noheader", "--array", "--format=%P|%t")
    )
    row_format = "{:<16} {:>5} {:>5} {:>5}"
    lines = [row_format.format("Queue", "State", "Run", "Que")]
    for name, state in dict(
        line.split("|") for line in run_command("sinfo", "--noheader", "--format=%R|%a")
    ).items():
        lines.append(row_format.format(name, state, count[name, "R"], count[name, "PD"]))
    return lines


def main(argv: Sequence[str]) -> int:
    try:
        pairs, wanted = getopt.gnu_getopt([*argv], "an1ritxfu:QqwsT")
    except getopt.GetoptError as exc:
        sys.exit(f"qstat: {exc}")
    options = dict(pairs)
    if options.keys() & {"-Q", "-q"}:
        lines, job_ids = format_queues(), [*wanted]
    elif "-f" in options:
        lines, job_ids = format_details(wanted)
    else:
        rows = query_jobs(options, wanted)
        lines, job_ids = format_table(rows, options), [fields[0] for fields in rows]
    print("\n".join(lines), end="\n" if lines else "")
    unknown = [job for job in wanted if base_job_id(job) not in map(base_job_id, job_ids)]
    for job in unknown:
        print(f"qstat: Unknown Job Id {job}", file=sys.stderr)
    return EXIT_UNKNOWN_JOB if unknown else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
