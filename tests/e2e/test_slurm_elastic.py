"""An elastic Slurm cluster whose workers have two threads per core: the planner, and lost jobs."""

import os
import re
from collections import Counter
from functools import partial
from operator import itemgetter

import pytest
from tests.lifecycle.cluster import ClusterUnderTest
from tests.support.e2e.images import slurm_image

from elasticluster._util.remote import build_script_argv, encode_command

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/test]
provider=docker

[login/test]
image_user=debian

[setup/test]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_mpi=no
global_var_slurm_accounting=no
global_var_slurm_maxarraysize=2001
global_var_slurm_conf={{AuthInfo: cred_expire=30}}
compute_var_slurm_cpus=4
compute_var_slurm_memory_mb=4512
compute_var_slurm_threads_per_core=2

[cluster/test]
cloud=test
login=test
setup=test
image_id={image}
flavor=1cpu-1ram
frontend_nodes=1
compute_nodes=0
compute_nodes_max=6
scale_down_after=1h
"""
# The controller dispatches on the full second, and loses the jobs if it reconfigures within milliseconds.
COLLIDE = """
import random, sys, time
subprocess.run("scontrol update partitionname=main state=down", shell=True, check=True)
subprocess.run(["runuser", "debian", "-c", sys.argv[2]], cwd="/home/debian", check=True)
time.sleep(3)
time.sleep((0.93 - time.time()) % 1)
subprocess.run("scontrol update partitionname=main state=up", shell=True, check=True)
time.sleep((random.uniform(0.99, 1.002) - time.time()) % 1)
exec(sys.argv[1])
"""
UNGUARDED = "subprocess.run(['scontrol', 'reconfigure'])"
GUARDED = f"with pause_dispatch(Path('/etc/slurm/slurm.conf')): {UNGUARDED}"
IMPORTS = """
import os, subprocess
from pathlib import Path
from elasticluster.playbooks.roles.slurm.files.dispatch import pause_dispatch
"""


@pytest.fixture(scope="module")
def started(engine, tmp_path_factory):
    home = tmp_path_factory.mktemp("elastic")
    (home / "config").write_text(CONFIGURATION.format(image=slurm_image(engine.api)))
    cluster = ClusterUnderTest("test", "test", home / "config", home, os.environ | {"HOME": str(home)})
    try:
        cluster.run("start", "test")
        cluster.refresh_ssh_config()
        yield cluster
    finally:
        cluster.run("stop", "--yes", "--force", "test", expect=None)


@pytest.fixture
def cluster(started):
    yield started
    started.ssh("scancel --me; rm -f ran")
    wait_for_empty_queue(started)


def resize(cluster, count):
    change = count - len(cluster.list_instances())
    if change:
        option = ["--add", f"{change}:compute"] if change > 0 else ["--remove", f"{-change}:compute"]
        cluster.run("resize", "--yes", "test", *option)


def run_as_root(cluster, program, *args, expect=0):
    script = cluster.directory / "program.py"
    script.write_text(IMPORTS + program)
    cluster.ssh(encode_command(build_script_argv(script, args), root=True), expect=expect)


def list_jobs(cluster, state):
    return cluster.ssh(f"squeue --noheader --array --states={state} --format=%A").split()


def wait_for_empty_queue(cluster):
    def check():
        assert cluster.ssh("squeue --noheader") == ""

    cluster.retry(check)


def build_submission(first, last, offset=0):
    script = f"echo $((SLURM_ARRAY_TASK_ID + {offset})) >>ran"
    return f"sbatch --array={first}-{last} --output=/dev/null --wrap '{script}'"


def check_each_task_ran_once(cluster, count):
    """Wait for the queue to drain, for as long as tasks keep finishing."""

    def check_progress(before):
        finished = len(cluster.ssh("cat ran 2>/dev/null || :").split())
        assert finished > before or finished >= count
        return finished

    finished = 0
    while finished < count:
        finished = cluster.retry(partial(check_progress, finished))
    wait_for_empty_queue(cluster)
    assert Counter(map(int, cluster.ssh("cat ran").split())) == Counter(range(1, count + 1))


def lose_last_task(cluster, *options):
    """Start an array of two tasks and kill the second behind Slurm's back. Return both tasks' IDs."""
    submit = f"sbatch --parsable --array=1-2 --output=/dev/null {' '.join(options)}"
    job = cluster.ssh(f"{submit} --wrap 'echo $SLURM_ARRAY_TASK_ID >>ran; sleep 3600'").strip()

    def check_started():
        assert len(cluster.ssh("cat ran").split()) == 2

    cluster.retry(check_started)
    worker = cluster.ssh(f"squeue --noheader --jobs={job}_2 --format=%N").strip()
    cluster.refresh_ssh_config()
    find = f"grep -las '^slurmstepd: .{job}[.]' /proc/[0-9]*/cmdline | cut -d/ -f3"
    cluster.ssh(f"sudo kill -9 $({find}) && sleep 11", node=worker)  # until it is old enough to be lost
    return f"{job}_1", f"{job}_2"


def count_restarts(cluster, task):
    return int(cluster.ssh(f"squeue --noheader --jobs={task} --Format=RestartCnt"))


# A worker has two cores and 4000 MB, which is 1000 MB per CPU by default.
@pytest.mark.parametrize(
    ("jobs", "workers"),
    [
        (["--array=1-6"], 3),
        (["-c3", "-c2", "-c1", "--exclusive", "--array=1-2 --mem=3000"], 5),
        (["--array=1-3 --mem-per-cpu=1500", "--hint=nomultithread -c2"], 4),
        (["-n7", "--threads-per-core=1 -n2", "-N2"], 5),
    ],
    ids=["one CPU each", "mixed sizes", "memory per CPU", "several nodes"],
)
def test_autoscaler_launches_exactly_as_many_workers_as_the_queued_jobs_need(cluster, jobs, workers):
    for options in jobs:
        cluster.ssh(f"sbatch --output=/dev/null {options} --wrap 'sleep 3600'")
    try:
        cluster.run("autoscale", "test", "--once")
        assert len(cluster.list_instances()) == workers

        def check_all_workers_are_used():
            assert list_jobs(cluster, "PENDING") == []
            assert "idle" not in cluster.ssh("sinfo --noheader --format=%T")

        cluster.retry(check_all_workers_are_used)
    finally:
        cluster.ssh("scancel --me")
        resize(cluster, 0)


def test_no_job_is_lost_if_slurm_is_safely_reconfigured_during_dispatch(cluster):
    resize(cluster, 2)
    for first in range(1, 81, 4):
        run_as_root(cluster, COLLIDE, GUARDED, build_submission(first, first + 3))
    check_each_task_ran_once(cluster, 80)


def test_jobs_lost_to_manual_reconfiguration_are_requeued(cluster):
    resize(cluster, 2)
    for last in range(4, 401, 4):
        run_as_root(cluster, COLLIDE, UNGUARDED, build_submission(last - 3, last))
        if list_jobs(cluster, "RUNNING") and cluster.ssh("sleep 11; squeue --noheader --states=RUNNING"):
            break
    assert "equeued job" in cluster.run("setup", "test")
    check_each_task_ran_once(cluster, last)


def test_partitions_reopen_if_the_reconfiguration_is_killed(cluster):
    program = GUARDED.replace(UNGUARDED, "os.system('sinfo -h -o %a >/tmp/paused'); os.kill(os.getpid(), 9)")
    run_as_root(cluster, program, expect=None)

    def check():
        assert cluster.ssh("cat /tmp/paused; sinfo --noheader --format=%a").split() == ["down", "up"]

    cluster.retry(check)


@pytest.mark.parametrize("repair", [["setup", "test"], ["autoscale", "test", "--once"]], ids=itemgetter(0))
def test_lost_array_task_is_requeued_without_restarting_the_healthy_task(cluster, repair):
    resize(cluster, 2)
    healthy, lost = lose_last_task(cluster)
    assert {*re.findall(r"job (\S+) is listed as running", cluster.run("status", "test", expect=4))} == {lost}
    assert {*re.findall(r"[Rr]equeued job (\S+):", cluster.run(*repair))} == {lost}
    assert [count_restarts(cluster, task) for task in (healthy, lost)] == [0, 1]


def test_lost_job_that_cannot_be_requeued_is_only_reported(cluster):
    resize(cluster, 2)
    _, lost = lose_last_task(cluster, "--no-requeue")
    assert f"scancel {lost}" in cluster.run("setup", "test")
    assert len(list_jobs(cluster, "RUNNING")) == 2


def test_heterogeneous_job_without_a_job_step_is_not_reported_as_lost(cluster):
    resize(cluster, 2)
    cluster.ssh("sbatch --output=/dev/null -c4 : -c4 --wrap 'touch ran; sleep 3600'")
    cluster.retry(partial(cluster.ssh, "test -e ran && sleep 11"))
    cluster.run("status", "test")


def test_stream_of_jobs_survives_resizes_and_reconfigurations(cluster):
    resize(cluster, 3)
    cluster.ssh(build_submission(1, 2000))
    count = 2000
    for step in range(20):
        pending = list_jobs(cluster, "PENDING")
        assert pending, f"the stream ended before step {step}"
        if len(pending) < 500:  # the steps take longer on a busy host
            cluster.ssh(build_submission(1, 500, offset=count))
            count += 500
        if step % 4 in (0, 2):
            resize(cluster, 3 if step % 4 else 4)
        else:
            cluster.run("setup", "test", "--", "--extra-vars", f"slurm_maxjobcount={10001 + step}")
    check_each_task_ran_once(cluster, count)
    assert "equeued job" not in cluster.log.read_text().rpartition("sbatch --array=1-2000")[2]
