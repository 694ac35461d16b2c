"""The final backup of a real Slurm cluster whose users keep writing."""

import shlex

import pytest
from tests.clouds.seaweed import s3_server
from tests.support.e2e import slurm_template
from tests.support.e2e.alerts import wait_for
from tests.support.e2e.images import slurm_image

from elasticluster._node import NODE_PROGRAMS
from elasticluster._util.remote import build_script_argv

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.requires("micromamba")]

SETUP = "global_var_common_login_tools=no\nglobal_var_slurm_accounting=no\nglobal_var_slurm_mpi=no"
WRITE = "while sleep 0.1; do date; done"


def suspend_users(user, seconds):
    """Return the state and command of `sudo -u` and of each stopped process. 0 ends the suspension."""
    suspend = shlex.join(["sudo", *build_script_argv(NODE_PROGRAMS / "suspend.py", [seconds])])
    user.ok("ssh", "slurm", "--", f"{suspend} && sleep 1")
    return user.ok("ssh", "slurm", "--", "ps -e -o state=,args= | grep -E '^T|^. sudo -u'").splitlines()


def test_one_stop_backs_up_and_destroys_a_cluster_whose_job_keeps_writing(
    new_user, engine, gateway, tmp_path
):
    user = new_user("final-backup")
    with s3_server(tmp_path, gateway) as server:
        key = server.write_key(user.home / "backup.key")
        cluster = f"compute_nodes=1\nbackup=s3:results\nbackup_endpoint={server.url}\nbackup_key_file={key}"
        slurm_template.configure(user, slurm_image(engine.api), setup=SETUP, cluster=cluster)
        try:
            user.ok("start", "slurm", timeout=1200)
            user.ok("ssh", "slurm", "--", f"sbatch -o job.log --wrap '{WRITE}'")
            user.ok("ssh", "slurm", "--", f"nohup sh -c '{WRITE}' >login.log 2>&1 &")
            wait_for(lambda: user.run("ssh", "slurm", "--", "test -s job.log").returncode == 0)

            user.ok("ssh", "slurm", "--", "nohup sudo -u $USER sleep 600 >/dev/null 2>&1 &")
            assert any(line.startswith("T sleep 600") for line in suspend_users(user, 600))
            assert [line[0] for line in suspend_users(user, 0)] == ["S"]

            result = user.run("stop", "--yes", "slurm")
            assert (result.returncode, "Suspending" in result.stdout + result.stderr) == (0, True), result
            assert "WARNING" not in result.stderr.partition("Suspending")[2]
        finally:
            user.run("stop", "--yes", "--no-backup", "slurm")
