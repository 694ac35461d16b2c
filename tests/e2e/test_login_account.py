"""Commands work however the login user has customized the account or filled the disks."""

import pytest
from tests.support.e2e.images import slurm_image
from tests.support.e2e.nodes import container
from tests.support.e2e.slurm_template import TEMPLATE

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CUSTOMIZE = r"""
cd /home/debian
mkdir -p bin .config/fish
for name in python3 sinfo squeue timeout base64; do ln -sf /bin/false bin/$name; done
for name in json base64 runpy; do echo 'raise SystemExit(9)' >$name.py; done
printf 'echo Welcome\nsh -c "echo Warning >&2"\n' | tee .bashrc .tcshrc .config/fish/config.fish
for setting in PATH=$PWD/bin:/usr/bin PYTHONHOME=/none PYTHONPATH=$PWD LC_ALL=de_CH.ISO-8859-1 \
    SQUEUE_FORMAT=%u SINFO_PARTITION=none SLURM_PARTITION=none SLURM_CONF=/none; do
  echo "export $setting" | tee -a .bashrc .config/fish/config.fish
  echo "setenv ${setting%%=*} ${setting#*=}" >>.tcshrc
done
echo 'alias python3 false' | tee -a .tcshrc .config/fish/config.fish
chown -R debian: .
"""


@pytest.fixture(scope="module")
def cluster(new_user, engine):
    user = new_user("account")
    setup = "global_var_slurm_accounting=no\nglobal_var_slurm_mpi=no\nfrontend_var_common_packages=tcsh,fish"
    template = TEMPLATE.replace("_groups=", "_groups=slurm_pbs,")
    user.configure(template.format(release=slurm_image(engine.api), setup=setup, cluster="compute_nodes=1"))
    try:
        user.ok("start", "slurm")
        yield user
    finally:
        user.run("stop", "--yes", "--force", "slurm")


@pytest.fixture
def as_root(cluster, engine):
    def run(script):
        status, output = container(engine, cluster, "frontend001").exec_run(["sh", "-ec", script])
        assert status == 0, output

    return run


def test_new_worker_runs_queued_pbs_jobs_despite_a_strict_umask(cluster, as_root):
    as_root("echo 'umask 077' >/home/debian/.bashrc; chsh -s /bin/bash debian")
    cluster.ssh("echo 'until [ -e release ]; do sleep 1; done' | qsub; echo 'hostname >ran' | qsub")
    cluster.ok("resize", "slurm", "--add", "1:compute")
    assert cluster.ssh("timeout 60 sh -c 'until grep -s . ran; do sleep 1; done'") == "compute002\n"
    cluster.ssh("touch release")


@pytest.mark.parametrize("login_shell", ["bash", "tcsh", "fish"])
def test_status_and_setup_work_with_customized_login_shell(cluster, as_root, login_shell):
    as_root(f"{CUSTOMIZE}\nchsh -s /usr/bin/{login_shell} debian")
    assert "idle" in cluster.ok("status", "slurm")
    cluster.ok("setup", "slurm")


@pytest.mark.parametrize(
    ("path", "limit"), [("/var/lib/slurm/state", "size=1m"), ("/home/my data", "size=9m,nr_inodes=2")]
)
def test_status_reports_a_full_file_system(cluster, as_root, path, limit):
    as_root(f"mkdir '{path}'; mount -t tmpfs -o {limit} none '{path}'; head -c 1M /dev/zero >'{path}/a'")
    result = cluster.run("status", "slurm")
    as_root(f"umount '{path}'")
    assert result.returncode == 4
    assert path in result.stdout
