"""`Cluster.exec`, `upload` and `download` against a real OpenSSH server."""

import io
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import pytest
from tests.support.copying import connect
from tests.support.fork_server import run_cli
from tests.support.ports import free_port
from tests.support.processes import read_state

from elasticluster.cluster._jobs.remote import Remote
from elasticluster.engine.ports import SetupProvider
from elasticluster.exceptions import ClusterError, ClusterNotFound, NodeNotFound, ReadinessError, UsageError
from elasticluster.playbooks.nodelib import poll

pytestmark = [pytest.mark.integration, pytest.mark.requires("linux")]

OTHER_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f"
ODD_WORDS = ["a b", "it's", '"$HOME" `id` !x', "back\\\\slash\nnewline", "", "*", "-n", "é"]


@pytest.fixture
def cluster(server, tmp_path):
    return connect(server, tmp_path)


def has_ended(pid):
    return poll(lambda: read_state(pid) == "Z", 30)


def count_unauthenticated(server):
    """Count the connections for which OpenSSH 9.8 and later penalize a client."""
    return sum(map(server.log.read_text().count, ("[preauth]", "kex_exchange_identification")))


def test_result_has_the_exit_code_and_both_streams_as_text(cluster):
    command = r"cat; printf 'b\377' >&2; exit 255"
    result = cluster.exec(command, input="é\r\n", check=False)
    assert isinstance(result, subprocess.CompletedProcess)
    assert (result.args, result.returncode, result.stdout, result.stderr) == (
        command,
        255,
        "é\r\n",
        "b\ufffd",
    )


def test_input_is_empty_by_default_and_can_exceed_pipe_buffer(cluster):
    assert cluster.exec(["cat"]).stdout == ""
    assert cluster.exec("cat", input=b"x" * 2_000_000).stdout == "x" * 2_000_000
    assert cluster.exec("true", input=b"x" * 2_000_000).returncode == 0


def test_failed_command_raises_an_error_that_includes_stderr(cluster):
    with pytest.raises(subprocess.CalledProcessError, match="no space left") as caught:
        cluster.exec("echo partial; echo no space >&2 left; exit 3")
    assert (caught.value.returncode, caught.value.stdout) == (3, "partial\n")


def test_argument_list_is_not_interpreted_by_a_shell(cluster):
    assert cluster.exec(["echo", r"a\n", Path("/b c"), 4]).stdout == "a\\n /b c 4\n"
    missing = cluster.exec(["true; true"], check=False)
    assert missing.returncode == 127
    assert missing.stderr.startswith("sh: ")


@pytest.mark.parametrize(
    "shell", ["sh", *(pytest.param(name, marks=pytest.mark.requires(name)) for name in ("zsh", "fish"))]
)
def test_login_shell_and_its_greeting_do_not_change_the_output(start_server, tmp_path, shell):
    login = f'printf hello; printf hello >&2; exec {shutil.which(shell)} -c "$SSH_ORIGINAL_COMMAND"'
    cluster = connect(start_server(f"ForceCommand {login}"), tmp_path)
    result = cluster.exec(["printf", "%s|", *ODD_WORDS])
    assert (result.stdout.split("|")[:-1], result.stderr) == (ODD_WORDS, "")
    assert cluster.exec("echo a | tr a b # comment").stdout == "b\n"
    (directory := tmp_path / "".join(ODD_WORDS)).mkdir()
    assert cluster.exec("pwd", cwd=directory).stdout == f"{directory}\n"
    with pytest.raises(FileNotFoundError):
        cluster.exec("true", cwd="absent")


def test_output_can_be_read_without_loss(cluster):
    data = bytes(range(256))
    assert cluster.exec(["cat"], input=data, text=False, capture_output=True).stdout == data
    assert cluster.exec(r"printf 'M\374ller'", errors="surrogateescape").stdout == os.fsdecode(b"M\xfcller")
    with pytest.raises(subprocess.CalledProcessError, match="no space") as caught:
        cluster.exec("echo no space >&2; exit 1", text=False)
    assert caught.value.stderr == b"no space\n"


def test_output_that_is_not_captured_is_shown(cluster, capsys, monkeypatch):
    monkeypatch.setattr(sys, "stderr", io.StringIO())  # as in a notebook
    result = cluster.exec(["sh", "-c", "echo a; echo é >&2; exit 3"], capture_output=False, check=False)
    assert (result.returncode, result.stdout, result.stderr) == (3, None, None)
    assert (capsys.readouterr().out, sys.stderr.getvalue()) == ("a\n", "é\n")


def test_working_directory_is_relative_to_the_home_directory_and_must_exist(cluster, tmp_path):
    home = Path(cluster.exec("pwd").stdout.strip())
    relative = os.path.relpath(tmp_path, home)
    assert {cluster.exec(["pwd"], cwd=path).stdout for path in (relative, f"~/{relative}")} == {
        f"{tmp_path}\n"
    }
    for path, error in {tmp_path / "absent": FileNotFoundError, "/dev/null": NotADirectoryError}.items():
        with pytest.raises(error, match="frontend001") as caught:
            cluster.exec(f"true; touch {tmp_path}/ran", cwd=path, check=False)
        assert caught.value.filename == str(path)
    assert not (tmp_path / "ran").exists()


@pytest.mark.parametrize("option", [{"cwd": 3}, {"cwd": "a\0"}, {"errors": "lenient"}, {"input": 3}])
def test_invalid_option_is_rejected_before_the_command_runs(cluster, tmp_path, option):
    with pytest.raises(UsageError, match=next(iter(option))):
        cluster.exec(["touch", tmp_path / "ran"], **option)
    assert not (tmp_path / "ran").exists()


def test_timeout_terminates_everything_that_the_command_started_and_keeps_its_output(cluster):
    sleep = "sh -c 'echo $$; exec sleep 600'"
    forms = ("{}", "timeout 900 {}", "env -i setsid -w {}", "setsid -f {}", "env -i sh -c '\"$@\" &' sh {}")
    with pytest.raises(subprocess.TimeoutExpired) as caught:
        cluster.exec(" & ".join([*(form.format(sleep) for form in forms), "wait"]), timeout=8)
    assert [has_ended(int(pid)) for pid in caught.value.stdout.split()] == [True] * len(forms)


@pytest.mark.full
def test_timeout_kills_what_ignores_it_but_spares_other_commands_and_submitted_jobs(cluster, tmp_path):
    os.mkfifo(queue := tmp_path / "queue")
    other = int(cluster.exec("setsid sleep 600 >/dev/null 2>&1 & echo $!").stdout)
    scheduler = ["sh", "-c", 'env $(cat "$0") sh -c "echo \\$\\$; exec sleep 600"; true', queue]
    with subprocess.Popen(scheduler, stdout=subprocess.PIPE) as process:
        with pytest.raises(subprocess.TimeoutExpired) as caught:
            cluster.exec(f"env | grep ^ELASTICLUSTER >{queue}; trap '' TERM; echo $$; sleep 600", timeout=8)
        spared = [other, int(process.stdout.readline())]
        states = [*map(read_state, spared)]
        subprocess.run(["sh", "-c", 'kill "$@"', "sh", *map(str, spared)], check=False)
    assert "Z" not in states
    assert has_ended(int(caught.value.stdout))


@pytest.mark.parametrize(
    ("send", "program"),
    [
        (
            os.killpg,
            "try: [*ThreadPoolExecutor().map(cluster.exec, commands)]\nexcept KeyboardInterrupt: pass",
        ),
        (os.kill, "with ThreadPoolExecutor() as pool: [*pool.map(cluster.exec, commands)]"),
        pytest.param(os.kill, "[*ThreadPoolExecutor().map(cluster.exec, commands)]", marks=pytest.mark.full),
    ],
    ids=["terminal", "signal", "signal ends the main thread"],
)
def test_interrupt_terminates_the_commands_of_a_thread_pool(cluster, tmp_path, send, program):
    pids = tmp_path / "pids"
    start = (
        "import signal; from concurrent.futures import ThreadPoolExecutor; import elasticluster\n"
        "signal.signal(signal.SIGINT, signal.default_int_handler)\n"
        f"cluster = elasticluster.JsonRepository('{tmp_path}/storage').get('demo')\n"
        f"commands = ['echo $$ >>{pids}; exec sleep 100'] * 2\n"
    )
    command = [sys.executable, "-c", start + program]
    with subprocess.Popen(command, stderr=subprocess.DEVNULL, process_group=0) as process:
        assert poll(lambda: pids.exists() and len(pids.read_text().split()) == 2, 60)
        send(process.pid, signal.SIGINT)
        ended = [has_ended(int(pid)) for pid in pids.read_text().split()]
    assert ended == [True, True]


def test_interruption_terminates_the_remote_processes(cluster, tmp_path):
    pid = tmp_path / "pid"

    def interrupt():
        poll(lambda: pid.exists() and pid.read_text(), 60)
        os.kill(os.getpid(), signal.SIGUSR1)

    previous = signal.signal(signal.SIGUSR1, signal.default_int_handler)
    threading.Thread(target=interrupt).start()
    try:
        with pytest.raises(KeyboardInterrupt):
            cluster.exec(["sh", "-c", 'sleep 600 & echo $! >"$0"; wait', pid])
    finally:
        signal.signal(signal.SIGUSR1, previous)
    assert has_ended(int(pid.read_text()))


@pytest.mark.parametrize(
    "command", ["", " ", [], b"ls", ["ls", None], "a\0b", pytest.param("x" * 200_000, id="long")]
)
def test_invalid_command_is_rejected(cluster, command):
    with pytest.raises(UsageError):
        cluster.exec(command)


def test_unknown_node_is_rejected(cluster):
    with pytest.raises(NodeNotFound, match="compute007"):
        cluster.exec("true", node="compute007")


def test_connection_failure_raises_an_error_even_if_check_is_false(server, tmp_path, monkeypatch):
    cluster = connect(server, tmp_path, ssh_port=free_port())
    monkeypatch.setattr(cluster, "update", lambda: None)
    with pytest.raises(ReadinessError, match=r"frontend001.*refused"):
        cluster.exec("true", check=False)


def test_calls_from_many_threads_succeed_and_never_skip_authentication(start_server, tmp_path):
    server = start_server(startups="10:30:100")
    cluster = connect(server, tmp_path)
    for _ in range(5):
        cluster.exec("true")
    cluster.download("/etc/passwd", tmp_path)
    assert server.logins == 1
    with ThreadPoolExecutor(32) as pool:
        assert [int(result.stdout) for result in pool.map(cluster.exec, ["echo 1"] * 64)] == [1] * 64
    assert count_unauthenticated(server) <= 1  # the fixture has waited for the port


@pytest.mark.parametrize(
    ("words", "logins"),
    [
        (["ssh", "demo", "true"], 1),
        (["ssh", "demo", "-o", "Compression=yes", "true"], 2),  # the option needs its own connection
        (["sftp", "demo"], 1),
        (["cp", "demo:/etc/passwd", "copy"], 1),
    ],
    ids=["ssh", "ssh with option", "sftp", "cp"],
)
def test_cli_never_skips_authentication_and_leaves_nothing(
    cluster, server, tmp_path, monkeypatch, words, logins
):
    monkeypatch.chdir(tmp_path)
    before = server.logins, count_unauthenticated(server)
    with tempfile.TemporaryDirectory(dir="/tmp") as directory:  # short enough for sockets
        environment = os.environ | {"HOME": str(tmp_path), "TMPDIR": directory}
        done = run_cli(["-s", str(tmp_path / "storage"), *words], env=environment, stdin="", timeout=120)
        assert (done.returncode, server.logins - logins, count_unauthenticated(server)) == (0, *before), done
        assert poll(lambda: not any(Path(directory).iterdir()), 30)


def test_changed_address_is_refreshed_and_changed_host_key_is_explained(server, tmp_path, monkeypatch):
    def update():
        node = cluster.nodes["frontend"][0]
        node.record = replace(node.record, ssh_port=server.port)
        cluster.repository.save_or_update(cluster)

    cluster = connect(server, tmp_path, ssh_port=free_port())
    monkeypatch.setattr(cluster, "update", update)
    assert cluster.exec(f"echo ran >>{tmp_path}/log; cat {tmp_path}/log").stdout == "ran\n"
    cluster = connect(server, tmp_path / "other", host_keys=(OTHER_KEY,))
    monkeypatch.setattr(cluster, "update", update)
    with pytest.raises(ReadinessError, match="a different host may be using this address"):
        cluster.exec("true")


def test_lost_connection_gives_255_and_the_command_is_not_repeated(cluster, tmp_path):
    assert cluster.exec(f"echo ran >>{tmp_path}/log; kill -9 $PPID", check=False).returncode == 255
    assert cluster.exec(["cat", tmp_path / "log"]).stdout == "ran\n"


def test_operation_of_another_process_leads_to_a_new_login(cluster, server):
    cluster.exec("true")
    before = server.logins
    Path(cluster.repository.store.trace_path("demo")).write_text("")  # as `setup` does
    cluster.exec("true")
    cluster.exec("true")
    assert server.logins == before + 1


def test_exec_uses_the_latest_stored_cluster_record(server, tmp_path):
    cluster = connect(server, tmp_path, ssh_port=free_port())
    other = cluster.repository.get("demo")
    other.nodes["frontend"][0].record = replace(other.record.nodes[0], ssh_port=server.port)
    other.repository.save_or_update(other)
    assert cluster.exec("echo moved").stdout == "moved\n"
    other.repository.delete(other)
    with pytest.raises(ClusterNotFound):
        cluster.exec("true")


def test_upload_and_download_round_trip(cluster, tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    (tmp_path / "data").mkdir()
    for name in ("a.txt", "b.log", "c.csv"):
        (tmp_path / "data" / name).write_text(name)
    cluster.upload("~/data/", tmp_path / "remote", exclude="*.log")
    cluster.download(tmp_path / "remote", "~/back/", exclude=["*.csv"])
    cluster.download(f"{tmp_path}/remote/c.csv", tmp_path / "copy.csv")
    assert [path.name for path in (tmp_path / "back/remote").iterdir()] == ["a.txt"]
    assert (tmp_path / "copy.csv").read_text() == "c.csv"
    with pytest.raises(ClusterError, match=r"b\.log"):
        cluster.download(tmp_path / "remote/b.log", tmp_path)


def test_destination_of_a_list_is_a_directory(cluster, tmp_path):
    (tmp_path / "a.csv").touch()
    cluster.upload([tmp_path / "a.csv"], f"{tmp_path}/remote")
    cluster.download([tmp_path / "remote/a.csv"], tmp_path / "run.1")
    assert (tmp_path / "run.1/a.csv").is_file()


def test_run_does_not_use_a_login_from_before_it(server, tmp_path, monkeypatch):
    cluster = connect(server, tmp_path)
    monkeypatch.setattr(SetupProvider, "find_job_script", lambda *_: ("frontend001", Path(__file__)))
    cluster.exec("true")
    before = server.logins
    assert Remote(cluster, "example").call("hash", files=[]) == {"digests": []}
    assert server.logins == before + 1
