"""A role's power-off rules reach its nodes, and the timer's script follows them."""

import json
import os
import shutil
import subprocess
import time

import pytest
from tests.simulation.world import create_world

from elasticluster._node.limits import monitor
from elasticluster.engine.limits import timers
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.ssh.probe import SshProber

SERVICE = """\
class: batch
groups:
  queue_master:
    nodes: 1
    {master}
  queue_worker: {{runs_jobs: true}}
answers: queue_master
{system}
"""
DECLARED = {
    "master": "power_off: {stop_first: [queue.service]}",
    "system": "power_off: {kill_jobs: [queue-exec.service, queue-jobs.scope], job_processes: [queue_job]}",
}
EARLIER_UNITS = ["slurmctld.service", "gridengine-master.service", "condor.service"]
TOOLS = ("cat", "date", "grep", "mkdir", "rm", "sort", "touch", "xargs")


class Node:
    """Runs ``check.sh`` in a directory, with a `systemctl` that reports every unit as active."""

    def __init__(self, directory, files):
        self.directory, self.files = directory, files
        self.state = directory / "var/lib/elasticluster-limits"
        self.state.mkdir(parents=True)
        for name, text in files.items():
            if text:  # like install.sh
                (self.state / name).write_text(f"{text}\n")
        (directory / "run/elasticluster-limits").mkdir(parents=True)
        (directory / "run/elasticluster-limits/current").touch()
        (directory / "bin").mkdir()
        for tool in TOOLS:
            (directory / "bin" / tool).symlink_to(shutil.which(tool))
        for name, script in (("systemctl", f'echo "$*" >>{directory}/calls'), ("timeout", "cat >/dev/null")):
            (directory / "bin" / name).write_text(f"#!/bin/sh\n{script}\n")
            (directory / "bin" / name).chmod(0o755)

    def check(self, deadline):
        """Return the `systemctl` calls that change something."""
        (self.state / "deadlines").write_text(f"{deadline} lifetime\n")
        (self.directory / "calls").write_text("")
        script = self.files["check.sh"].replace("=/", f"={self.directory}/")
        path = {"PATH": str(self.directory / "bin")}
        assert not subprocess.run(["/bin/sh", "-c", script], env=path, capture_output=True, check=True).stderr
        return [call for call in (self.directory / "calls").read_text().splitlines() if call[0] != "-"]

    def report(self):
        script = (timers._SCRIPTS / "report.sh").read_text().replace("=/", f"={self.directory}/")
        return json.loads(subprocess.run(["/bin/sh", "-c", script], capture_output=True, check=True).stdout)

    def list_stopped_units(self):
        return [call.split()[-1] for call in self.check(1) if call.startswith("stop")]


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["lifetime"] = "1h"
        yield world


def use_role(world, master="", system=""):
    role = world.directory / "roles/queue"
    for name, text in {
        "meta/service.yml": SERVICE.format(master=master, system=system),
        "tasks/main.yml": "[]",
    }.items():
        (role / name).parent.mkdir(parents=True)
        (role / name).write_text(text)
    world.config["setup/test"].update(
        ansible_roles_path=role.parent, frontend_groups="queue_master", compute_groups="queue_worker"
    )


def start(world):
    """Start the cluster, and return its frontend and worker with the files that they received."""
    received = {}

    def receive(_prober, target, command, _seconds):
        words = command.argv
        if "update" in words:
            pairs = words[words.index("update") + 2 :]
            received[target.name] = dict(zip(pairs[::2], pairs[1::2], strict=True))
        return ""

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(SshProber, "output", receive)
        world.ok("start a")
    return [Node(world.directory / name, received[name]) for name in ("frontend001", "compute001")]


def test_power_off_stops_a_custom_scheduler_before_killing_its_jobs(world):
    use_role(world, **DECLARED)
    frontend, worker = start(world)
    power_off = ["daemon-reload", "start --no-block --job-mode=replace-irreversibly poweroff.target"]
    assert frontend.check(1) == ["stop --no-block queue.service", *power_off]
    assert frontend.check(2**33) == ["start --no-block queue.service"]  # the lifetime was extended
    assert worker.check(1) == power_off
    units = worker.directory / "run/systemd/system"
    assert "KillMode=control-group" in (units / "queue-exec.service.d/limits.conf").read_text()
    assert (units / "queue-jobs.scope.d/limits.conf").read_text() == "[Scope]\nTimeoutStopSec=5\n"


def test_timer_records_the_first_and_last_check_of_each_boot(world):
    node, began = start(world)[0], int(time.time())
    assert node.report() == [0, []]
    for booted in (1000, 2000):
        (node.directory / "run/elasticluster-limits/booted").write_text(f"{booted}\n")
        node.check(2**33)
    powered_off, boots = node.report()
    assert (powered_off, [booted for booted, _ in boots]) == (0, [1000, 2000])
    assert all(began <= seen <= time.time() for _, seen in boots)
    node.check(1)
    assert node.report()[0] >= began


def test_budget_reaches_the_nodes_in_the_same_file_as_its_deadline(world):
    world.config["cluster/a"] |= {"budget": 8.8, "hourly_cost": 1}
    header, *deadlines = start(world)[0].files["deadlines"].splitlines()
    assert header.split()[2:] == ["8.8"]
    assert any(line.endswith(" budget") for line in deadlines)


def test_job_process_of_a_custom_scheduler_prevents_an_idle_pause(world, monkeypatch):
    use_role(world, **DECLARED)
    config = json.loads(start(world)[1].files["monitor.json"])
    job = monitor.Process("queue_job", 0, 0, terminal=False, command="/bin/x", cpu_seconds=0, transferred=0)
    monkeypatch.setattr(monitor, "list_processes", lambda: {7: job})
    assert monitor.Sampler([], config["job_processes"]).find_activity(60) == "process queue_job"


@pytest.mark.parametrize(
    ("prefix", "role", "unit"),
    [
        ("slurm", "slurm", "slurmctld.service"),
        ("gridengine", "gridengine", "gridengine-master.service"),
        ("condor", "htcondor", "condor.service"),
        ("pbspro", "pbspro", "pbs.service"),
    ],
)
def test_bundled_schedulers_hold_their_jobs_and_stop_before_power_off(world, prefix, role, unit):
    world.config["setup/test"].update(frontend_groups=f"{prefix}_master", compute_groups=f"{prefix}_worker")
    if role == "pbspro":
        world.config["setup/test"]["global_var_pbspro_preinstalled"] = "yes"
    on_frontend, on_worker = (node.list_stopped_units() for node in start(world))
    assert on_frontend == [f"elasticluster-holds-{role}.service", unit]
    assert on_worker == ([] if prefix in ("condor", "pbspro") else on_frontend)  # where it runs the jobs


@pytest.mark.parametrize("setup", ["role", "playbook", "provider"])
def test_all_known_schedulers_are_stopped_if_no_power_off_rules_are_declared(world, monkeypatch, setup):
    if setup == "role":
        use_role(world)
    elif setup == "playbook":
        (world.directory / "site.yml").write_text("- hosts: all\n  tasks: []\n")
        world.config["setup/test"]["after"] = world.directory / "site.yml"
    else:
        monkeypatch.delattr(AnsibleSetupProvider, "list_power_off_rules")
    declared = ["elasticluster-holds-slurm.service"] if setup == "playbook" else []
    for node in start(world):
        assert node.list_stopped_units() == declared + EARLIER_UNITS
        assert "sge_shepherd" in json.loads(node.files["monitor.json"])["job_processes"]


def test_timer_powers_off_a_node_that_has_no_power_off_rules_yet(world):
    files = start(world)[1].files
    node = Node(world.directory / "new", {name: files[name] for name in ("check.sh", "delays")})
    assert node.check(1)[-1].endswith("poweroff.target")


def test_jump_of_the_clock_postpones_an_idle_deadline_but_no_other(world):
    node, now = start(world)[1], int(time.time())
    idle = node.directory / "run/elasticluster-limits/idle"

    def check_after_sleep(deadline):
        os.utime(idle.with_name("checked"), (now - 7200, now - 7200))
        idle.write_text(f"{now - 5400} idle\n")
        return node.check(deadline)

    assert node.check(now + 3600) == []
    assert check_after_sleep(now + 3600) == []
    assert node.check(now + 3600) == []
    os.utime(idle.with_name("jumped"), (now - 600, now - 600))  # the monitor hangs
    assert node.check(now + 3600)[-1].endswith("poweroff.target")
    idle.with_name(f"announced-{now - 5400}-now").unlink()
    assert check_after_sleep(now - 3600)[-1].endswith("poweroff.target")


def test_idle_shutdown_that_has_begun_goes_on_after_a_jump_of_the_clock(world):
    node, now = start(world)[0], int(time.time())
    idle = node.directory / "run/elasticluster-limits/idle"
    idle.write_text(f"{now - 5400} idle\n")
    node.check(now + 3600)
    os.utime(idle.with_name("checked"), (now - 5400, now - 5400))
    assert node.check(now + 3600)[-1].endswith("poweroff.target")


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("power_off: {stop_first: [queue]}", "power_off.stop_first"),
        ("power_off: {kill_jobs: ['../queue.service']}", "power_off.kill_jobs"),
        ("power_off: {job_processes: ['']}", "power_off.job_processes"),
        ("formats: {queue_conf: setings}", "formats.queue_conf"),
    ],
)
def test_invalid_setting_in_service_yml_is_reported_with_the_file_and_key(world, text, key):
    use_role(world, system=text)
    result = world.run("start a")
    assert (result.code, f"service.yml: {key}" in result.output) == (78, True), result.output


def test_config_check_enforces_a_variable_format_declared_by_a_custom_role(world):
    use_role(world, system="formats: {queue_users: names}")
    (world.directory / "roles/queue/meta/argument_specs.yml").write_text(
        "argument_specs: {main: {options: {queue_users: {type: list}}}}"
    )
    world.config["setup/test"]["global_var_queue_users"] = "ann bob"
    result = world.run("config check")
    assert (result.code, "without spaces" in result.output) == (78, True), result.output
