"""Tests that run an earlier release's code must not get this version from the fork server."""

import os

from tests.support.fork_server import run_cli


def test_another_copy_of_the_package_takes_precedence(tmp_path):
    (tmp_path / "elasticluster").mkdir()
    (tmp_path / "elasticluster/__init__.py").write_text("raise SystemExit(42)")
    done = run_cli([], env=os.environ | {"PYTHONPATH": str(tmp_path)})
    assert done.returncode == 42
