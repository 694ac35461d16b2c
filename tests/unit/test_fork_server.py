"""A forked command behaves like one in a new interpreter."""

import os
import subprocess
import sys

from tests.support.fork_server import run_cli


def test_forked_command_has_the_same_output_and_exit_code_as_a_new_process(tmp_path):
    options = {"env": os.environ | {"HOME": str(tmp_path)}, "cwd": tmp_path}
    assert str(tmp_path) in run_cli(["list"], **options).stderr  # it writes the default configuration
    for args in (["list"], ["list-nodes", "missing"], ["--nonsense"]):
        command = [sys.executable, "-m", "elasticluster", *args]
        new = subprocess.run(command, capture_output=True, text=True, check=False, **options)
        forked = run_cli(args, **options)
        assert (forked.returncode, forked.stdout, forked.stderr) == (new.returncode, new.stdout, new.stderr)
