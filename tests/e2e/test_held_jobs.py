"""Jobs that a pause interrupts or that lose their workers, on real schedulers. The tests run in order."""

import json
from typing import NamedTuple

import pytest
from tests.support.e2e import openpbs
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.images import slurm_image
from tests.support.e2e.nodes import container
from tests.support.e2e.slurm_template import configure

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

SCRIPT = (
    r"printf '#!/bin/sh\necho attempt\nuntil test -e finish; do sleep 1; done\n' >job.sh; chmod +x job.sh"
)
CONDOR = """echo queue | condor_submit - executable=job.sh 'requirements=regexp("compute",Machine)'"""


class System(NamedTuple):
    """A scheduler's commands. `hurry` skips its delay before a restart.

    `started` prints when the running job began, if the scheduler also records starts on a dead node.
    """

    group: str
    submit: str
    submit_held: str
    count: str
    hurry: str = "true"
    started: str = "true"


SYSTEMS = {
    "slurm": System(
        "slurm",
        "sbatch -o log job.sh",
        "sbatch -o other --hold job.sh",
        "squeue -h | wc -l",
        "for job in $(squeue -h -t PD -o %i); do sudo scontrol update job=$job StartTime=now; done",
    ),
    "gridengine": System(
        "gridengine", "qsub -cwd -o log job.sh", "qsub -cwd -o other -h job.sh", "qstat | tail -n +3 | wc -l"
    ),
    "htcondor": System(
        "condor",
        f"{CONDOR} output=log",
        f"{CONDOR} output=other hold=true",
        "condor_q -af ClusterId | wc -l",
        started="condor_q -run -af JobCurrentStartDate",
    ),
    "openpbs": System(  # its own log stays on the worker until the job ends
        "pbspro",
        "echo './job.sh >>log' | qsub -j oe -o /dev/null",
        "qsub -h -o other job.sh",
        "qselect | wc -l",
    ),
}


@pytest.fixture(
    scope="module",
    params=[pytest.param(name, marks=openpbs.NEEDS_PACKAGE if name == "openpbs" else ()) for name in SYSTEMS],
)
def system(request):
    return SYSTEMS[request.param]


@pytest.fixture(scope="module")
def cluster(new_user, engine, system):
    user = new_user(f"held-{system.group}")
    groups = f"frontend_groups={system.group}_master\ncompute_groups={system.group}_worker"
    setup = {"slurm": "global_var_slurm_mpi=no", "pbspro": openpbs.SETTING}.get(system.group, "")
    image = openpbs.image if system.group == "pbspro" else slurm_image
    configure(user, image(engine.api), setup=setup, cluster="compute_nodes=1", groups=groups)
    user.ok("start", "slurm", timeout=1200)
    user.ssh(SCRIPT)
    yield user
    user.run("stop", "--yes", "--force", "slurm")


def list_causes(cluster):
    return [job["cause"] for job in json.loads(cluster.run("status", "slurm", "--json").stdout)["held_jobs"]]


def wait_for_attempts(cluster, system, count):
    wait_for(lambda: cluster.ssh(f"{system.hurry}; cat log || true").split() == ["attempt"] * count, 300)


def wait_until_watched(cluster, system, previous):
    """Return when the running job began, once the service that counts its losses has seen this attempt."""

    def read_start():
        running = json.loads(cluster.ssh("cat /var/lib/elasticluster-holds/*.json"))["running"]
        started = running[0][1] if running else 0
        return started > previous and cluster.ssh(system.started).strip() in ("", str(started)) and started

    return wait_for(read_start, 120)


def test_interrupted_job_is_held_and_keeps_its_log_when_it_is_released(cluster, system):
    cluster.ssh(f"{system.submit} && {system.submit_held}")
    wait_for_attempts(cluster, system, 1)
    cluster.ok("pause", "--yes", "slurm")
    assert "resume slurm --release" in cluster.ok("resume", "slurm")
    assert list_causes(cluster) == ["interrupted"]
    assert cluster.ssh("cat log") == "attempt\n"
    cluster.ok("resume", "slurm", "--release", "--no-setup")
    wait_for_attempts(cluster, system, 2)
    assert not list_causes(cluster)


def test_job_restarts_until_it_has_lost_three_workers(cluster, system, engine):
    started = 0
    for attempts in (2, 3, 4):
        wait_for_attempts(cluster, system, attempts)
        started = wait_until_watched(cluster, system, started)
        container(engine, cluster, "compute001").remove(force=True)
        cluster.ok("start", "slurm", timeout=1200)
    wait_for(lambda: list_causes(cluster) == ["lost_workers"], 60)


def test_release_spares_the_job_that_its_user_holds(cluster, system):
    cluster.ssh("touch finish")
    cluster.ok("resume", "slurm", "--release", "--no-setup")
    wait_for(lambda: cluster.ssh(f"{system.hurry}; {system.count}").strip() == "1", 300)
    assert cluster.ssh("cat other || true") == ""


def test_new_job_replaces_an_existing_log(cluster, system):
    if system.group in ("gridengine", "pbspro"):  # these jobs always append
        cluster.ssh("rm log")
    cluster.ssh(system.submit)
    wait_for(lambda: cluster.ssh(system.count).strip() == "1", 120)
    assert cluster.ssh("cat log") == "attempt\n"
