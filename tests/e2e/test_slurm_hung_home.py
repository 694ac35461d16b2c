"""`run` on an elastic cluster whose frontend has /home on a FUSE daemon, which the test stops."""

import subprocess

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.images import built, slurm_image

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/test]
provider=docker

[login/test]
image_user=debian

[setup/test]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_mpi=no
global_var_slurm_accounting=no

[cluster/test]
cloud=test
login=test
setup=test
image_id={image}
flavor=1cpu-1ram
frontend_nodes=1
compute_nodes=0
compute_nodes_max=2
scale_down_after=1h
"""
RECIPE = "FROM {}\nRUN apt-get update && apt-get install -y --no-install-recommends bindfs procps"
MOUNT = """set -e
runuser debian -c 'mkdir ~/elasticluster-runs'
mkdir /srv/home && mount --bind /home /srv/home && mount --make-private /srv/home
mount -t tmpfs empty /home
systemd-run --unit=fuse-home bindfs -f -o nonempty /srv/home /home  # a service may have written there
until findmnt -t fuse,fuse.bindfs /home; do systemctl is-active -q fuse-home; sleep 0.1; done
systemd-run --unit=fuse-runs bindfs -f /srv/home/debian/elasticluster-runs /home/debian/elasticluster-runs
until mountpoint /home/debian/elasticluster-runs; do systemctl is-active -q fuse-runs; sleep 0.1; done
"""
JOB = "#!/bin/sh\necho once >>~/count\nuntil [ -e ~/finish ]; do sleep 1; done\necho data >result\nexit 7\n"
# An agent forks for each request, so this counts sessions. Other queries end.
COUNT_AGENTS = "pgrep --full --older 20 --euid debian '^python3 -I -c' | xargs -r ps -o sid= | uniq | wc -l"


def test_run_reports_a_hung_home_keeps_scaling_and_continues(engine, user, tmp_path):
    def on_frontend(script):
        command = ["docker", "exec", "--workdir=/", frontend, "sh", "-c", script]
        return subprocess.run(command, capture_output=True, text=True, check=True, timeout=400).stdout

    def list_containers():
        return engine.api.containers(filters={"label": f"elasticluster.uuid={user.uuids()[0]}"})

    def wait_for_message(text, count=1):
        wait_for(lambda: log.read_text().count(text) >= count or run.poll() is not None, 300)
        assert log.read_text().count(text) == count, log.read_text()

    base, log = slurm_image(engine.api), tmp_path / "log"
    user.configure(CONFIGURATION.format(image=built(engine.api, f"{base}_bindfs", RECIPE.format(base))))
    (tmp_path / "job.sh").write_text(JOB)
    user.ok("start", "test")
    frontend = list_containers()[0]["Id"]
    on_frontend(MOUNT)
    with log.open("w") as file:
        run = user.begin(
            "run", "--on", "test", "job.sh", "--results=out", cwd=tmp_path, stdout=file, stderr=file
        )
    try:
        wait_for_message("The job is running")

        # Logins still work, so the cluster grows.
        on_frontend("systemctl kill --signal=STOP fuse-runs")
        wait_for_message("has not responded")
        user.ssh("sbatch --exclusive --output=/dev/null --wrap 'touch second'", "test")
        on_frontend("until [ -e /srv/home/debian/second ]; do sleep 1; done")
        wait_for_message("Added compute002")
        wait_for(lambda: on_frontend(COUNT_AGENTS) == "1\n", 120)
        on_frontend("systemctl kill --signal=CONT fuse-runs")
        wait_for_message("is responding again")

        # Now every new session blocks. The autoscaler reports that, and removes nothing.
        on_frontend("systemctl kill --signal=STOP fuse-home")
        wait_for_message("has not responded", 2)
        wait_for_message("Could not query the scheduler")
        wait_for(lambda: int(on_frontend(COUNT_AGENTS)) <= 1, 120)
        assert len(list_containers()) == 3
        on_frontend("touch /srv/home/debian/finish; systemctl kill --signal=CONT fuse-home")

        assert run.wait(300) == 7, log.read_text()
        assert log.read_text().count("has not responded") == 2
        assert (tmp_path / "out/result").read_text() == "data\n"
        assert on_frontend("cat /srv/home/debian/count") == "once\n"
    finally:
        run.kill()
        run.wait()
        on_frontend("systemctl kill --signal=CONT fuse-home fuse-runs")
        user.run("stop", "--yes", "--force", "test")
