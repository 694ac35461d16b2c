"""Third-party clients submit jobs. One cluster runs Slurm, Grid Engine and HTCondor on separate nodes."""

from __future__ import annotations

import hashlib
import json
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import pytest
from tests.support.e2e import slurm_template
from tests.support.e2e.images import slurm_image
from tests.support.e2e.nodes import container
from tests.support.e2e.python_index import CACHE, GLIBC, PYTHON

from elasticluster.state.store import DiskStore

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CLIENTS = (
    "dask==2026.11.0",
    "distributed==2026.11.0",
    "dask-jobqueue==0.9.0",
    "drmaa==0.7.8",
    "reframe-hpc==4.10.4",
    "snakemake==9.27.2",
    "snakemake-executor-plugin-cluster-generic==1.0.9",
    "snakemake-executor-plugin-slurm==2.8.0",
)
SOURCE_ONLY = "connection-pool==0.0.3"  # required by Snakemake
VENV = "/home/debian/venv"
CONFIGURATION = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[setup/clients]
provider=ansible
frontend_groups=slurm_master,slurm_worker,slurm_pbs
compute_groups=slurm_worker,slurm_pbs
grid_groups=gridengine_master,gridengine_worker
pool_groups=condor_master,condor_worker
grid_var_common_packages=gridengine-drmaa1.0
global_var_slurm_mpi=no
global_var_gridengine_mpi=no

[cluster/clients]
cloud=local
login=local
setup=clients
image_id={image}
flavor=2cpu-2ram
frontend_nodes=1
compute_nodes=1
grid_nodes=1
pool_nodes=1
ssh_to=frontend
"""
DASK = """
import os, dask_jobqueue, distributed

with dask_jobqueue.{name}(cores=1, memory="500MB", nanny=False, **{options}) as cluster:
    cluster.scale(jobs=1)
    with distributed.Client(cluster) as client:
        print(client.submit(sum, client.map(abs, range(-4, 0))).result())
        print(client.submit(lambda: "{variable}" in os.environ).result())
"""
ADAPTIVE_DASK = """
import os, dask_jobqueue, distributed

def work(number):
    return number if "SLURM_JOB_ID" in os.environ else 0

with dask_jobqueue.SLURMCluster(cores=1, memory="500MB", nanny=False) as cluster:
    cluster.adapt(minimum=0, maximum_jobs=3)
    with distributed.Client(cluster) as client:
        print(sum(client.gather(client.map(work, range(90)))))
"""
SNAKEFILE = """
rule second:
    input: "first.txt"
    output: "second.txt"
    shell: "(cat {input}; printenv {config[variable]}) >{output}"

rule first:
    output: "first.txt"
    shell: "printenv {config[variable]} >{output}"
"""
REFRAME = """
import reframe as rfm
import reframe.utility.sanity as sn

@rfm.simple_test
class Exit(rfm.RunOnlyRegressionTest):
    status = parameter([0, 3])
    valid_systems = valid_prog_environs = ["*"]
    num_tasks_per_node = 1
    time_limit = "5m"

    @run_after("init")
    def set_command(self):
        self.executable = f"echo ran; exit {self.status}"

    @sanity_function
    def validate(self):
        return sn.assert_found("^ran$", self.stdout)
"""
DRMAA = """
import drmaa

with drmaa.Session() as session:
    template = session.createJobTemplate()
    template.remoteCommand, template.args = "/bin/sh", ["-c", "exit 3"]
    print(session.wait(session.runJob(template), session.TIMEOUT_WAIT_FOREVER).exitStatus)
"""


def build_client_archive() -> Path:
    """Return a cached archive of the clients, installed for the nodes' Python version."""
    archive = CACHE / f"clients-{PYTHON}-{hashlib.sha256(str(CLIENTS).encode()).hexdigest()[:12]}.tar"
    if not archive.exists():
        CACHE.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=CACHE) as directory:
            pip, target = [sys.executable, "-m", "pip", "--quiet"], f"{directory}/site"
            subprocess.run([*pip, "wheel", f"--wheel-dir={directory}", SOURCE_ONLY], check=True)
            options = [f"--platform=manylinux_2_{release}_x86_64" for release in GLIBC]
            options += ["--only-binary=:all:", f"--python-version={PYTHON}", "--no-compile"]
            options += [f"--find-links={directory}", f"--target={target}"]
            subprocess.run([*pip, "install", *options, *CLIENTS], check=True)
            Path(shutil.make_archive(target, "tar", target)).rename(archive)
    return archive


def install_clients(engine, user, name="clients") -> None:
    user.ssh(f"python3 -m venv --without-pip {VENV}", name)
    with build_client_archive().open("rb") as archive:
        container(engine, user, "frontend001").put_archive(
            f"{VENV}/lib/python{PYTHON}/site-packages", archive
        )
    user.ssh(f"sudo chown -R debian: {VENV}", name)


@pytest.fixture(scope="module")
def cluster(new_user, engine):
    user = new_user("clients")
    user.configure(CONFIGURATION.format(image=slurm_image(engine.api)))
    try:
        user.ok("start", "clients", timeout=1800)
        install_clients(engine, user)
        yield user
    finally:
        user.run("stop", "--yes", "--force", "clients")


@pytest.fixture
def run(cluster, tmp_path):
    """Return a function that runs a script in a login shell, in this test's directory on a node."""

    def run_script(kind: str, script: str, files: dict[str, str]) -> str:
        lines = ["set -e", f"mkdir {tmp_path.name}", f"cd {tmp_path.name}", f". {VENV}/bin/activate"]
        lines += [f"cat >{name} <<'END'\n{text}\nEND" for name, text in files.items()]
        stdin = "\n".join([*lines, f"({script}) </dev/null"])
        return cluster.ok("ssh", "-n", f"{kind}001", "clients", "--", "timeout 400 bash -l", stdin=stdin)

    return run_script


@pytest.mark.parametrize(
    ("name", "node", "options", "variable", "list_jobs"),
    [
        ("SLURMCluster", "frontend", {}, "SLURM_JOB_ID", "squeue"),
        ("PBSCluster", "frontend", {}, "PBS_JOBID", "qstat"),
        ("SGECluster", "grid", {}, "JOB_ID", "qstat"),
        ("HTCondorCluster", "pool", {"disk": "100MB"}, "_CONDOR_JOB_AD", "condor_q -af Arguments"),
    ],
)
def test_dask_computes_in_a_batch_job_and_leaves_no_job_queued(run, name, node, options, variable, list_jobs):
    program = DASK.format(name=name, options=options, variable=variable)
    script = f"python client.py; while {list_jobs} | grep -q dask; do sleep 1; done"
    assert run(node, script, {"client.py": program}).split() == ["10", "True"]


@pytest.mark.parametrize(
    ("variable", "node", "executor"),
    [
        ("SLURM_JOB_ID", "frontend", "slurm --slurm-init-seconds-before-status-checks 5"),
        ("PBS_JOBID", "frontend", "cluster-generic --cluster-generic-submit-cmd qsub"),
        ("JOB_ID", "grid", "cluster-generic --cluster-generic-submit-cmd 'qsub -terse'"),
    ],
    ids=["slurm", "pbs", "gridengine"],
)
def test_snakemake_runs_each_rule_as_a_job(run, variable, node, executor):
    options = f"--jobs 1 --seconds-between-status-checks 2 --executor {executor} --config variable={variable}"
    output = run(node, f"python -m snakemake {options} >&2; cat second.txt", {"Snakefile": SNAKEFILE})
    first, second = map(int, output.split())
    assert first < second


@pytest.mark.parametrize("scheduler", ["slurm", "pbs", "pbspro", "torque", "sge"])
def test_reframe_reports_job_results(run, scheduler):
    partition = {"name": "main", "scheduler": scheduler, "launcher": "local", "environs": ["builtin"]}
    if scheduler in ("pbs", "pbspro"):
        partition["access"] = ["-l place=scatter"]
    site = {"systems": [{"name": "cluster", "hostnames": [".*"], "partitions": [partition]}]}
    reframe = "python -c 'from reframe.frontend.cli import main; main()'"
    script = f"{reframe} -C site.json -c check.py -S num_tasks=2 --report-file=out.json -r >&2; cat out.json"
    node = "grid" if scheduler == "sge" else "frontend"
    report = json.loads(run(node, script, {"site.json": json.dumps(site), "check.py": REFRAME}))
    cases = report["runs"][0]["testcases"]
    assert [(case["scheduler"], case["result"]) for case in cases] == [(scheduler, "pass")] * 2
    if scheduler != "sge":  # this backend reads neither exit codes nor hosts
        hosts = ["compute001", "frontend001"]
        assert {case["job_exitcode"]: case["job_nodelist"] for case in cases} == {0: hosts, 3: hosts}


def test_drmaa_returns_the_exit_status(run):
    settings = "DRMAA_LIBRARY_PATH=/usr/lib/gridengine-drmaa/lib/libdrmaa.so.1.0 LD_PRELOAD=libjemalloc.so.2"
    assert run("grid", f"{settings} python client.py", {"client.py": DRMAA}) == "3\n"


def test_adaptive_dask_repeatedly_scales_the_cluster_up_from_zero(new_user, engine, tmp_path):
    user, log = new_user("adaptive"), tmp_path / "autoscale.log"
    setup = "global_var_slurm_mpi=no\nglobal_var_slurm_accounting=no"
    scaling = "compute_nodes=0\ncompute_nodes_max=3\nscale_down_after=10s"
    slurm_template.configure(user, slurm_image(engine.api), setup=setup, cluster=scaling)
    try:
        user.ok("start", "slurm")
        install_clients(engine, user, "slurm")
        with (
            log.open("w") as output,
            user.begin("autoscale", "slurm", stdout=output, stderr=output) as autoscaler,
        ):
            try:
                for cycle in range(1, 11):
                    user.ok("ssh", "slurm", "--", "cat >client.py", stdin=ADAPTIVE_DASK)
                    assert user.ssh(f"timeout 500 {VENV}/bin/python client.py") == "4005\n", log.read_text()
                    deadline = time.monotonic() + 500
                    while DiskStore(user.home / ".elasticluster/storage").load("slurm").of_kind("compute"):
                        assert time.monotonic() < deadline, (cycle, log.read_text())
                        time.sleep(1)
            finally:
                autoscaler.terminate()
        assert "equeued job" not in log.read_text()
    finally:
        user.run("stop", "--yes", "--force", "slurm")
