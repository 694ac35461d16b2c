"""The shipped template `htcondor`: a real pool in containers, which grows and shrinks while a job runs."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

import pytest

pytestmark = pytest.mark.e2e

SETTINGS = """
[setup/htcondor]
compute_var_htcondor_memory_mb=3000
global_var_htcondor_conf={MAX_HISTORY_ROTATIONS: 7}
"""
NODES = ["compute001", "compute002", "frontend001"]
# Each of the jobs waits until all have begun: they run at the same time, each on a node of its own.
ARRAY = """
executable = /bin/sh
arguments = "-c 'touch begun.$(Process); until ls begun.0 begun.1 begun.2; do sleep 0.1; done >&2; hostname'"
output = array.$(Process)
log = array.log
queue 3
"""
LONG = """
executable = /bin/sh
arguments = "-c 'until test -e told; do sleep 0.2; done; hostname'"
requirements = Machine == "frontend001.elasticluster.internal"
output = long.out
log = long.log
queue
"""


@pytest.fixture(scope="module")
def pool(new_user: Any) -> Iterator[Any]:
    """Start the template with some variables."""
    user = new_user("htcondor")
    (user.home / ".elasticluster/config.d/mine.conf").write_text(SETTINGS)
    user.ok("start", "htcondor")
    yield user
    user.run("stop", "--yes", "--force", "htcondor")


def on(pool: Any, command: str, stdin: str = "") -> str:
    return str(pool.ok("ssh", "htcondor", "--", command, stdin=stdin))


def submit(pool: Any, name: str, description: str) -> None:
    on(pool, f"cat > {name}.sub; condor_submit {name}.sub", stdin=description)


def status(pool: Any) -> dict[str, str]:
    """Return each worker's scheduler state."""
    nodes = json.loads(pool.run("status", "--json", "htcondor").stdout)["nodes"]
    return {node["name"]: node["scheduler"]["state"] for node in nodes}


def test_jobs_run_on_all_nodes_at_once(pool: Any) -> None:
    submit(pool, "array", ARRAY)
    assert sorted(on(pool, "condor_wait -wait 60 array.log >&2; cat array.?").split()) == NODES


@pytest.mark.parametrize(
    ("line", "pattern"),
    [
        ("request_cpus = 64", r"\b64\b.*\b1\b.*request_cpus"),
        ("request_memory = 1TB", r"\b1048576\b.*\b3000\b.*request_memory"),
    ],
)
def test_job_that_no_node_can_run_is_refused(pool: Any, line: str, pattern: str) -> None:
    refused = pool.run(
        "ssh", "htcondor", "--", "condor_submit -", stdin=f"executable=/bin/true\n{line}\nqueue\n"
    )
    assert refused.returncode != 0
    assert re.search(pattern, refused.stderr)


def test_settings_of_the_user_count(pool: Any) -> None:
    assert on(pool, "condor_config_val MAX_HISTORY_ROTATIONS").strip() == "7"
    assert on(pool, "condor_status -af TotalSlotMemory | sort").split() == ["2048", "3000", "3000"]


def test_every_user_sees_the_pool_from_every_node(pool: Any) -> None:
    seen = pool.ok(
        "ssh", "htcondor", "-n", "compute001", "--", "condor_status -af Machine; condor_q -name frontend001"
    )
    assert {*re.findall(r"^(\w+)\.elasticluster\.internal$", seen, re.MULTILINE)} == {*NODES}


def test_second_setup_changes_nothing(pool: Any) -> None:
    again = pool.run("setup", "-v", "htcondor")
    assert re.findall(r"changed=(\d+)", again.stdout + again.stderr) == ["0", "0", "0"]


def test_job_lives_while_nodes_come_and_go(pool: Any) -> None:
    submit(pool, "long", LONG)
    pool.ok("resize", "--add", "1:compute", "htcondor")
    assert status(pool) == {**dict.fromkeys(NODES, "idle"), "compute003": "idle", "frontend001": "busy"}
    pool.ok("remove-node", "--yes", "htcondor", "compute001")
    shown = pool.ok("status", "htcondor")
    assert re.search(r"^queue +up +1 +0$", shown, re.MULTILINE)
    assert "compute001" not in shown + on(pool, "condor_status")
    on(pool, "touch told; condor_wait -wait 60 long.log")
    assert on(pool, "cat long.out; condor_history -af NumJobStarts -limit 1").split() == ["frontend001", "1"]


def test_stop_leaves_nothing(pool: Any, residue: Any) -> None:
    (uuid,) = pool.uuids()
    assert len(residue(uuid)) > 0
    pool.ok("stop", "--yes", "htcondor")
    assert residue(uuid) == []
