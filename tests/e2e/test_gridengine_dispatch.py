"""Every job that Grid Engine dispatches runs or is requeued, whatever happens to the cluster meanwhile."""

from __future__ import annotations

import pytest
from tests.e2e.job_stream import JOBS, Stream
from tests.e2e.nodes import container

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[setup/grid]
frontend_groups=gridengine_master
compute_groups=gridengine_worker
global_var_gridengine_mpi=no
global_var_gridengine_cpus=4
{settings}

[cluster/grid]
cloud=local
login=local
setup=grid
image_id=debian-13
flavor=1cpu-1ram
frontend_nodes=1
compute_nodes=1
"""
EMPTY = 'jobs=$(qstat) && test -z "$jobs"'


@pytest.fixture(scope="module")
def stream(new_user):
    user = new_user("gridengine")
    user.configure(CONFIGURATION.format(settings=""))
    user.ok("start", "grid", timeout=1200)
    stream = Stream(user, "grid")
    stream.write_scripts()
    yield stream
    user.run("stop", "--yes", "--force", "grid")


def test_each_job_runs_once_across_resizes_and_restarts(stream):
    stream.ssh(f"qsub -cwd -o /dev/null -j y -t 1-{JOBS} stream.sh")
    stream.disrupt("resize", "grid", "-a", "1:compute")
    for settings in (
        "global_var_gridengine_queue_conf={h_rt: '24:00:00'}",
        f"global_var_gridengine_munge_key={'k' * 32}",  # restarts every daemon
    ):
        stream.user.configure(CONFIGURATION.format(settings=settings))
        stream.disrupt("setup", "grid")
    stream.user.ok("remove-node", "--yes", "grid", "compute002")
    stream.release()
    stream.wait_until(EMPTY)
    assert stream.count("start") == stream.count("end") == dict.fromkeys(range(1, JOBS + 1), 1)


def test_grid_engine_requeues_a_job_whose_processes_were_killed(stream, engine):
    stream.ssh("qsub -cwd -o /dev/null -j y -q '*@compute001' victim.sh")
    stream.wait_until("test -s victim.starts")
    crash = "systemctl kill --signal=KILL gridengine-exec; systemctl restart gridengine-exec"
    assert container(engine, stream.user, "compute001").exec_run(["sh", "-c", crash]).exit_code == 0
    stream.wait_until(EMPTY)
    assert stream.ssh("cat victim.starts").split() == ["started"] * 2
