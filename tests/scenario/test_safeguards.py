"""Commands announce what they delete, reject the same things in dry runs, and report template edits.

The command line, configuration, storage and role descriptions are real; the cloud, SSH and Ansible are fakes.
"""

import io
import os
import re
import shlex
import sys
from dataclasses import dataclass, replace
from itertools import pairwise
from pathlib import Path

import pytest

from elasticluster.cli.app import main
from elasticluster.cluster import Cluster
from elasticluster.cluster._core.draft import Draft
from elasticluster.cluster._core.handle import Handle
from elasticluster.conf import make_creator
from elasticluster.exceptions import CloudProviderError, QuotaError, SetupProviderError
from elasticluster.model import InstanceState, PreparedImage, Volume
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.ssh.hostkeys import known_hosts

CONFIG = """
[cloud/local]
provider=docker
[login/local]
image_user=debian
[setup/lab]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
storage_groups=glusterfs_server
global_var_glusterfs_replicas=1
[cluster/lab]
cloud=local
login=local
setup=lab
image_id=debian-13
flavor=1cpu-2ram
frontend_nodes=1
compute_nodes=2
storage_nodes=2
"""


@dataclass
class Result:
    status: int
    text: str


class Lab:
    """Runs command lines in this process."""

    def __init__(self, world, directory, capsys):
        self.world, self.capsys = world, capsys
        self.config, self.storage = directory / "config", directory / "storage"
        self.config.write_text(CONFIG)

    def run(self, line):
        status = main(["-c", str(self.config), "-s", str(self.storage), *shlex.split(line)])
        output = self.capsys.readouterr()
        return Result(status, output.err + output.out)

    def ok(self, line):
        result = self.run(line)
        assert result.status == 0, result.text
        return result.text

    def reject(self, line, status):
        """Assert that a command and its dry run fail alike and change nothing."""
        before = self.load().record, set(self.world.cloud.machines)
        for variant in (line, f"{line} --dry-run", line):
            result = self.run(variant)
            assert result.status == status, result.text
            assert (self.load().record, set(self.world.cloud.machines)) == before
        return result.text

    def follow(self, text, command):
        """Run the suggested command line exactly as printed, and confirm."""
        hint = re.search(rf"elasticluster -c \S+ -s \S+ {command} .*", text)
        assert hint, text
        for line in hint[0].split(" && "):
            with pytest.MonkeyPatch.context() as patch:
                patch.setattr("sys.stdin", io.StringIO("y\n"))
                assert main(shlex.split(line)[1:]) == 0
        self.capsys.readouterr()

    def load(self):
        return make_creator(str(self.config), str(self.storage)).load_cluster("lab")

    def edit(self, old, new):
        self.config.write_text(self.config.read_text().replace(old, new))

    def add(self, line):
        self.config.write_text(f"{self.config.read_text()}{line}\n")

    def instance(self, name):
        return self.load().record.node(name).instance_id


@pytest.fixture
def unstarted(world, tmp_path, capsys, monkeypatch):
    def make_context(handle, draft=None):
        load_setup = (draft or handle).load_setup
        return replace(
            world.tools, load_setup=load_setup, store=handle.repository.store, tell=handle.listener
        )

    def delegate(name):
        return lambda _provider, *args: getattr(world.setup, name)(*args)

    for name in ("setup", "busy", "leave", "find_refusals", "check_images", "image_key"):
        monkeypatch.setattr(AnsibleSetupProvider, name, delegate(name), raising=False)
    monkeypatch.setattr(Handle, "context", make_context)
    monkeypatch.setattr(Cluster, "cloud_provider", world.cloud)
    monkeypatch.setattr(Draft, "cloud_provider", world.cloud)
    monkeypatch.setattr(
        "elasticluster.ssh.runner.Runner.presents_pinned_key",
        lambda _, target: target.name not in world.network.deaf,
    )
    monkeypatch.setattr("sys.stdin", io.StringIO())
    return Lab(world, tmp_path, capsys)


@pytest.fixture
def lab(unstarted):
    unstarted.ok("start lab")
    return unstarted


@pytest.fixture
def volumes(world):
    """Give the cloud volumes that need no formatting; return them by name."""
    found = {}

    def ensure_volume(spec, owner, instance_id):
        found[spec.name] = Volume(
            id=spec.name, name=spec.name, owner=owner, size=spec.size, instance=instance_id
        )
        return found[spec.name]

    world.cloud.keeps_volumes = True
    world.cloud.ensure_volume = ensure_volume
    world.cloud.list_volumes = lambda: [*found.values()]
    world.network.outputs["frontend001"] = ""
    return found


# -- removing nodes -----------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "line",
    [
        "remove-node lab storage001 storage002 --no-setup",
        "remove-node lab storage001 storage002",
        "remove-node lab storage001 --no-setup --force",
        "resize lab --remove 1:storage --no-setup",
        "remove-node lab frontend001 --no-setup",
    ],
)
def test_removing_a_node_that_holds_data_requires_the_discard_data_flag(lab, world, line):
    assert "--discard-data" in lab.reject(f"{line} --yes", 1)
    assert re.search("glusterfs|/home", lab.ok(f"{line} --yes --discard-data"))
    assert len(world.cloud.machines) < 5


def test_dry_run_checks_whether_data_can_be_moved(lab, world):
    world.setup.immovable["storage002"] = "no space left"
    assert "no space left" in lab.reject("remove-node lab storage002 --yes --force", 1)
    assert "no space left" in lab.ok("remove-node lab storage002 --yes --discard-data")


def test_discard_data_flag_does_not_kill_jobs_without_the_force_flag(lab, world):
    world.setup.working["compute001"] = "job 17"
    assert "job 17" in lab.reject("remove-node lab frontend001 --yes --discard-data", 1)
    lab.ok("remove-node lab frontend001 --yes --discard-data --force")


def test_paused_cluster_allows_removing_workers_but_not_storage_nodes(lab):
    lab.ok("pause lab --yes")
    lab.reject("remove-node lab storage002 --yes --force", 1)
    lab.ok("remove-node lab compute002 --yes")


def test_storage_node_is_removable_if_its_instance_is_gone_but_not_if_stopped(lab, world):
    world.cloud.halt(lab.instance("storage002"))
    lab.reject("remove-node lab storage002 --yes --force", 1)
    del world.cloud.machines[lab.instance("storage002")]
    lab.ok("remove-node lab storage002 --yes --no-setup")


def test_force_bypasses_an_unresponsive_controller_but_not_data_protection(lab, world):
    def fail(*_args):
        raise SetupProviderError("no route to host")

    world.setup.busy = world.setup.leave = fail
    assert "--force" in lab.reject("remove-node lab compute002 --yes", 1)
    assert "--force" in lab.reject("resize lab --remove 1:compute --yes", 4)
    assert lab.run("remove-node lab storage002 --yes --force").status == 1
    lab.ok("remove-node lab compute002 --yes --force")


def test_remove_node_method_can_remove_the_frontend_without_confirmation(lab, world):
    cluster = lab.load()
    cluster.remove_node(cluster.get_node_by_name("frontend001"), stop=True)
    assert len(world.cloud.machines) == 4


def test_rollback_keeps_new_nodes_that_have_jobs_or_data(lab, world):
    world.setup.failing["compute004"] = "disk full"
    world.setup.working["compute003"] = "job 17"
    assert lab.run("resize lab --add 2:compute,1:storage --on-failure stop").status == 4
    names = {node.name for node in lab.load().record.nodes if node.instance_id in world.cloud.machines}
    assert names & {"compute003", "compute004", "storage003"} == {"compute003", "storage003"}


def test_failure_to_add_a_node_suggests_removing_only_that_node(lab, world):
    world.setup.failing["compute003"] = "disk full"
    lab.follow(lab.run("resize lab --add 1:compute").text, "remove-node")
    assert len(world.cloud.machines) == 5


def test_cluster_grows_after_a_failed_setup(lab, world):
    world.setup.failing["frontend001"] = "No package matching 'htpo'"
    assert lab.run("setup lab").status == 4
    world.setup.failing.clear()
    lab.ok("resize lab --add 1:compute")


@pytest.mark.parametrize("line", ["remove-node lab compute002 -y", "resize lab -r 1:compute -y"])
def test_removal_after_a_failed_setup_uses_the_corrected_variables(lab, world, line):
    lab.add("global_var_common_packages=htpo")
    world.setup.failing["frontend001"] = "No package matching 'htpo'"
    assert lab.run("setup lab").status == 4
    lab.edit("htpo", "htop")
    lab.ok(line)
    assert "htop" in str(world.setup.jobs[-1].cluster.setup.args)


def test_command_suggested_by_an_error_includes_the_storage_path(lab):
    lab.ok("pause lab --yes")
    lab.follow(lab.reject("resize lab --add 1:compute", 1), "resume")


def test_command_suggested_by_a_warning_includes_the_storage_path(lab, world):
    world.setup.failing["compute003"] = "disk full"
    world.cloud.stop_instances = lambda ids: dict.fromkeys(ids, CloudProviderError("locked"))
    text = lab.run("resize lab --add 1:compute --on-failure stop").text
    assert re.search(f"locked.*-s {lab.storage} stop lab", text)


# -- stop ---------------------------------------------------------------------------------------------


@pytest.mark.parametrize(("line", "status"), [("stop lab", os.EX_TEMPFAIL), ("stop lab --dry-run", 0)])
def test_stop_command_lists_jobs_and_data_at_risk_and_suggests_pausing(lab, world, line, status):
    world.setup.working["compute001"] = "job 17"
    result = lab.run(line)
    assert result.status == status
    assert all(value in result.text for value in ("job 17", "/home", "glusterfs"))
    lab.follow(result.text, "pause")


def test_stop_command_lists_the_volumes_and_images_that_it_keeps(unstarted, world, volumes):
    unstarted.add("volumes=homes:5:/home")
    unstarted.ok("start lab")
    world.cloud.images["img"] = PreparedImage(id="img", key="k", tags=world.cloud.list_instances()[0].tags)
    text = unstarted.ok("stop lab --yes")
    assert "volumes --remove homes" in text
    assert "bake lab --remove" in text
    assert "  /home" not in text


def test_stop_succeeds_if_nodes_and_image_service_are_down(lab, world, monkeypatch):
    def fail():
        raise CloudProviderError("HTTP 503")

    world.network.deaf["frontend001"] = None
    world.setup.busy = lambda *_args: pytest.fail("would wait for an unreachable node")
    world.cloud.list_images = fail
    monkeypatch.setattr("sys.stdin", io.StringIO("y\n"))
    output = lab.ok("stop lab")
    assert "may be incomplete: HTTP 503" in output
    assert "Could not look for worker images: HTTP 503" in output
    assert not world.cloud.machines


# -- preflight ----------------------------------------------------------------------------------------


def test_dry_run_lists_volumes_and_rejects_one_in_use(unstarted, volumes):
    unstarted.add("volumes=results:5:/data")
    planned = unstarted.ok("start lab --dry-run")
    unstarted.ok("start lab")
    assert "results" in unstarted.reject("start lab -n second", os.EX_CANTCREAT)
    assert "results" in planned


@pytest.mark.parametrize("line", ["start lab", "start lab --on-failure stop", "resize lab --add 1:compute"])
def test_rejected_command_does_not_apply_template_edits(lab, world, line):
    lab.add("start_timeout=900")
    world.cloud.refused = QuotaError("no cores left")
    lab.reject(line, os.EX_UNAVAILABLE)


def test_resizing_removes_no_nodes_if_adding_nodes_is_rejected(lab, world):
    world.setup.failing["compute001"] = "disk full"
    lab.run("setup lab")
    world.cloud.refused = QuotaError("no cores left")
    lab.reject("resize lab --add 2:compute --remove 1:compute --yes", os.EX_UNAVAILABLE)


@pytest.mark.parametrize("line", ["start lab --dry-run", "start lab", "resume lab"])
def test_replaced_node_is_reported_with_its_lost_data(lab, world, line):
    del world.cloud.machines[lab.instance("frontend001")]
    assert re.search("frontend001.*/home.*slurm", lab.ok(line))


def test_broken_instance_is_replaced_unless_it_holds_data(lab, world):
    worker, frontend = lab.instance("compute001"), lab.instance("frontend001")
    world.cloud.halt(worker, InstanceState.ERROR)
    assert worker in lab.ok("start lab")
    world.cloud.halt(frontend, InstanceState.ERROR)
    assert frontend in lab.reject("start lab", 1)


# -- template edits -----------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "line", ["resize lab -a 1:compute", "resize lab -r 1:compute -y", "start lab --no-setup"]
)
def test_pending_edit_is_reported_until_setup_applies_it(lab, line):
    lab.add("global_var_slurm_mpi=no")
    assert "slurm_mpi" in lab.ok(line)
    lab.follow(lab.ok(line), "setup")
    assert "slurm_mpi" not in lab.ok("start lab --dry-run")


@pytest.mark.parametrize("command", ["start", "setup", "resume"])
def test_added_and_enlarged_volumes_are_applied(lab, volumes, command):
    lab.add("volumes=more:1:/more")
    assert "more:1:/more" in lab.ok(f"{command} lab")
    lab.edit("more:1:", "more:2:")
    lab.ok(f"{command} lab")
    assert volumes["more"].size == 2


def test_resizing_leaves_a_newly_configured_volume_for_setup_to_create(lab, volumes):
    lab.add("volumes=more:1:/more")
    text = lab.ok("resize lab --add 1:compute")
    assert not volumes
    lab.follow(text, "setup")
    assert "more" in volumes


def test_volume_that_cannot_be_added_is_reported(lab, volumes):
    lab.add("volumes=homes:5:/home")
    assert "homes" in lab.ok("setup lab")
    assert not volumes


@pytest.mark.parametrize(
    ("kind", "remedy"), [("compute", "resize"), ("storage", "resize"), ("frontend", "stop")]
)
def test_suggested_command_applies_a_new_flavor(lab, kind, remedy):
    lab.add(f"[cluster/lab/{kind}]\nflavor=2cpu-4ram")
    lab.follow(lab.ok("setup lab"), remedy)
    assert {node.spec.flavor for node in lab.load().record.of_kind(kind)} == {"2cpu-4ram"}


@pytest.mark.parametrize("gone", [False, True])
def test_failed_node_is_kept_if_its_replacement_might_exceed_the_quota_even_after_removal(lab, world, gone):
    world.setup.failing["compute001"] = "disk full"
    lab.run("setup lab")
    if gone:
        del world.cloud.machines[lab.instance("compute001")]
    else:
        lab.edit("1cpu-2ram", "2cpu-4ram")
    world.cloud.refused = QuotaError("no cores left")
    text = lab.reject("resize lab -t lab --add 1:compute --remove 1:compute --yes", os.EX_UNAVAILABLE)
    lab.follow(text, "remove-node")
    assert lab.load().record.node("compute001") is None


def test_adding_nodes_is_rejected_if_the_cluster_would_stay_below_its_minimum_size(lab, world):
    world.cloud.halt(lab.instance("storage001"))
    lab.run("setup lab")
    text = lab.reject("resize lab --add 1:compute", 4)
    assert "storage001" in text
    lab.follow(text, "start")
    lab.ok("resize lab --add 1:compute")


def test_nodes_can_be_added_after_a_stopped_node_is_restarted_externally(lab, world):
    world.cloud.halt(lab.instance("storage001"))
    lab.ok("list-nodes lab --update")
    world.cloud.resume_instances([lab.instance("storage001")])
    world.cloud.clock.sleep(600)
    lab.ok("resize lab --add 1:compute")
    assert all(node.usable for node in lab.load().record.nodes)


def test_resume_suggests_a_working_ssh_config_command(lab):
    lab.ok("pause lab --yes")
    lab.follow(lab.ok("resume lab"), "ssh-config")
    assert "ssh-config" not in lab.ok("resume lab")


@pytest.fixture
def executed(monkeypatch):
    """Collect the arguments of the program that would replace this process."""
    argv = []
    monkeypatch.setattr(os, "execvpe", lambda _program, args, _environment: argv.extend(args))
    return argv


@pytest.mark.parametrize(
    ("arguments", "node", "command"),
    [
        ("lab hostname", "frontend001", "hostname"),
        ("lab hostname -n compute001", "compute001", "hostname"),
        ("lab hostname --node=compute001 -- -f", "compute001", "hostname -f"),
        ("--no compute002 lab df -h", "compute002", "df -h"),
        ("lab -n compute002 -t grep -v -c a b", "compute002", "grep -v -c a b"),
        ("lab srun -n 4 hostname", "frontend001", "srun -n 4 hostname"),
    ],
)
def test_ssh_runs_a_remote_command_given_without_a_double_dash(lab, executed, arguments, node, command):
    lab.ok(f"ssh {arguments}")
    assert f"HostKeyAlias={node}" in executed
    assert executed[executed.index("--") + 1 :] == command.split()


@pytest.mark.parametrize(
    ("arguments", "terminal", "batch"), [("", False, ["-"]), ("-b file", False, ["file"]), ("", True, [])]
)
def test_sftp_uses_batch_mode_for_piped_commands(lab, executed, arguments, terminal, batch):
    sys.stdin.isatty = lambda: terminal
    lab.ok(f"sftp lab {arguments}")
    assert [value for option, value in pairwise(executed) if option == "-b"] == batch


@pytest.mark.parametrize("content", ["", "127.0.0.1 ssh-ed25519 AAAA\n", "frontend001 ssh-ed25519 AAAA\n"])
def test_damaged_known_hosts_file_is_regenerated(lab, executed, content):
    cluster = lab.load()
    path = Path(cluster.known_hosts_file)
    for use in (lambda: lab.ok("ssh lab -- true"), cluster.at_work):
        path.write_text(content)
        use()
        assert path.read_bytes() == known_hosts(cluster.record) != b""
    assert executed
