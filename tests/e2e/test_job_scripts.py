"""Job scripts behave under `run` as they do when submitted directly, and foreign directives get advice."""

import shlex
from types import SimpleNamespace

import pytest
from tests.support.e2e.differential import CORPUS, compare
from tests.support.e2e.images import slurm_image

from elasticluster._util.remote import build_script_argv
from elasticluster.setup.settings import PLAYBOOKS

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/local]
provider=docker
[login/local]
image_user=debian
[setup/test]
provider=ansible
global_var_common_packages=tcsh
global_var_{scheduler}_cpus=8
{setup}
[cluster/test]
cloud=local
login=local
setup=test
image_id={image}
flavor=2cpu-2ram
frontend_nodes=1
compute_nodes={workers}
"""
SETUPS = {
    "slurm": "frontend_groups=slurm_master,slurm_pbs\ncompute_groups=slurm_worker,slurm_pbs\n"
    "global_var_slurm_accounting=no\nglobal_var_slurm_mpi=no\n"
    "global_var_slurm_conf={AuthInfo: cred_expire=30, MinJobAge: 3600}",  # a requeued job waits that long
    "gridengine": "frontend_groups=gridengine_master\ncompute_groups=gridengine_worker\n"
    "global_var_gridengine_mpi=no",
    "htcondor": "frontend_groups=condor_master\ncompute_groups=condor_worker",
}
PROFILE = """
umask 027
ulimit -S -s 16384
export FROM_PROFILE=yes PATH=$PATH:$HOME/tools
from_profile() { echo "profile function"; }
"""
DIRECTORIES = {
    "slurm": ("any", "slurm", "pbs"),
    "gridengine": ("any", "gridengine"),
    "htcondor": ("any", "htcondor"),
}
SCRIPTS = {
    scheduler: [f"{name}/{path.name}" for name in names for path in sorted((CORPUS / name).iterdir())]
    for scheduler, names in DIRECTORIES.items()
}
# A directive, and the text that the error must contain.
REJECTED = {
    "slurm": [
        ("#SBATCH --partition=normal", "partitions: main"),
        ("#SBATCH --constraint=haswell", "features: compute"),
        ("#SBATCH --gres=gpu:v100:1", "No worker has a GPU"),
        ("#SBATCH --gpus=1", "No worker has a GPU"),
        ("#SBATCH --cpus-per-task=64", "8 CPUs"),
        ("#SBATCH --mem=100G", "compute.flavor=FLAVOR"),
        ("#SBATCH --array=1-2000", "`slurm_maxarraysize` is 1001"),
        ("#SBATCH --reservation=course", "no reservations"),
        ("#SBATCH --licenses=matlab", "no licenses"),
        ("#SBATCH --exclude=node17", "compute001, compute002"),
        ("#SBATCH --clusters=other", "Remove --clusters"),
        ("#SBATCH -o /home/someone/logs/%j.out", "/home/someone/logs does not exist"),
        ("#PBS -q normal", "queues: main"),
        ("#PBS -l select=1:ncpus=64", "8 CPUs"),
        ("#PBS -l nodes=1:ppn=1:gpus=1", "No worker has a GPU"),
        ("#PBS -J 1-2000", "`slurm_maxarraysize` is 1001"),
    ],
    "gridengine": [
        ("#$ -q long.q", "queues: all.q"),
        ("#$ -pe openmpi 4", "make, mpi, smp"),
        ("#$ -P physics", "no projects"),
        ("#$ -l gpu=1", "GPUs"),
        ("#$ -l h_rt=1:0:0,highp", "qconf -sc"),
        ("#$ -pe smp 64", "8 slots and 2048M"),
        ("#$ -l mem_free=100G", "compute.flavor=FLAVOR"),
        ("#$ -l hostname=node17", "workers: compute001"),
        ("#$ -t 1-100000", "max_aj_tasks"),
        ("#$ -o ~/logs/", "/home/debian/logs does not exist"),
    ],
    "htcondor": [
        ("#CONDOR request_cpus = 99", "more than 8"),
        ("#CONDOR universe = standard", "vanilla"),
        ("#CONDOR transfer_input_files = /staging/data", "is shared"),
        ("#CONDOR use_x509userproxy = true", "no grid"),
        ("#CONDOR initialdir = absent", "--upload"),
        ("#CONDOR log = /home/someone/jobs.log", "/home/someone does not exist"),
    ],
}


@pytest.fixture(scope="module")
def site(new_user, engine, request):
    scheduler, user = request.param, new_user("scripts")
    image, workers = (slurm_image(engine.api), 2) if scheduler == "slurm" else ("debian-13", 1)
    user.configure(
        CONFIGURATION.format(scheduler=scheduler, setup=SETUPS[scheduler], image=image, workers=workers)
    )
    try:
        user.ok("start", "test", timeout=1800)
        user.ok("ssh", "test", "--", "cat >>.profile", stdin=PROFILE)
        yield SimpleNamespace(user=user, scheduler=scheduler, cluster="test")
    finally:
        user.run("stop", "--yes", "--force", "test")


@pytest.mark.parametrize("site", SETUPS, indirect=True)
def test_run_command_gives_the_same_results_as_direct_submission(site, tmp_path, subtests):
    comparisons = compare(site.user, site.cluster, site.scheduler, SCRIPTS[site.scheduler], tmp_path)
    for name, comparison in comparisons.items():
        with subtests.test(name):
            comparison.check()


@pytest.mark.parametrize("site", SETUPS, indirect=True)
def test_directives_specific_to_another_site_are_rejected_with_advice(site, subtests):
    cases = REJECTED[site.scheduler]
    errors = submit_each(site.user, site.cluster, site.scheduler, [directive for directive, _ in cases])
    for (directive, advice), error in zip(cases, errors, strict=True):
        with subtests.test(directive):
            assert advice in error


def submit_each(user, cluster, scheduler, directives):
    """Return what `job.py submit` prints for each directive. One connection serves them all."""
    job = shlex.join(build_script_argv(PLAYBOOKS / "roles" / scheduler / "files/job.py", isolated=False))
    commands = f"""cd "$(mktemp -d -p ~)"
    for directive in {shlex.join(directives)}; do
        printf '#!/bin/sh\\n%s\\n' "$directive" >job.sh; chmod +x job.sh
        {job} submit "$PWD/job.sh" </dev/null 2>&1; echo ==
    done
    """
    return user.ok("ssh", cluster, "--", "bash -l", stdin=commands).split("==\n")[:-1]
