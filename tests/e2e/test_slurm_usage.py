"""`usage` agrees with `sacct` after an elastic Slurm cluster has been stopped."""

import csv
import io
import json
import shlex
from collections import Counter

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.images import slurm_image

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/test]
provider=docker

[login/test]
image_user=debian

[setup/test]
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_mpi=no
global_var_common_users={{alice: 2001, bob: 2002}}

[cluster/slurm]
cloud=test
login=test
setup=test
image_id={image}
flavor=2cpu-2ram
frontend_nodes=1
compute_nodes=0
compute_nodes_max=1
hourly_cost=36
"""
NAME = "=1+1|a,b\n\x1b[31m"
FIELDS = "JobID,User,State,ExitCode,Start,CPUTimeRAW,MaxRSS"


@pytest.fixture
def user(new_user, engine):
    user = new_user("usage")
    user.image = slurm_image(engine.api)
    user.configure(CONFIGURATION.format(image=user.image))
    yield user
    user.run("stop", "--yes", "--force", "slurm")


def submit(user, account, script, *options):
    command = ["sudo", "-u", account, "sbatch", "--parsable", "-D", "/", "-o", "/dev/null", *options]
    return user.ssh(shlex.join([*command, "--wrap", script])).strip()


def sacct(user):
    options = f"--allusers --duplicates --noconvert --parsable2 --starttime=now-1days --format={FIELDS}"
    return [*csv.DictReader(io.StringIO(user.ssh(f"SLURM_TIME_FORMAT=%s sacct {options}")), delimiter="|")]


def describe_run(row):
    """A health check that finds its node busy is "CANCELLED by UID", and has no start time."""
    started = int(row["Start"]) if row["Start"].isdigit() else None
    return row["JobID"], row["User"], row["State"].split()[0], started, int(row["CPUTimeRAW"])


def list_states(user, job):
    return [row["State"] for row in sacct(user) if row["JobID"] == job]


def test_usage_lists_each_task_that_was_cancelled_before_it_started(user):
    user.configure(
        CONFIGURATION.format(image=user.image)
        .replace("compute_nodes=0\ncompute_nodes_max=1", "compute_nodes=1")
        .replace("mpi=no", "mpi=no\nglobal_var_slurm_conf={MinJobAge: 2}")
    )
    user.ok("start", "slurm")
    throttled = submit(user, "alice", "test $SLURM_ARRAY_TASK_ID = 1 || sleep infinity", "--array=1-20%1")
    held = submit(user, "alice", "true", "--array=1-9:2", "--hold")
    single = submit(user, "alice", "true", "--hold")
    wait_for(lambda: list_states(user, f"{throttled}_2") == ["RUNNING"], 300)
    user.ssh(f"sudo scancel {throttled} {held} {single}")
    cancelled = [
        *(f"{throttled}_{n}" for n in range(2, 21)),
        *(f"{held}_{n}" for n in range(1, 10, 2)),
        single,
    ]
    wait_for(lambda: not user.ssh("squeue --noheader --states=all --user=alice"), 300)  # only sacct is left

    (usage,) = json.loads(user.ok("usage", "slurm", "--jobs", "--json"))
    jobs = sorted((job["id"], job["state"]) for job in usage["jobs"] if job["user"] == "alice")
    assert jobs == sorted([(f"{throttled}_1", "completed"), *((job, "cancelled") for job in cancelled)])
    assert usage["missing"] == []


def test_usage_of_a_stopped_elastic_cluster_matches_sacct(user):
    user.ok("start", "slurm")
    short = submit(
        user, "alice", "python3 -c 'import time; x = bytearray(10**8) + b\"1\"; time.sleep(8)'", "-c2"
    )
    submit(user, "alice", "srun sleep 1; srun true", "--array=1-3")
    submit(user, "bob", "sleep 1; exit 3", f"--job-name={NAME}")
    again = submit(user, "bob", 'test -n "$SLURM_RESTART_COUNT" || sleep infinity')
    user.ok("autoscale", "slurm", "--once")
    wait_for(lambda: list_states(user, again) == ["RUNNING"], 300)
    user.ssh(f"sudo scontrol requeue {again}")
    # When the first run has been cleaned up, Slurm postpones the second by two minutes.
    wait_for(lambda: user.ssh(f"squeue --noheader --format=%T --jobs={again}").strip() == "PENDING")
    user.ssh(f"sudo scontrol update job={again} start=now")
    wait_for(lambda: list_states(user, again) == ["REQUEUED", "COMPLETED"], 300)
    wait_for(lambda: not {row["State"] for row in sacct(user)} & {"PENDING", "RUNNING"}, 300)
    user.ok("remove-node", "--yes", "slurm", "compute001")
    rows = sacct(user)
    stopped = user.ok("stop", "--yes", "slurm")

    (usage,) = json.loads(user.ok("usage", "slurm", "--jobs", "--json"))
    runs = [row for row in rows if row["User"]]
    assert sorted(
        (job["id"], job["user"], job["state"].upper(), job["started"], job["cpus"] * job["elapsed"])
        for job in usage["jobs"]
    ) == sorted(map(describe_run, runs))
    seconds = Counter()
    for row in runs:
        seconds[row["User"]] += int(row["CPUTimeRAW"])
    totals = {entry["user"]: (entry["jobs"], round(entry["cpu_hours"] * 3600)) for entry in usage["users"]}
    assert (totals["alice"], totals["bob"]) == ((4, seconds["alice"]), (2, seconds["bob"]))
    (peak,) = (int(row["MaxRSS"]) for row in rows if row["JobID"] == f"{short}.batch")
    assert [job["peak_memory"] for job in usage["jobs"] if job["id"] == short] == [peak]
    assert peak > 10**8
    assert [job["exit_code"] for job in usage["jobs"] if job["name"] == NAME] == [3]

    assert (usage["state"], usage["missing"]) == ("stopped", [])
    printed = stopped.partition("about ")[2].split()[0]  # amounts below 1 have more decimals
    assert float(printed) == pytest.approx(usage["cost"], abs=0.005)
    assert usage["cost"] == pytest.approx(36 * usage["node_hours"])
    assert usage["node_hours"] > (usage["stopped"] - usage["created"]) / 3600  # the removed worker counts
