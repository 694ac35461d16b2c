"""A failed setup hides no running job from the commands that would end it."""

import subprocess

import pytest
from tests.e2e.images import slurm_image
from tests.e2e.slurm_template import configure
from tests.e2e.test_members import Job, states, wait_for

pytestmark = [pytest.mark.e2e, pytest.mark.full]


@pytest.fixture
def cluster(new_user, engine):
    """Start two workers, then fail a setup on every node."""
    user = new_user("failed-setup")
    base = slurm_image(engine.api, "debian-13")
    setup, nodes = "global_var_slurm_mpi=no", "compute_nodes=2\nssh_to=frontend"
    configure(user, base, setup=setup, cluster=nodes)
    try:
        user.ok("start", "slurm")
        configure(user, base, setup=f"{setup}\nglobal_var_common_packages=htpo", cluster=nodes)
        assert user.run("setup", "slurm").returncode == 4
        configure(user, base, setup=setup, cluster=nodes)
        yield user
    finally:
        user.run("stop", "--yes", "--force", "slurm")


def test_jobs_are_listed_and_drained(cluster):
    staying = Job(cluster, "staying", "--nodelist=compute001")
    draining = Job(cluster, "draining", "--nodelist=compute002")
    job_id = cluster.ssh("squeue --noheader --name=draining --format=%i").strip()
    assert f"job {job_id} " in cluster.ok("stop", "--dry-run", "slurm")
    assert cluster.run("remove-node", "--yes", "--no-setup", "slurm", "frontend001").returncode == 1
    removal = cluster.begin("resize", "--remove", "1:compute", "--yes", "slurm", stderr=subprocess.PIPE)
    wait_for(lambda: states(cluster).get("compute002") == "draining")
    assert draining.end() == (0, ["compute002"])
    _, errors = removal.communicate(timeout=300)
    assert removal.returncode == 0, errors
    assert states(cluster) == {"compute001": "allocated"}
    assert staying.end() == (0, ["compute001"])
