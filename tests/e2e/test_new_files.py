"""On a real cluster, neither `run` nor a failed ``with`` block deletes a job's files in /home."""

# ruff: noqa: PT012, PT031, SIM117 - the errors and warnings come from the end of a block

from pathlib import Path

import pytest
from tests.support.e2e.images import slurm_image
from tests.support.e2e.runs import assert_nothing_left

import elasticluster
from elasticluster import ClusterKeptWarning

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/local]
provider=docker
[login/local]
image_user=debian
[setup/test]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_common_packages=python3-venv,ca-certificates
[cluster/test]
cloud=local
login=local
setup=test
image_id={image}
flavor=2cpu-2ram
frontend_nodes=1
compute_nodes=1
"""
SCRIPT = """#!/bin/bash -e
#SBATCH --chdir=/home/debian
python3 -m venv ~/env
~/env/bin/pip --quiet install "$(echo /usr/share/python-wheels/pip-*.whl)" --force-reinstall
mkdir -p ~/project/results
echo 42 >~/project/results/answer.txt
"""


@pytest.fixture
def user(new_user, engine, monkeypatch):
    user = new_user("files")
    monkeypatch.chdir(user.home)
    monkeypatch.setenv("HOME", str(user.home))
    user.configure(CONFIGURATION.format(image=slurm_image(engine.api)))
    yield user
    for record in (user.home / ".elasticluster/storage").glob("*.json"):
        user.run("stop", "--yes", "--force", record.stem)


def test_run_fetches_results_from_home_but_no_environment(user, engine):
    Path("job.sh").write_text(SCRIPT)
    done = user.run("run", "test", "job.sh", "--results", "out")
    assert (done.returncode, "WARNING" in done.stderr) == (0, False), done.stderr
    fetched = {str(path) for path in Path("out").rglob("*") if path.is_file() and path.suffix != ".out"}
    assert fetched == {"out/home/debian/project/results/answer.txt"}
    assert_nothing_left(user, engine)


def test_typo_in_a_block_keeps_the_result_for_the_corrected_program(user, engine):
    Path("input.txt").write_text("data\n")
    Path("job.sh").write_text("echo 2 >~/second.txt\n")
    with pytest.warns(ClusterKeptWarning) as caught, pytest.raises(AttributeError):
        with elasticluster.start("test") as cluster:
            cluster.upload("input.txt")
            cluster.exec("echo 1 >first.txt")
            cluster.download("first.txt")
            cluster.run("job.sh", results="out")
            cluster.exec("srun sh -c 'echo 3 >third.txt'")
            cluster.donwload("third.txt")
    assert "not downloaded (/home/debian/third.txt)" in str(caught[0].message)
    assert Path("out/home/debian/second.txt").read_text() == "2\n"
    assert elasticluster.load("test").record.paused
    with elasticluster.start("test") as cluster:
        cluster.download("third.txt")
    assert Path("third.txt").read_text() == "3\n"
    assert_nothing_left(user, engine)
