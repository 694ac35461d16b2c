"""`run` and `cp` on real schedulers. The `check_*` functions share their caller's cluster."""

import contextlib
import os
import shutil
import signal
import ssl
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.examples import commands, follow
from tests.support.e2e.images import slurm_image
from tests.support.paths import ROOT

from elasticluster import JsonRepository
from elasticluster.cluster import Run

pytestmark = [pytest.mark.e2e, pytest.mark.integration]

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
GROUP = "global_var_common_groups={lab: {gid: 3000, members: [debian]}}"
ARGS = ["two words", "it's", '"$HOME"', "", "a,b\nc"]
ODD_NAME = os.fsdecode(b"-a 'b' \"c\" $d*\n\xff")
FAILING = """printf '[%s]' "$@"; echo complaint >&2
cp ./-a* copy; echo more >>changed; exit 7
"""


@dataclass
class System:
    """A scheduler's setup and directives. `array` makes three tasks, of which one has the index 2."""

    setup: str
    output: str
    array: str
    too_large: str
    held: str
    submit: str
    delete_all: str


SYSTEMS = {
    "slurm": System(
        "frontend_groups=slurm_master,slurm_pbs\ncompute_groups=slurm_worker,slurm_pbs\n"
        "global_var_slurm_accounting=no\nglobal_var_slurm_mpi=no\nglobal_var_slurm_conf={MinJobAge: 10}",
        *("#SBATCH -o log --wait", "#SBATCH --array=1-3", "#SBATCH -N 99", "#SBATCH --hold"),
        "sbatch --hold --wrap true",
        "scancel --me",
    ),
    "gridengine": System(
        "frontend_groups=gridengine_master\ncompute_groups=gridengine_worker\nglobal_var_gridengine_mpi=no",
        *("#$ -o log -S /bin/sh", "#$ -t 2-6:2", "#$ -l mem_total=9000G", "#$ -h"),
        "qsub -h -cwd -b y true",
        "qdel -u debian",
    ),
    "htcondor": System(
        "frontend_groups=condor_master\ncompute_groups=condor_worker",
        *("#CONDOR output = log", "#CONDOR queue 3", "#CONDOR request_cpus = 99", "#CONDOR hold = true"),
        "condor_submit executable=/bin/true hold=true -queue 1 </dev/null",
        "condor_rm debian",
    ),
}


@pytest.fixture
def user(new_user, monkeypatch):
    user = new_user("run")
    monkeypatch.chdir(user.home)
    yield user
    for record in (user.home / ".elasticluster/storage").glob("*.json"):
        user.run("stop", "--yes", "--force", record.stem)


def configure(user, engine, system="slurm", nodes="compute_nodes=1", setup=""):
    image = slurm_image(engine.api) if system == "slurm" else "debian-13"
    user.configure(CONFIGURATION.format(setup=f"{SYSTEMS[system].setup}\n{setup}", image=image, nodes=nodes))


def open_repository(user):
    return JsonRepository(str(user.home / ".elasticluster/storage"))


def assert_nothing_left(user, engine):
    repository = open_repository(user)
    ours = {"label": f"elasticluster.owner={repository.owner}"}
    assert repository.store.names() == []
    assert engine.containers.list(all=True, filters=ours) == []
    assert engine.networks.list(filters=ours) + engine.volumes.list(filters=ours) == []


def write_script(*lines):
    Path("job.sh").write_text("\n".join([*lines, ""]))
    return "job.sh"


@contextlib.contextmanager
def run_until(user, text, *args):
    """Yield a `run` process once it has printed `text`."""

    def reset():  # they are ignored if pytest runs in the background or under nohup
        for signum in (signal.SIGINT, signal.SIGHUP):
            signal.signal(signum, signal.SIG_DFL)

    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with user.begin("run", *args, preexec_fn=reset, **pipes) as process:
        try:
            seen = ""
            while text not in seen:
                line = process.stdout.readline()
                assert line, seen
                seen += line
            yield process
        finally:
            process.kill()


def prepare_failing_job(system):
    Path("in put").mkdir()
    for name in (ODD_NAME, "changed"):
        Path("in put", name).write_text("data\n")
    Path("1 job's.sh").write_text(f"#!/bin/sh\n{system.output}\n{FAILING}", newline="\r\n")
    return ["1 job's.sh", "--upload", "in put", "--results", "out put", "--", *ARGS]


def assert_failing_job(done):
    printed = "".join(f"[{arg}]" for arg in ARGS)
    assert (done.returncode, done.stdout) == (7, printed), done.stderr
    assert "complaint\n" in done.stderr
    files = {path.name: path.read_text() for path in Path("out put").iterdir() if path.is_file()}
    assert (files["copy"], files["changed"]) == ("data\n", "data\nmore\n")
    assert printed in files["log"]
    assert not files.keys() & {ODD_NAME, "1 job's.sh"}


def check_array(user, cluster, system):
    script = write_script(
        system.array, 'echo "task $ELASTICLUSTER_TASK"', "exit $((ELASTICLUSTER_TASK == 2 ? 5 : 0))"
    )
    done = user.run("run", "--on", cluster, script)
    assert (done.returncode, len({*done.stdout.splitlines()})) == (5, 3), done.stderr


def check_impossible_jobs(user, cluster, system):
    for directive, reasons in (
        (system.too_large, ("Partition", "Node count", "node configuration", "suitable", "99")),
        (system.held, ("Held", "held", "hold")),
    ):
        done = user.run("run", "--on", cluster, write_script(directive, "echo ran"))
        assert (done.returncode, done.stdout) == (255, ""), done.stderr
        assert any(reason in done.stderr.splitlines()[-1] for reason in reasons), done.stderr


def check_hangup_and_ctrl_c_in_attach_leave_the_job_running(user, cluster, _system):
    script = write_script("echo once >>partial; echo working; sleep 900")
    with run_until(user, "working", "--on", cluster, script, "--results", "out") as process:
        name = open_repository(user).get(cluster).record.runs[-1].name
        second = user.run("run", "--attach", name)
        assert second.returncode == 255
        assert str(process.pid) in second.stderr
        process.send_signal(signal.SIGHUP)
        assert process.wait(60) == 129
    assert not Path("out").exists()
    for command in (["status"], ["stop", "--dry-run"]):
        done = user.run(*command, cluster)
        assert f"--attach {name}" in done.stdout + done.stderr
    with run_until(user, "working", "--attach", name) as process:
        process.send_signal(signal.SIGINT)
        assert process.wait(200) == 130, process.stdout.read()
    assert "running" in user.ok("status", name)
    assert "it was cancelled" in user.run("run", "--attach", name, "--cancel").stderr
    assert Path("out/partial").read_text() == "once\n"
    assert name not in user.ssh("ls elasticluster-runs", cluster)


def check_follow_up_job_keeps_the_directory(user, cluster, system):
    done = user.run(
        "run", "--on", cluster, write_script(f'ssh frontend001 "cd $PWD && {system.submit}" >&2 && pwd')
    )
    assert (done.returncode, "cannot start" in done.stderr) == (255, True), done.stderr
    user.ssh(f"{system.delete_all}; ls {done.stdout.strip()}/job.sh", cluster)


def check_pbs_array_from_python(user, cluster, _system):
    script = write_script(
        "#PBS -J 1-2", "#PBS -l nodes=1:ppn=1", 'echo "$1" | tee "$PBS_ARRAY_INDEX"; exit 7'
    )
    chunks = []
    result = Run.create(open_repository(user).get(cluster), script, ["a b"]).wait(chunks.append)
    assert (result.exit_code, result.error, b"".join(chunks)) == (7, "", b"a b\na b\n")
    assert (result.directory / "2").read_text() == "a b\n"


def check_copy(user, cluster, _system):
    name = "-a 'b' \"c\" $(d):e"
    Path(name, "sub").mkdir(parents=True)
    Path(name, "sub", ODD_NAME).write_text("data")
    user.ssh("mkdir -p to", cluster)
    Path("to").mkdir()
    user.ok("cp", f"./{name}", f"{cluster}:~/to")
    user.ok("cp", f"{cluster}:to/{name}", f"{cluster}:to/{name}/", "to")
    Path(name).chmod(0o777)
    user.ok("cp", f"./{name}/", f"{cluster}:to")
    assert user.ssh("find to -maxdepth 0 -perm -002", cluster) == ""
    assert Path("to", name, "sub", ODD_NAME).read_text() == Path("to/sub", ODD_NAME).read_text() == "data"
    user.ok("cp", f"{cluster}:chang*", "result")  # only the directory of the cluster's own run has it
    assert Path("result/changed").read_text() == "data\nmore\n"
    missing = user.run("cp", f"{cluster}:absent", ".")
    assert missing.returncode == 1
    assert "absent" in missing.stderr


def check_copy_to_a_group_directory_and_back(user, cluster, _system):
    Path("up/sub").mkdir(parents=True)
    for text in ("alpha=1", "alpha=2"):
        Path("up/sub/a.csv").write_text(text)
        os.utime("up/sub/a.csv", (10**9, 10**9))
        user.ok("cp", "up", f"{cluster}:$HOME/../lab/")
    assert user.ssh("stat -c %a /home/lab/up/sub /home/lab/up/sub/a.csv", cluster).split() == ["2770", "660"]
    user.ok("cp", f"{cluster}:~debian/../lab/**/*.csv", "got")
    assert Path("got/a.csv").read_text() == "alpha=2"


def check_copy_resumes(user, cluster, _system):
    data = os.urandom(4_000_000)
    Path("large").write_bytes(data)
    Path("back").write_bytes(data[:-100_000])
    user.ok("cp", "large", f"{cluster}:")
    user.ok("cp", f"{cluster}:large", "back")
    assert Path("back").read_bytes() == data


def test_failing_job_returns_output_files_and_exit_code(user, engine):
    configure(user, engine)
    assert_failing_job(user.run("run", "test", *prepare_failing_job(SYSTEMS["slurm"])))
    assert_nothing_left(user, engine)


@pytest.mark.full
@pytest.mark.parametrize("scheduler", SYSTEMS)
def test_cluster_created_for_a_detached_run_accepts_other_runs(user, engine, scheduler):
    configure(user, engine, scheduler, setup=GROUP)
    name = user.ok("run", "--detach", "test", *prepare_failing_job(SYSTEMS[scheduler])).strip()
    checks = [
        check_array,
        check_impossible_jobs,
        check_follow_up_job_keeps_the_directory,
        check_hangup_and_ctrl_c_in_attach_leave_the_job_running,
    ]
    if scheduler == "slurm":
        checks += [check_pbs_array_from_python, check_copy, check_copy_resumes]
        checks += [check_copy_to_a_group_directory_and_back]
    for check in checks:
        with contextlib.chdir(tempfile.mkdtemp(dir=user.home)):
            check(user, name, SYSTEMS[scheduler])
    if scheduler == "slurm":  # wait until it has forgotten the job
        wait_for(lambda: "1 job" not in user.ssh("squeue -h -t all -o %j; sleep 1", name))
    assert_failing_job(user.run("run", "--attach", name))
    assert_nothing_left(user, engine)


@pytest.mark.full
def test_linked_results_are_fetched_or_keep_the_cluster(user, engine):
    configure(user, engine, nodes="compute_nodes=1\nscratch=/scratch")
    script = write_script(
        "mkdir ~/big ~/project /scratch/x; echo a >~/big/result; echo b >/scratch/x/b; echo c >/tmp/c",
        "ln -s ~/big ~/project/run1; ln -s ~/project out; ln -s /scratch/x fast; ln -s /tmp/c small",
    )
    done = user.run("run", "test", script, "--results", "results")
    assert (done.returncode, Path("results/out/run1/result").read_text()) == (255, "a\n"), done.stderr
    (name,) = open_repository(user).store.names()
    follow(
        user,
        [line.partition("To fetch them: ")[2] for line in done.stderr.splitlines() if "To fetch" in line],
    )
    assert [Path("results/compute001", path).read_text() for path in ("scratch/x/b", "tmp/c")] == [
        "b\n",
        "c\n",
    ]

    script = write_script("ln -s /scratch/absent /usr/bin/python3 /usr/lib /scratch/x .")
    again = user.run("run", "--on", name, script)
    assert (again.returncode, "compute001" in again.stderr) == (0, False), again.stderr
    assert "broken links, and no node has new files at their targets: absent" in again.stderr
    assert "/scratch/x" in user.run("stop", "--yes", name).stderr
    assert_nothing_left(user, engine)


@pytest.mark.full
def test_run_can_be_reattached_after_being_killed_in_any_phase(user, engine):
    configure(user, engine)
    Path("in").mkdir()
    Path("in/large").write_bytes(os.urandom(50_000_000))
    script = write_script(
        "echo once >>count; cp large copy; echo working", "until [ -e ~/go ]; do sleep 1; done; exit 7"
    )
    with run_until(user, "Waiting for 2", "test", script, "--upload", "in", "--results", "out"):
        (name,) = open_repository(user).store.names()
    for phase in ("Configuring", "Uploading"):
        with run_until(user, phase, "--attach", name):
            pass
    with run_until(user, "", "--attach", name):  # during submission
        wait_for(lambda: open_repository(user).get(name).record.runs[0].phase == "job")
    with run_until(user, "working", "--attach", name):
        assert open_repository(user).get(name).record.limits.pause_when_idle == 1800

    with run_until(user, "working", "--attach", name) as process:
        Path("out").write_text("in the way")
        user.ssh("touch go", name)
        assert process.wait(300) == 255
        assert f"--attach {name}" in process.stdout.read()
    assert open_repository(user).get(name).record.paused

    with run_until(user, "Fetching", "--attach", name, "--results", "other"):
        wait_for(Path("other").exists)
    with run_until(user, "Removing", "--attach", name):
        pass
    assert user.run("run", "--attach", name).returncode == 7
    assert Path("other/count").read_text() == "once\n"
    assert Path("other/copy").read_bytes() == Path("in/large").read_bytes()
    assert len([*Path("other").iterdir()]) == 4  # with one Slurm log, and `home` for the file `go`
    assert_nothing_left(user, engine)


@pytest.mark.full
def test_elastic_cluster_is_kept_after_a_run_if_other_jobs_are_queued(user, engine):
    configure(user, engine, nodes="compute_nodes=0\ncompute_nodes_max=1\npause_when_idle=1m")
    script = write_script("hostname", f'ssh frontend001 "cd $PWD && {SYSTEMS["slurm"].submit}" >/dev/null')
    with run_until(user, "Submitted", "test", script):
        (name,) = open_repository(user).store.names()
    ours = {"label": f"elasticluster.uuid={user.uuids()[0]}"}
    engine.containers.list(filters=ours)[0].wait(timeout=400)
    assert user.ok("run", "--attach", name, "--allow-failed-jobs") == "compute001\n"
    assert user.ssh("squeue -h -o %T; ls elasticluster-runs", name).split() == ["PENDING", name]


@pytest.mark.full
def test_failed_or_cancelled_start_leaves_nothing(user, engine):
    configure(user, engine, setup="global_var_slurm_packages=no-such-package")
    with run_until(user, "Connecting", "test", write_script("true")) as process:
        process.send_signal(signal.SIGINT)
        assert process.wait(200) == 130, process.stdout.read()
    assert_nothing_left(user, engine)
    done = user.run("run", "test", "job.sh")
    assert done.returncode == 255
    assert "no-such-package" in done.stderr
    assert_nothing_left(user, engine)


@pytest.mark.full
def test_sweep_example_returns_a_plot(user, engine):
    shutil.copytree(ROOT / "examples/sweep", "examples/sweep")
    if authorities := ssl.get_default_verify_paths().cafile:  # the host may be behind a TLS proxy
        Path("examples/sweep/config.d").mkdir()
        setting = f"[setup/sweep]\nglobal_var_common_ca_certificate={authorities}\n"
        Path("examples/sweep/config.d/site.conf").write_text(setting)
    (command,) = commands("sweep")
    (printed,) = follow(user, [f"cd && {command}"])
    assert len(printed.splitlines()) == 8
    assert Path("sweep/sweep.png").read_bytes().startswith(b"\x89PNG")
    assert_nothing_left(user, engine)
