"""CLI output and exit codes, tested without a cloud."""

import fnmatch
import json
import os
import socket
import subprocess
import sys

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.cluster import Cluster
from elasticluster.model import NodeState
from elasticluster.repository import JsonRepository

pytestmark = pytest.mark.usefixtures("source_tree")

PLAIN_CLOUD = """
from elasticluster.engine.ports import SetupProvider
from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider

class Cloud(AbstractCloudProvider):
    def start_instance(self, *given, **named):
        raise AssertionError("nothing is to be started")

    def stop_instance(self, instance_id):
        pass

    def get_ips(self, instance_id):
        return ["127.20.0.1"]

    def is_instance_running(self, instance_id):
        return True

class Setup(AbstractSetupProvider, SetupProvider):
    def setup(self, job, tell):
        raise AssertionError("nothing is to be configured")

    make_secrets = leave = setup_cluster = setup

    def cleanup(self, cluster=None):
        pass

    def busy(self, job, tell):
        return {"compute002": "job 17"}
"""

KEEPS_ADDRESSES = """
class Cloud(Cloud):
    is_instance_running = lambda *_: False

    def list_instances(self, cluster=None):
        from dataclasses import replace
        found = super().list_instances(cluster)
        return [replace(one, public_ip="127.0.0.1", ssh_port={port}) for one in found]
"""
PAGE = """
    def pages(self, cluster):
        from elasticluster.model import Page
        return [Page(name="jobs", node="frontend001", port=80, loopback=True)]
"""


def test_first_command_creates_and_reports_default_configuration(run, home, snapshot: Snapshot):
    result = run("list-templates")
    assert result.returncode == 0
    assert result.stderr == snapshot(f"{home}/.elasticluster/config")
    assert "\n\nname:     slurm\ncloud:     local\n" in result.stdout
    assert run("list-templates").stderr == ""


def test_list_command_prints_a_message_if_there_are_no_clusters(run):
    result = run("list")
    assert (result.returncode, result.stdout) == (0, "No clusters found.\n")


def test_relative_storage_path_is_accepted(run, stored, home):
    stored()
    result = run("-s", os.path.relpath(home / ".elasticluster/storage"), "list")
    assert "  name:           slurm\n" in result.stdout


def test_missing_configuration_file_is_reported(run, tmp_path):
    result = run("-c", str(tmp_path / "none"), "list-templates")
    assert result.returncode == os.EX_CONFIG
    assert str(tmp_path / "none") in result.stderr


def test_unknown_template_error_suggests_closest_match(run, snapshot: Snapshot):
    result = run("start", "slrum")
    assert result.returncode == os.EX_NOINPUT
    assert result.stderr == snapshot("slrum")
    assert "'slurm'" in result.stderr


@pytest.mark.parametrize(
    "command",
    [
        ["stop", "--yes", "x"],
        ["list-nodes", "x"],
        ["setup", "x"],
        ["ssh", "x"],
        ["sftp", "x"],
        ["resize", "-a", "1:compute", "x"],
        ["remove-node", "--yes", "x", "compute001"],
        ["pause", "--yes", "x"],
        ["resume", "x"],
        ["status", "x"],
    ],
)
def test_all_commands_reject_unknown_cluster(run, stored, command, snapshot: Snapshot):
    stored("slurm")
    result = run(*command)
    assert result.returncode == os.EX_NOINPUT
    assert result.stderr == snapshot("x", "slurm")


def test_start_rejects_name_used_by_another_template(run, stored, snapshot: Snapshot):
    stored("mine", template="other")
    result = run("start", "slurm", "--name", "mine")
    assert result.returncode == os.EX_CANTCREAT
    assert result.stderr == snapshot("mine", "other")


@pytest.mark.parametrize(
    "nodes", ["2compute", "x:compute", "-1:compute", "2:cmopute", "1:compute,2:compute", ""]
)
def test_invalid_node_counts_are_usage_errors(run, home, nodes):
    result = run("start", "slurm", f"--nodes={nodes}")
    assert result.returncode == 2, result.stderr
    assert not (home / ".elasticluster/storage/slurm.json").exists()


def test_stop_rejects_arguments_after_double_dash(run, stored, snapshot: Snapshot):
    stored()
    result = run("stop", "slurm", "--", "--yes")
    assert result.returncode == 2
    assert result.stderr == snapshot("stop", "--", "--yes")


@pytest.mark.parametrize(
    ("given", "problem"),
    [
        (["own.yml"], ["own.yml"]),
        (["-J"], ["--ask-vault-pass"]),
    ],
)
def test_invalid_ansible_arguments_are_rejected_early(run, given, problem, snapshot: Snapshot):
    result = run("start", "slurm", "--", *given)
    assert (result.returncode, result.stdout) == (2, "")
    assert result.stderr == snapshot("--", *problem)


def test_cluster_without_nodes_can_be_listed(run, home):
    repository = JsonRepository(str(home / ".elasticluster/storage"))
    repository.save_or_update(Cluster("empty", repository=repository))
    assert "Frontend node: None\n" in run("list-nodes", "empty").stdout


def test_start_rejects_different_node_counts_for_existing_cluster(run, stored, snapshot: Snapshot):
    stored()
    result = run("start", "slurm", "--nodes", "5:compute")
    assert result.returncode == 2
    assert result.stderr == snapshot("slurm", "2", "compute", "start")


def test_resize_requires_add_or_remove(run, stored, snapshot: Snapshot):
    stored()
    result = run("resize", "slurm")
    assert result.returncode == 2
    assert result.stderr == snapshot("resize", "--add", "--remove", "2:compute")


def test_resize_by_zero_changes_nothing(run, stored, snapshot: Snapshot):
    stored()
    result = run("resize", "-a", "0:compute", "-r", "0:compute", "slurm")
    assert result.returncode == 0
    assert result.stderr == snapshot()
    assert "- compute nodes: 2\n" in result.stdout


def test_resize_rejects_invalid_counts_and_kinds(run, stored, snapshot: Snapshot):
    stored()
    result = run("resize", "-r", "1:cmopute", "--yes", "slurm")
    assert result.returncode == 2
    assert result.stderr == snapshot("--remove", "cmopute", "compute")
    assert run("resize", "-a", "compute", "slurm").returncode == 2
    result = run("resize", "-a", "1:gpu", "slurm")
    assert result.returncode == 2
    assert result.stderr == snapshot("slurm")


@pytest.mark.parametrize(
    "command",
    [
        ["resize", "-r", "1:compute", "--no-setup", "slurm"],
        ["remove-node", "slurm", "compute001"],
        ["pause", "slurm"],
    ],
)
def test_remove_and_pause_require_confirmation(run, stored, command, snapshot: Snapshot):
    stored()
    result = run(*command)
    assert result.returncode == os.EX_TEMPFAIL
    assert result.stderr == snapshot("--yes")
    assert "- compute nodes: 2\n" in run("list").stdout


def test_pause_reports_unsupported_cloud(run, third_party, snapshot: Snapshot):
    third_party(PLAIN_CLOUD, "cloud", state=NodeState.READY)
    result = run("pause", "--yes", "slurm")
    assert result.returncode == os.EX_UNAVAILABLE, result.stderr
    assert result.stderr == snapshot("slurm", "m-frontend001")
    assert "paused" not in result.stdout
    assert "state: paused" not in run("list-nodes", "slurm").stdout


def test_cluster_without_instances_cannot_be_paused(run, third_party, snapshot: Snapshot):
    third_party(PLAIN_CLOUD, "cloud")
    result = run("pause", "--yes", "slurm")
    assert result.returncode == 1
    assert result.stderr == snapshot("slurm")


def test_resize_prefers_idle_nodes_and_lists_affected_jobs(run, third_party, snapshot: Snapshot):
    third_party(PLAIN_CLOUD, "cloud", "setup", state=NodeState.READY)
    plan = run("resize", "-r", "1:compute", "--dry-run", "slurm")
    assert "\n  - compute001 (instance m-compute001)\n" in plan.stdout, plan.stderr
    plan = run("resize", "-r", "2:compute", "--dry-run", "slurm")
    assert plan.stdout == snapshot("compute002", "m-compute002", "17")
    plan = run("remove-node", "--dry-run", "slurm", "compute002")
    assert plan.stdout == snapshot("compute002", "m-compute002", "17")
    unasked = run("remove-node", "--dry-run", "--force", "slurm", "compute002")
    assert "\n  - compute002 (instance m-compute002)\n" in unasked.stdout
    too_many = run("resize", "-r", "3:compute", "--yes", "slurm")
    assert too_many.returncode == 4
    assert too_many.stderr == snapshot("slurm", "2", "compute", "3")


def test_remove_node_rejects_unknown_node(run, stored, snapshot: Snapshot):
    stored()
    result = run("remove-node", "--yes", "slurm", "compute001", "compute009")
    assert result.returncode == os.EX_NOINPUT
    assert result.stderr == snapshot("slurm", "compute009", "frontend001", "compute001", "compute002")


def test_resize_adds_no_nodes_if_docker_is_unavailable(run, stored):
    stored()
    result = run("resize", "-a", "1:compute", "slurm")
    assert result.returncode == os.EX_UNAVAILABLE
    assert "- compute nodes: 2\n" in run("list").stdout


def test_gc_and_adopt_report_unreachable_clouds(run, stored, snapshot: Snapshot):
    stored()
    result = run("gc", "--yes")
    assert result.returncode == os.EX_UNAVAILABLE
    assert result.stdout == snapshot()
    assert result.stderr == snapshot("WARNING", "local")
    assert "/nonexistent/docker.sock" in result.stderr
    result = run("adopt", "slurm")
    assert result.returncode == os.EX_NOINPUT
    assert result.stderr == snapshot("slurm")
    assert "/nonexistent/docker.sock" in result.stderr


def test_start_with_adopt_creates_nothing_if_cloud_is_unreachable(run, home):
    result = run("start", "--adopt", "slurm")
    assert result.returncode == os.EX_UNAVAILABLE
    assert run("list").stdout == "No clusters found.\n"


def test_unknown_cloud_is_rejected(run, snapshot: Snapshot):
    result = run("gc", "--cloud", "loacl")
    assert result.returncode == os.EX_CONFIG
    assert result.stderr == snapshot("[cloud/loacl]")


def test_suggested_commands_use_the_same_storage(run, stored, tmp_path, snapshot: Snapshot):
    stored()
    result = run("-s", str(tmp_path / "else where"), "start", "slurm", "--on-failure", "stop")
    assert result.stderr == snapshot()
    result = run("start", "slurm")
    assert result.stderr == snapshot("elasticluster start slurm", "elasticluster stop slurm")


def test_stop_requires_confirmation(run, stored, snapshot: Snapshot):
    stored()
    result = run("stop", "slurm")
    assert result.returncode == os.EX_TEMPFAIL
    assert result.stderr == snapshot("--yes")
    assert "slurm" in run("list").stdout


def test_stop_fails_and_keeps_record_if_docker_is_unavailable(run, stored):
    stored()
    result = run("stop", "--yes", "slurm")
    assert result.returncode != 0
    assert "Traceback" not in result.stderr
    assert "  name:           slurm\n" in run("list").stdout


def test_list_commands_work_without_docker(run, stored):
    stored()
    assert run("list").returncode == 0
    result = run("list-nodes", "slurm")
    assert result.returncode == 0
    assert "  - compute002\n    public IP:   None\n" in result.stdout


def test_list_commands_support_json(run, stored):
    stored()
    assert json.loads(run("list", "--json").stdout)[0]["nodes"] == {"frontend": 1, "compute": 2}
    nodes = json.loads(run("list-nodes", "--json", "slurm").stdout)["nodes"]
    assert [node["name"] for node in nodes] == ["frontend001", "compute001", "compute002"]
    assert "slurm" in [template["name"] for template in json.loads(run("list-templates", "--json").stdout)]


def test_list_templates_accepts_multiple_patterns(run):
    assert run("list-templates", "x*", "*lur*").stdout.startswith(
        "1 cluster templates found matching pattern(s) 'x*, *lur*'."
    )
    assert run("list-templates", "x*").stdout.startswith("0 cluster templates found")


def test_list_templates_continues_past_broken_template(run, home):
    run("list")
    config = home / ".elasticluster/config"
    config.write_text(config.read_text() + "\n[cluster/broken]\ncloud=local\ncompute_nodes=many\n")
    result = run("list-templates")
    assert "name:     slurm" in result.stdout
    assert f"{config}:" in result.stderr


def test_corrupt_record_is_an_error_except_when_listing_clusters(run, stored, home):
    stored("good")
    stored("bad")
    (home / ".elasticluster/storage/bad.json").write_text('{"version": 1, "clu')
    listing = run("list")
    assert listing.returncode == 0
    assert "  name:           good\n" in listing.stdout
    assert "bad.json" in listing.stderr
    for command in (
        ["list-nodes", "bad"],
        ["stop", "--yes", "bad"],
        ["ssh", "bad"],
        ["start", "slurm", "-n", "bad"],
    ):
        result = run(*command)
        assert result.returncode == os.EX_DATAERR, command
        assert "bad.json" in result.stderr


def test_state_from_newer_version_is_reported(run, stored, home, snapshot: Snapshot):
    stored()
    path = home / ".elasticluster/storage/slurm.json"
    path.write_text(json.dumps(json.loads(path.read_text()) | {"version": 999}))
    result = run("list-nodes", "slurm")
    assert result.returncode == os.EX_DATAERR
    assert result.stderr == snapshot()


def test_command_fails_while_cluster_is_locked(run, stored, home):
    cluster = stored()
    with cluster.repository.store.lock("slurm"):
        result = run("stop", "--yes", "slurm")
    assert result.returncode == os.EX_TEMPFAIL
    assert "slurm" in result.stderr


def test_closed_pipe_causes_no_traceback(home, stored):
    stored()
    command = ["sh", "-c", f"{sys.executable} -m elasticluster list-nodes slurm | true"]
    environment = os.environ | {"HOME": str(home)}
    result = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert "Traceback" not in result.stderr


def test_version_option_prints_version(run):
    result = run("--version")
    assert result.returncode == 0
    assert result.stdout.startswith("elasticluster version ")


def test_command_help_includes_an_example(run):
    result = run("list-nodes", "-h")
    assert (result.returncode, result.stderr) == (0, "")
    assert "example: elasticluster list-nodes" in result.stdout


NEVER_IMPORTED = "cluster providers setup ssh docker paramiko yaml voluptuous rich ansible requests asyncio"


def list_imports(home, *argv):
    program = (
        "import atexit, sys; atexit.register(lambda: print(*sys.modules, file=sys.stderr))\n"
        "from elasticluster.main import main; main()"
    )
    environment = os.environ | {"HOME": str(home)}
    done = subprocess.run(
        [sys.executable, "-c", program, *argv], env=environment, capture_output=True, text=True, check=True
    )
    return {name.removeprefix("elasticluster.") for name in done.stderr.split()}


@pytest.mark.parametrize(
    ("command", "has_clusters", "unused"),
    [
        ("--help", False, "model config* state* engine* cli.list* cli.start dataclasses json"),
        ("list", False, "model config.template state.store engine* cli.render cli.start hashlib json"),
        ("list", True, "config.template engine.ports engine.events cli.start"),
    ],
)
def test_help_and_list_import_only_what_they_use(home, stored, command, has_clusters, unused):
    if has_clusters:
        stored()
    modules = list_imports(home, command)
    assert ("state.store" in modules) == has_clusters
    patterns = f"{unused} {NEVER_IMPORTED}"
    assert [name for pattern in patterns.split() for name in fnmatch.filter(modules, pattern)] == []


@pytest.mark.parametrize("port", ["-1", "65536"])
def test_open_rejects_out_of_range_port(run, port, snapshot: Snapshot):
    result = run("open", "slurm", "jobs", f"--port={port}")
    assert result.returncode == 2
    assert result.stderr == snapshot("--port", port, "1", "65535")


def test_open_rejects_unknown_node(run, stored, snapshot: Snapshot):
    stored()
    result = run("open", "slurm", "-n", "compte001")
    assert (result.returncode, result.stdout) == (os.EX_NOINPUT, "")
    assert result.stderr == snapshot("slurm", "compte001", "frontend001", "compute001")
    assert run("open", "slurm", "-n", "compute001").stdout == snapshot()


def test_open_suggests_resuming_a_paused_cluster(run, third_party, snapshot: Snapshot):
    """Where machines keep their addresses, nothing else tells why they do not answer."""
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        cloud = KEEPS_ADDRESSES.format(port=silent.getsockname()[1])
        third_party(PLAIN_CLOUD + PAGE + cloud, "cloud", "setup", state=NodeState.PAUSED)
        result = run("open", "slurm")
    assert (result.returncode, result.stdout) == (4, "")
    assert result.stderr == snapshot("paused", "elasticluster resume slurm")
