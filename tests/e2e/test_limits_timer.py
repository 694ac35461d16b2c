"""The power-off timer in one container: user data, reboots and a shutdown that hangs."""

import time

import pytest
from tests.support.e2e import custom_playbook
from tests.support.e2e.custom_playbook import wait_for

pytestmark = [pytest.mark.e2e, pytest.mark.full]

STATE, RUN = "/var/lib/elasticluster-limits", "/run/elasticluster-limits"


@pytest.fixture
def container(user, engine):
    custom_playbook.write(user, compute_nodes=0, lifetime="1h", image_userdata="touch /mine")
    user.ok("start", "slurm", "--no-setup")
    yield engine.containers.get(custom_playbook.ids(user)["frontend001"])
    user.ok("stop", "--yes", "slurm")


def test_power_off_timer_from_user_data_works_despite_a_reboot_and_a_hanging_shutdown(container):
    def succeeds(script):
        return container.exec_run(["sh", "-ec", script]).exit_code == 0

    def has_exited():
        time.sleep(2)
        container.reload()
        return container.status == "exited"

    # Keep only what user data installs.
    assert succeeds(
        "systemctl disable --now elasticluster-limits.timer elasticluster-limits-monitor;"
        f"rm -r {STATE} {RUN}/* /mine /etc/systemd/system/elasticluster-limits*; /etc/elasticluster/userdata;"
        f"test -e /mine; grep lifetime {STATE}/deadlines"
    )
    assert succeeds(
        f"systemctl stop elasticluster-limits.timer elasticluster-limits; echo 1 budget >{STATE}/deadlines"
    )
    container.restart()
    wait_for(lambda: succeeds(f"sleep 1; test -e {RUN}/booted"))
    # Google runs user data on every boot. That must change neither the deadline nor the grace period.
    assert succeeds(
        f"/etc/elasticluster/userdata; sh {STATE}/check.sh;"
        f"grep -x '1 budget' {STATE}/deadlines; test ! -e {RUN}/reason"
    )
    # This unit blocks shutdown, like a mount whose NFS server is gone.
    assert succeeds("systemd-run -p TimeoutStopSec=infinity -p 'ExecStop=/bin/sleep infinity' sleep infinity")
    assert succeeds(f"echo 1 >{RUN}/booted")  # end the grace period
    wait_for(has_exited, 300)
    assert b"elasticluster-power-off budget" in container.logs(tail=20)
