"""Runs whose scripts submit more jobs. The `check_*` functions share their caller's cluster."""

import contextlib
import re
import signal
import tempfile
from dataclasses import dataclass
from pathlib import Path

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.images import slurm_image
from tests.support.e2e.runs import assert_nothing_left, run_until

from elasticluster import JsonRepository

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/local]
provider=docker
[login/local]
image_user=debian
[setup/test]
provider=ansible
{setup}
[cluster/test]
cloud=local
login=local
setup=test
image_id={image}
flavor=2cpu-2ram
frontend_nodes=1
{nodes}
"""
ELASTIC = "compute_nodes=0\ncompute_nodes_max=2"
CHAIN = """a=$(sbatch --parsable --wrap 'sleep 20; echo 1 > a.txt')
sbatch --dependency=afterok:$a --nodes=2 --wrap 'cat a.txt > final.txt'
"""
CONDOR_SUBMIT = "condor_submit -file /dev/null should_transfer_files=no"


@dataclass
class System:
    """A scheduler's commands. Those that submit take a script, which runs in the current directory.

    `header` and `nested` are for jobs that submit more jobs. `chain` runs first.sh, then second.sh.
    """

    setup: str
    submit: str
    nested: str
    array: str
    held: str
    chain: str
    bad_log: str
    queue: str
    delete_all: str
    delete_workers: str
    header: str = ""


SYSTEMS = {
    "slurm": System(
        setup="frontend_groups=slurm_master\ncompute_groups=slurm_worker\n"
        "global_var_slurm_accounting=no\nglobal_var_slurm_mpi=no",
        submit="sbatch {}",
        nested="sbatch --export=NONE {}",
        array="sbatch --array=1-2 {}",
        held="sbatch --hold {}",
        chain="sbatch --dependency=afterok:$(sbatch --parsable first.sh) second.sh",
        bad_log="#SBATCH --output=/scratch/someone/%j.out",
        queue="squeue --noheader --format=%j",
        delete_all="scancel --me",
        delete_workers="scancel --name=worker.sh",
    ),
    "gridengine": System(
        setup="frontend_groups=gridengine_master\ncompute_groups=gridengine_worker\nglobal_var_gridengine_mpi=no",
        submit="qsub -cwd {}",
        nested="qsub -cwd {}",
        array="qsub -cwd -t 1-2 {}",
        held="qsub -cwd -h {}",
        chain="qsub -cwd -hold_jid $(qsub -cwd -terse first.sh) second.sh",
        bad_log="#$ -o /scratch/someone/log",
        queue="qstat | awk 'NR > 2 {print $3}'",
        delete_all="qdel -u debian",
        delete_workers="qdel worker.sh",
    ),
    "htcondor": System(
        setup="frontend_groups=condor_master\ncompute_groups=condor_worker",
        header="#CONDOR universe = local",  # workers cannot submit
        submit=CONDOR_SUBMIT + " executable={} -queue 1",
        nested=CONDOR_SUBMIT + " executable={} universe=local getenv=true -queue 1",
        array=CONDOR_SUBMIT + " executable={} -queue 2",
        held=CONDOR_SUBMIT + " executable={} hold=true -queue 1",
        chain=r"""for job in first second; do
  printf 'executable = %s.sh\nshould_transfer_files = no\nqueue\n' $job >$job.sub
  echo "JOB $job $job.sub" >>chain.dag
done
echo 'PARENT first CHILD second' >>chain.dag; condor_submit_dag chain.dag""",
        bad_log="#CONDOR output = /scratch/someone/log",
        queue="condor_q -af Cmd | sed 's|.*/||'",
        delete_all="condor_rm debian",
        delete_workers="condor_rm -constraint 'JobUniverse == 5'",
    ),
}


@pytest.fixture
def user(new_user, monkeypatch):
    user = new_user("follow")
    monkeypatch.chdir(user.home)
    yield user
    for name in open_repository(user).store.names():
        user.run("stop", "--yes", "--force", name)


def configure(user, engine, scheduler="slurm", nodes="compute_nodes=1"):
    image = slurm_image(engine.api) if scheduler == "slurm" else "debian-13"
    user.configure(CONFIGURATION.format(setup=SYSTEMS[scheduler].setup, image=image, nodes=nodes))


def open_repository(user):
    return JsonRepository(str(user.home / ".elasticluster/storage"))


def write_project(header="", **scripts):
    """Write these scripts, and return the arguments that run job.sh."""
    Path("in").mkdir(exist_ok=True)
    for name, text in scripts.items():
        Path("in", f"{name}.sh").write_text(f"#!/bin/bash\n{header if name == 'job' else ''}\n{text}\n")
        Path("in", f"{name}.sh").chmod(0o755)
    return ["in/job.sh", "--upload", "in", "--results", "out"]


def check_chains_arrays_and_resubmissions_are_fetched(user, cluster, system):
    args = write_project(
        system.header,
        job=f"{system.chain}\n{system.nested.format('again.sh')}\nmkdir sub; cd sub\n"
        f"{system.array.format('../task.sh')}\nexit 7",
        first="sleep 3; echo 1 >first",
        second="cp first second",
        task="sleep 3; mktemp task.XXXX",
        again=f'echo . >>count; [ "$(wc -l <count)" = 3 ] || {system.nested.format("again.sh")}',
    )
    done = user.run("run", "--on", cluster, *args)
    assert (done.returncode, "WARNING" in done.stderr) == (7, False), done.stderr
    assert (Path("out/second").read_text(), Path("out/count").read_text()) == ("1\n", ".\n.\n.\n")
    assert len([*Path("out/sub").glob("task.????")]) == 2
    assert user.ssh("ls; pgrep --full 'zlib[.]decompress' || true", cluster).count("\n") == 0


def check_problems_are_reported(user, cluster, system):
    args = write_project(
        system.header,
        job=f"{system.submit.format('fails.sh')}\n{system.held.format('held.sh')}\n"
        f"here=$PWD; cd /tmp; {system.submit.format('$here/away.sh')}",
        fails="exit 3",
        held="true",
        away="sleep 10",
    )
    done = user.run("run", "--on", cluster, *args)
    user.ssh(f"{system.delete_all}; rm -r elasticluster-runs", cluster)
    assert done.returncode == 255, done.stderr
    for expected in ("failed: exit code 3", "(away.sh) ran in /tmp,", "cannot start", "without"):
        assert expected in done.stderr, done.stderr


def check_ctrl_c_cancels_only_the_runs_jobs(user, cluster, system):
    other = write_project(system.header, job=system.held.format("other.sh"), other="true")
    name = user.ok("run", "--detach", "--on", cluster, *other).strip()
    wait_for(lambda: user.ssh(system.queue, cluster).split() == ["other.sh"])
    args = write_project(
        system.header,
        job=system.nested.format("parent.sh"),
        parent=f"{system.submit.format('child.sh')}; cd /tmp; {system.held.format('$OLDPWD/away.sh')}\n"
        "cd -; echo $PWD >~/ready; sleep 900",
        child="sleep 900",
        away="true",
        mine="true",
    )
    with run_until(user, "Waiting for follow-on", "--on", cluster, *args) as process:
        mine = system.held.format("mine.sh")
        user.ssh(
            f'until [ -s ready ]; do sleep 1; done; cd "$(cat ready)"; {mine}; cp mine.sh ~; cd; {mine}',
            cluster,
        )
        process.send_signal(signal.SIGINT)
        assert process.wait(200) == 130, process.stdout.read()
        printed = process.stdout.read()
    assert ("Not cancelling job" in printed, "failed" in printed) == (True, False), printed
    assert sorted(user.ssh(system.queue, cluster).split()) == ["mine.sh", "mine.sh", "other.sh"]
    user.ssh(system.delete_all, cluster)
    assert "failed: " in user.run("run", "--attach", name).stderr
    user.ssh("rm -r ready mine.sh elasticluster-runs", cluster)


def check_jobs_that_the_script_cancels_are_no_failure(user, cluster, system):
    submit = f"{system.submit.format('worker.sh')}; {system.held.format('worker.sh')}"
    script = f"{submit}; until [ -e started ]; do sleep 1; done; {system.delete_workers}"
    args = write_project(system.header, job=script, worker="touch started; sleep 900")
    done = user.run("run", "--on", cluster, *args)
    assert (done.returncode, "WARNING" in done.stderr) == (0, False), done.stderr


def check_unusable_log_is_named(user, cluster, system):
    done = user.run("run", "--on", cluster, *write_project(system.bad_log, job="true"))
    assert done.returncode == 255
    assert "/scratch/someone" in done.stderr.rpartition("Error: ")[2], done.stderr


def check_chain_behind_a_failed_job_ends_the_wait(user, cluster, system):
    script = """a=$(sbatch --parsable --wrap false)
b=$(sbatch --parsable --dependency=afterok:$a --wrap true)
sbatch --dependency=afterok:$b --wrap true"""
    done = user.run("run", "--on", cluster, *write_project(job=script))
    user.ssh(f"{system.delete_all}; rm -r elasticluster-runs", cluster)
    assert (done.returncode, "DependencyNeverSatisfied" in done.stderr) == (255, True), done.stderr


def check_job_that_resubmits_itself_is_cancelled(user, cluster, system):
    script = """echo . >>count; [ "$(wc -l <count)" != 1 ] || { sbatch "$0"; exit 4; }
trap 'sbatch "$0"; exit' TERM; touch ~/ready; sleep 900 & wait"""
    with run_until(user, "Waiting for follow-on", "--on", cluster, *write_project(job=script)) as process:
        user.ssh("until rm ready; do sleep 1; done", cluster)
        process.send_signal(signal.SIGINT)
        assert process.wait(200) == 130, process.stdout.read()
    assert user.ssh(f"{system.queue}; rm -f ready; ls", cluster) == ""


def check_job_submitted_with_a_cleared_environment_is_reported(user, cluster, system):
    script = """mkdir ~/elsewhere; cd ~/elsewhere; env -i /usr/bin/sbatch --wrap 'echo 1 >out.txt'
until [ -e out.txt ]; do sleep 1; done"""
    done = user.run("run", "--on", cluster, *write_project(job=script))
    user.ssh("rm -r elsewhere", cluster)
    assert done.returncode == 0, done.stderr
    assert re.search(r"Follow-on job \d+ \(wrap\) ran in /home/debian/elsewhere,", done.stderr), done.stderr


def check_unneeded_error_handler_is_no_failure(user, cluster, system):
    script = """a=$(sbatch --parsable --wrap true)
sbatch --dependency=afternotok:$a --kill-on-invalid-dep=yes --wrap true"""
    done = user.run("run", "--on", cluster, *write_project(job=script))
    assert (done.returncode, "WARNING" in done.stderr) == (0, False), done.stderr


CHECKS = [
    check_chains_arrays_and_resubmissions_are_fetched,
    check_problems_are_reported,
    check_ctrl_c_cancels_only_the_runs_jobs,
    check_jobs_that_the_script_cancels_are_no_failure,
    check_unusable_log_is_named,
]
SLURM_CHECKS = [
    check_chain_behind_a_failed_job_ends_the_wait,
    check_job_that_resubmits_itself_is_cancelled,
    check_job_submitted_with_a_cleared_environment_is_reported,
    check_unneeded_error_handler_is_no_failure,
]


@pytest.mark.parametrize("scheduler", SYSTEMS)
def test_run_command_tracks_only_its_own_jobs(user, engine, scheduler):
    configure(user, engine, scheduler)
    user.ok("start", "test")
    for check in CHECKS + (SLURM_CHECKS if scheduler == "slurm" else []):
        with contextlib.chdir(tempfile.mkdtemp(dir=user.home)):
            check(user, "test", SYSTEMS[scheduler])


def test_elastic_cluster_scales_up_for_chained_jobs(user, engine):
    configure(user, engine, nodes=ELASTIC)
    user.ok("run", "test", *write_project(job=CHAIN))
    assert Path("out/final.txt").read_text() == "1\n"
    assert_nothing_left(user, engine)


def test_reattaching_to_a_killed_run_fetches_the_results_of_chained_jobs(user, engine):
    configure(user, engine, nodes=ELASTIC)
    with run_until(user, "Waiting for follow-on", "test", *write_project(job=CHAIN)):
        (name,) = open_repository(user).store.names()
    assert not Path("out").exists()
    user.ok("run", "--attach", name)
    assert Path("out/final.txt").read_text() == "1\n"
    assert_nothing_left(user, engine)
