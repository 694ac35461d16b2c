"""A cluster that the previous release started keeps its limits, and can then yield to its users' files."""

import json

import pytest
from tests.support.e2e.activity import Coordinator
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.images import slurm_image
from tests.support.e2e.nodes import container
from tests.support.fork_server import run_cli
from tests.support.released.managed_site import extract_package
from tests.support.released.record import PREVIOUS

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

STATE = "/var/lib/elasticluster-limits"
RESULT = "/tmp/result.csv"  # noqa: S108 - on a node


@pytest.fixture(scope="module")
def user(new_user, engine, tmp_path_factory):
    release = tmp_path_factory.mktemp("release")
    if not extract_package(PREVIOUS, release):
        pytest.skip("the checkout has no history")
    user = new_user("auto-idle")
    (user.home / ".elasticluster/config.d/cluster.conf").write_text(
        f"[cluster/slurm]\ncompute_nodes=1\ncompute_nodes_max=2\nimage_id={slurm_image(engine.api)}\n"
        "lifetime=5h\npause_when_idle=2h\nbudget=50\nhourly_cost=1\nimage_cache_gb=0\n"
    )
    try:
        started = run_cli(
            ["start", "slurm"], env=user.environment() | {"PYTHONPATH": str(release)}, timeout=900
        )
        assert started.returncode == 0, started.stdout + started.stderr
        yield user
    finally:
        user.ok("stop", "--yes", "--force", "slurm")


def read_limits(engine, user, name):
    """Return the deadlines and the idle limit that a node's running timer and monitor enforce."""
    units = "elasticluster-limits.timer elasticluster-limits-monitor.service"
    script = f"systemctl is-active {units} | uniq; tail -qn 2 {STATE}/deadlines {STATE}/monitor.json"
    state, *deadlines, config = container(engine, user, name).exec_run(["sh", "-c", script])[1].splitlines()
    assert state == b"active"
    limits = {key.decode(): int(time) for time, key in map(bytes.split, deadlines)}
    return limits | {"idle": json.loads(config)["idle"]}


def test_running_cluster_keeps_its_limits_across_the_upgrade(user, engine):
    before = read_limits(engine, user, "frontend001")
    assert (before.keys(), before["idle"]) == ({"lifetime", "budget", "idle"}, 7200)
    assert json.loads(user.ok("status", "--json", "slurm"))["limits"]["pause_when_idle"] == 7200
    user.ok("resume", "slurm", "--no-setup")
    for name in ("frontend001", "compute001"):
        assert read_limits(engine, user, name) == pytest.approx(before, abs=2)


def test_auto_waits_for_a_file_on_a_worker_but_not_for_the_clusters_own_files(user, engine):
    user.ok("config", "set", "slurm", "pause_when_idle=auto")
    user.ok("resume", "slurm", "--no-setup")
    assert read_limits(engine, user, "compute001")["idle"] == 1800
    user.ssh(f"srun sh -c 'hostname >{RESULT}'")
    frontend, worker = Coordinator(engine, user), container(engine, user, "compute001")
    assert worker.exec_run(["test", "-s", RESULT])[0] == 0
    restart = "systemctl restart elasticluster-limits-monitor"
    frontend.run(f'sed -i \'s/"idle": 1800/"idle": 20/\' {STATE}/monitor.json; echo 0 >{STATE}/awake-until')
    frontend.run(restart)
    wait_for(lambda: frontend.run("cat /run/elasticluster-limits/postponed 2>/dev/null || true"), 200)
    assert not frontend.is_idle()
    (warning,) = json.loads(user.ok("status", "--json", "slurm"))["warnings"]
    assert ("compute001" in warning, RESULT in warning) == (True, True)

    assert worker.exec_run(["sh", "-c", f"rm {RESULT} && {restart}"])[0] == 0
    frontend.run(restart)  # saves the rest of the postponement
    frontend.wait_until_idle(meanwhile=lambda: None)
