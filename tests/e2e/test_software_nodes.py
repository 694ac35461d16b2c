"""Software on single-node clusters: basic tools, site certificates, other schedulers, the NVIDIA driver."""

import re
import subprocess
from contextlib import contextmanager

import pytest
from tests.support.e2e.certificates import HOST_CERTIFICATES
from tests.support.e2e.images import mpi_image

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[cluster/one]
cloud=local
login=local
setup=one
image_id={image}
flavor=2cpu-4ram
frontend_nodes=1

[setup/one]
frontend_groups={groups}
"""
JOB = """#!/bin/bash -eu
module load own
echo 'int main(void) { return 0; }' | mpicc -x c -
env jq -nr env.OWN
"""
CONDOR_SUBMIT = "executable=job\noutput=out\nerror=out\nlog=log\nqueue\n"


def configure(user, groups="cuda", image="debian-13", **variables):
    """Write the configuration. In a container, the default group installs nothing."""
    lines = "".join(f"global_var_{name}={value}\n" for name, value in variables.items())
    user.configure(CONFIGURATION.format(groups=groups, image=image) + lines)


def set_up(user, **settings):
    """Apply new settings and return the output."""
    configure(user, **settings)
    result = user.run("setup", "one", timeout=2400)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout + result.stderr


def succeeds(user, command):
    return user.run("ssh", "one", "--", command).returncode == 0


@contextmanager
def start(user):
    try:
        yield user.ok("start", "one", timeout=1800)
    finally:
        user.run("stop", "--yes", "--force", "one")


@pytest.fixture(scope="module")
def node(user):
    configure(user)
    with start(user):
        yield user


def test_setup_installs_missing_login_tools_or_warns_if_offline(node):
    node.ssh("sudo dpkg --remove nano python3-venv python3.13-venv", "one")
    assert "nano python3-venv" in set_up(node, common_proxy_url="http://127.0.0.1:9")
    set_up(node, common_login_tools="no")
    assert not succeeds(node, "nano --version")
    set_up(node)
    assert succeeds(node, "nano --version && python3 -m ensurepip --version")


def test_site_certificate_is_trusted_until_it_is_unset(node, tmp_path):
    command = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=site -keyout key -out ca.pem"
    subprocess.run(command.split(), cwd=tmp_path, check=True)
    node.ok("ssh", "one", "--", "cat >ca.pem", stdin=(tmp_path / "ca.pem").read_text())
    set_up(node, common_ca_certificate=tmp_path / "ca.pem")
    assert succeeds(node, 'openssl verify -trusted "$REQUESTS_CA_BUNDLE" ca.pem && openssl verify ca.pem')
    set_up(node)
    assert not succeeds(node, "openssl verify ca.pem || printenv REQUESTS_CA_BUNDLE")


def test_mount_helper_is_installed_for_an_sshfs_mount(node):
    node.ssh("ssh-keygen -qN '' -f key && cat key.pub >>.ssh/authorized_keys", "one")
    options = "IdentityFile=/home/debian/key,allow_other"
    set_up(node, common_mounts=f'["debian@frontend001:/etc /mnt/etc fuse.sshfs {options}"]')
    assert succeeds(node, "cmp /etc/passwd /mnt/etc/passwd && sudo umount /mnt/etc")


def test_custom_role_runs_instead_of_the_bundled_one(node):
    files = {
        "meta/service.yml": "{class: monitoring, groups: {hpc: }, answers: hpc}",
        "tasks/main.yml": "- command: touch /srv/custom",
    }
    for name, text in files.items():
        path = node.home / ".elasticluster/roles/hpc" / name
        path.parent.mkdir(parents=True)
        path.write_text(text)
    set_up(node, groups="cuda,hpc")
    assert succeeds(node, "test -e /srv/custom && ! command -v mpicc")


def test_nvidia_module_is_built_with_dkms_unless_driver_already_works(node):
    headers = f"linux-headers-cloud-{node.ssh('dpkg --print-architecture', 'one').strip()}"
    node.ssh("sudo ln -s /bin/true /usr/local/bin/nvidia-smi", "one")
    set_up(node, cuda_kernel_headers=headers)
    assert succeeds(node, "sudo rm /usr/local/bin/nvidia-smi && ! test -e /usr/sbin/dkms")
    assert "GPU" in set_up(node, cuda_kernel_headers=headers)
    assert re.search("nvidia.*cloud.*: installed", node.ssh("sudo dkms status", "one"))
    for module in ("nvidia", "nvidia-uvm"):
        assert succeeds(node, f"sudo modprobe --dry-run --set-version $(ls /lib/modules) {module}")


@pytest.mark.parametrize(
    ("groups", "submit"),
    [
        ("gridengine_master,gridengine_worker", "qsub -sync y -j y -o out job"),
        ("condor_master,condor_worker", "condor_submit - && condor_wait -wait 240 log"),
    ],
    ids=["gridengine", "htcondor"],
)
def test_baked_software_is_available_to_jobs_on_non_slurm_schedulers(new_user, engine, groups, submit):
    user = new_user()
    variables = {"conda_packages": "jq", "common_ca_certificate": HOST_CERTIFICATES}
    configure(user, f"{groups},conda,hpc", mpi_image(engine.api), **variables)
    user.ok("bake", "one", timeout=1800)
    try:
        with start(user):
            assert succeeds(user, "test /opt/conda-env/elasticluster-lock.json -ot /etc/machine-id")
            user.ssh("""echo 'setenv("OWN", "on")' | install -D /dev/stdin modulefiles/own/1.lua""", "one")
            user.ok("ssh", "one", "--", "cat >job && chmod +x job", stdin=JOB)
            output = user.ok("ssh", "one", "--", f"({submit}) >&2; cat out", stdin=CONDOR_SUBMIT)
            assert output.strip() == "on"
    finally:
        user.ok("bake", "one", "--remove")
