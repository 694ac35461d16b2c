"""Scaling and accounting on each Slurm version. The tests of one version share an elastic cluster."""

import os
import re
from functools import partial

import pytest
from tests.lifecycle.cluster import ClusterUnderTest
from tests.support.e2e.slurm_versions import DEBIAN_12, DEBIAN_13, list_parameters
from tests.support.fork_server import build_cli_command

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CPUS = 8
CONFIGURATION = """
[cloud/test]
provider=docker

[login/test]
image_user=debian

[setup/test]
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_mpi=no
compute_var_slurm_cpus={cpus}

[cluster/test]
cloud=test
login=test
setup=test
image_id={image}
flavor=1cpu-1ram
frontend_nodes=1
compute_nodes=1
compute_nodes_max=2
"""
# Runs a command every second. A step that has to sleep reports it on stderr.
REPEAT = """#!/bin/sh
until test -e stop; do
    "$@" >>"$1.out" 2>>"$1.err" || echo "exit code $? at $(date +%T)" >>"$1.err"
    sleep 1
done
touch "$1.done"
"""
LOOPS = ("srun", "sbatch")
# The first run lasts long enough to have an elapsed time, and then waits for its worker to be lost.
VICTIM = """#!/bin/sh
test -z "$SLURM_RESTART_COUNT" || exit 0
sleep 2
touch "$SLURM_JOB_NAME.started"
exec sleep infinity
"""
DISRUPTION_RE = re.compile(r"(?i)started on cluster|reconfigur|job_step_create")


@pytest.fixture(scope="module", params=list_parameters(DEBIAN_12, DEBIAN_13))
def started(request, engine, tmp_path_factory):
    version, home = request.param, tmp_path_factory.mktemp("version")
    (home / "config").write_text(CONFIGURATION.format(cpus=CPUS, image=version.build_image(engine.api)))
    cluster = ClusterUnderTest("test", "test", home / "config", home, os.environ | {"HOME": str(home)})
    cluster.program = build_cli_command(cluster.environment)
    try:
        cluster.run("start", "test")
        cluster.refresh_ssh_config()
        version.check_running(cluster)
        yield cluster
    finally:
        cluster.run("stop", "--yes", "--force", "test", expect=None)


@pytest.fixture
def cluster(started):
    """Yield the cluster, and save the controller's logs next to the command log."""
    yield started
    started.ssh("touch stop; scancel --me", expect=None)
    logs = started.ssh(
        "sudo tail -n +1 /var/log/slurm/slurmctld.log /var/log/slurm/slurmdbd.log", expect=None
    )
    (started.directory / "slurm.log").write_text(logs)


def submit(cluster, arguments):
    return cluster.ssh(f"sbatch --parsable --output=/dev/null {arguments}").strip()


def query_job(cluster, job, field):
    options = f"--noheader --states=all --jobs={job} --format={field}"
    return cluster.ssh(f"SLURM_TIME_FORMAT=%s squeue {options}").strip()


def read_controller_log(cluster):
    return cluster.ssh("sudo cat /var/log/slurm/slurmctld.log").splitlines()


def query_controller_pid(cluster):
    return int(cluster.ssh("systemctl show --value --property=MainPID slurmctld"))


def wait_for_more_calls(cluster):
    """Wait until each loop has made another successful call."""

    def count_calls():
        return [int(cluster.ssh(f"cat {loop}.out | wc -l")) for loop in LOOPS]

    def check():
        assert all(now > then for now, then in zip(count_calls(), before, strict=True)), read_errors(cluster)

    before = count_calls()
    cluster.retry(check)


def read_errors(cluster):
    return cluster.ssh("grep . srun.err sbatch.err", expect=None)


def add_and_use_worker(cluster, *command):
    """Add a worker with this command, run a job that fits only there, and return the worker's name."""
    before = cluster.list_instances()
    job = submit(cluster, f"--cpus-per-task={CPUS} --wrap 'srun hostname >$SLURM_JOB_ID.host'")
    cluster.run(*command)
    (worker,) = cluster.list_instances().keys() - before.keys()

    def check():
        assert cluster.ssh(f"cat {job}.host").split() == [worker]

    cluster.retry(check)
    return worker


def test_steps_and_submissions_are_undisturbed_while_workers_join_and_leave(cluster):
    pid, old_lines = query_controller_pid(cluster), len(read_controller_log(cluster))
    cluster.ssh("rm -f stop; cat >repeat.sh", stdin=REPEAT)
    # The spare task keeps a step from waiting for the previous one to be cleaned up.
    submit(cluster, "--ntasks=2 repeat.sh srun --ntasks=1 --exact hostname")
    sbatch = "sbatch --parsable --output=/dev/null --wrap 'echo $SLURM_JOB_ID >$SLURM_JOB_ID.ran'"
    cluster.ssh(f"setsid --fork sh repeat.sh {sbatch} </dev/null >/dev/null 2>&1")
    wait_for_more_calls(cluster)

    autoscale, resize = ("autoscale", "test", "--once"), ("resize", "test", "--add", "1:compute")
    for command in (autoscale, resize, autoscale, resize, autoscale):
        worker = add_and_use_worker(cluster, *command)
        wait_for_more_calls(cluster)
        cluster.run("remove-node", "--yes", "test", worker)
        wait_for_more_calls(cluster)
        assert read_errors(cluster) == ""
        assert [*filter(DISRUPTION_RE.search, read_controller_log(cluster)[old_lines:])] == []

    def check_every_job_ran():
        cluster.ssh("ls srun.done sbatch.done")
        assert sorted(cluster.ssh("cat *.ran").split()) == sorted(cluster.ssh("cat sbatch.out").split())

    cluster.ssh("touch stop")
    cluster.retry(check_every_job_ran)
    assert read_errors(cluster) == ""
    assert query_controller_pid(cluster) == pid


def test_usage_lists_both_runs_of_the_jobs_of_a_lost_worker(cluster, engine):
    cluster.ssh("cat >victim.sh", stdin=VICTIM)
    single = submit(cluster, "--job-name=single victim.sh")
    task = submit(cluster, "--job-name=task --array=1 victim.sh") + "_1"
    cluster.retry(lambda: cluster.ssh("ls single.started task.started"))
    first_starts = {job: int(query_job(cluster, job, "%S")) for job in (single, task)}
    lost = set(cluster.list_instances().values())
    for instance in lost:
        engine.containers.get(instance).remove(force=True)

    def check_replaced():
        cluster.run("autoscale", "test", "--once")
        instances = set(cluster.list_instances().values())
        assert instances
        assert instances.isdisjoint(lost)

    def check_finished(job):
        if query_job(cluster, job, "%r") == "BeginTime":  # skip the two-minute delay after a requeue
            cluster.ssh(f"scontrol update JobId={job} StartTime=now", expect=None)
        assert "COMPLETED" in cluster.ssh(f"sacct --noheader --allocations --format=State --jobs={job}")

    cluster.retry(check_replaced)
    for job in first_starts:
        cluster.retry(partial(check_finished, job))

    (usage,) = cluster.query("usage", "test", "--jobs")
    for job, first_start in first_starts.items():
        runs = sorted((run for run in usage["jobs"] if run["id"] == job), key=lambda run: run["started"] or 0)
        assert [run["state"] for run in runs] in (["node_failure", "completed"], ["requeued", "completed"])
        first, second = runs
        assert first["started"] == first_start
        assert first["elapsed"] == first["ended"] - first_start > 0
        assert second["started"] >= first["ended"]


def test_workers_follow_a_users_limits_as_they_are_set_raised_and_removed(cluster):
    def set_up(*settings):
        cluster.run("config", "set", "test", *settings)
        cluster.run("setup", "test")

    def run_as_ada(command, expect=0):
        return cluster.ssh(f"cd /; sudo -u ada {command} 2>&1", expect=expect)

    def check_size(workers, tasks):
        def check():
            cluster.run("autoscale", "test", "--once")
            assert len(run_as_ada("squeue --me --noheader --states=running").splitlines()) == tasks

        cluster.retry(check)
        cluster.run("autoscale", "test", "--once")
        assert len(cluster.list_instances()) == workers

    limits, processes = "global_var_slurm_user_limits", "global_var_common_user_processes"
    users = "global_var_common_users={ada: 2001}"
    set_up(users, f"{limits}={{cpu: {CPUS}, time: 2h}}", f"{processes}=200", "compute_nodes_max=4")
    assert run_as_ada("srun bash -c 'ulimit -Hu'").split() == ["200"]
    assert cluster.ssh("srun bash -c 'ulimit -Hu'").split() != ["200"]
    assert "QOSMaxWall" in run_as_ada("sbatch --time=121 --wrap true", expect=1)
    assert "Invalid qos" in run_as_ada("sbatch --qos=unlimited --wrap true", expect=1)

    # The login user, who is exempt, takes the only worker. So Slurm sees nobody at a limit.
    blocker = submit(cluster, "--exclusive --time=600 --wrap 'sleep infinity'")
    cluster.retry(lambda: cluster.ssh(f"squeue --jobs={blocker} --states=running --noheader | grep ."))
    run_as_ada(f"sbatch --array=1-{3 * CPUS} --output=/dev/null --wrap 'sleep infinity'")
    check_size(workers=2, tasks=CPUS)
    assert {*run_as_ada("squeue --me --noheader --format=%l").split()} == {"2:00:00"}

    set_up(f"{limits}+=cpu: {2 * CPUS}")
    check_size(workers=3, tasks=2 * CPUS)

    set_up(f"{limits}={{}}", f"{processes}=none")
    check_size(workers=4, tasks=3 * CPUS)
    cluster.ssh("sudo scancel --user=ada")
    assert run_as_ada("srun --quiet --time=121 --account=any bash -c 'ulimit -Hu'").split() != ["200"]
