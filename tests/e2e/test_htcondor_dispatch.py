"""Every job that HTCondor dispatches runs or is requeued, whatever happens to the cluster meanwhile."""

from __future__ import annotations

import json

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.demand import Demand
from tests.support.e2e.job_stream import JOBS, Stream
from tests.support.e2e.nodes import container

pytestmark = [pytest.mark.e2e, pytest.mark.full]

EMPTY = 'jobs=$(condor_q -af ClusterId) && test -z "$jobs"'
SUBMIT_VICTIM = """condor_submit -terse - <<END
executable = victim.sh
requirements = Machine == "compute001.elasticluster.internal"
queue
END"""


@pytest.fixture(scope="module")
def stream(new_user):
    with Stream(new_user("htcondor"), "pool", "condor", ("htcondor_cpus=2",)).start_cluster() as stream:
        yield stream


def test_resizes_and_restarts_neither_lose_nor_duplicate_jobs(stream):
    description = f"executable = stream.sh\narguments = $(Process)\nlog = stream.log\nqueue {JOBS}\n"
    stream.ssh("condor_submit -", stdin=description)
    stream.disrupt("resize", "pool", "-a", "1:compute")
    stream.configure("htcondor_conf={MAX_HISTORY_ROTATIONS: 7}")
    stream.disrupt("setup", "pool")
    assert set(stream.count("start").values()) == {1}
    stream.configure("htcondor_memory_mb=900")
    stream.disrupt("setup", "pool")  # restarts every daemon
    stream.user.ok("remove-node", "--yes", "pool", "compute002")
    stream.release()
    stream.wait_until(EMPTY)
    assert stream.count("end").keys() == set(range(JOBS))
    history = stream.ssh("condor_history -af Cmd ProcId NumShadowStarts")
    dispatches = {
        int(job): int(n) for path, job, n in map(str.split, history.splitlines()) if "stream" in path
    }
    assert [job for job, starts in stream.count("start").items() if starts > dispatches[job]] == []


@pytest.mark.parametrize("by", ["autoscaler", "setup"])
def test_lost_job_is_reported_and_requeued(stream, engine, by):
    scaling = json.dumps({"sizes": {}, "nodes": {}})
    stream.ssh("sudo tee /etc/condor/config.d/70-test.conf", stdin=f"ELASTICLUSTER_SCALING = {scaling}\n")
    job = stream.ssh(f": >victim.starts; {SUBMIT_VICTIM}").split()[0]
    stream.wait_until("test -s victim.starts && sleep 5")  # start times are accurate only to a few seconds
    demand = Demand(stream.user, "pool", "htcondor")
    assert demand.run()["lost"] == []

    crash = "systemctl kill -s KILL condor; kill -9 $(cat /home/debian/victim.pid); systemctl restart condor"
    assert container(engine, stream.user, "compute001").exec_run(["sh", "-c", crash]).exit_code == 0
    wait_for(lambda: demand.run()["lost"] == [job])
    status = stream.user.run("status", "pool")
    assert f"job {job} is listed as running" in status.stdout + status.stderr

    if by == "setup":
        stream.user.ok("setup", "pool")
    else:
        (message,) = demand.run("requeue")["messages"]
        assert message.startswith(f"Requeued: job {job} ")
    stream.wait_until(EMPTY)
    assert stream.ssh("cat victim.starts").split() == ["started"] * 2


def test_setup_reenables_a_worker_whose_removal_was_interrupted(stream):
    stream.check_killed_removal("compute001", SUBMIT_VICTIM)
