"""Virtual machines with an NFS /home power off at their deadline and resume with their files."""

import json
import time
from pathlib import Path

import pytest
from tests.clouds.virtual.image import disk
from tests.clouds.virtual.provider import VirtualMachines
from tests.support.e2e.custom_playbook import ids, wait_for

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/virtual]
provider=tests.clouds.virtual.provider:VirtualMachines
folder={directory}
[login/debian]
image_user=debian
[setup/home]
frontend_groups=
compute_groups=
global_var_common_firewall=no
[cluster/home]
cloud=virtual
login=debian
setup=home
image_id={image}
flavor=1-768
frontend_nodes=1
compute_nodes=1
start_timeout=1500
ssh_probe_timeout=60
lifetime=2h
hourly_cost=1
image_userdata=#cloud-config
  cloud_init_modules: [bootcmd, set_hostname, users-groups, ssh]
  bootcmd: [cp -n /var/lib/elasticluster-limits/deadlines /first-deadlines]
"""
TIMEOUT = 3600


def test_nfs_home_survives_power_off_at_deadline(new_user, engine, tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(Path(__file__).parents[2]))
    user, cloud = new_user("machine-limits"), VirtualMachines(str(tmp_path))
    user.configure(CONFIGURATION.format(directory=tmp_path, image=disk(engine.api, "trixie", lacking=[])))

    def run_on_worker(command):
        return user.ok("ssh", "home", "-n", "compute001", "--", command).split()

    try:
        user.ok("start", "home", timeout=TIMEOUT)
        instances = ids(user, "home")
        assert {"nfs", "lifetime"} <= {
            *run_on_worker("echo kept > mark; stat -fc %T mark; cat /first-deadlines")
        }
        user.ok("resume", "home", "--no-setup", "--lifetime", "1m")
        # No ElastiCluster process runs while the machines power off.
        wait_for(lambda: time.sleep(2) or not any(map(cloud.is_instance_running, instances.values())), 600)
        status = json.loads(user.run("status", "--json", "home").stdout)
        assert (status["paused_by"], status["cost"]["hourly"]) == ("lifetime", 0)
        consoles = [*map(cloud.console_output, instances.values())]
        user.ok("resume", "home", "--no-setup", timeout=TIMEOUT)
        run_on_worker("sudo systemctl start home.mount")  # the only part of setup that matters here
        assert run_on_worker("cat mark; stat -fc %T mark") == ["kept", "nfs"]
        assert ids(user, "home") == instances
        assert all("elasticluster-power-off lifetime" in console for console in consoles)
        user.ok("stop", "--yes", "home")
    finally:
        cloud.stop_all()
