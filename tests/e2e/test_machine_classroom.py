"""The users' memory limit on one virtual machine, because containers may lack the memory controller."""

import csv
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

import pytest
import requests
from tests.clouds.virtual.image import disk
from tests.clouds.virtual.provider import VirtualMachines
from tests.support.e2e.hub_image import PACKAGES, hub_image
from tests.support.e2e.pebble import find_free_port
from tests.support.e2e.student import KernelDiedError, Student
from tests.support.e2e.virtual_machines import wait_for

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/virtual]
provider=tests.clouds.virtual.provider:VirtualMachines
folder={directory}
[login/debian]
image_user=debian
[setup/slurm]
frontend_groups=slurm_master,slurm_worker,jupyterhub
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_common_firewall=no
global_var_common_shared_home=none
global_var_common_guests=2
global_var_common_user_keys={{guest01: {key}}}
[cluster/slurm]
cloud=virtual
login=debian
setup=slurm
image_id={image}
flavor=1-2048
frontend_nodes=1
start_timeout=1500
ssh_probe_timeout=60
"""
# JupyterHub gives its proxy ten seconds to start, with no setting, which is too little under emulation.
STEPS = f"""
RUN apt-get -qq update && apt-get -qq install -y --no-install-recommends {PACKAGES}
COPY --from={{image}} /opt /opt
RUN sed -i 's/wait_up(10)/wait_up(600)/; s/wait_timeout = 15/wait_timeout = 900/' \\
    /opt/jupyterhub/lib/python3*/site-packages/jupyterhub/proxy.py
"""
GREEDY = "data = [b'x' * 2**25 for _ in range(1000)]"
EVIDENCE = "sudo dmesg | grep -E 'oom|Killed'; sudo journalctl --lines=40 --unit='jupyter*'"
TIMEOUT = 3600


def test_student_who_exhausts_their_memory_disturbs_nobody_else(new_user, engine, tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(Path(__file__).parents[2]))
    teacher, cloud, port = new_user("machine-classroom"), VirtualMachines(str(tmp_path)), find_free_port()
    key, url = teacher.home / "student", f"http://127.0.0.1:{port}"
    subprocess.run(["ssh-keygen", "-qt", "ed25519", "-N", "", "-C", "", "-f", key], check=True)
    image = disk(engine.api, steps=STEPS.format(image=hub_image(engine.api)))
    public = key.with_suffix(".pub").read_text().strip()
    teacher.configure(CONFIGURATION.format(directory=tmp_path, image=image, key=public))

    def attend(login):
        student = Student(url, login["user"], timeout=TIMEOUT)
        assert student.log_in(login["password"]) == 302
        student.start_kernel()
        wait_for(lambda: is_answering(student), 900)
        assert student.run("answer = 42; print(answer)") == "42"
        return student

    def is_answering(student):
        # The server closes the connection after a minute, and under emulation a kernel can need longer.
        with suppress(KernelDiedError):
            return student.run("print(1)") == "1"

    def is_forwarded():
        with suppress(requests.ConnectionError):
            return Student(url, "").request("GET", "/hub/health").ok

    try:
        started = teacher.run("start", "slurm", timeout=TIMEOUT)
        assert not started.returncode, started.stdout + teacher.ssh("sudo journalctl -n 99 -u jupyterhub")
        teacher.ok("ssh-config", "slurm", "--output", str(teacher.home / "ssh.conf"))
        ssh = ["ssh", "-F", teacher.home / "ssh.conf", "slurm"]
        services = "systemctl show --value -p MainPID slurmctld slurmd jupyterhub jupyter-20001 jupyter-20002"
        with subprocess.Popen([*ssh, "-N", "-L", f"127.0.0.1:{port}:127.0.0.1:8000"]) as tunnel:
            try:
                wait_for(is_forwarded, 600)
                logins = csv.DictReader(teacher.ok("handout", "slurm", "--csv").splitlines())
                with ThreadPoolExecutor(2) as pool:
                    greedy, other = pool.map(attend, logins)
                before = teacher.ssh(services)

                with pytest.raises(KernelDiedError):
                    greedy.run(GREEDY)
                wait_for(lambda: is_answering(greedy), 900)  # Jupyter cannot shut it down while it restarts
                # Leave the student's memory to the next process.
                assert greedy.request("DELETE", f"/user/guest01/api/kernels/{greedy.kernel}").ok
                login = subprocess.run(
                    [*ssh, "-i", key, "-l", "guest01", f'python3 -c "{GREEDY}"; exit $?'], check=False
                )
                assert login.returncode == 137

                assert other.run("print(answer)") == "42"
                assert other.run("!srun --quiet id -un") == "guest02"
                assert teacher.ssh(services) == before, teacher.ssh(EVIDENCE)
                kills = teacher.ssh("sudo dmesg | grep -o 'oom-kill:.*'").splitlines()
                assert len(kills) >= 2
                assert all("oom_memcg=/user.slice/user-20001.slice," in line for line in kills), kills
            finally:
                tunnel.terminate()
        teacher.ok("stop", "--yes", "--force", "slurm")
    finally:
        cloud.stop_all()
