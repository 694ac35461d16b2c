"""A Slurm cluster in containers powers itself off and resumes."""

import json
import time

import pytest
from tests.support.e2e.custom_playbook import ids, wait_for
from tests.support.e2e.images import slurm_image

pytestmark = [pytest.mark.e2e, pytest.mark.integration]

FAIL_UNTIL_FIXED = """
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.raw: test -e /home/debian/fixed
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
    user.ok("resume", "slurm")
    assert user.ssh("cat started fixed") == "kept\n"
    assert "Restarts=1" in user.ssh(f"scontrol show job {job}; scancel {job}")
    user.ok("extend", "slurm", "1h")


@pytest.mark.full
def test_idle_cluster_pauses_after_its_last_job(user, engine):
    set_limits(user, "pause_when_idle=1m")
    user.ok("resume", "slurm", "--no-setup")
    user.ssh("sbatch --hold --wrap=true; sbatch --wrap='sleep 3600'")
    # A job that uses no CPU is activity.
    wait_for(lambda: user.ssh("grep -sE 'jobs|slurmstepd' /run/elasticluster-limits/activity || sleep 2"))
    user.ssh("scancel --state=RUNNING")
    assert wait_for_power_off(user, engine)["paused_by"] == "idle"
    set_limits(user, "")
    user.ok("resume", "slurm", "--no-setup")
    assert user.ssh("cat fixed") == "kept\n"
