"""The users' disk and process limits on two virtual machines, because containers have no quotas or NFS.

With ``LIFECYCLE_KEEP=DIRECTORY``, a failed run keeps its machines, and the next resumes at that step.
"""

from __future__ import annotations

import os
import shlex
import subprocess
import time
from pathlib import Path

import pytest
from docker import DockerClient
from tests.clouds.virtual.image import disk
from tests.clouds.virtual.provider import VirtualMachines
from tests.lifecycle.cluster import ClusterUnderTest
from tests.support.e2e.lifecycle_runner import KEEP

pytestmark = [pytest.mark.e2e, pytest.mark.full]

ROOT = Path(__file__).parents[2]
CONFIGURATION = """
[cloud/virtual]
provider=tests.clouds.virtual.provider:VirtualMachines
folder={folder}

[login/debian]
image_user=debian

[setup/lab]
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_slurm_conf={{MessageTimeout: 100}}
global_var_slurm_cgroup_conf={{SystemdTimeout: 120000}}
global_var_slurm_check_timeout=600
global_var_common_firewall=no
global_var_common_guests=[ada, bob]
global_var_common_user_keys={{ada: {key}, bob: {key}}}
global_var_common_user_disk=20M
global_var_common_user_processes=100
ansible_timeout=120

[cluster/lab]
cloud=virtual
login=debian
setup=lab
image_id={image}
flavor=1-1024
frontend_nodes=1
compute_nodes=1
ssh_to=frontend
volumes=homes:1:/home
start_timeout=1800
ssh_probe_timeout=120

[cluster/lab/compute]
flavor=2-1024
"""
PACKAGES = "RUN apt-get -qq update && apt-get -qq install -y --no-install-recommends libpam-systemd quota\n"
FILL = "dd if=/dev/zero of=big bs=1M count=40 conv=fsync"
# Every process forks for as long as it lives. The first to be refused creates the file.
FORK_FOREVER = """
import os, sys, time
while True:
    try:
        os.fork()
    except BlockingIOError:
        open(sys.argv[1], "w").close()
        time.sleep(10)
"""


def run_as(cluster: ClusterUnderTest, student: str, command: str) -> str:
    """Log in to the frontend over SSH, and return a command's output and errors."""
    options = ["-F", cluster.directory / "ssh_config", "-i", cluster.directory / "student", "-l", student]
    ssh = ["ssh", *options, "-oBatchMode=yes", cluster.name, command]
    done = subprocess.run(ssh, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    return done.stdout.strip()


def measure_file(cluster: ClusterUnderTest, path: str) -> int:
    """Return the whole MiB that a file occupies. NFS reorders writes, so one at the quota can have holes."""
    return int(cluster.ssh(f"sudo du -k {path}").split()[0]) // 1024


def check_bob_can_work(cluster: ClusterUnderTest) -> None:
    job = "head -c 5M /dev/zero >result && sync result && stat -fc %T ."
    assert run_as(cluster, "bob", f"srun --quiet sh -c '{job}'") == "nfs"
    assert measure_file(cluster, "/home/bob/result") == 5


def start(cluster: ClusterUnderTest) -> None:
    assert "is not enforced" not in cluster.run("start", "lab")
    cluster.refresh_ssh_config()


def fill_quota_from_job(cluster: ClusterUnderTest) -> None:
    assert "Disk quota exceeded" in run_as(cluster, "ada", f"srun {FILL}")
    assert 10 < measure_file(cluster, "/home/ada/big") < 20
    check_bob_can_work(cluster)
    cluster.ssh(f"{FILL} && rm big")  # the login user is exempt


def fork_without_end(cluster: ClusterUnderTest) -> None:
    """Ada does so in a job and in a login at once."""
    program = f"python3 -c {shlex.quote(FORK_FOREVER)} /tmp/refused"
    run_as(cluster, "ada", f"sbatch --output=/dev/null --wrap {shlex.quote(program)}")
    run_as(cluster, "ada", f"setsid --fork {program} >/dev/null 2>&1 </dev/null")
    for node in ("frontend001", "compute001"):
        cluster.retry(lambda node=node: cluster.ssh("test -e /tmp/refused", node=node))
        assert 90 <= int(cluster.ssh("pgrep --count --uid ada", node=node)) <= 100
    assert cluster.ssh("cat /sys/fs/cgroup/user.slice/user-$(id -u ada).slice/pids.max").strip() == "100"
    check_bob_can_work(cluster)
    assert int(cluster.ssh("srun bash -c 'ulimit -u'")) > 100

    cluster.ssh("sudo scancel --user=ada; sudo systemctl kill --signal=KILL user-$(id -u ada).slice")
    cluster.retry(lambda: cluster.ssh("! pgrep --uid ada", node="compute001"))


def reboot(cluster: ClusterUnderTest) -> None:
    """No `setup` follows, which would turn the quotas on again."""
    boot = "cat /proc/sys/kernel/random/boot_id"
    before = cluster.ssh(boot)
    cluster.ssh("sudo systemctl reboot", expect=None)
    cluster.retry(
        lambda: cluster.ssh(f'[ "$({boot})" != {before.strip()} ] && systemctl is-active nfs-server')
    )


def delete_files_at_limit(cluster: ClusterUnderTest) -> None:
    assert "Disk quota exceeded" in run_as(cluster, "ada", FILL.replace("big", "more"))
    assert measure_file(cluster, "/home/ada/more") < 10  # `big` still counts
    assert run_as(cluster, "ada", "rm big more") == ""

    # The worker may keep the deleted file open until it has finished a write, for which Ada leaves no room.
    def write_again() -> None:
        assert run_as(cluster, "ada", "head -c 15M /dev/zero >big && echo written") == "written"

    def check_space_is_free() -> None:
        used, limit = cluster.ssh("sudo repquota -O csv /home | grep ^ada, | cut -d, -f4,6").split(",")
        assert (int(used) // 1024, int(limit) // 1024) == (15, 20)

    cluster.retry(write_again)
    cluster.retry(check_space_is_free)
    cluster.retry(lambda: check_bob_can_work(cluster))


def remove_limits(cluster: ClusterUnderTest) -> None:
    settings = ("global_var_common_user_disk=none", "global_var_common_user_processes=none")
    cluster.run("config", "set", "lab", *settings)
    cluster.run("setup", "lab")
    run_as(cluster, "ada", f"srun {FILL}")
    assert measure_file(cluster, "/home/ada/big") == 40
    limits = run_as(cluster, "ada", "ulimit -u; srun --quiet bash -c 'ulimit -u'").split()
    assert [int(limit) > 100 for limit in limits] == [True, True]
    assert "quota" not in cluster.ssh(
        "findmnt /home; ls /home /etc/systemd/system/multi-user.target.wants/el*", expect=None
    )


def stop(cluster: ClusterUnderTest) -> None:
    cluster.run("stop", "--yes", "--force", "lab")


STEPS = [
    start,
    fill_quota_from_job,
    fork_without_end,
    reboot,
    delete_files_at_limit,
    remove_limits,
    stop,
]


def test_student_at_their_limits_disturbs_nobody_else(engine: DockerClient, tmp_path: Path) -> None:
    home = Path(KEEP).absolute() / "quota" if KEEP else tmp_path
    progress, key, cloud = home / "passed", home / "student", VirtualMachines(str(home / "machines"))
    environment = os.environ | {"HOME": str(home), "PYTHONPATH": str(ROOT)}
    cluster = ClusterUnderTest("lab", "lab", home / "config", home, environment, timeout=600)
    if not progress.exists():
        cloud.folder.mkdir(parents=True)
        subprocess.run(["ssh-keygen", "-qt", "ed25519", "-N", "", "-C", "", "-f", key], check=True)
        values = {
            "image": disk(engine.api, steps=PACKAGES),
            "key": key.with_suffix(".pub").read_text().strip(),
        }
        cluster.config.write_text(CONFIGURATION.format(folder=cloud.folder, **values))
        progress.write_text("0")
    try:
        for number, step in [*enumerate(STEPS)][int(progress.read_text()) :]:
            progress.write_text(str(number))
            print(time.strftime("%T"), step.__name__, flush=True)  # noqa: T201
            step(cluster)
    except BaseException as error:
        error.add_note(f"Command log: {cluster.log}")
        if KEEP:
            error.add_note(f"To destroy the machines: kill $(cat {cloud.folder}/*/pid); rm -r {home}")
        else:
            cloud.stop_all()
        raise
    assert cloud.stop_all() == []
