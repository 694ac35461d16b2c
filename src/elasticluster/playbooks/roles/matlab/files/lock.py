# ruff: noqa: INP001 - runs on nodes
"""Cancel the jobs of locked users, whose tasks run as ``matlab``. The job manager cannot hold a job.

Only a MATLAB session can cancel one, and the image or the license may not allow a session.

usage: lock.py HOST JOB_MANAGER LICENSE USER...
"""

from __future__ import annotations

import re
import shlex
import sys
from pathlib import Path

from elasticluster.playbooks.nodelib import report, run
from elasticluster.playbooks.roles.common.files.locked_jobs import Job, describe
from elasticluster.playbooks.roles.common.files.owners import join

DEFINITION = Path("/etc/matlab/mjs_def.sh")  # sources the mjs_def.sh in ROOT/toolbox/parallel/bin
AS_MATLAB = ("/usr/sbin/runuser", "--user=matlab", "--")
TIMEOUT = 300  # seconds
# The newest jobs come first, so that none starts in the place of one that is cancelled.
PROGRAM = """
cluster = parallel.cluster.MJS('Host', getenv('LOCK_HOST'), 'Name', getenv('LOCK_MANAGER'));
users = strsplit(getenv('LOCK_USERS'));
jobs = cluster.Jobs;
for index = numel(jobs):-1:1,
    job = jobs(index);
    if ismember(job.Username, users) && ismember(job.State, {'queued', 'running'}),
        cancel(job);
        fprintf('cancelled %d %s\\n', job.ID, job.Username);
    end;
end
"""


def find_matlab() -> Path:
    commands = re.findall(r"^\. (.*)/mjs_def.sh$", DEFINITION.read_text(), re.MULTILINE)[0]
    return Path(shlex.split(commands)[0]).parents[2] / "bin/matlab"


def main(host: str, manager: str, license_file: str, *users: str) -> None:
    variables = [f"LOCK_HOST={host}", f"LOCK_MANAGER={manager}", f"LOCK_USERS={' '.join(users)}"]
    if license_file:
        variables.append(f"MLM_LICENSE_FILE={license_file}")
    session = (str(find_matlab()), "-batch", " ".join(PROGRAM.split()))
    result = run(*AS_MATLAB, "env", "--chdir=/", *variables, *session, timeout=TIMEOUT)
    cancelled = re.findall(r"^cancelled (\d+) (\S+)$", result.stdout, re.MULTILINE)
    jobs = [Job(number, user, is_running=True) for number, user in reversed(cancelled)]
    summary = {"notices": [*describe(jobs, release="")], "warnings": []}
    if result.error:
        summary["warnings"].append(
            f"Cannot cancel the MATLAB jobs of the locked users {join(users)}: {result.error}. If they have "
            "any, cancel them in MATLAB with `cancel(findJob(CLUSTER, 'Username', 'USER'))`."
        )
    report(changed=bool(jobs), elasticluster_summary=summary)


if __name__ == "__main__":
    main(*sys.argv[1:])
