"""A user, a cloud and machines, which can be saved as a sample and restored by a later version."""

import contextlib
import itertools
import json
import os
import shutil
import subprocess
import threading
import time
from dataclasses import asdict, replace

import pytest
import yaml
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world
from tests.support.local_runner import LocalRunner
from tests.support.released.machine import Machine, read_tree, write_tree
from tests.support.released.record import INPUTS

from elasticluster.exceptions import ReadinessError
from elasticluster.model import InstanceState, Price, Tags
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.providers.common.instances import Machine as Instance
from elasticluster.providers.ssh.client import HostClient
from elasticluster.setup import demand
from elasticluster.ssh.probe import SshProber
from elasticluster.ssh.runner import Runner

START = 1_767_225_600  # 2026-01-01
HOSTS = {"alpha": "10.1.0.1", "beta": "10.1.0.2"}
_ROLE_QUERIES = [
    (owner, name, getattr(owner, name))
    for owner, name in [
        (AnsibleSetupProvider, "status"),
        *((demand, name) for name in ("query_demand", "close_nodes", "reopen_nodes")),
    ]
]


class Site:
    """A simulated world in which the scripts for limits, runs and host claims really run on machines.

    Ansible is simulated, and so is Slurm. The custom role's scripts are real.
    """

    def __init__(self, world, patch):
        self.world, self.ok, self.run, self._patch = world, world.ok, world.run, patch
        self.home, self.now, self.machines = world.directory / "laptop", START, {}
        self.unreachable, self._runs_role_scripts = set(), False
        self._lock = threading.Lock()
        self.key, self.placeholders = self.home / "key", {str(self.home): "$LAPTOP"}
        self.home.mkdir()
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", self.key], check=True)
        patch.chdir(self.home)
        patch.setattr(time, "time", lambda: self.now)
        patch.setattr(SshProber, "output", self._run_on_node)
        patch.setattr(HostClient, "_pin_host_keys", _pin_host_keys)
        patch.setattr(MemoryProvider, "account", lambda _: "project")
        patch.setattr(MemoryProvider, "has_prices", lambda _: True)
        patch.setattr(MemoryProvider, "get_price", lambda *_: Price(hourly=2, source="list"))
        patch.setattr(Runner, "start", LocalRunner(self._enter_machine).start)

    def machine(self, name):
        with self._lock:
            if name not in self.machines:
                self.machines[name] = Machine(self.world.directory / "machines" / name, HOSTS.get(name, ""))
        return self.machines[name]

    @property
    def instances(self):
        return MemoryProvider.service.machines

    def json(self, command):
        output = self.run(f"{command} --json").output
        return json.JSONDecoder().raw_decode(output, output.index("{"))[0]

    def use_custom_role(self):
        shutil.copytree(INPUTS / "roles", self.home / ".elasticluster/roles")
        self.world.config["setup/test"] |= {"frontend_groups": "toy_master", "compute_groups": "toy_worker"}
        self._runs_role_scripts = True
        for owner, name, original in _ROLE_QUERIES:
            self._patch.setattr(owner, name, original)

    def assert_powers_off_at(self, name, deadline):
        assert not self._powers_off(name, deadline - 60)
        assert self._powers_off(name, deadline + 600)  # servers wait for their workers

    def _powers_off(self, name, at):
        """Run a node's installed timer script at a given time, and return whether it powers the node off."""
        now, self.now = self.now, at
        machine = self.machine(name)
        machine.output("rm -f /var/units/active/poweroff.target; sh /var/lib/elasticluster-limits/check.sh")
        self.now = now
        return machine.exists("/var/units/active/poweroff.target")

    def _runs_on_machine(self, command):
        return self._runs_role_scripts or "elasticluster-limits" in " ".join(command.argv)

    def _run_on_node(self, target, command, seconds):
        if target.name in self.unreachable:
            raise ReadinessError("connection refused")
        if not self._runs_on_machine(command):
            return self.world.nodes.output(target, command, seconds)
        return Runner().output(target, command, seconds)

    def _enter_machine(self, target, command):
        machine = self.machine(target.name)
        machine.write({"/.now": f"{time.time():.0f}"})
        return [machine.shell, command.encode()]

    def save(self, path, **observations):
        """Write a sample. Placeholders replace the secrets and the temporary directory."""
        (name,) = self.world.records()
        storage = self.world.storage()
        assert not (storage / f"{name}.journal").exists()
        record = json.loads((storage / f"{name}.json").read_text())
        files = read_tree(storage, ".")
        keys = [entry["text"] for key, entry in files.items() if ".key" in key]
        secrets = [*record["cluster"]["secrets"].values(), *keys]
        sample = {
            "time": self.now,
            **observations,
            "config": self.world.config,
            "record": record,
            "storage": {
                key: entry
                for key, entry in files.items()
                if key != f"/{name}.json" and not key.endswith(".lock")
            },
            "instances": [asdict(instance) for instance in self.instances.values()],
            "machines": {key: machine.list_files() for key, machine in self.machines.items()},
        }
        placeholders = {secret: _choose_placeholder(secret) for secret in secrets} | self.placeholders
        sample = _substitute(json.loads(json.dumps(sample)), placeholders)
        _share_equal_files(sample["machines"])
        path.parent.mkdir(exist_ok=True)
        path.write_text(yaml.dump(sample, Dumper=_BlockDumper, sort_keys=False, allow_unicode=True))

    def restore(self, path):
        """Recreate the state in a sample, with new secrets, and return the sample."""
        values = {
            "$LAPTOP": str(self.home),
            "$PRIVATE_KEY": self.key.read_text(),
            "$PUBLIC_KEY": self.key.with_suffix(".pub").read_text(),
            "$AUTHORIZED_KEY": self.key.with_suffix(".pub").read_text().strip(),
            "$PASSWORD": os.urandom(64).hex(),
        }
        sample = _substitute(yaml.safe_load(path.read_text()), values)
        self.now, self.world.config = sample["time"], sample["config"]
        record = {"mode": "600", "text": json.dumps(sample["record"])}
        self.world.storage().mkdir(mode=0o700, parents=True)
        write_tree(
            self.world.storage(), {**sample["storage"], f"{sample['record']['cluster']['name']}.json": record}
        )
        for name, tree in sample["machines"].items():
            write_tree(self.machine(name).root, tree)
        for fields in sample["instances"]:
            typed = {"state": InstanceState(fields["state"]), "tags": Tags(**fields["tags"])}
            self.instances[fields["id"]] = Instance(**fields | typed)
            MemoryProvider.service.booted_from[fields["id"]] = "base"
        MemoryProvider.service._numbers = itertools.count(100)  # beyond the recorded IDs
        return sample


def _pin_host_keys(client, _runner):
    client.target = replace(client.target, host_keys=("ssh-ed25519 AAAA",))


def _choose_placeholder(secret):
    if "PRIVATE KEY" in secret:
        return "$PRIVATE_KEY"
    return "$PUBLIC_KEY" if secret.startswith("ssh-") else "$PASSWORD"


def _share_equal_files(machines):
    """Make YAML write each program only once."""
    known = {}
    for tree in machines.values():
        for path, entry in tree.items():
            if "text" in entry:
                tree[path] = known.setdefault((path, *entry.values()), entry)


def _substitute(value, replacements):
    if isinstance(value, dict):
        return {key: _substitute(item, replacements) for key, item in value.items()}
    if isinstance(value, list):
        return [_substitute(item, replacements) for item in value]
    if isinstance(value, str):
        for old, new in replacements.items():
            value = value.replace(old, new)
    return value


class _BlockDumper(yaml.SafeDumper):
    """Keeps scripts readable."""

    def represent_scalar(self, tag, value, style=None):
        return super().represent_scalar(tag, value, "|" if "\n" in value else style)


@contextlib.contextmanager
def create_site(directory, kind=Site):
    with create_world("fake", directory.resolve()) as world, pytest.MonkeyPatch.context() as patch:
        yield kind(world, patch)
