"""A Slurm cluster in containers powers itself off and resumes."""

import json
import time

import pytest
from tests.support.e2e.activity import Coordinator
from tests.support.e2e.custom_playbook import ids, wait_for
from tests.support.e2e.images import slurm_image

pytestmark = [pytest.mark.e2e, pytest.mark.integration]

FAIL_UNTIL_FIXED = """
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.raw: echo $LC_ELASTICLUSTER >/var/tmp/mark; test -e /home/debian/fixed
"""


def set_limits(user, lines):
    (user.home / ".elasticluster/config.d/limits.conf").write_text(f"[cluster/slurm]\n{lines}\n")


def wait_for_power_off(user, engine):
    """Wait without running any command; return the status afterwards."""
    containers = ids(user)

    def read_final_states():
        time.sleep(2)
        states = {name: engine.api.inspect_container(id_)["State"] for name, id_ in containers.items()}
        return not any(state["Running"] for state in states.values()) and states

    states = wait_for(read_final_states, 300)
    assert states["compute001"]["FinishedAt"] < states["frontend001"]["FinishedAt"]
    return json.loads(user.run("status", "--json", "slurm").stdout)


@pytest.fixture(scope="module")
def user(new_user, engine):
    """Yield a user whose cluster failed at the end of its setup."""
    user = new_user("limits")
    (user.home / "after.yml").write_text(FAIL_UNTIL_FIXED)
    (user.home / ".elasticluster/config.d/cluster.conf").write_text(
        f"[setup/slurm]\nafter={user.home}/after.yml\n"
        f"[cluster/slurm]\ncompute_nodes=1\nimage_id={slurm_image(engine.api)}\nlifetime=1h\nhourly_cost=1\n"
    )
    started = user.run("start", "slurm")
    assert started.returncode == 4, started.stderr
    user.ssh("echo kept > fixed")
    yield user
    user.ok("stop", "--yes", "slurm")


def test_files_and_jobs_survive_lifetime_expiry_after_a_failed_setup(user, engine):
    assert "lifetime" in user.ssh("cat /var/lib/elasticluster-limits/deadlines")
    job = user.ssh("sbatch --parsable --wrap='touch started; sleep 3600'").strip()
    user.ok("resume", "slurm", "--no-setup", "--lifetime", "1m")
    status = wait_for_power_off(user, engine)
    assert (status["paused_by"], status["cost"]["accuracy"]) == ("lifetime", "about")
    assert f"Holding job {job}," in user.ok("resume", "slurm")
    assert user.ssh("cat started fixed") == "kept\n"
    assert "Restarts=1" in user.ssh(f"scontrol show job {job}; scancel {job}")
    user.ok("extend", "slurm", "1h")


@pytest.mark.full
def test_cluster_is_idle_only_after_its_last_command_and_job_however_short(user, engine):
    set_limits(user, "pause_when_idle=1m")
    user.ok("resume", "slurm", "--no-setup")
    frontend = Coordinator(engine, user)
    assert frontend.run("cat /var/tmp/mark") == "1\n"  # Ansible's sessions do not count
    frontend.assert_kept_on_by(lambda: user.ssh("true"))
    user.ok("ssh", "slurm", "-n", "compute001", "--", "true")
    frontend.wait_for_activity("SSH session on compute001")
    user.ok("sftp", "slurm", stdin="ls\n")
    frontend.wait_for_activity("SSH session on frontend001")
    frontend.assert_kept_on_by(lambda: frontend.run("sbatch --output=/dev/null --wrap=true"))
    frontend.run("sbatch --hold --wrap=true; sbatch --output=/dev/null --wrap='sleep 3600'")
    for _ in range(2):  # a job that uses no CPU is activity
        frontend.wait_for_activity("jobs|slurmstepd")
    frontend.run("scancel --state=RUNNING")
    frontend.wait_until_idle(meanwhile=lambda: user.run("status", "slurm"))
    assert wait_for_power_off(user, engine)["paused_by"] == "idle"
    set_limits(user, "")
    user.ok("resume", "slurm", "--no-setup")
    assert user.ssh("cat fixed") == "kept\n"
