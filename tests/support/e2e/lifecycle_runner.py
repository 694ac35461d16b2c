"""Runs the lifecycle suite from a test."""

from __future__ import annotations

import contextlib
import os
import shlex
import time
from collections.abc import Iterator
from pathlib import Path

from tests.lifecycle.cluster import ClusterUnderTest
from tests.lifecycle.driver import BaseDriver
from tests.lifecycle.suite import STEPS, Lifecycle
from tests.support.fork_server import build_cli_command

KEEP = os.environ.get("LIFECYCLE_KEEP")
CONFIGURATION = """
[cloud/test]
{cloud}

[login/test]
image_user=debian

[setup/test]
provider=ansible
{setup}

[cluster/test]
cloud=test
login=test
setup=test
image_id={image}
flavor={flavor}
frontend_nodes=1
compute_nodes={workers}
ssh_to=frontend
start_timeout=900
ssh_probe_timeout=60
"""


@contextlib.contextmanager
def open_cluster(home: Path, *, setup: str, **settings: object) -> Iterator[ClusterUnderTest]:
    home.mkdir(parents=True, exist_ok=True)
    setup = "\n".join(line.strip() for line in setup.splitlines())
    (home / "config").write_text(CONFIGURATION.format(setup=setup, **settings))
    cluster = ClusterUnderTest("lifecycle", "test", home / "config", home, os.environ | {"HOME": str(home)})
    if not KEEP:  # otherwise, the command in the note must outlast this process
        cluster.program = build_cli_command(cluster.environment)
    stop = ("stop", "--yes", "--force", cluster.name)
    try:
        yield cluster
    except BaseException as error:
        error.add_note(f"Command log: {cluster.log}")
        if KEEP:
            error.add_note(f"To destroy the cluster: {shlex.join(cluster.build_command(*stop))}")
        else:
            cluster.run(*stop, expect=None)
        raise


def run_suite(driver: BaseDriver) -> str:
    """Run the steps that have not passed yet, and return the cluster's UUID."""
    cluster = driver.cluster
    if not cluster.exists():
        (cluster.directory / "progress.json").unlink(missing_ok=True)
    suite = Lifecycle(driver)
    if suite.progress.passed:
        suite.repair()
    for step in STEPS[len(suite.progress.passed) :]:
        print(time.strftime("%T"), step, flush=True)  # noqa: T201
        if step == "stop":
            uuid = cluster.evaluate("cluster.record.uuid")
        suite.run_step(step)
    return uuid
