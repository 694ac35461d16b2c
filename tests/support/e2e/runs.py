"""Interrupt a `run`, and check what it leaves."""

import contextlib
import signal
import subprocess
from pathlib import Path

from elasticluster import JsonRepository


@contextlib.contextmanager
def run_until(user, text, *args):
    """Yield a `run` process once it has printed `text`, then kill it."""

    def reset():  # it is ignored if pytest runs in the background
        signal.signal(signal.SIGINT, signal.SIG_DFL)

    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with user.begin("run", *args, preexec_fn=reset, **pipes) as process:
        try:
            seen = ""
            while text not in seen:
                line = process.stdout.readline()
                assert line, seen
                seen += line
            yield process
        finally:
            process.kill()


def assert_nothing_left(user, engine):
    repository = JsonRepository(str(user.home / ".elasticluster/storage"))
    ours = {"label": f"elasticluster.owner={repository.owner}"}
    assert repository.store.names() == []
    assert engine.containers.list(all=True, filters=ours) == []
    assert engine.networks.list(filters=ours) + engine.volumes.list(filters=ours) == []


def list_files(directory):
    return sorted(
        str(path.relative_to(directory)) for path in Path(directory).rglob("*") if not path.is_dir()
    )
