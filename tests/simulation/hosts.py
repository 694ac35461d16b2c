"""Starts a Slurm cluster on simulated hosts, with the real engine, storage, inventory and playbooks."""

from __future__ import annotations

import json
import os
import shlex
import sys
from dataclasses import replace
from ipaddress import ip_address
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from tests.support.fakes import FakeCloud, FakeNetwork

from elasticluster.engine.configure import StartOptions
from elasticluster.engine.events import Listener, TaskDone, TaskStarted
from elasticluster.engine.operation import Context
from elasticluster.engine.start import start_cluster
from elasticluster.model import ClusterRecord, ComponentRef, NodeRecord, NodeSpec
from elasticluster.naming import new_uuid
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.state.store import DiskStore

GROUPS = {"frontend": ["slurm_master"], "compute": ["slurm_worker"]}


class LoopbackCloud(FakeCloud):
    """An in-memory cloud whose instances have loopback addresses and valid host keys."""

    def host_keys(self, ids):
        key = Ed25519PrivateKey.generate().public_key().public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH)
        return dict.fromkeys(ids, (key.decode(),))

    def node_vars(self, node_flavor):
        sharing = {"shared_home": "volume", "resolver": "provider"} if self.shares_kernel else {}
        return {"cpus": 2, "memory_mb": 4096, **sharing}

    def _refresh(self, machine):
        instance = super()._refresh(machine)
        address = str(ip_address("127.1.0.0") + int(instance.id.removeprefix("i-")))
        return replace(instance, private_ip=address, public_ip=address)


def record_first_worker(path: Path, listener: Listener) -> Listener:
    """Return a listener that also saves the first worker's tasks, for workers in pull mode to replay."""
    started = {}

    def record(event):
        listener(event)
        if isinstance(event, TaskStarted):
            started[event.step] = {"play": event.play, "role": event.role, "at": event.at}
        elif isinstance(event, TaskDone) and event.node == "compute001" and event.step in started:
            task = {"task": event.task, "step": event.step}
            result = {"node": "NODE", "status": event.status, "began": event.began, "ended": event.ended}
            with path.open("a") as file:
                print(json.dumps({"event": "task", **task, **started[event.step]}), file=file)
                print(json.dumps({"event": "done", **task, **result}), file=file)

    return record


def start_simulated(directory: Path, workers: int, listener: Listener, *, containers: bool, **settings: str):
    """Start a cluster of containers or virtual machines. `settings` are keys of the setup section."""
    ssh = directory / "ssh"
    stand_in = [sys.executable, "-IS", str(Path(__file__).with_name("ssh_stand_in.py"))]
    stand_in += ["container" if containers else "machine", str(directory / "ssh.log")]
    ssh.write_text(f'#!/bin/sh\nexec {shlex.join(stand_in)} "$@"\n')
    ssh.chmod(0o755)
    if command := os.environ.get("TEST_ANSIBLE_PLAYBOOK"):
        settings |= {"ansible_command": command, "ansible_strategy": "elasticluster_linear"}
    setup = AnsibleSetupProvider(
        GROUPS, ansible_ssh_executable=str(ssh), ansible_ssh_transfer_method="piped", **settings
    )
    frontend = NodeSpec(kind="frontend", image_id="debian", image_user="debian", flavor="small")
    worker = replace(frontend, kind="compute")
    cluster = ClusterRecord(
        uuid=new_uuid(),
        name="slurm",
        template="slurm",
        cloud=ComponentRef(type="fake"),
        setup=ComponentRef(type="ansible"),
        kinds=tuple(GROUPS),
        nodes=(
            NodeRecord(name="frontend001", spec=frontend),
            *(NodeRecord(name=f"compute{number + 1:03d}", spec=worker) for number in range(workers)),
        ),
    )
    cloud = LoopbackCloud(shares_kernel=containers)
    context = Context(
        provider=cloud,
        prober=FakeNetwork(),
        load_setup=lambda: setup,
        store=DiskStore(directory / "storage"),
        clock=cloud.clock,
        tell=record_first_worker(directory / "events.jsonl", listener),
    )
    return start_cluster(cluster, context, StartOptions()).cluster
