"""A user, a cloud and machines, which can be saved as a sample and restored by a later version."""

import base64
import contextlib
import io
import itertools
import json
import os
import shutil
import subprocess
import threading
import time
from dataclasses import asdict, replace
from types import SimpleNamespace

import pytest
import yaml
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world
from tests.support.released.machine import Machine, read_tree, write_tree
from tests.support.released.record import INPUTS

from elasticluster.exceptions import ReadinessError
from elasticluster.model import InstanceState, Price, Tags
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.providers.common.instances import Machine as Instance
from elasticluster.providers.ssh.client import HostClient
from elasticluster.setup import demand
from elasticluster.ssh.probe import ParamikoProber

START = 1_767_225_600  # 2026-01-01
HOSTS = {"alpha": "10.1.0.1", "beta": "10.1.0.2"}
SSH = """#!/bin/sh
until [ "${{1%% *}}" = exec ]; do shift; done  # skip the options and the destination
exec "{shell}" "$*"
"""
_ROLE_QUERIES = [
    (owner, name, getattr(owner, name))
    for owner, name in [
        (AnsibleSetupProvider, "status"),
        *((demand, name) for name in ("query_demand", "close_nodes", "reopen_nodes")),
    ]
]


class _Output(io.StringIO):
    """Also accepts bytes, which is how `run` writes a job's output."""

    @property
    def buffer(self):
        return SimpleNamespace(write=lambda data: self.write(data.decode()), flush=self.flush)


class Site:
    """A simulated world in which the scripts for limits, runs and host claims really run on machines.

    Ansible is simulated, and so is Slurm. The custom role's scripts are real.
    """

    def __init__(self, world, patch):
        self.world, self.ok, self.run, self._patch = world, world.ok, world.run, patch
        self.home, self.now, self.machines = world.directory / "laptop", START, {}
        self.unreachable, self._runs_role_scripts = set(), False
        self._lock = threading.Lock()
        self.key = self.home / "key"
        self.home.mkdir()
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", self.key], check=True)
        patch.chdir(self.home)
        patch.setattr("tests.simulation.world.io", SimpleNamespace(StringIO=_Output))
        patch.setattr(time, "time", lambda: self.now)
        patch.setattr(ParamikoProber, "output", self._run_on_node)
        patch.setattr(HostClient, "_run", lambda client, command, _: self._run_on_host(client, command))
        patch.setattr(MemoryProvider, "account", lambda _: "project")
        patch.setattr(MemoryProvider, "has_prices", lambda _: True)
        patch.setattr(MemoryProvider, "get_price", lambda *_: Price(hourly=2, source="list"))
        ssh = SSH.format(shell=world.directory / "machines/frontend001/.enter")
        write_tree(world.directory, {"bin/ssh": {"mode": "755", "text": ssh}})
        patch.setenv("PATH", str(world.directory / "bin"), prepend=os.pathsep)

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

    def _run_on_node(self, target, command, seconds):
        if target.name in self.unreachable:
            raise ReadinessError("connection refused")
        if not self._runs_role_scripts and b"elasticluster-limits" not in base64.b64decode(
            command.split()[-1]
        ):
            return self.world.nodes.output(target, command, seconds)
        result = self.machine(target.name).run(command)
        if result.returncode:
            raise ReadinessError(result.stderr.decode())
        return result.stdout.decode()

    def _run_on_host(self, client, command):
        client.target = replace(client.target, host_keys=("ssh-ed25519 AAAA",))
        return self.machine(client.target.host).run(command)

    def save(self, path, **observations):
        """Write a sample. Placeholders replace the secrets and the temporary directory."""
        (name,) = self.world.records()
        storage = self.world.storage()
        assert not (storage / f"{name}.journal").exists()
        record = json.loads((storage / f"{name}.json").read_text())
        secrets = record["cluster"]["secrets"]
        secrets |= {key: _choose_placeholder(value) for key, value in secrets.items()}
        files = read_tree(storage, ".")
        sample = {
            "time": self.now,
            **observations,
            "config": self.world.config,
            "record": record,
            "storage": {
                key: entry | {"text": _choose_placeholder(entry["text"])} if ".key" in key else entry
                for key, entry in files.items()
                if not key.endswith((".json", ".lock", ".log", ".jsonl"))
            },
            "instances": [asdict(instance) for instance in self.instances.values()],
            "machines": {key: machine.list_files() for key, machine in self.machines.items()},
        }
        sample = _substitute(json.loads(json.dumps(sample)), {str(self.home): "$LAPTOP"})
        path.parent.mkdir(exist_ok=True)
        path.write_text(yaml.dump(sample, Dumper=_BlockDumper, sort_keys=False, allow_unicode=True))

    def restore(self, path):
        """Recreate the state in a sample, with new secrets, and return the sample."""
        values = {
            "$LAPTOP": str(self.home),
            "$PRIVATE_KEY": self.key.read_text(),
            "$PUBLIC_KEY": self.key.with_suffix(".pub").read_text(),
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


def _choose_placeholder(secret):
    if "PRIVATE KEY" in secret:
        return "$PRIVATE_KEY"
    return "$PUBLIC_KEY" if secret.startswith("ssh-") else "$PASSWORD"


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
def create_site(directory):
    with create_world("fake", directory.resolve()) as world, pytest.MonkeyPatch.context() as patch:
        yield Site(world, patch)
