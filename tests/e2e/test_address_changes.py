"""Containers can exchange addresses when a cluster resumes, and the daemons boot with the old ones."""

import json

import pytest
from tests.support.e2e.nodes import container

pytestmark = [pytest.mark.e2e, pytest.mark.full]

NODES = ("frontend001", "compute001", "compute002")


def read_address(node):
    node.reload()
    (network,) = node.attrs["NetworkSettings"]["Networks"].values()
    return network["IPAddress"]


def read_setup_start(user, cluster):
    trace = user.home / f".elasticluster/storage/{cluster}.trace.jsonl"
    header, *events = map(json.loads, trace.read_text().splitlines())
    return header["started"] + next(event["at"] for event in events if event.get("phase") == "setup")


@pytest.mark.parametrize("template", ["gridengine", "htcondor", "slurm"])
def test_cluster_resumes_after_two_nodes_exchange_addresses(template, new_user, engine):
    user = new_user(template)
    user.ok("start", template, timeout=1200)
    nodes = {name: container(engine, user, name) for name in NODES}
    for first, second in (NODES[:2], NODES[1:]):
        addresses = {name: read_address(node) for name, node in nodes.items()}
        addresses |= {first: addresses[second], second: addresses[first]}
        user.ok("pause", "--yes", template)
        for name in sorted(addresses, key=addresses.get):  # Docker assigns the lowest free address
            nodes[name].start()
        user.ok("resume", template)
        assert {name: read_address(node) for name, node in nodes.items()} == addresses
        user.ok("status", template)
        for node in nodes.values():  # no daemon was left to try an old address until systemd gave up
            journal = node.exec_run("journalctl --output=cat _PID=1").output.decode()
            assert "Started" in journal
            assert not [line for line in journal.splitlines() if "timed out" in line]
        # Before setup began, the controller had answered, so that the interrupted jobs could be held.
        recovered = nodes["frontend001"].exec_run(f"stat -c %W /run/elasticluster-holds/{template}.recovered")
        assert 0 < int(recovered.output) <= read_setup_start(user, template)
    user.ok("stop", "--yes", template)
