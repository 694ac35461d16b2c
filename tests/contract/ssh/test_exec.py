"""`Cluster.exec`, `upload` and `download` against a real OpenSSH server."""

import os
import shutil
import signal
import subprocess
import threading
from dataclasses import replace
from pathlib import Path

import pytest
from tests.support.ports import free_port

from elasticluster import Cluster, JsonRepository
from elasticluster.exceptions import ClusterError, ClusterNotFound, NodeNotFound, ReadinessError, UsageError
from elasticluster.model import NodeState
from elasticluster.playbooks.nodelib import poll
from elasticluster.ssh.hostkeys import write_known_hosts

pytestmark = pytest.mark.requires("linux")

ODD_WORDS = ["a b", "it's", '"$HOME" `id` !x', "back\\\\slash\nnewline", "", "*", "-n", "é"]


def connect(server, directory, **changes):
    repository = JsonRepository(str(directory / "storage"))
    cluster = Cluster("demo", user_key_private=str(server.key), repository=repository)
    node = cluster.add_node("frontend", "image", server.user, "flavor", "default")
    address = {"public_ip": "127.0.0.1", "ssh_port": server.port, "host_keys": (server.host_key,)}
    node.record = replace(node.record, **{"state": NodeState.READY, **address, **changes})
    repository.save_or_update(cluster)
    write_known_hosts(cluster.record, cluster.known_hosts_file)
    return cluster


@pytest.fixture
def cluster(server, tmp_path):
    return connect(server, tmp_path)


def has_ended(pid):
    status = Path(f"/proc/{pid}/stat")
    return poll(lambda: not status.exists() or ") Z " in status.read_text(), 30)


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


def test_timeout_terminates_the_remote_processes_and_keeps_their_output(cluster):
    with pytest.raises(subprocess.TimeoutExpired) as caught:
        cluster.exec("sleep 600 & echo $!; wait", timeout=8)
    assert has_ended(int(caught.value.stdout))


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


def test_list_of_one_file_is_renamed_unless_the_destination_ends_in_a_slash(cluster, tmp_path):
    (tmp_path / "a.csv").touch()
    cluster.upload([tmp_path / "a.csv"], f"{tmp_path}/remote/")
    cluster.download([tmp_path / "remote/a.csv"], tmp_path / "b.csv")
    assert (tmp_path / "b.csv").is_file()
