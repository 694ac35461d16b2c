"""Resizing, pausing, adopting and garbage-collecting a real cluster from the command line.

The playbook is empty for speed; other tests cover how services react.
"""

import json
import os
import pty
import re
import subprocess

import pytest
from tests.clouds.assertions import assert_mentions
from tests.support.e2e.custom_playbook import NOTHING

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

CONFIG = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[setup/mine]
provider=ansible
playbook_path={playbook}
frontend_groups=front
compute_groups=work
gpu_groups=work

[cluster/slurm]
cloud=local
login=local
setup=mine
image_id=debian-13
flavor=1cpu-0.5ram
frontend_nodes=1
compute_nodes=1
gpu_nodes=0

[cluster/slurm/gpu]
flavor=1cpu-0.625ram

[cluster/big]
cloud=local
login=local
setup=mine
image_id=debian-13
flavor=1cpu-0.75ram
compute_nodes=1
"""
FAILING = """
- name: A play of mine
  hosts: all
  gather_facts: false
  tasks:
    - name: Look for the impossible
      ansible.builtin.command: test -e /tmp/mended
      changed_when: false
"""
HINTS = ("elasticluster start slurm\n", "elasticluster stop slurm\n")
KEPT = "were kept"
NOT_VERIFIED = "Your cluster `slurm` is set up, not verified: front, work\n"


@pytest.fixture(scope="module")
def user(new_user):
    """Yield a user whose cluster has one frontend and one compute node."""
    made = new_user("resize")
    made.configure(CONFIG.format(playbook=made.home / "mine.yml"))
    (made.home / "mine.yml").write_text(NOTHING)
    made.ok("start", "slurm")
    yield made
    made.run("stop", "--yes", "--force", "slurm")
    made.run("gc", "--yes")


@pytest.fixture
def failing(user):
    """Make the playbook fail on nodes without /tmp/mended."""
    (user.home / "mine.yml").write_text(FAILING)
    yield
    (user.home / "mine.yml").write_text(NOTHING)


def nodes(user):
    listed = json.loads(user.ok("list-nodes", "--json", "slurm"))["nodes"]
    return {node["name"]: node for node in listed}


def machines(engine, user):
    """Return the names of the nodes whose containers exist."""
    (uuid,) = user.uuids()
    found = engine.containers.list(all=True, filters={"label": f"elasticluster.uuid={uuid}"})
    return sorted(container.labels["elasticluster.node"] for container in found)


def find_node_names(text):
    return re.findall(r"\b(?:frontend|compute|gpu)\d{3}\b", text)


def test_dry_run_changes_nothing(user, engine):
    plan = user.ok("resize", "-a", "2:compute,1:gpu", "-r", "1:compute", "--dry-run", "slurm")
    (machine,) = (node["instance_id"] for node in nodes(user).values() if node["kind"] == "compute")
    assert [line for line in plan.splitlines() if line.startswith("  ")] == [
        "  + 2 compute nodes (debian-13, 1cpu-0.5ram)",
        "  + 1 gpu node (debian-13, 1cpu-0.625ram)",
        f"  - compute001 (instance {machine})",
    ]
    assert machines(engine, user) == ["compute001", "frontend001"]


def test_added_nodes_get_the_flavor_of_the_newest_node_or_the_template(user, engine):
    told = user.ok("resize", "-a", "1:compute", "-t", "big", "slurm")
    assert "- compute nodes: 2\n" in told
    assert told.endswith(NOT_VERIFIED)
    user.ok("resize", "--add", "1:compute,1:gpu", "slurm")
    assert {name: node["flavor"] for name, node in nodes(user).items()} == {
        "frontend001": "1cpu-0.5ram",
        "compute001": "1cpu-0.5ram",
        "compute002": "1cpu-0.75ram",
        "compute003": "1cpu-0.75ram",
        "gpu001": "1cpu-0.625ram",
    }
    assert user.ok("ssh", "slurm", "-n", "gpu001", "--", "hostname") == "gpu001\n"
    removed = user.run("resize", "-r", "2:compute,1:gpu", "--yes", "slurm")
    assert removed.returncode == 0, removed.stderr
    assert find_node_names(removed.stdout)[:3] == ["compute003", "compute002", "gpu001"]
    assert "- compute nodes: 1\n- gpu nodes: 0\n" in removed.stdout
    assert " gpu " in removed.stderr
    assert machines(engine, user) == ["compute001", "frontend001"]


def test_resize_adds_and_removes_nodes_in_one_command(user, engine):
    told = user.ok("resize", "-a", "1:compute", "-r", "1:compute", "--yes", "slurm")
    assert find_node_names(told.splitlines()[0]) == ["compute001"]
    assert told.endswith(NOT_VERIFIED)
    assert machines(engine, user) == ["compute002", "frontend001"]


def test_rollback_of_a_failed_resize_removes_only_the_new_nodes(user, engine, failing):
    for node in list(nodes(user)):
        user.ok("ssh", "slurm", "-n", node, "--", "touch /tmp/mended")
    before = machines(engine, user)
    failed = user.run("resize", "-a", "1:compute", "--on-failure", "stop", "slurm")
    assert failed.returncode == 4
    assert "Look for the impossible" in failed.stdout
    destroyed, remaining, *_ = failed.stderr.rpartition("`--on-failure`")[2].splitlines()
    assert find_node_names(destroyed) in (["compute001"], ["compute003"])
    assert find_node_names(remaining) == ["frontend001", "compute002"]
    assert KEPT not in failed.stderr
    assert machines(engine, user) == before == sorted(nodes(user))


def test_node_is_removed_by_name(user, engine):
    user.ok("resize", "-a", "1:compute", "slurm")
    (new,) = set(nodes(user)) - {"frontend001", "compute002"}
    plan = user.ok("remove-node", "--dry-run", "slurm", "compute002")
    assert "  - compute002 (instance " in plan
    assert find_node_names(user.ok("remove-node", "--yes", "slurm", "compute002")) == ["compute002"]
    assert machines(engine, user) == sorted(["frontend001", new])


def test_last_node_of_a_kind_can_be_removed_and_added_again(user, engine):
    (last,) = set(nodes(user)) - {"frontend001"}
    told = user.run("remove-node", "--yes", "--force", "slurm", last)
    assert told.returncode == 0, told.stderr
    assert " compute " in told.stderr
    assert re.search(r"Jobs.*\blost", told.stderr)
    user.ok("resize", "-a", "1:compute", "slurm")
    assert machines(engine, user) == ["compute001", "frontend001"]


def test_paused_cluster_keeps_its_containers_and_can_be_resumed(user, engine):
    assert "elasticluster resume slurm\n" in user.ok("pause", "--yes", "slurm")
    (uuid,) = user.uuids()
    wanted = {"label": f"elasticluster.uuid={uuid}"}
    assert engine.containers.list(filters=wanted) == []
    assert len(engine.containers.list(all=True, filters=wanted)) == 2
    assert user.ok("list-nodes", "slurm").count("    state: paused\n") == 2
    user.ok("pause", "--yes", "slurm")
    grown = user.run("resize", "-a", "1:compute", "slurm")
    assert grown.returncode == 1
    assert_mentions(grown.stderr, "frontend001, compute001", "elasticluster resume slurm")
    both = user.run("resize", "-a", "1:compute", "-r", "1:compute", "--yes", "slurm")
    assert both.returncode == 1
    assert machines(engine, user) == ["compute001", "frontend001"]
    resumed = user.ok("resume", "slurm")
    assert "    elasticluster ssh slurm\n" in resumed
    assert resumed.endswith(NOT_VERIFIED)
    assert user.ok("ssh", "slurm", "-n", "compute001", "--", "hostname") == "compute001\n"
    assert "state:" not in user.ok("list-nodes", "slurm")


def lose(user, *, with_key):
    """Delete the cluster's stored state, optionally including its key."""
    for path in (user.home / ".elasticluster/storage").glob("[!.]*"):
        if with_key or "key" not in path.name:
            path.unlink()


def test_orphaned_cluster_is_listed_adopted_and_used(user, engine):
    (uuid,) = user.uuids()
    lose(user, with_key=False)
    listed = user.ok("gc", "--dry-run")
    assert f"  UUID:           {uuid}\n  cloud:          local\n" in listed
    assert_mentions(listed, " 2 instances, 1 network, 1 volume\n", "(this storage)")
    (entry,) = (one for one in json.loads(user.ok("gc", "--dry-run", "--json")) if one["uuid"] == uuid)
    assert (entry["name"], entry["ours"], entry["removed"], len(entry["instances"])) == (
        "slurm",
        True,
        False,
        2,
    )
    adopted = user.ok("adopt", "slurm")
    assert "  - compute001\n    public IP:   127.0.0.1:" in adopted
    assert_mentions(adopted, *HINTS)
    assert user.uuids() == [uuid]
    user.ok("start", "slurm")
    assert len(machines(engine, user)) == 2


def test_start_command_with_the_adopt_flag_reuses_orphaned_instances(user, engine):
    (uuid,) = user.uuids()
    before = machines(engine, user)
    lose(user, with_key=False)
    started = user.run("start", "--adopt", "slurm")
    assert started.returncode == 0, started.stderr
    assert re.search(r"`slurm`.* local .*adopted", started.stderr)
    assert user.uuids() == [uuid]
    assert machines(engine, user) == before


def test_other_owners_cluster_is_left_alone_unless_owner_is_given(user, new_user):
    (uuid,) = user.uuids()
    other = new_user("other")
    other.configure((user.home / ".elasticluster/config").read_text())
    listed = json.loads(other.ok("gc", "--json", "--yes"))
    (entry,) = (one for one in listed if one["uuid"] == uuid)
    assert (entry["ours"], entry["removed"]) == (False, False)
    asked = other.run("adopt", uuid)
    assert asked.returncode == 75, asked.stderr
    asked = other.run("gc", "--owner", entry["owner"])
    assert asked.returncode == 75, asked.stderr
    assert f"elasticluster gc --owner {entry['owner']}" in other.ok("gc", "--yes")
    adopted = other.run("adopt", "--yes", "--name", "mine", "--template", "slurm", uuid)
    assert adopted.returncode == 0, adopted.stderr
    assert re.search(r"WARNING: .*\bkey\b", adopted.stderr)
    assert "elasticluster start" not in adopted.stdout  # it would fail without the key
    assert other.uuids() == [uuid]
    lose(other, with_key=True)


def test_gc_removes_orphaned_cluster(user, residue):
    (uuid,) = user.uuids()
    lose(user, with_key=True)
    asked = user.run("gc")
    assert asked.returncode == 75, asked.stderr
    assert len(residue(uuid)) == 4
    removed = user.ok("gc", "--yes", "--cloud", "local")
    assert f"`slurm` ({uuid})" in removed
    assert residue(uuid) == []
    assert uuid not in user.ok("gc", "--dry-run")


def test_failed_start_cleans_up_if_option_or_template_requests_it(user, failing, residue):
    asked = user.run("start", "slurm", "--on-failure", "stop")
    config = user.home / ".elasticluster/config"
    text = config.read_text()
    config.write_text(text.replace("gpu_nodes=0", "gpu_nodes=0\nstart_failure=stop"))
    told = user.run("start", "slurm")
    kept = user.run("start", "slurm", "--on-failure", "keep")
    config.write_text(text)
    for failed in (asked, told):
        assert failed.returncode == 4
        assert "  compute001: setup: " in failed.stdout
        rollback = failed.stderr.partition("`--on-failure`")[2]
        assert find_node_names(rollback) == ["frontend001", "compute001"]
        assert not any(hint in rollback for hint in HINTS)
    assert kept.returncode == 4
    assert_mentions(kept.stderr, KEPT, *HINTS)
    (uuid,) = user.uuids()
    user.ok("stop", "--yes", "slurm")
    assert residue(uuid) == []
    assert "(this storage)" not in user.ok("gc", "--dry-run")


@pytest.mark.parametrize(("answer", "status"), [("n", 75), ("y", 0)])
def test_remove_node_command_proceeds_only_if_confirmed_at_the_terminal_prompt(user, answer, status):
    user.ok("start", "slurm", "--no-setup")
    ours, theirs = pty.openpty()
    removing = user.begin(
        "remove-node", "slurm", "compute001", stdin=theirs, stdout=subprocess.PIPE, stderr=subprocess.PIPE
    )
    os.close(theirs)
    os.write(ours, f"{answer}\n".encode())
    _, said = removing.communicate(timeout=60)
    os.close(ours)
    assert removing.returncode == status, said
    assert "[y/N] " in said
    assert ("compute001" in nodes(user)) == (status != 0)


def test_gc_reports_unreachable_cloud(user):
    config = user.home / ".elasticluster/config"
    text = config.read_text()
    config.write_text(text + "\n[cloud/away]\nprovider=docker\ndocker_host=unix:///nonexistent/docker.sock\n")
    asked = user.run("gc", "--dry-run")
    config.write_text(text)
    assert asked.returncode == 69
    assert re.search(r"WARNING: .*'away'", asked.stderr)
    assert "/nonexistent/docker.sock" in asked.stderr
