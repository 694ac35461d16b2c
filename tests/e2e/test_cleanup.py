"""Cleanups on real nodes, with a real S3 server: nothing is lost, and nothing waits for a dead node."""

# ruff: noqa: PT031 - the warning comes from the end of a block

import subprocess
from pathlib import Path

import pytest
from tests.clouds.seaweed import s3_server
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.images import slurm_image

import elasticluster
from elasticluster.exceptions import ClusterError

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.requires("micromamba")]

CONFIGURATION = """
[cloud/local]
provider=docker
[login/local]
image_user=cluster
[setup/slurm]
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_common_login_tools=no
[cluster/slurm]
cloud=local
login=local
setup=slurm
image_id={image}
flavor=2cpu-2ram
hourly_cost=1
frontend_nodes=1
compute_nodes=1
[cluster/slurm/compute]
buckets=s3:results:/results
bucket_endpoint={url}
bucket_key_file={key}
"""
DASK = """running=$(sbatch --parsable --wrap 'sleep 600')
held=$(sbatch --parsable --hold --chdir=/tmp --wrap true)
until [ "$(squeue -h -o %T -j $running)" = RUNNING ]; do sleep 1; done
scancel $running $held
"""
WRITE_LATE = "echo ready; until [ -e ~/go ]; do sleep 0.2; done; echo 42 >/results/answer.txt\n"
FLUSH = "/usr/local/libexec/elasticluster-storage/buckets"


@pytest.fixture
def server(tmp_path, gateway):
    with s3_server(tmp_path, gateway) as running:
        yield running


@pytest.fixture
def user(new_user, engine, server, monkeypatch):
    user = new_user("cleanup")
    key = server.write_key(user.home / "bucket.key")
    user.configure(CONFIGURATION.format(image=slurm_image(engine.api), url=server.url, key=key))
    monkeypatch.chdir(user.home)
    monkeypatch.setenv("HOME", str(user.home))
    yield user
    for name in list_clusters(user):
        user.run("stop", "--yes", "--force", name)


def list_clusters(user):
    return elasticluster.JsonRepository(str(user.home / ".elasticluster/storage")).store.names()


def read_until(process, text):
    seen = ""
    while text not in seen:
        line = process.stdout.readline()
        assert line, seen
        seen += line
    return seen


def test_run_keeps_results_that_the_bucket_refused_until_they_are_uploaded(user, server):
    Path("job.sh").write_text(DASK + WRITE_LATE)
    with user.begin("run", "slurm", "job.sh", stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        read_until(process, "ready\n")
        (name,) = list_clusters(user)
        server.client.delete_bucket(Bucket="results")
        user.ssh("touch go", name)
        output = " ".join(process.stdout.read().split())
    assert process.returncode == 255, output
    for expected in ("'/results/answer.txt' not uploaded", "2.00 per hour", "is paused"):
        assert expected in output, output
    assert "Follow-on job" not in output, output

    refused = user.run("remove-node", "--yes", name, "compute001")
    assert (refused.returncode, "answer.txt" in refused.stderr) == (1, True), refused.stderr

    server.client.create_bucket(Bucket="results")
    user.ok("run", "--attach", name)
    assert (server.read("results", "answer.txt"), list_clusters(user)) == (b"42\n", [])


def check_other_users_cancellation_is_reported(user):
    Path("job.sh").write_text("sudo scancel $(sbatch --parsable --hold --wrap true)\n")
    done = user.run("run", "--on", "slurm", "--allow-failed-jobs", "job.sh")
    assert (done.returncode, "failed: Slurm reports CANCELLED" in done.stderr) == (0, True), done.stderr


def check_removal_does_not_wait_for_dead_nodes(user, engine, cluster):
    names = ("compute002", "compute003")
    first, second = (engine.containers.get(cluster.get_node_by_name(name).instance_id) for name in names)
    for name in names:
        cluster.exec(f"sbatch --nodelist={name} --wrap 'sleep 3000'")
    wait_for(lambda: cluster.exec("squeue -h -o %T").stdout.split() == ["RUNNING"] * 2)
    first.remove(force=True)
    remove = ("remove-node", "--yes", "slurm", *names)
    with user.begin(*remove, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        output = read_until(process, "on compute003 to finish")
        second.kill()
        output += process.stdout.read()
    assert (process.returncode, output.count("Not waiting for job")) == (0, 2), output
    assert "RUNNING" not in user.ssh("squeue -h -o %T; scancel --me")


def check_node_is_kept_if_its_flush_fails(cluster):
    cluster.exec(f"sudo sed -i.saved '1a broken(' {FLUSH}", node="compute001")
    with pytest.raises(ClusterError, match=r"compute001 was kept: .*SyntaxError"):
        cluster.resize(compute=0)
    cluster.exec(f"sudo mv {FLUSH}.saved {FLUSH}", node="compute001")


def test_with_block_and_removals_lose_no_uploads(user, engine, server):
    with (
        pytest.warns(elasticluster.ClusterKeptWarning, match="is paused.*answer.txt' not uploaded"),
        elasticluster.start("slurm", nodes={"compute": 3}) as cluster,
    ):
        check_other_users_cancellation_is_reported(user)
        check_removal_does_not_wait_for_dead_nodes(user, engine, cluster)
        server.client.delete_bucket(Bucket="results")
        Path("job.sh").write_text("echo 42 >/results/answer.txt\n")
        (warning,) = cluster.run("job.sh").warnings
        assert "answer.txt' not uploaded" in warning
        check_node_is_kept_if_its_flush_fails(cluster)
