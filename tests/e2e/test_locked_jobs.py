"""Locking an account stops its jobs on each scheduler. test_software_removal.py covers Slurm."""

from typing import NamedTuple

import pytest
from tests.support.e2e import openpbs, slurm_template
from tests.support.e2e.custom_playbook import wait_for

pytestmark = [pytest.mark.e2e, pytest.mark.full]


class Scheduler(NamedTuple):
    """`submit` queues more tasks than fit, and `list_states` prints the state of each of guest02's jobs."""

    groups: str
    submit: str
    list_states: str
    held: str
    release: str


GRID_ENGINE = Scheduler(
    "frontend_groups=gridengine_master\ncompute_groups=gridengine_worker",
    "qsub -N first -t 1-9 job.sh; qsub -hold_jid first job.sh",
    "qstat -u guest02 | awk 'NR > 2 {print $5}'",
    "hqw",
    "qrls -u guest02",
)
HTCONDOR = Scheduler(
    "frontend_groups=condor_master\ncompute_groups=condor_worker",
    "printf 'executable=job.sh\\nqueue 9\\n' | condor_submit",
    "condor_q guest02 -af JobStatus",
    "5",
    "condor_release guest02",
)
OPENPBS = Scheduler(
    f"frontend_groups=pbspro_master\ncompute_groups=pbspro_worker\n{openpbs.SETTING}",
    "qsub -J 1-9 job.sh; qsub job.sh",
    "qstat -u guest02 | awk '/guest02/ {print $10}'",
    "H",
    "qrls $(qselect -u guest02)",
)
JOB = "printf '#!/bin/sh\\necho started >>/home/guest02/starts; exec sleep 3600\\n' >job.sh; chmod +x job.sh"


@pytest.fixture(
    params=[GRID_ENGINE, HTCONDOR, pytest.param(OPENPBS, marks=openpbs.NEEDS_PACKAGE)],
    ids=["gridengine", "htcondor", "openpbs"],
)
def scheduler(request):
    return request.param


@pytest.fixture
def teacher(new_user, scheduler):
    user = new_user("locked-jobs")
    setup = "global_var_common_login_tools=no\nglobal_var_common_guests=2"
    slurm_template.configure(
        user, "debian-13", setup=setup, cluster="compute_nodes=1", groups=scheduler.groups
    )
    try:
        user.ok("start", "slurm", timeout=1200)
        yield user
    finally:
        user.run("stop", "--yes", "--force", "slurm")


def set_guests(teacher, count):
    teacher.ok("config", "set", "slurm", f"global_var_common_guests={count}")
    result = teacher.run("setup", "slurm")
    assert result.returncode == 0, result.stdout + result.stderr
    return " ".join((result.stdout + result.stderr).split())


def test_locked_users_jobs_are_cancelled_or_held_until_they_return_and_release_them(teacher, scheduler):
    def run_as_student(script):
        teacher.ok("ssh", "slurm", "--", "sudo -iu guest02 sh -e", stdin=script)

    def count_starts():
        return len(teacher.ssh("sudo cat ~guest02/starts || :").split())

    run_as_student(f"{JOB}\n{scheduler.submit}")
    wait_for(count_starts, 180)
    output = set_guests(teacher, 1)
    assert "Cancelled the running jobs of guest02" in output
    assert "Held the queued jobs of guest02" in output
    wait_for(lambda: {*teacher.ssh(scheduler.list_states).split()} == {scheduler.held})
    starts = count_starts()

    assert "jobs of guest02" not in set_guests(teacher, 2)
    assert count_starts() == starts
    run_as_student(scheduler.release)
    wait_for(lambda: count_starts() > starts, 180)
