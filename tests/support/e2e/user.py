"""A user with a private home directory."""

import json
import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from tests.support.fork_server import run_cli

from elasticluster.config.default import deploy_default

SPARING = """\
[setup/slurm]
global_var_slurm_accounting=no
global_var_slurm_mpi=no
"""


@dataclass
class User:
    """Runs the CLI with a private home directory."""

    home: Path

    def environment(self):
        return os.environ | {"HOME": str(self.home), "TMPDIR": str(self.home / "tmp")}

    def run(self, *args, stdin="", timeout=600):
        """Run a command to completion."""
        return run_cli(args, env=self.environment(), stdin=stdin, timeout=timeout)

    def begin(self, *args, **popen):
        """Start a command in the background."""
        command = [sys.executable, "-m", "elasticluster", *args]
        return subprocess.Popen(command, env=self.environment(), text=True, **popen)

    def ok(self, *args, **options):
        """Run a command that must succeed and return its stdout."""
        result = self.run(*args, **options)
        assert result.returncode == 0, f"{args}: {result.returncode}\n{result.stdout}\n{result.stderr}"
        return result.stdout

    def ssh(self, command, cluster="slurm"):
        """Run a shell command on the frontend and return its stdout."""
        return self.ok("ssh", cluster, "--", command)

    def uuids(self):
        """Return the UUIDs of this user's stored clusters."""
        files = (self.home / ".elasticluster/storage").glob("*.json")
        return [json.loads(file.read_text())["cluster"]["uuid"] for file in files]

    def configure(self, text):
        """Replace the entire configuration."""
        self.spend()
        folder = self.home / ".elasticluster"
        folder.mkdir(exist_ok=True)
        (folder / "config").write_text(text)

    def spare(self):
        """Disable accounting and MPI, which take half the startup time and matter to few tests."""
        deploy_default(self.home / ".elasticluster/config")
        folder = self.home / ".elasticluster/config.d"
        folder.mkdir()
        (folder / "sparing.conf").write_text(SPARING)

    def spend(self):
        """Undo :meth:`spare`."""
        (self.home / ".elasticluster/config.d/sparing.conf").unlink(missing_ok=True)
