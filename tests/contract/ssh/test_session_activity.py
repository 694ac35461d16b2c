"""Which SSH sessions count as activity, on a real sshd."""

import subprocess

import pytest

from elasticluster._node.limits import monitor
from elasticluster._node.limits.sessions import SshSessions
from elasticluster._util.remote import RemoteCommand
from elasticluster.ssh.execute import Request, execute
from elasticluster.ssh.probe import SshProber
from elasticluster.ssh.runner import Runner

ACCEPTING_SSHD = ("sh", "-c", "echo acceptenv LANG; echo 'acceptenv LC_*'")


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    return tmp_path_factory.mktemp("sessions")


@pytest.fixture(scope="module")
def node(start_server, directory):
    """Return a server that runs our copy of sshrc, since it cannot be configured to read another one."""
    command = f'sh {directory}/sshrc </dev/null; exec sh -c "$SSH_ORIGINAL_COMMAND"'
    return start_server(f"AcceptEnv LANG LC_*\nForceCommand {command}")


@pytest.fixture
def sessions(node, directory):
    sshd = ("/usr/sbin/sshd", "-f", str(node.log.with_name("config")))
    sessions = SshSessions(directory / "stamp", directory / "sshrc", sshd)
    assert not sessions.has_started()
    return sessions


@pytest.fixture
def connection():
    with Runner() as runner:
        yield runner


def test_short_commands_count_and_queries_on_the_same_connection_do_not(node, sessions, connection):
    target = node.pinned()
    for use in (
        lambda: connection.output(target, "true", 60),
        lambda: connection.output(target, RemoteCommand(["true"], active=True), 60),
        lambda: execute(connection, target, Request(command="true")),
        lambda: execute(connection, target, Request(command=["true"])),
    ):
        use()
        assert sessions.has_started()
        connection.output(target, RemoteCommand(["true"]), 60)
        assert not sessions.has_started()
    assert node.logins == 1


def test_login_probe_of_status_and_the_autoscaler_does_not_count(node, sessions):
    assert SshProber().probe([node.pinned()])["compute001"].failure is None
    assert not sessions.has_started()


def test_monitor_reports_a_short_session_as_activity(node, sessions, connection, monkeypatch):
    monkeypatch.setattr(monitor, "find_busy_process", lambda *_: "")
    monkeypatch.setattr(monitor.Terminals, "were_used", lambda _: False)
    sampler = monitor.Sampler([], [], sessions)
    connection.output(node.pinned(), "true", 60)
    assert [sampler.find_activity(60), sampler.find_activity(60)] == ["SSH session", ""]


def test_no_hook_is_added_if_sshd_would_drop_the_mark_of_our_sessions(tmp_path):
    SshSessions(tmp_path / "stamp", tmp_path / "sshrc", ("sh", "-c", "echo acceptenv LANG")).has_started()
    assert not (tmp_path / "sshrc").exists()


def test_existing_sshrc_is_kept_and_gets_the_hook_once(tmp_path):
    sshrc = tmp_path / "sshrc"
    sshrc.write_text("echo custom; exit\n")
    for _ in range(2):
        sessions = SshSessions(tmp_path / "stamp", sshrc, ACCEPTING_SSHD)
        sessions.has_started()
    assert len(sshrc.read_text().splitlines()) == 2
    assert subprocess.check_output(["sh", sshrc]) == b"custom\n"
    assert sessions.has_started()


def test_new_sshrc_sets_up_x11_forwarding_and_is_silent_without_the_monitor(tmp_path):
    SshSessions(tmp_path / "stamp", tmp_path / "sshrc", ACCEPTING_SSHD).has_started()
    (tmp_path / "stamp").unlink()
    script = f"xauth() {{ cat; }}; DISPLAY=localhost:10.0; . {tmp_path}/sshrc"
    done = subprocess.run(
        ["sh", "-c", script], input=b"MIT-MAGIC-COOKIE-1 ab\n", capture_output=True, check=True
    )
    assert (done.stdout, done.stderr) == (b"", b"add unix:10.0 MIT-MAGIC-COOKIE-1 ab\n")


@pytest.mark.parametrize(
    ("variables", "counts"),
    [({"SSH_CONNECTION": "a"}, True), ({"SSH_CONNECTION": "a", "LC_ELASTICLUSTER": "1"}, False), ({}, False)],
)
def test_bash_notes_the_sessions_of_a_user_whose_own_rc_file_replaces_sshrc(tmp_path, variables, counts):
    (tmp_path / ".ssh").mkdir()
    (tmp_path / ".ssh/rc").touch()
    bashrc, absent = tmp_path / "bash.bashrc", tmp_path / "bashrc"
    bashrc.write_text('[ -z "${PS1-}" ] && return\n')
    sessions = SshSessions(tmp_path / "stamp", tmp_path / "sshrc", ACCEPTING_SSHD, (bashrc, absent))
    sessions.has_started()
    command = ["/bin/bash", "--norc", "-uc", f". {bashrc}"]
    subprocess.run(command, env={"HOME": str(tmp_path), **variables}, check=True)
    assert (sessions.has_started(), absent.exists()) == (counts, False)
