"""Every job that Grid Engine dispatches runs or is requeued, whatever happens to the cluster meanwhile."""

from __future__ import annotations

import pytest
from tests.support.e2e.job_stream import JOBS, Stream
from tests.support.e2e.nodes import container

pytestmark = [pytest.mark.e2e, pytest.mark.full]

EMPTY = 'jobs=$(qstat) && test -z "$jobs"'
SUBMIT_VICTIM = "qsub -cwd -o /dev/null -j y -q '*@compute001' victim.sh"


@pytest.fixture(scope="module")
def stream(new_user):
    variables = ("gridengine_mpi=no", "gridengine_cpus=4")
    with Stream(new_user("gridengine"), "grid", "gridengine", variables).start_cluster() as stream:
        yield stream


def test_each_job_runs_once_across_resizes_and_restarts(stream):
    stream.ssh(f"qsub -cwd -o /dev/null -j y -t 1-{JOBS} stream.sh")
    stream.disrupt("resize", "grid", "-a", "1:compute")
    stream.configure("gridengine_queue_conf={h_rt: '24:00:00'}")
    stream.disrupt("setup", "grid")
    stream.configure(f"gridengine_munge_key={'k' * 32}")
    stream.disrupt("setup", "grid")  # restarts every daemon
    stream.user.ok("remove-node", "--yes", "grid", "compute002")
    stream.release()
    stream.wait_until(EMPTY)
    assert stream.count("start") == stream.count("end") == dict.fromkeys(range(1, JOBS + 1), 1)


def test_grid_engine_requeues_a_job_whose_processes_were_killed(stream, engine):
    stream.ssh(SUBMIT_VICTIM)
    stream.wait_until("test -s victim.starts")
    crash = "systemctl kill --signal=KILL gridengine-exec; systemctl restart gridengine-exec"
    assert container(engine, stream.user, "compute001").exec_run(["sh", "-c", crash]).exit_code == 0
    stream.wait_until(EMPTY)
    assert stream.ssh("cat victim.starts").split() == ["started"] * 2


def test_setup_reenables_a_worker_whose_removal_was_interrupted(stream):
    stream.check_killed_removal("compute001", SUBMIT_VICTIM)
