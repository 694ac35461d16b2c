"""The wrapper and launcher of `run`, with this process as the scheduler."""

import json
import os
import signal
import subprocess
from pathlib import Path

import pytest

from elasticluster._node.run import launcher
from elasticluster._node.run.arrays import submit_jobs
from elasticluster._node.run.links import is_bookkeeping
from elasticluster._node.run.script import Settings, install_script
from elasticluster._node.run.submit import prepare_log, present_as_script
from elasticluster._node.run.task_list import plan_attempt
from elasticluster.playbooks.nodelib import poll

COUNT_SIGNALS = """#!/usr/bin/python3
import pathlib, signal
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGRTMIN])  # real-time signals are never merged
pathlib.Path("ready").touch()
signal.sigwait([signal.SIGRTMIN])
print("twice" if signal.sigtimedwait([signal.SIGRTMIN], 2.5) else "once")
"""


@pytest.fixture(autouse=True)
def root(tmp_path, monkeypatch):
    for name in ("work", "tasks"):
        (tmp_path / name).mkdir()
    monkeypatch.chdir(tmp_path / "work")
    return tmp_path


def install(script, path="work/job.sh", directives=("#SBATCH",), job=None):
    """Return the wrapper."""
    root, source = Path.cwd().parent, Path(launcher.__file__).read_text()
    command = install_script(root, {"directives": directives}, path, script, source, job)
    (root / "command").write_text(json.dumps(command))
    return next((root / "wrapper").iterdir())


def start(program, **options):
    with Path("log").open("w") as log:
        return subprocess.Popen([program], stdout=log, stderr=log, start_new_session=True, **options)


def read_exit_code(root):
    return json.loads((root / "tasks/0.json").read_text())["exit_code"]


@pytest.mark.parametrize("send", [os.kill, os.killpg])
def test_signal_is_delivered_to_the_job_script_exactly_once(send):
    with start(install(COUNT_SIGNALS)) as job:
        assert poll(Path("ready").exists, 60)
        send(job.pid, signal.SIGRTMIN)
    assert (job.returncode, Path("log").read_text()) == (0, "once\n")


def test_signal_sent_during_startup_is_delivered_to_the_job_script_exactly_once(root):
    wrapper = install(COUNT_SIGNALS)
    source = (root / "launcher.py").read_text()
    slow = source.replace(
        "self._witness = os.fork()", "time.sleep(1); self._witness = os.fork()"
    )  # a busy node
    assert slow != source
    (root / "launcher.py").write_text(slow)
    with start(wrapper) as job:
        assert poll(Path("ready").exists, 60)
        os.killpg(job.pid, signal.SIGRTMIN)
    assert Path("log").read_text() == "once\n"


def test_scheduler_sees_the_signal_that_killed_the_script(root):
    assert start(install("kill -TERM $$")).wait() == -signal.SIGTERM
    assert read_exit_code(root) == 143


def test_script_does_not_outlive_a_killed_launcher():
    with subprocess.Popen([install("mkfifo alive; exec sleep 600 >alive")]) as job:
        assert poll(Path("alive").exists, 60)
        with Path("alive").open() as alive:
            assert poll(
                lambda: len(Path(f"/proc/{job.pid}/task/{job.pid}/children").read_text().split()) > 1, 60
            )
            job.kill()
            assert alive.read() == ""


def test_stderr_is_merged_into_the_log_in_order_and_also_saved_separately(root):
    start(install("for n in {1..2000}; do echo $n >&$((n % 3 ? 1 : 2)); done; seq 2001 50000")).wait()
    assert Path("log").read_text().split() == [*map(str, range(1, 50001))]
    assert (root / "tasks/0.err").read_text().split() == [*map(str, range(3, 2001, 3))]


@pytest.mark.parametrize("ignored", [(), (signal.SIGPIPE, signal.SIGHUP, signal.SIGINT)])
def test_launcher_preserves_the_scripts_environment_umask_signals_and_open_files(ignored):
    Path("startup").write_text("echo startup")
    wrapper = install(
        "#!/bin/bash\ngrep -E '^(Sig[IB]|Umask)' /proc/self/status; ls /proc/self/fd; env | sort"
    )
    logs = []
    for program in ("./job.sh", wrapper):
        ignore = lambda: [signal.signal(signum, signal.SIG_IGN) for signum in ignored]  # noqa: E731
        environment = {"BASH_ENV": "startup", "a.b": "c", "ELASTICLUSTER_RUN": str(Path.cwd())}
        start(program, env=environment, umask=0o27, preexec_fn=ignore).wait()
        logs.append(Path("log").read_text())
    assert logs[0] == logs[1]


def test_resubmitted_job_does_not_overwrite_the_original_exit_code(root):
    wrapper = install('exit "$ROUND"')
    for number in "12":
        assert start(wrapper, env={"ELASTICLUSTER_JOB": number, "ROUND": number}).wait() == int(number)
    assert read_exit_code(root) == 1


def test_resubmitted_job_uses_its_new_arguments(root):
    wrapper = install('echo "$@"')
    (root / "command").write_text(json.dumps([*json.loads((root / "command").read_text()), "first"]))
    assert subprocess.check_output([wrapper], env={"ELASTICLUSTER_JOB": "1"}) == b"first\n"
    assert subprocess.check_output([wrapper, "second"], env={"ELASTICLUSTER_JOB": "2"}) == b"second\n"


def test_requeued_job_runs_the_originally_submitted_script():
    wrapper = install("rm -f job.sh; exit 3")
    assert [start(wrapper).wait(), start(wrapper).wait()] == [3, 3]


def test_path_given_to_the_scheduler_points_to_the_user_script_once_the_job_starts():
    wrapper = install('cmp "$SUBMITTED" "$0"', "work/jobs/1 a.sh")
    with present_as_script(str(wrapper)) as path:
        assert (Path(path).name, Path(path).resolve()) == ("1 a.sh", wrapper)
        assert start(wrapper, env={"SUBMITTED": path}).wait() == 0
    assert Path(path).resolve() == Path("jobs/1 a.sh").resolve()


def test_task_that_starts_while_a_later_array_is_submitted_changes_no_path_but_its_own(root):
    install('echo "$@" >>lines', job=Settings(has_lines=True))
    plan_attempt(root, {"1": "a", "2": "b", "3": "c"}, repeat_all=False)
    script, submitted = root / "work/job.sh", []

    def submit_one_task(wrapper, _options):
        with present_as_script(str(wrapper)) as path:
            if submitted:
                assert start(submitted[-1][0], env={"ELASTICLUSTER_TASK": "1"}).wait() == 0
            assert [earlier.resolve() for _, earlier in submitted] == [script] * len(submitted)
            assert Path(path).resolve() == wrapper
            submitted.append((wrapper, Path(path)))
            if len(submitted) == 3:
                assert start(wrapper, env={"ELASTICLUSTER_TASK": "1"}).wait() == 0
                assert Path(path).resolve() == script
        return {"tasks": [1]}

    list(submit_jobs(root, submit_one_task))
    assert Path("lines").read_text() == "a\nb\nc\n"
    assert [path.name for path in root.glob("source*") if not is_bookkeeping(path.name)] == []


@pytest.mark.parametrize(
    ("path", "start", "created"),
    [
        ("logs/", "", ["logs"]),
        ("logs", "", []),
        ("a/b/job.\0.out", "", ["a", "a/b"]),
        ("a/job-\0/out", "", ["a"]),
        ("logs/out", "sub", ["sub", "sub/logs"]),
        ("../outside/out", "", []),
    ],
)
def test_log_directories_are_created_only_inside_the_working_directory(root, path, start, created):
    prepare_log(path, start)
    assert sorted(map(str, Path().rglob("*"))) == created
    assert not (root / "outside").exists()


def test_file_in_place_of_the_log_directory_is_reported():
    Path("logs").touch()
    with pytest.raises(SystemExit, match="logs: File exists"):
        prepare_log("logs/out")


def test_stdout_is_restored_to_blocking_mode():
    script = """#!/usr/bin/python3
import os, time
os.set_blocking(1, False)
while not os.get_blocking(1):
    time.sleep(0.01)
"""
    assert start(install(script)).wait(60) == 0


def test_missing_starting_directory_is_not_taken_for_a_log_directory():
    with pytest.raises(SystemExit, match="starting directory /home/no-such-user/run does not exist"):
        prepare_log("", "/home/no-such-user/run")
