"""Adding and withdrawing elastic Slurm workers, against stub commands."""

import json
import os

import pytest
from tests.support.playbooks.fake_slurm import FakeSlurm, running
from tests.support.playbooks.programs import install, told

ADDRESSES = {"compute001": "10.0.0.1", "compute002": "10.0.0.2"}


def build_conf(*members, cpus=8):
    states = {name: "UNKNOWN" if name in members else "FUTURE" for name in ADDRESSES}
    return "".join(f"NodeName={name} CPUs={cpus} State={state}\n" for name, state in states.items())


@pytest.fixture
def slurm(tmp_path):
    """Return a controller with one worker and one placeholder."""
    slurm = FakeSlurm(tmp_path)
    (tmp_path / "slurm.conf").write_text(build_conf("compute001"))
    os.utime(tmp_path / "slurm.conf", (1000, 1000))
    install(
        tmp_path, "systemctl", 'shift; for s; do test -e "stopped-$s" && echo failed || echo active; done'
    )
    slurm.set_nodes(compute001="IDLE", compute002="FUTURE+DRAIN")
    return slurm


def update(slurm, *members, **options):
    files = {"slurm.conf": build_conf(*members, **options), "gres.conf": "# comment"}
    wanted = {"files": files, "facts": "{}", "addresses": {name: ADDRESSES[name] for name in members}}
    return slurm.query("elastic.py", ".", ".", "munge", "slurmdbd", stdin=json.dumps(wanted))


def read_conf(slurm):
    path = slurm.path / "slurm.conf"
    return path.read_text(), "needs no restart" if path.stat().st_mtime == 1000 else "needs a restart"


def test_new_worker_gets_its_address_before_being_resumed(slurm):
    assert update(slurm, *ADDRESSES) == {"changed": True, "current": True}
    assert told(slurm.path) == [
        "update NodeName=compute001,compute002 NodeAddr=10.0.0.1,10.0.0.2",
        "update NodeName=compute002 State=RESUME",
    ]
    assert read_conf(slurm) == (build_conf(*ADDRESSES), "needs no restart")


@pytest.mark.parametrize(
    ("state", "reason"),
    [
        ("IDLE+DRAIN\n   Reason=elasticluster-leaving [root@1]\n", "leaving"),
        ("IDLE+DRAIN\n   Reason=elasticluster-lost [root@1]\n", "lost"),
        ("IDLE", "lost"),
        ("FUTURE", "lost"),  # hidden by Slurm, although it has a job
    ],
)
def test_removed_worker_becomes_a_placeholder_node_without_a_controller_restart(slurm, state, reason):
    slurm.set_nodes(compute001=state, compute002="FUTURE")
    slurm.set_jobs(running("1", "compute001"))
    assert update(slurm) == {"changed": True, "current": True}
    assert told(slurm.path) == [
        f"update NodeName=compute001 State={step} Reason=elasticluster-{reason}"
        for step in ("DOWN", "FUTURE", "DRAIN")
    ]
    assert read_conf(slurm) == (build_conf(), "needs no restart")


def test_repeating_an_update_with_the_same_workers_changes_nothing(slurm):
    update(slurm, "compute001")
    assert update(slurm, "compute001") == {"changed": False, "current": True}


def test_cpu_count_change_is_deferred_until_the_controller_restarts(slurm):
    assert update(slurm, *ADDRESSES, cpus=4) == {"changed": False, "current": False}
    assert told(slurm.path) == []
    assert read_conf(slurm)[0] == build_conf("compute001")


def test_controller_is_marked_for_restart_if_scontrol_cannot_update_the_workers(slurm):
    install(slurm.path, "scontrol", "exit 1")
    assert not update(slurm, *ADDRESSES)["current"]
    assert read_conf(slurm) == (build_conf(*ADDRESSES), "needs a restart")


@pytest.mark.parametrize("service", ["slurmctld", "slurmdbd"])
def test_controller_is_reported_out_of_date_if_a_service_is_stopped(slurm, service):
    (slurm.path / f"stopped-{service}").touch()
    assert not update(slurm, *ADDRESSES)["current"]


def test_controller_is_reported_out_of_date_after_an_interrupted_reconfiguration(slurm):
    os.utime(slurm.path / "elasticluster-told", (0, 0))
    assert not update(slurm, *ADDRESSES)["current"]
