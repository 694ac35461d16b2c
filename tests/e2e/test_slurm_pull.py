"""Slurm workers that configure themselves, in containers."""

import json
import subprocess

import pytest
from tests.support.e2e import slurm_template
from tests.support.e2e.custom_playbook import nodes
from tests.support.e2e.images import slurm_image
from tests.support.e2e.nodes import container
from tests.support.e2e.private_workers import make_workers_private
from tests.support.e2e.pull import is_running_ansible, list_changes, list_self_configured

pytestmark = [pytest.mark.e2e, pytest.mark.integration]

SETUP = """
setup_mode={mode}
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_common_login_tools=no
"""


@pytest.fixture
def cluster(new_user, engine, monkeypatch):  # which must outlast the cluster
    user = new_user("pull")
    image = slurm_image(engine.api)

    def configure(mode, workers, setup=""):
        lines = f"compute_nodes={workers}\ncompute_nodes_min=1\nstart_timeout=900"
        slurm_template.configure(user, image, setup=SETUP.format(mode=mode) + setup, cluster=lines)

    user.choose = configure
    yield user
    user.run("stop", "--yes", "--force", "slurm")


def name_workers(first, last):
    return [f"compute{number:03d}" for number in range(first, last + 1)]


@pytest.mark.parametrize(("workers", "gateway"), [(2, True), pytest.param(21, False, marks=pytest.mark.full)])
def test_setup_in_push_mode_changes_nothing_after_setup_in_pull_mode(
    cluster, engine, monkeypatch, workers, gateway
):
    def choose(mode):
        cluster.choose(mode, workers)
        if gateway:
            make_workers_private(cluster, monkeypatch)

    choose("pull")
    assert cluster.ok("start", "slurm", timeout=2400).endswith("Your cluster `slurm` is ready!\n")
    assert list_self_configured(engine, cluster) == name_workers(2, workers)
    assert sorted(cluster.ssh(f"srun --nodes={workers} hostname").split()) == name_workers(1, workers)
    assert "compute002" in list_changes(cluster)
    assert container(engine, cluster, "compute002").exec_run("ls -A /run/elasticluster-pull").output == b""
    assert (nodes(cluster)["compute002"]["public_ip"] is None) is gateway

    choose("push")
    cluster.ok("setup", "slurm", timeout=1200)
    assert list_changes(cluster) == {}


@pytest.mark.full
def test_killing_one_worker_during_setup_does_not_fail_others(cluster, engine):
    cluster.choose("pull", 3)
    cluster.ok("start", "--no-setup", "slurm")
    victim = container(engine, cluster, "compute003")
    with cluster.begin("setup", "slurm", stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as setup:
        while setup.poll() is None and not is_running_ansible(victim):
            pass
        victim.kill()
        output, _ = setup.communicate()
    assert setup.returncode == 3, output
    assert "the SSH session ended early" in output
    assert [name for name, node in nodes(cluster).items() if node["state"] != "ready"] == ["compute003"]
    assert sorted(cluster.ssh("srun --nodes=2 hostname").split()) == name_workers(1, 2)


@pytest.mark.full
def test_workers_join_a_busy_cluster_and_keep_its_job_running(cluster, engine):
    cluster.choose("pull", 2)
    config = cluster.home / ".elasticluster/config"
    config.write_text(config.read_text().replace("=slurm_worker", "=slurm_worker,slurm_pbs"))
    assert cluster.ok("start", "slurm", timeout=1200).endswith("Your cluster `slurm` is ready!\n")
    job = cluster.ssh("sbatch --parsable --nodelist=compute002 --wrap='sleep infinity'").strip()
    cluster.ok("remove-node", "--yes", "slurm", "compute001")
    cluster.ok("resize", "--add", "2:compute", "slurm", timeout=1200)
    assert len(list_self_configured(engine, cluster)) == 2
    assert len(set(cluster.ssh("srun --nodes=2 hostname").split()) - {"compute002"}) == 2

    cluster.ok("setup", "slurm", timeout=1200)
    assert list_changes(cluster) == {}
    assert cluster.ssh(f"squeue --noheader --jobs={job} --Format=State,RestartCnt").split() == [
        "RUNNING",
        "0",
    ]


@pytest.mark.full
def test_uid_mismatch_is_rejected_in_push_and_pull_modes(cluster, engine):
    cluster.choose("pull", 2, "compute_var_common_shared_home=nfs\nglobal_var_common_home_server=frontend001")
    # The pushed worker fails too. If it were a Slurm worker, setup would then push to the other one.
    config = cluster.home / ".elasticluster/config"
    config.write_text(config.read_text().replace("=slurm_worker", "=r"))
    cluster.ok("start", "--no-setup", "slurm")
    renumber = "sed -i -e /^debian:/s/:1000:/:1234:/ -e s,/home/debian,/srv/debian, /etc/passwd"
    for name in name_workers(1, 2):
        script = f"{renumber} && cp -a /home/debian /srv && chown -R debian /srv/debian"
        assert container(engine, cluster, name).exec_run(["sh", "-c", script]).exit_code == 0
    assert cluster.run("setup", "slurm", timeout=1200).returncode != 0
    assert list_self_configured(engine, cluster) == ["compute002"]
    for name in name_workers(1, 2):
        assert "UID 1234 here but 1000 on frontend001" in json.dumps(nodes(cluster)[name])
