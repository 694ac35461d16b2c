"""A forked command behaves like one in a new interpreter."""

import os
import subprocess
import sys

from tests.support.fork_server import build_cli_command, run_cli


def test_forked_command_has_the_same_output_and_exit_code_as_a_new_process(tmp_path):
    options = {"env": os.environ | {"HOME": str(tmp_path)}, "cwd": tmp_path}
    assert str(tmp_path) in run_cli(["list"], **options).stderr  # it writes the default configuration
    for args in (["list"], ["list-nodes", "missing"], ["--nonsense"]):
        command = [sys.executable, "-m", "elasticluster", *args]
        new = subprocess.run(command, capture_output=True, text=True, check=False, **options)
        forked = run_cli(args, **options)
        assert (forked.returncode, forked.stdout, forked.stderr) == (new.returncode, new.stdout, new.stderr)


def test_commands_run_concurrently_and_die_with_their_client(tmp_path):
    env = os.environ | {"HOME": str(tmp_path), "PYTHONPATH": str(tmp_path)}
    (tmp_path / "stuck.py").write_text("import time\nprint('waiting', flush=True)\ntime.sleep(600)\n")
    (tmp_path / "stuck-1.dist-info").mkdir()
    (tmp_path / "stuck-1.dist-info/METADATA").write_text("Name: stuck\n")
    (tmp_path / "stuck-1.dist-info/entry_points.txt").write_text(
        "[elasticluster.commands]\nstuck=stuck:Stuck"
    )
    with subprocess.Popen([*build_cli_command(env), "stuck"], env=env, stdout=subprocess.PIPE) as client:
        assert client.stdout.readline() == b"waiting\n"
        other = run_cli(["--version"], env=os.environ)
        assert other.returncode == 0
        client.kill()
        assert client.stdout.read() == b""


def test_another_copy_of_the_package_takes_precedence(tmp_path):
    (tmp_path / "elasticluster").mkdir()
    (tmp_path / "elasticluster/__init__.py").write_text("raise SystemExit(42)")
    done = run_cli([], env=os.environ | {"PYTHONPATH": str(tmp_path)})
    assert done.returncode == 42
