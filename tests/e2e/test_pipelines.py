"""Pipelines under `run`, on the bundled `workflow` template. `test_examples.py` runs the documented one."""

import json
import shutil
import signal
from pathlib import Path

import pytest
from tests.support.docs.blocks import blocks_of
from tests.support.e2e.conda import CONDA_SETTINGS
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.nodes import container
from tests.support.e2e.pipelines import use_local_packages
from tests.support.e2e.runs import assert_nothing_left, list_files, run_until
from tests.support.paths import ROOT

from elasticluster import JsonRepository

pytestmark = [pytest.mark.e2e, pytest.mark.full]

OPTIONS = [
    "pipeline.sh",
    "--upload",
    ".",
    "--fetch",
    "results/**",
    "--allow-failed-jobs",
    "--results",
    "../out",
]
PYTHON_SCRIPT = """#!/bin/bash
set -eu
python3 -m venv ~/venv
~/venv/bin/pip install --quiet {package}
mkdir work results
exec ~/venv/bin/python driver.py "$@"
"""
TASK = """
import os, pathlib, socket, sys, time

def task(number):
    if number == 2 and not os.path.exists("work/failed-once"):
        os.mkdir("work/failed-once")
        os._exit(1)
    time.sleep(DELAY)
    pathlib.Path(f"work/{number}.txt").write_text("intermediate")
    return socket.gethostname()

COUNT, DELAY = int(sys.argv[1]), float(sys.argv[2])
"""
REPORT = """
pathlib.Path("results/hosts.txt").write_text(" ".join([socket.gethostname(), *hosts]))
"""
SUBMITIT = """
import submitit

executor = submitit.SlurmExecutor("work/logs")
executor.update_parameters(mem="300M", time=30)
jobs = executor.map_array(task, range(COUNT))
hosts = [(executor.submit(task, n) if job.exception() else job).result() for n, job in enumerate(jobs)]
"""
DASK = """
import dask_jobqueue, distributed

with dask_jobqueue.SLURMCluster(cores=1, memory="800MB", nanny=False, log_directory="work") as cluster:
    cluster.scale(jobs=2)
    with distributed.Client(cluster) as client:
        hosts = client.gather(client.map(task, range(COUNT)))
"""
# Nextflow's Slurm executor submits wrappers from hashed directories, and publishes absolute links to them.
NEXTFLOW = """#!/bin/bash
set -eu
mkdir -p work/ab/cdef results
cd work/ab/cdef
cat >.command.run <<END
#!/bin/bash
#SBATCH -J nf-task
#SBATCH -o $PWD/.command.log
#SBATCH --no-requeue
#SBATCH --signal B:USR2@30
mkdir index; hostname | tee host.txt >index/part; echo 0 >.exitcode
END
sbatch .command.run
until [ -e .exitcode ]; do sleep 1; done
ln -s "$PWD/host.txt" "$PWD/index" ../../../results
srun hostname >../../../results/srun.txt
"""
SLOW_RULE = """
rule slow:
    output: "results/hosts.txt"
    resources: mem_mb=300
    shell: "hostname >>attempts; if mkdir ~/began; then sleep 3000; fi; cp attempts {output}"
"""
# Like a published workflow: more threads than a worker has, a configuration file, temporary and protected
# files, a distribution's tool, and a script in a conda environment.
PUBLISHED = {
    "Snakefile": """
configfile: "config.yaml"

rule all:
    input: "results/total.txt"

rule square:
    output: temp("squares/{number}")
    log: "logs/{number}.log"
    threads: 8
    shell: "echo square {threads} >>steps; echo {wildcards.number}^2 | bc >{output} 2>{log}"

rule collect:
    input: expand("squares/{number}", number=config["numbers"])
    output: protected("all")
    shell: "echo collect >>steps; cat {input} >{output}"

rule total:
    input: "all"
    output: "results/total.txt"
    conda: "environment.yml"
    script: "total.py"
""",
    "config.yaml": "numbers: [3, 4]\n",
    "environment.yml": "channels: [conda-forge, nodefaults]\ndependencies: [python=3.13, toolz]\n",
    "total.py": """
import misspelled
total = sum(map(int, open(snakemake.input[0])))
print(total, open("steps").read(), file=open(snakemake.output[0], "w"))
""",
}
DRIVERS = {"submitit": SUBMITIT, "dask-jobqueue": DASK}


@pytest.fixture
def user(new_user, engine, monkeypatch):
    user = new_user("pipeline")
    use_local_packages(user, engine)
    monkeypatch.chdir(shutil.copytree(ROOT / "examples/pipeline", user.home / "project"))
    yield user
    for name in list_clusters(user):
        user.run("stop", "--yes", "--force", name)


def list_clusters(user):
    return JsonRepository(str(user.home / ".elasticluster/storage")).store.names()


def write_driver(driver):
    if driver == "snakemake":
        shutil.copy(ROOT / "examples/pipeline/pipeline.sh", ".")
    else:
        Path("pipeline.sh").write_text(PYTHON_SCRIPT.format(package=driver))
        Path("driver.py").write_text(TASK + DRIVERS[driver] + REPORT)


def read_documented_script():
    blocks = blocks_of(ROOT / "docs/pipelines.md")
    (script,) = (block.text for block in blocks if block.argument == "pipeline.sh")
    return script


def check_hosts(count):
    assert list_files("../out") == ["results/hosts.txt"]
    driver, *tasks = Path("../out/results/hosts.txt").read_text().split()
    assert (driver, [host[:-3] for host in tasks]) == ("frontend001", ["compute"] * count)


@pytest.mark.parametrize("driver", DRIVERS)
def test_python_driver_runs_200_tasks_on_workers_and_leaves_nothing(user, engine, driver):
    write_driver(driver)
    done = user.run("run", "workflow", *OPTIONS, "--", "200", "0", timeout=3000)
    assert (done.returncode, "WARNING: " in done.stderr) == (0, False), done.stderr
    assert ("failed: " in done.stderr, "Left behind" in done.stderr) == (True, True), done.stderr
    check_hosts(200)
    assert_nothing_left(user, engine)


@pytest.mark.parametrize("driver", ["snakemake", *DRIVERS])
def test_detached_pipeline_completes_without_a_client_and_remembers_its_options(user, engine, driver):
    write_driver(driver)
    sizes = ["--set", "compute.flavor=2cpu-2ram", "--set", "compute_nodes_max=1"]
    name = user.ok("run", "workflow", *OPTIONS, *sizes, "--detach", "--", "4", "0").strip()
    wait_for(lambda: user.ssh("squeue --noheader || echo restarting", name) == "", 900)
    assert user.ssh("sinfo --noheader --partition=main --format='%D %c'", name) == "1 2\n"
    overrides = json.loads(user.run("status", "--json", name).stdout)["overrides"]
    assert overrides == {"compute.flavor": "2cpu-2ram", "compute_nodes_max": "1"}
    done = user.run("run", "--attach", name)
    assert (done.returncode, "failed: " in done.stderr) == (0, True), done.stderr
    if driver == "snakemake":
        assert list_files("../out") == ["results/pi.txt"]
    else:
        check_hosts(4)
    assert_nothing_left(user, engine)


@pytest.mark.parametrize(
    ("omitted", "maximum", "replacement"),
    [("", 1, "compute001"), ("--default-resources \"slurm_extra='--exclude='\"", 3, "compute002")],
    ids=["documented", "excluding"],
)
def test_snakemake_pipeline_finishes_although_its_only_worker_is_killed(
    user, engine, omitted, maximum, replacement
):
    script = read_documented_script()
    assert omitted in script
    Path("pipeline.sh").write_text(script.replace(omitted, ""))
    Path("Snakefile").write_text(SLOW_RULE)
    size = ["--set", f"compute_nodes_max={maximum}"]
    name = user.ok("run", "workflow", *OPTIONS, *size, "--detach").strip()
    wait_for(lambda: user.ssh("ls -d began || true", name), 600)
    container(engine, user, "compute001").kill()
    done = user.run("run", "--attach", name)
    assert done.returncode == 0, done.stdout + done.stderr
    assert Path("../out/results/hosts.txt").read_text().split() == ["compute001", replacement]
    assert_nothing_left(user, engine)


@pytest.mark.requires("micromamba")
def test_published_workflow_continues_after_a_repair_without_repeating_a_step(user, engine):
    for name, text in {**PUBLISHED, "pipeline.sh": read_documented_script()}.items():
        Path(name).write_text(text)
    software = ["frontend_groups+=conda", "compute_groups+=conda"]
    settings = [*software, *CONDA_SETTINGS.split(), "compute_var_common_packages=bc", "compute_nodes_max=1"]
    options = [f"--set={setting}" for setting in (*settings, "scale_down_after=1h")]
    done = user.run("run", "workflow", *OPTIONS, *options, timeout=3000)
    assert (done.returncode, "Error in rule total" in done.stderr) == (1, True), done.stdout + done.stderr
    rerun = done.stderr.splitlines()[-1].partition(": elasticluster ")[2].split()

    Path("total.py").write_text(PUBLISHED["total.py"].replace("misspelled", "toolz"))
    done = user.run(*rerun, "--set", "compute.flavor=2cpu-2ram", timeout=3000)
    assert (done.returncode, "2cpu-2ram" in done.stderr) == (0, True), done.stdout + done.stderr
    assert Path("../out/results/total.txt").read_text().split() == ["25", *["square", "1"] * 2, "collect"]
    assert_nothing_left(user, engine)


def test_drivers_share_a_cluster_and_ctrl_c_cancels_only_its_own_jobs(user):
    def list_queue():
        return sorted(user.ssh("squeue --noheader --format=%j", "workflow").split())

    user.ok("start", "workflow", "--set", "compute_nodes_max=1")
    Path("other.sh").write_text("sbatch --hold --job-name=other --wrap true; sleep 3000")
    with run_until(
        user, "cannot start, and the script may be waiting", "--on", "workflow", "other.sh"
    ) as other:
        for driver in ("snakemake", *DRIVERS):
            write_driver(driver)
            with run_until(user, "is running", "--on", "workflow", *OPTIONS, "--", "200", "600") as process:
                wait_for(lambda: user.ssh("squeue -h -p main -t running || true", "workflow"), 600)
                process.send_signal(signal.SIGINT)
                printed = process.stdout.read()
                assert process.wait(300) == 130, printed
            assert list_queue() == ["other", "other.sh"], printed
            assert "Kept the job's directory" in printed

        Path("pipeline.sh").write_text(NEXTFLOW)
        user.ok("run", "--on", "workflow", *OPTIONS)
        results = {name: Path("../out", name).read_text() for name in list_files("../out")}
        assert results == {
            f"results/{name}": "compute001\n" for name in ("host.txt", "index/part", "srun.txt")
        }

        # What the frontend cannot run goes to the workers, and a cleared environment hides no job.
        Path("array.sh").write_text("#SBATCH --array=1\nhostname")
        assert user.ok("run", "--on", "workflow", "array.sh") == "compute001\n"
        Path("large.sh").write_text("#SBATCH --constraint=compute\nhostname")
        done = user.run("run", "--on", "workflow", "large.sh")
        assert (done.stdout, "occupies a worker" in done.stderr) == ("compute001\n", True), done.stderr
        Path("greedy.sh").write_text("sbatch --cpus-per-task=8 --wrap true 2>/dev/null")
        assert "`--max-threads 1`" in user.run("run", "--on", "workflow", "greedy.sh").stderr
        Path("hide.sh").write_text(
            'cd /tmp; sbatch -H --export=NONE --wrap true; unset "${!SLURM@}"; sbatch -H --wrap true\n'
            "env -i sbatch -H --wrap true; setsid -w sbatch -H --wrap true; echo submitted; sleep 900"
        )
        with run_until(user, "submitted\n", "--on", "workflow", "hide.sh") as process:
            process.send_signal(signal.SIGINT)
            assert process.wait(300) == 130
        assert list_queue() == ["other", "other.sh"]
        other.send_signal(signal.SIGINT)
        assert other.wait(300) == 130
    assert list_queue() == []
