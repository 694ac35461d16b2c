"""A cluster that the previous release started can be used without `setup`; see tests/released/README.md."""

import json

import pytest
from tests.clouds.seaweed import s3_server
from tests.support.e2e import slurm_template
from tests.support.e2e.images import slurm_image
from tests.support.fork_server import run_cli
from tests.support.released.backups import BUCKET
from tests.support.released.managed_site import extract_package
from tests.support.released.record import PREVIOUS

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered, pytest.mark.requires("micromamba")]

SETUP = """
global_var_common_login_tools=no
global_var_slurm_accounting=no
global_var_slurm_mpi=no
"""
CLUSTER = """
compute_nodes=1
compute_nodes_max=2
autoscaler=managed
lifetime=5h
image_cache_gb=0
backup=s3:{bucket}/lab
backup_endpoint={endpoint}
backup_key_file={key}
"""


@pytest.fixture(scope="module")
def user(new_user, engine, gateway, tmp_path_factory):
    """Return the owner of a cluster with a detached run."""
    release = tmp_path_factory.mktemp("release")
    if not extract_package(PREVIOUS, release):
        pytest.skip("the checkout has no history")
    user = new_user("released-cluster")
    (user.home / "project").mkdir()
    (user.home / "project/job.sh").write_text("#!/bin/sh\nhostname >result.txt\n")
    options = {"env": user.environment() | {"PYTHONPATH": str(release)}, "cwd": user.home / "project"}
    run = ["run", "--on", "slurm", "--detach", "--results", str(user.home / "results"), "job.sh"]
    with s3_server(tmp_path_factory.mktemp("s3"), gateway) as server:
        key = server.write_key(user.home / "backup.key")
        cluster = CLUSTER.format(bucket=BUCKET, endpoint=server.url, key=key)
        slurm_template.configure(user, slurm_image(engine.api), setup=SETUP, cluster=cluster)
        try:
            for command in (["start", "slurm"], run):
                done = run_cli(command, timeout=900, **options)
                assert done.returncode == 0, done.stdout + done.stderr
            yield user
        finally:
            user.run("stop", "--yes", "--force", "slurm")


def read_status(user):
    return json.loads(user.ok("status", "--json", "slurm"))


def test_status_reports_a_healthy_cluster(user):
    assert read_status(user)["healthy"]


def test_ssh_reads_a_file_that_cp_has_uploaded(user):
    (user.home / "data.txt").write_text("data")
    user.ok("cp", str(user.home / "data.txt"), "slurm:")
    assert user.ssh("cat data.txt").strip() == "data"


def test_backup_is_made_and_listed(user):
    user.ok("backup", "slurm")
    assert "this cluster" in user.ok("backup", "--list", "slurm")


def test_run_is_attached_and_its_results_are_fetched(user):
    user.ok("run", "--attach", "slurm")
    assert (user.home / "results/result.txt").read_text() == "compute001\n"


def test_extend_postpones_the_deadline_on_the_frontend(user):
    before = read_status(user)["limits"]["expires"]
    user.ok("extend", "slurm", "8h")
    expires = read_status(user)["limits"]["expires"]
    assert expires > before
    deadline = user.ssh("sudo grep lifetime /var/lib/elasticluster-limits/deadlines").split()[0]
    assert int(deadline) == pytest.approx(expires, abs=60)  # the node converts it to its own clock


def test_pause_and_resume_keep_the_files(user):
    user.ok("pause", "--yes", "slurm")
    user.ok("resume", "slurm", timeout=900)
    assert user.ssh("srun cat data.txt").strip() == "data"


def test_stop_deletes_the_cluster(user):
    user.ok("stop", "--yes", "slurm")
    assert json.loads(user.ok("list", "--json")) == []
