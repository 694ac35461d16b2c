"""Node scripts, encoded as for SSH and run by local shells."""

import json
import os
import shutil
import subprocess

import pytest

from elasticluster._util.remote import build_script_argv, encode_command, extract_output
from elasticluster.playbooks.nodelib import poll, run
from elasticluster.setup.status import run_script

ARGUMENTS = ["", "a b", 'it\'s "$HOME" `id` !! \\\\ *', "two\nlines", "ü"]
SCRIPT = """
import os, sys
from elasticluster.playbooks.nodelib import report
report(args=sys.argv[1:], format=os.environ.get("SQUEUE_FORMAT"))
"""


@pytest.mark.parametrize("shell", ["sh", "bash", pytest.param("fish", marks=pytest.mark.requires("fish"))])
def test_script_ignores_the_login_environment(tmp_path, shell):
    (tmp_path / "probe.py").write_text(SCRIPT)
    (tmp_path / "json.py").write_text("raise SystemExit(9)")
    command = encode_command(build_script_argv(tmp_path / "probe.py", ARGUMENTS))
    environment = dict.fromkeys(("HOME", "PATH", "PYTHONHOME", "PYTHONPATH", "SQUEUE_FORMAT"), str(tmp_path))
    argv = [shutil.which(shell), "-c", f"printf Welcome; {command}"]
    stdout = subprocess.check_output(argv, cwd=tmp_path, env=environment, text=True)
    assert json.loads(extract_output(stdout)) == {"args": ARGUMENTS, "format": None}


def test_custom_role_script_keeps_the_login_environment(tmp_path):
    def run_remote(_node, command):
        environment = os.environ | {"SQUEUE_FORMAT": "%i"}
        line = f"echo Hi; {command.encode()}"
        return extract_output(subprocess.check_output(["sh", "-c", line], env=environment, text=True))

    (tmp_path / "probe.py").write_text(SCRIPT)
    assert json.loads(run_script(run_remote, "n", tmp_path / "probe.py", 1)) == {
        "args": ["1"],
        "format": "%i",
    }


def test_exit_status_and_stderr_of_a_remote_script_reach_the_caller(tmp_path):
    (tmp_path / "fail.sh").write_text('#!/bin/bash\necho "${1^^}" >&2; exit 3')
    result = run("sh", "-c", encode_command(build_script_argv(tmp_path / "fail.sh", ["no"])))
    assert (result.returncode, result.error, extract_output(result.stdout)) == (3, "NO", "")


def test_run_helper_reports_timeouts_and_missing_commands():
    assert run("sleep", "60", timeout=0).timed_out
    assert "no-such-command" in run("no-such-command").error


def test_poll_helper_returns_the_first_truthy_result_or_the_last_result_on_timeout():
    assert poll(iter([0, 0, 7]).__next__, 60, delay=0) == 7
    assert poll(iter([0, 7]).__next__, 0) == 0
