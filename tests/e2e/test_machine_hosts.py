"""Two virtual machines that ElastiCluster did not create run Slurm, are released, and then run HTCondor."""

import json
import subprocess

import pytest
from tests.clouds.virtual.image import SLURM, disk
from tests.clouds.virtual.provider import VirtualMachines
from tests.support.e2e.existing_hosts import build_config
from tests.support.e2e.virtual_machines import BOOT, wait_for

pytestmark = [pytest.mark.e2e, pytest.mark.full]

FACTS = r"""
hostname; cat /etc/hostname /etc/fstab /etc/hosts ~/.ssh/authorized_keys; readlink /etc/resolv.conf
findmnt --noheadings --output FSTYPE --target /home; resolvectl dns; resolvectl domain
sudo find /etc -name '*elasticluster*'; sudo exportfs; sudo nft list tables
systemctl is-active slurmd slurmctld condor munge nfs-server rpcbind; cat /srv/data
"""
OPTIONS = """\
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_htcondor_check_timeout=600
"""  # emulated CPUs are slow


class Machines:
    def __init__(self, folder, image):
        self.key = folder / "key"
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.key], check=True)
        self.cloud = VirtualMachines(str(folder))
        self.ids = [
            self.cloud.start_instance("", f"{self.key}.pub", "", "", "2-1024", str(image), "", node_name=name)
            for name in ("alpha", "beta")
        ]
        self.hosts = [self.cloud.get_ips(instance)[0] for instance in self.ids]

    def run(self, index, command):
        """Log in as the machines' owner would; return the output, or None if that fails."""
        options = ("-F", "none", "-oBatchMode=yes", "-oStrictHostKeyChecking=no", "-oConnectTimeout=30")
        argv = ["ssh", *options, "-oUserKnownHostsFile=/dev/null", "-i", self.key]
        argv += [f"ssh://debian@{self.hosts[index]}", command]
        done = subprocess.run(argv, capture_output=True, text=True, check=False)
        return None if done.returncode == 255 else done.stdout

    def read_condor_logs(self):
        command = "sudo sh -c 'tail -n 40 /var/log/condor/*Log*'"
        return "".join(self.run(index, command) or "" for index in range(len(self.hosts)))

    def wait(self, index):
        wait_for(lambda: self.run(index, "cloud-init status --wait") is not None, BOOT)


@pytest.fixture
def machines(engine, tmp_path_factory):
    folder = tmp_path_factory.mktemp("machines")
    try:
        yield Machines(folder, disk(engine.api, packages=(*SLURM, "condor")))
    finally:
        VirtualMachines(str(folder)).stop_all()


def test_hosts_are_restored_after_running_slurm_and_then_htcondor(new_user, machines):
    for index in (0, 1):
        machines.wait(index)
        machines.run(
            index, "sudo systemctl disable --now condor; sudo find /var/spool/condor -type f -delete"
        )
        machines.run(index, "echo precious | sudo tee /srv/data")
    machines.run(0, "echo thesis > thesis")
    before = [machines.run(index, FACTS) for index in (0, 1)]
    user = new_user()

    def start(*groups):
        config = build_config(machines.key, *machines.hosts, groups, setup=OPTIONS)
        user.configure(config.replace("image_user=admin", "image_user=debian"))
        started = user.run("start", "lab", "--yes", timeout=2 * BOOT)
        assert started.stdout.endswith("is ready!\n"), started.stderr + machines.read_condor_logs()

    start("slurm_master", "slurm_worker")
    assert user.ssh("srun sh -c 'hostname; cat thesis; echo 42 > result'", "lab") == "compute001\nthesis\n"
    user.ok("stop", "--yes", "lab")
    assert [machines.run(index, FACTS) for index in (0, 1)] == before

    start("condor_master", "condor_worker")
    nodes = json.loads(user.ok("status", "--json", "lab"))["nodes"]
    assert [node["name"] for node in nodes if node["scheduler"]] == ["frontend001", "compute001"]
    machines.run(1, "sync")
    machines.cloud.pause_instance(machines.ids[1])
    stopped = user.run("stop", "--yes", "lab")
    assert stopped.returncode
    assert machines.hosts[1] in stopped.stderr
    machines.cloud.resume_instance(machines.ids[1])
    machines.wait(1)
    user.ok("stop", "--yes", "lab")

    for index, instance in enumerate(machines.ids):
        machines.run(index, "sync")
        machines.cloud.pause_instance(instance)
        machines.cloud.resume_instance(instance)
    for index in (0, 1):
        machines.wait(index)
    assert [machines.run(index, FACTS) for index in (0, 1)] == before
    assert machines.run(0, "cat thesis result") == "thesis\n42\n"
