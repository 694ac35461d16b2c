"""Files keep their owners when a cluster loses its frontend, and when another cluster gets its volumes."""

import secrets

import pytest
from tests.support.e2e.nodes import container
from tests.support.e2e.slurm_template import configure

pytestmark = [pytest.mark.e2e, pytest.mark.full]

GROUPS = "frontend_groups=nfs_server\ncompute_groups="
ADD_USER = "sudo adduser --quiet --disabled-password --comment ''"


def test_new_accounts_never_get_the_files_of_lost_ones(engine, user):
    volume = f"data-{secrets.token_hex(4)}"

    def apply(command, *variables, succeeds=True):
        setup = "\n".join(
            f"global_var_common_{line}"
            for line in ("login_tools=no", "user_memory=none", "class=lab", *variables)
        )
        cluster = f"compute_nodes=1\nssh_to=frontend\nvolumes={volume}:1:/data"
        configure(user, "debian-13", groups=GROUPS, setup=setup, cluster=cluster)
        result = user.run(command, "slurm")
        assert (result.returncode == 0) == succeeds, result.stdout + result.stderr
        return " ".join((result.stdout + result.stderr).split())

    try:
        assert "no account" not in apply("start")
        user.ssh(f"{ADD_USER} carol && sudo -u carol touch /data/carol")
        container(engine, user, "frontend001").remove(force=True)
        assert "/home/carol (UID 1001)" in apply("start")
        user.ssh(f"{ADD_USER} dave && sudo useradd erin")
        assert user.ssh("id -u dave erin").split() == ["1002", "1003"]

        assert "UID 1001 of fred still owns /home/carol" in apply(
            "setup", "users={fred: 1001}", succeeds=False
        )
        assert container(engine, user, "compute001").exec_run(["id", "fred"]).exit_code
        apply("setup", "users={carol: 1001}", "guests=[zoe]")
        user.ssh("sudo -iu carol touch file && sudo -u zoe touch /data/zoe")

        # On a cloud, a frontend without volumes takes all of these with it. Only the worker knows zoe's UID.
        user.ssh("sudo rm -r /home/zoe /home/.elasticluster /data/.elasticluster")
        container(engine, user, "frontend001").remove(force=True)
        assert "whose names they have: zoe." in apply("start", "users={carol: 1001}", "guests=[zoe]")
        assert user.ssh("stat -c %U /data/zoe /home/zoe").split() == ["zoe", "zoe"]

        user.ok("stop", "--yes", "--force", "slurm")
        assert "/data/carol (UID 1001)" in apply("start", "users={gina: null}", "guests=[ada, student, zoe]")
        assert user.ssh("stat -c %U /data/carol /data/zoe; id -u ada student").split() == [
            *("former-1001", "zoe", "20002", "20003")
        ]
    finally:
        user.run("stop", "--yes", "--force", "slurm")
        user.run("volumes", "--yes", "--remove", volume)
