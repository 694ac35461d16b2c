"""Simulated frontends with a managed autoscaler. Their stores, servers and autoscaling rounds are real."""

import contextlib
import json
import sys
from collections import deque

from tests.simulation.memory_cloud import MemoryProvider
from tests.support.fakes import FakeIdentities
from tests.support.local_runner import LocalRunner

from elasticluster.cluster import Autoscaler
from elasticluster.cluster._frontend import maintenance, requests
from elasticluster.cluster._frontend.bundle import Bundle
from elasticluster.cluster._installation import control, install
from elasticluster.cluster._installation.report import RoundReport
from elasticluster.cluster._installation.settings import ServiceSettings
from elasticluster.cluster._managed import service
from elasticluster.cluster._mirror import link, session
from elasticluster.config import inputs
from elasticluster.exceptions import ReadinessError
from elasticluster.model import InstanceState
from elasticluster.state import codec, server
from elasticluster.state.store import DiskStore

PUBLIC_KEY = f"ssh-ed25519 {'A' * 68}"


class ManagedProvider(FakeIdentities, MemoryProvider):
    __eq__, __hash__, __repr__ = object.__eq__, object.__hash__, object.__repr__
    grants_identities = True

    def __init__(self, **config):
        MemoryProvider.__init__(self, **config)
        self.identities, self.attached, self.identity_errors = self.service.identities, {}, {}


class Frontends:
    """Replaces the SSH connections to the frontends of a world on the cloud `fake`.

    Attributes:
        unreachable: IDs of the running instances that do not answer.
        broken: IDs of the instances whose store does not start.
        serving: IDs of the instances whose autoscaler is enabled.
        version: the record version that the servers announce.
    """

    def __init__(self, world, patch):
        self.unreachable, self.serving, self.version = set(), set(), codec.CURRENT_VERSION
        self.broken = set()
        self._world, self._patch, self._settings = world, patch, {}
        self._open_real_channel = session.open_channel
        world.frontends = self
        world.config["cloud/test"]["provider"] = f"{__name__}:ManagedProvider"
        patch.setattr(session, "open_channel", self._open_channel)
        patch.setattr(link, "BRIEF_WAIT", 0)
        patch.setattr(requests, "send", self._run_installer)
        for module in (install, maintenance):
            patch.setattr(module, "bundle_software", lambda _cloud: Bundle({}))
        patch.setattr(control.FrontendService, "read_report", lambda _service: RoundReport.initial())
        for module in (inputs, install):  # they reject a third-party cloud provider
            patch.setattr(module, "find_problems", lambda _record: [])

    def use_processes(self, lease=server.LEASE):
        """Run each server as a process of its own, whose locks exclude the other servers."""

        def build_argv(target, _command):
            storage = self.storage(self._reach(target, session.DisconnectedError))
            return [sys.executable, "-m", server.__name__, str(storage), str(lease)]

        self._patch.setattr(session, "open_channel", self._open_real_channel)
        self._patch.setattr(session, "Runner", lambda: LocalRunner(build_argv))

    def storage(self, instance_id):
        return self._world.directory / "frontends" / instance_id

    def record(self, instance_id):
        """Return the record that a frontend holds, or None."""
        store = DiskStore(self.storage(instance_id))
        return next(map(store.load, store.names()), None)

    def find(self, mirror):
        """Return the ID of the instance that holds a cluster's record, if there is one."""
        node = mirror.node(mirror.stored_on)
        exists = node and node.instance_id in MemoryProvider.service.machines
        return node.instance_id if exists and self.record(node.instance_id) else None

    def can_scale(self, instance_id):
        machine = MemoryProvider.service.machines.get(instance_id)
        running = machine and machine.state is InstanceState.RUNNING
        return bool(running and instance_id in self.serving and self.record(instance_id))

    def load(self, instance_id):
        """Return the cluster as the frontend's autoscaler sees it."""
        return service.load_cluster(self.storage(instance_id), self._settings[instance_id])

    def run_round(self, instance_id, *, kill_after=None):
        return self._world.call(
            lambda _: Autoscaler(self.load(instance_id)).run_once(), kill_after=kill_after
        )

    def _reach(self, target, error):
        machine = MemoryProvider.service.machines.get(target.instance_id)
        if not machine or machine.state is not InstanceState.RUNNING or machine.id in self.unreachable:
            raise error("Connection timed out")
        if target.host != machine.private_ip:
            raise error("No route to host")
        return machine.id

    def _run_installer(self, target, verb, args, _bundle=None):
        return requests.decode(verb, self.install(target, verb, args), target.name)

    def install(self, target, verb, args):
        self._world.count_side_effect()
        instance_id = self._reach(target, ReadinessError)
        if verb == "activate":
            self._settings[instance_id] = ServiceSettings(**args["settings"])
            self.version = codec.CURRENT_VERSION
        elif verb == "repair":
            self.broken.discard(instance_id)
        elif verb == "start":
            self.serving.add(instance_id)
        elif verb == "stop":
            self.serving.discard(instance_id)
        return json.dumps({"public_key": PUBLIC_KEY, "has_software": True, "has_inputs": True})

    @contextlib.contextmanager
    def _open_channel(self, target):
        storage = self.storage(self._reach(target, session.DisconnectedError))
        if target.instance_id in self.broken:
            raise session.BrokenError("the autoscaler's software fails: ImportError")
        with contextlib.closing(server.Server(storage)) as store:
            yield _Channel(store, self.version, lambda: self._reach(target, session.DisconnectedError))


class _Channel:
    def __init__(self, store, version, check):
        self._store, self._check = store, check
        self._replies = deque([b"Welcome!\n", f"{server.GREETING} {version}\n".encode()])

    def send(self, line):
        self._replies.append(self.answer(line))

    def answer(self, line):
        self._check()
        return self._store.answer(line)

    def receive(self):
        return self._replies.popleft()


class Managed:
    """The managed cluster `a`."""

    def __init__(self, world):
        self.world, self.cloud = world, MemoryProvider.service
        self.frontends = Frontends(world, world._patch)
        self.template = world.config["cluster/a"]
        self.template |= {"compute_nodes": 0, "compute_nodes_max": 4, "autoscaler": "managed"}
        self.template |= {"hourly_cost": 1}
        self.scheduler = world.nodes.schedulers["a"]

    @property
    def frontend(self):
        return next(key for key, item in self.cloud.machines.items() if item.tags.kind == "frontend")

    @property
    def mirror(self):
        return self.world.records()["a"]

    @property
    def remote(self):
        return self.frontends.record(self.frontend)

    @property
    def states(self):
        return [item.state for item in self.cloud.machines.values()]

    def grow(self, count):
        """Let the autoscaler add workers while no client is connected."""
        self.scheduler.submit(count)
        result = self.frontends.run_round(self.frontend)
        assert result.code == 0, result.output
        self.scheduler.dispatch()

    def cut_off(self):
        self.frontends.unreachable.add(self.frontend)

    def tamper(self, edit):
        store = DiskStore(self.frontends.storage(self.frontend))
        store.save(edit(store.load("a")))

    def share(self, *options):
        archive = self.world.directory / "a.zip"
        self.world.ok(f"export a --save-keys --yes -o {archive}")
        self.world.ok(" ".join([f"import {archive} --yes", *options]), computer="desktop")

    def assert_consistent(self):
        """The frontend's record, the mirror and the cloud all have the same instances."""
        for record in (self.mirror, self.remote):
            assert {node.instance_id for node in record.nodes} == self.cloud.machines.keys()
        assert self.mirror.stored_on == "frontend001"
        assert self.frontends.can_scale(self.frontend)
