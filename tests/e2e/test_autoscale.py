"""Each scheduler goes from no workers through a burst of jobs and back to none.

With ``AUTOSCALE_SAMPLES=DIRECTORY``, queue lengths and node counts are saved for ``scripts/plot-autoscale``.
"""

import json
import os
import time
from dataclasses import dataclass
from pathlib import Path

import pytest
from tests.clouds.ec2.listing import everything
from tests.clouds.ec2.server import DEBIAN
from tests.clouds.fixtures import ec2_with_machines
from tests.clouds.template import account
from tests.lifecycle.cluster import ClusterUnderTest
from tests.lifecycle.driver import load_driver
from tests.support.e2e.custom_playbook import wait_for

from elasticluster.cluster import Autoscaler
from elasticluster.conf import make_creator
from elasticluster.state.store import DiskStore

# In CI, `test_managed.py` and `test_autoscaling_template.py` scale real Slurm clusters.
pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/test]
{cloud}

[login/test]
image_user={user}

[setup/test]
provider=ansible
{setup}

[cluster/test]
cloud=test
login=test
setup=test
image_id={image}
flavor={flavor}
frontend_nodes=1
compute_nodes=0
compute_nodes_max=2
scale_down_after=10s
"""
JOB = "#!/bin/sh\nsleep 3\nuname -n >>/home/{user}/finished\n"


@dataclass
class Workload:
    """Shell commands for one scheduler.

    Attributes:
        ineligible: submits a held and a deferred job.
        throttled: submits three jobs, of which only one may run at a time.
        burst: submits jobs that need two workers; `total` includes the throttled ones.
        states: prints one line per eligible job, which is `running` if it runs.
    """

    ineligible: str
    throttled: str
    burst: str
    total: int
    states: str
    running: str
    setup: str = ""


CONDOR_SUBMIT = (
    """condor_submit executable=job.sh 'requirements=!regexp("frontend", Machine)' {} -queue {} </dev/null"""
)
WORKLOADS = {
    "slurm": Workload(
        ineligible="sbatch -J never --hold job.sh && sbatch -J never --begin=now+1day job.sh",
        throttled="sbatch --exclusive --array=1-3%1 job.sh",
        burst="sbatch -J job.sh -N2 --exclusive --wrap 'srun -n2 ./job.sh' && qsub -l nodes=2 job.sh"
        " && sbatch --array=1-4 job.sh && ! sbatch -N3 job.sh",
        total=10,
        states="squeue --noheader --array --name=job.sh --format=%t",
        running="R",
        setup="frontend_groups=pbs_master\ncompute_groups=pbs_worker\n"
        "global_var_slurm_mpi=no\nglobal_var_slurm_accounting=no",
    ),
    "gridengine": Workload(
        ineligible="qsub -N never -h job.sh && qsub -N never -a $(date -d tomorrow +%Y%m%d%H%M) job.sh",
        throttled="qsub -t 1-3 -tc 1 job.sh",
        burst="qsub -pe mpi 2 job.sh && qsub -t 1-2 job.sh",
        total=6,
        states="qstat -g d | awk '/job.sh/ {print $5}'",
        running="r",
    ),
    "htcondor": Workload(
        ineligible=" && ".join(
            CONDOR_SUBMIT.format(f"priority=-1 {option}", 1)
            for option in ("hold=true", "deferral_time=$(date -d tomorrow +%s)")
        ),
        throttled=CONDOR_SUBMIT.format("max_materialize=1", 3),
        burst=CONDOR_SUBMIT.format("", 3),
        total=6,
        states="condor_q -constraint 'JobPrio == 0' -af JobStatus",
        running="2",
    ),
}


def run_cycle(home, system, label, extra_setup="", user="debian", **settings):
    workload = WORKLOADS[system]
    setup = "\n".join(map(str.strip, (workload.setup or load_driver(system).setup).splitlines()))
    (home / "config").write_text(CONFIGURATION.format(setup=f"{setup}\n{extra_setup}", user=user, **settings))
    cluster = ClusterUnderTest("test", "test", home / "config", home, os.environ | {"HOME": str(home)})
    try:
        cluster.run("start", "test")
        cluster.refresh_ssh_config()
        prepare = f"cat >job.sh && chmod +x job.sh && touch finished && {workload.ineligible}"
        cluster.ssh(prepare, stdin=JOB.format(user=user))
        with Autoscaler(make_creator(cluster.config, cluster.storage).load_cluster("test")) as autoscaler:
            assert not autoscaler.run_once().add
            cluster.ssh(workload.throttled)
            wait_for(autoscaler.needs_round)

        def check_demand():
            plan = cluster.run("autoscale", "test", "--dry-run")
            assert "Add 1 compute" in plan, plan

        cluster.retry(check_demand)
        cluster.ssh(workload.burst)
        with cluster.run_in_background("autoscale", "test") as (controller, log):
            samples = follow_burst(cluster, workload, controller, log)
            if directory := os.environ.get("AUTOSCALE_SAMPLES"):
                Path(directory, f"{label}.json").write_text(json.dumps(samples) + "\n")
            nodes = [name.partition(".")[0] for name in cluster.ssh("cat finished").split()]
            assert (len(nodes), {*nodes}) == (workload.total, {"compute001", "compute002"})
            assert max(sample["instances"] for sample in samples) == 2
            if system == "slurm":  # the running controller withdrew the workers
                cluster.ssh("sudo grep 'compute002 state set to FUTURE' /var/log/slurm/slurmctld.log")
            status = cluster.query("status", "test")["autoscaling"]
            assert status["controller_running"]
            assert status["heartbeat_age"] is not None
            assert sum(jobs["count"] for jobs in status["waiting"]) == 2, status
            cluster.run("stop", "--yes", "test")
            assert controller.wait(cluster.timeout) == 0
    except BaseException as error:
        error.add_note(f"Command log: {cluster.log}")
        cluster.run("stop", "--yes", "--force", "test", expect=None)
        raise


def follow_burst(cluster, workload, controller, log):
    """Sample the queue and the record until both are empty."""
    store, start, samples = DiskStore(cluster.storage), time.monotonic(), []
    while True:
        states = cluster.ssh(f"{workload.states} || echo unknown").split()
        workers = store.load("test").of_kind("compute")
        seconds, running = round(time.monotonic() - start), states.count(workload.running)
        if "unknown" not in states:  # the scheduler restarts when nodes change
            samples.append(
                {
                    "seconds": seconds,
                    "queued": len(states) - running,
                    "running": running,
                    "instances": len(workers),
                }
            )
        assert not any(node.failure for node in workers), workers
        assert controller.poll() is None, log.read_text()
        assert seconds < 5 * cluster.timeout, log.read_text()
        if not (states or workers):
            return samples
        time.sleep(2)


@pytest.mark.parametrize("system", WORKLOADS)
def test_cluster_scales_up_and_down_on_containers(system, engine, tmp_path):
    image = load_driver(system).build_image(engine.api)
    run_cycle(tmp_path, system, system, cloud="provider=docker", image=image, flavor="1cpu-1ram")


def test_cluster_scales_up_and_down_on_ec2(tmp_path):
    with ec2_with_machines("ec-test-autoscale") as server:
        keys = {"provider": "ec2_boto", **account(server)}
        cloud = "\n".join(f"{key}={value}" for key, value in keys.items())
        shared_home = "global_var_common_shared_home=volume"  # containers cannot serve NFS
        run_cycle(
            tmp_path, "slurm", "ec2", shared_home, "admin", cloud=cloud, image=DEBIAN, flavor="t3.small"
        )
        assert not everything(server)
