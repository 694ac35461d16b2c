"""The runner's limits, errors and shared connections, against real OpenSSH servers."""

import contextlib
import multiprocessing
import os
import pickle
import resource
import shutil
import signal
import stat
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import pytest
from tests.support.leftovers import nothing_left_over
from tests.support.ports import free_port
from tests.support.processes import read_state

from elasticluster._node.limits.monitor import ACTIVE_FLAG
from elasticluster._util.pool import run_all
from elasticluster._util.remote import RemoteCommand
from elasticluster.cluster._jobs import sessions as agent_sessions
from elasticluster.model import Layer
from elasticluster.playbooks.nodelib import poll
from elasticluster.ssh import master, multiplexing, pool
from elasticluster.ssh.errors import (
    CommandFailedError,
    ConnectionLostError,
    NoResponseError,
    ReplyTooLargeError,
    UnreachableError,
)
from elasticluster.ssh.hostkeys import fingerprint
from elasticluster.ssh.runner import Runner

pytestmark = [pytest.mark.integration, pytest.mark.requires("linux")]

OTHER_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f"
HANG = "echo started; read -r _"  # until the session closes


@pytest.fixture(scope="module")
def shared():
    with Runner() as runner:
        yield runner


@pytest.fixture
def runner():
    with Runner() as runner:
        yield runner


@pytest.fixture
def target(server):
    return server.pinned()


def find_processes(text):
    """Return the IDs of the processes whose command line contains `text`."""
    found = []
    for path in Path("/proc").glob("[0-9]*/cmdline"):
        with contextlib.suppress(OSError):
            if os.fsencode(text) in path.read_bytes():
                found.append(int(path.parent.name))
    return found


def get_socket(runner, target):
    with runner.connect(target) as connection:
        return connection.path


def find_sshd(runner, target):
    """Return the ID of the server's process for the runner's connection."""
    return int(runner.output(target, "echo $PPID", 60))


def wait_for_each_other(runner, target, directory, count):
    """Run commands that end only once all of them have started."""
    script = f'touch "$0/$1"; until set -- "$0"/*; [ $# = {count} ]; do sleep 0.5; done'
    commands = [RemoteCommand(["sh", "-c", script, str(directory), str(number)]) for number in range(count)]
    run_all(lambda command: runner.output(target, command, 120), commands, count)


# -- replies and limits ------------------------------------------------------------------------------


def test_reply_has_the_status_and_both_streams(shared, target):
    command = RemoteCommand(["sh", "-c", 'cat; printf %s "$0" >&2; exit 255', "$HOME 'a'"])
    assert shared.run(target, command, timeout=60, stdin=b"x" * 10**6) == (255, "x" * 10**6, "$HOME 'a'")


def test_standard_error_can_be_watched_while_the_command_runs(shared, target, tmp_path):
    def watch(stderr):
        if stderr.endswith("working\n"):
            (tmp_path / "seen").touch()

    script = 'echo working >&2; until [ -e "$0" ]; do sleep 0.2; done; echo done'
    command = RemoteCommand(["sh", "-c", script, str(tmp_path / "seen")], watch=watch)
    assert shared.output(target, command, 60) == "done\n"


def test_active_command_carries_the_flag_that_the_idle_monitor_expects():
    assert RemoteCommand(["true"], active=True).encode().endswith(f" {ACTIVE_FLAG}")
    assert ACTIVE_FLAG not in RemoteCommand(["true"]).encode()


def test_login_shell_that_exits_early_is_not_taken_for_an_empty_reply(start_server, runner):
    with pytest.raises(CommandFailedError, match="without running"):
        runner.output(start_server("ForceCommand true").pinned(), RemoteCommand(["true"]), 60)


def test_endless_output_exceeds_the_size_limit(runner, target):
    with pytest.raises(ReplyTooLargeError, match="100,000"):
        runner.run(target, "yes", timeout=60, limit=100_000)


def test_steady_output_does_not_extend_a_deadline_and_stderr_is_bounded(runner, target):
    with pytest.raises(NoResponseError):
        runner.run(target, "while echo .; do sleep 0.05; done", timeout=0.3)
    assert len(runner.run(target, "yes | head -c 1000000 >&2", timeout=60).stderr) < 100_000


@pytest.mark.parametrize("action", ["read", "write", "wait"])
def test_silence_ends_a_dialogue(shared, target, action):
    actions = {
        "read": lambda session: session.stdout.read(),
        "write": lambda session: session.stdin.write(bytes(2**25)),
        "wait": lambda session: session.wait(),
    }
    command = "while echo . >&2; do sleep 0.05; done"  # messages are not progress
    with shared.open(target, command, silence=0.2, limit=None) as session, pytest.raises(NoResponseError):
        actions[action](session)


def test_caller_is_told_about_silence_and_can_still_get_its_reply(shared, target, tmp_path):
    command = f"until [ -e {tmp_path}/go ]; do sleep 0.1; done; echo late"
    with shared.open(
        target, command, silence=60, limit=100, on_silence=lambda _: (tmp_path / "go").touch()
    ) as session:
        assert (session.stdout.read(), session.wait()) == (b"late\n", 0)


def test_closing_a_session_wakes_the_thread_that_reads_it(runner, target):
    with runner.open(target, HANG, silence=600, limit=100) as session, ThreadPoolExecutor() as threads:
        assert session.stdout.readline() == b"started\n"
        reading = threads.submit(session.stdout.read)
        session.close()
        assert reading.result(60) == b""


def test_silent_command_does_not_end_the_others_on_its_connection(runner, target):
    with runner.open(target, "cat", silence=60, limit=100) as session:
        with pytest.raises(NoResponseError):
            runner.run(target, "while echo . >&2; do sleep 0.05; done", timeout=0.1)
        runner.close()
        with session.stdin:
            session.stdin.write(b"still here")
        assert (session.stdout.read(), session.wait()) == (b"still here", 0)


# -- failures to connect -----------------------------------------------------------------------------


def fail_to_connect(runner, target):
    with pytest.raises(UnreachableError) as caught:
        runner.output(target, "true", 60)
    error = pickle.loads(pickle.dumps(caught.value))  # noqa: S301 - as in a process pool
    assert error.message == caught.value.message
    return error.layer, error.reason


def test_changed_host_key_is_explained(runner, target, server):
    layer, reason = fail_to_connect(runner, replace(target, host_keys=(OTHER_KEY,)))
    assert layer is Layer.HOST_KEY
    assert reason.index(fingerprint(server.host_key)) < reason.index(fingerprint(OTHER_KEY))
    assert fail_to_connect(runner, replace(target, host_keys=()))[0] is Layer.HOST_KEY


def test_failed_step_of_a_login_is_named(runner, target, silent):
    assert fail_to_connect(runner, replace(target, user="nobody-here"))[0] is Layer.LOGIN
    assert fail_to_connect(runner, replace(target, port=free_port()))[0] is Layer.REFUSED
    assert fail_to_connect(runner, replace(target, port=silent, timeout=0.3))[0] is Layer.TIMED_OUT
    proxied = replace(target, proxy_command="sh -c 'echo token expired >&2'")
    layer, reason = fail_to_connect(runner, proxied)
    assert (layer, reason.rpartition(": ")[2]) == (Layer.PROXY, "token expired")


def test_failure_of_the_gateway_is_told_from_that_of_the_node(runner, target):
    gateway = replace(target, name="frontend001")
    layer, reason = fail_to_connect(runner, replace(target, via=replace(gateway, host_keys=(OTHER_KEY,))))
    assert (layer, reason.partition(":")[0]) == (Layer.GATEWAY, "through frontend001")
    assert "unreachable from the gateway" in fail_to_connect(runner, replace(target, port=1, via=gateway))[1]


# -- sharing -----------------------------------------------------------------------------------------


@pytest.mark.parametrize("route", ["direct", "gateway", "proxy"])
def test_commands_share_one_login_until_the_runner_is_closed(runner, server, target, relay, route):
    routes = {"gateway": {"via": replace(target, name="frontend001")}, "proxy": {"proxy_command": relay}}
    target, before = replace(target, **routes.get(route, {})), server.logins
    first = find_sshd(runner, target)
    assert {find_sshd(runner, target) for _ in range(12)} == {first}
    assert server.logins - before == 1 + bool(target.via)
    runner.close()
    assert find_sshd(runner, target) != first


def test_expired_session_of_a_run_is_replaced_without_a_new_login(runner, server, target, monkeypatch):
    monkeypatch.setattr(agent_sessions, "_LIFETIME", 0)
    idle, before = agent_sessions.Sessions(), server.logins

    def use():
        with idle.lease("", lambda: runner.open(target, HANG, silence=60, limit=100)) as lease:
            assert (lease.is_new, lease.session.stdout.readline()) == (True, b"started\n")
            lease.is_reusable = True

    for _ in range(3):
        use()
    assert server.logins - before == 1
    multiplexing.terminate(get_socket(runner, target))
    use()
    idle.close()
    assert server.logins - before == 2


@pytest.mark.parametrize(("sessions", "count"), [(10, 32), pytest.param(1, 12, marks=pytest.mark.full)])
def test_long_commands_run_concurrently_within_the_limits_of_sshd(
    start_server, runner, tmp_path, sessions, count
):
    server = start_server(f"MaxSessions {sessions}", startups="2" if sessions > 1 else "10:30:100")
    wait_for_each_other(runner, server.pinned(), tmp_path, count)
    assert len([*tmp_path.iterdir()]) == count


@pytest.mark.full
def test_many_nodes_need_few_files_and_processes(runner, target, monkeypatch):
    monkeypatch.setattr(pool, "_MAX_INDIRECT", 3)
    gateway = replace(target, name="frontend001")
    nodes = [replace(target, name=f"compute{number}", via=gateway) for number in range(40)]
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (256, limits[1]))  # as on macOS
    try:
        assert run_all(lambda node: runner.output(node, "echo up", 120), nodes, 32) == ["up\n"] * 40
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, limits)
    assert sum(path.is_socket() for path in get_socket(runner, gateway).parent.iterdir()) <= 4


def test_command_that_loses_its_connection_is_not_repeated(runner, target, tmp_path):
    find_sshd(runner, target)
    with pytest.raises(ConnectionLostError):
        runner.output(target, f"echo ran >>{tmp_path}/log; kill -9 $PPID", 60)
    assert runner.output(target, f"cat {tmp_path}/log", 60) == "ran\n"


@pytest.mark.parametrize(
    "failure",
    [signal.SIGKILL, pytest.param(signal.SIGSTOP, marks=pytest.mark.full)],
    ids=["closed", "silent"],
)
@pytest.mark.parametrize("route", ["direct", pytest.param("gateway", marks=pytest.mark.full)])
def test_connection_that_a_reboot_has_broken_is_replaced(runner, target, tmp_path, failure, route):
    broken = target = replace(target, timeout=10)
    if route == "gateway":
        target = replace(target, name="compute002", via=broken)
    sshd = find_sshd(runner, broken)
    os.kill(sshd, failure)
    try:
        runner.output(target, f"echo ran >>{tmp_path}/log", 60)
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.kill(sshd, signal.SIGCONT)
    runner.close()
    assert poll(lambda: read_state(sshd) == "Z", 60)
    assert (tmp_path / "log").read_text() == "ran\n"


@pytest.mark.filterwarnings("ignore:This process .* is multi-threaded")
def test_forked_process_neither_uses_nor_closes_the_connection_of_its_parent(runner, target):
    def use_and_close():
        results.put(find_sshd(runner, target))
        runner.close()

    context = multiprocessing.get_context("fork")
    sshd, results = find_sshd(runner, target), context.SimpleQueue()
    with runner.open(target, "cat", silence=60, limit=100) as session:
        child = context.Process(target=use_and_close)
        child.start()
        child.join(60)
        with session.stdin:
            session.stdin.write(b"still here")
        assert (session.stdout.read(), session.wait()) == (b"still here", 0)
    assert child.exitcode == 0
    assert results.get() != sshd == find_sshd(runner, target)


# -- what is left behind -----------------------------------------------------------------------------


def test_socket_is_private_and_its_path_fits_on_macos(target, tmp_path, monkeypatch):
    (deep := tmp_path / ("long name" * 10)).mkdir()
    monkeypatch.setattr(tempfile, "tempdir", str(deep))
    with nothing_left_over(), Runner() as runner:
        path = get_socket(runner, target)
        assert len(f"{path}.0123456789abcdef") < 104
        assert stat.S_IMODE(path.parents[1].stat().st_mode) == 0o700
    assert not path.parents[1].exists()
    assert poll(lambda: not find_processes(path.parents[1]), 30)


def test_idle_connection_closes_and_is_reopened(runner, target, monkeypatch):
    monkeypatch.setattr(master, "IDLE_SECONDS", 1)
    path = get_socket(runner, target)
    assert poll(lambda: not path.exists(), 30)
    assert runner.output(target, "echo again", 60) == "again\n"


def test_killed_program_leaves_no_process_or_socket_although_its_command_hangs(target, relay):
    program = (
        "import os, pickle, sys, time; from elasticluster.ssh.runner import Runner\n"
        "runner, target = Runner(), pickle.load(sys.stdin.buffer)\n"
        "command = 'while kill -0 $PPID; do sleep 1; done'\n"
        "with runner.connect(target) as master, runner.start(target, command):\n"
        "    print(master.path.parents[1], flush=True); os.kill(os.getpid(), 9)"
    )
    data = pickle.dumps(replace(target, proxy_command=relay))
    done = subprocess.run([sys.executable, "-c", program], input=data, capture_output=True, check=False)
    directory = Path(done.stdout.decode().strip())
    assert (done.returncode, directory.name[:3]) == (-signal.SIGKILL, "ec-")
    traces = (directory, relay.split("'")[1])
    assert poll(lambda: not (directory.exists() or any(map(find_processes, traces))), 30)


def test_idle_program_reconnects_after_the_system_has_cleaned_its_temporary_files(runner, target):
    for node in (target, replace(target, name="compute002")):
        multiplexing.terminate(path := get_socket(runner, node))  # as the idle timeout does
    assert poll(lambda: not any(map(Path.is_socket, path.parents[1].rglob("*"))), 30)  # ssh deletes them
    shutil.rmtree(path.parents[1])
    assert runner.output(target, "echo again", 60) == "again\n"


def test_command_succeeds_after_the_many_connections_of_a_burst_have_closed(runner, target, monkeypatch):
    monkeypatch.setattr(pool, "_MAX_SESSIONS", 1)
    monkeypatch.setattr(pool, "_ATTEMPTS", 2)
    with contextlib.ExitStack() as stack:
        for _ in range(3):
            multiplexing.terminate(stack.enter_context(runner.connect(target)).path)
    assert runner.output(target, "echo again", 60) == "again\n"
