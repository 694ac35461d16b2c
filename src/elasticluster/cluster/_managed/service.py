"""The program that runs on the frontend: ``python -m … serve``, ``verify`` or ``shut-down``.

The record there describes the user's computer. The identity, the SSH key and the copies of local files are
substituted in memory only.
"""

from __future__ import annotations

import contextlib
import json
import os
import signal
import subprocess
import sys
import tempfile
from collections.abc import Collection
from pathlib import Path
from typing import cast

from elasticluster._node.autoscaler import installer
from elasticluster.cluster._cluster import Cluster
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._installation.settings import ServiceSettings, digest_setup
from elasticluster.cluster._managed import reserve
from elasticluster.cluster._managed.rounds import ManagedLoop, log_event
from elasticluster.cluster._workflows.scale import Scale
from elasticluster.config.inputs import relocate
from elasticluster.engine.events import Notice, Warned
from elasticluster.engine.operation import Context, Operation
from elasticluster.engine.plan import list_builders, omit_builders
from elasticluster.engine.ports import SetupJob
from elasticluster.engine.preflight import build_trial_requests
from elasticluster.engine.ssh_targets import InternalKeyPair
from elasticluster.engine.wait import wait_until
from elasticluster.engine.worker_images import delete_builders
from elasticluster.exceptions import AnsibleError, ClusterNotFound, CredentialsError, ElastiClusterError
from elasticluster.model import ClusterRecord, ComponentRef, InstanceState, Json, KeyPair
from elasticluster.providers import AbstractSetupProvider
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.providers.registry import get_capabilities
from elasticluster.repository import JsonRepository
from elasticluster.setup.arguments import split
from elasticluster.setup.installed import ansible_playbook
from elasticluster.setup.runner import environment
from elasticluster.state.codec import decode
from elasticluster.state.store import DiskStore

RESUME_TIMEOUT = 600
"""Seconds that the autoscaler waits for `resume` after the frontend has booted."""

_RESUME_INTERVAL = 15  # seconds
_PROPAGATION_TIMEOUT = 60  # seconds until a new identity must work
_MEMORY_PER_FORK = 250 * 2**20  # a fork takes about a fifth of that; the rest is for the cluster's users


class _Store(DiskStore):
    def __init__(self, path: Path, settings: ServiceSettings) -> None:
        super().__init__(path)
        self._key = InternalKeyPair(
            name=settings.key_name, public_path=settings.public_key_path, private_path=str(installer.KEY)
        )

    def key_pair(self, cluster: ClusterRecord) -> KeyPair:
        """Return the user's public key, which workers are launched with, and the autoscaler's private key."""
        return self._key


class _Setup(AnsibleSetupProvider):
    """Selects the same baked images as the user's computer, although the files have other paths here."""

    images: ServiceSettings | None = None

    def image_key(self, kind: str) -> str:
        return self.images.image_keys.get(kind, "") if self.images else super().image_key(kind)

    def list_packages(self, kind: str) -> Collection[str]:
        return self.images.packages.get(kind, ()) if self.images else super().list_packages(kind)

    def check_playbooks(self, job: SetupJob) -> None:
        """Have Ansible load the custom playbooks, which may use roles or collections that were not copied."""
        options, extra = split(self._settings.extra_args)
        if playbooks := [*self._settings.own_playbooks, *extra]:
            with tempfile.TemporaryDirectory(dir=installer.RUNTIME) as directory:
                result = subprocess.run(
                    [*ansible_playbook(), "--syntax-check", "--inventory=node,", *options, *playbooks],
                    env=environment(Path(directory), self._settings, job.cluster),
                    stdin=subprocess.DEVNULL,
                    capture_output=True,
                    errors="replace",
                    check=False,
                )
            if result.returncode:
                reason = result.stderr.rpartition("[ERROR]:")[2].strip().partition("\n\n")[0]
                raise AnsibleError(f"A custom playbook needs more than was copied to the frontend: {reason}")


class _FrontendCluster(Cluster):
    settings: ServiceSettings

    @property
    def cloud_access(self) -> ComponentRef:
        return self.settings.cloud

    @property  # type: ignore[misc] # nothing replaces it here
    def setup_provider(self) -> AbstractSetupProvider:
        providers = self._handle.providers
        if providers.setup is None:
            setup, settings = self._handle.settings.setup, self.settings
            providers.setup = provider = _Setup(**relocate(setup, settings.paths).args)
            provider.images = settings if digest_setup(setup) == settings.setup_digest else None
        return providers.setup


class _FrontendLoop(ManagedLoop):
    def step(self) -> bool:
        with contextlib.suppress(OSError):
            if reserve.balance(installer.HOME):
                log_event(Warned(f"The disk of {installer.HOME} is full. Released some reserved space."))
        return super().step()


def load_cluster(storage: Path, settings: ServiceSettings) -> Cluster:
    """Return the only cluster in a directory, as the autoscaler sees it."""
    os.environ.update(settings.environment)
    repository, store = JsonRepository(str(storage)), _Store(storage, settings)
    repository.store = store
    for name in store.names():
        cluster = _FrontendCluster.from_record(store.load(name), repository)
        vars(cluster)["settings"] = settings
        return cluster
    raise ClusterNotFound(f"There is no cluster in {storage}.")


def _load_installed() -> Cluster:
    return load_cluster(installer.STORAGE, ServiceSettings(**json.loads(installer.SETTINGS.read_bytes())))


def serve() -> int:
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES")
    os.environ.setdefault("ANSIBLE_FORKS", str(max(5, min(memory // _MEMORY_PER_FORK, 50))))
    signal.signal(signal.SIGUSR1, lambda *_: installer.RESUMED.touch())  # the user has asked for a round
    cluster = _load_installed()
    wait_for_resume(cluster.record, Handle.of(cluster).context(), installer.RESUMED)
    _FrontendLoop(_load_installed(), _load_installed).serve()
    return 0  # systemd starts it again, and gives up if the record is gone


def wait_for_resume(cluster: ClusterRecord, context: Context, marker: Path) -> None:
    """After a boot, wait while some instances are not running, until `resume` creates `marker`.

    Otherwise, the workers that are about to be resumed would be discarded as preempted.
    """

    def may_act() -> bool:
        with contextlib.suppress(ElastiClusterError):  # the network may not be up yet
            waiting = (InstanceState.STOPPED, InstanceState.PENDING)
            return marker.exists() or not any(
                instance.state in waiting
                for instance in omit_builders(cluster, context.provider.list_instances(cluster.uuid))
            )
        return False

    if not may_act():
        log_event(Notice(f"The frontend has booted. Waiting up to {RESUME_TIMEOUT} s for `resume` …"))
        wait_until(may_act, timeout=RESUME_TIMEOUT, interval=_RESUME_INTERVAL, clock=context.clock)
    marker.touch()


def verify(trial: Json) -> Json:
    """Check the identity, the setup's files and SSH access by planning a round; return any error."""
    with tempfile.TemporaryDirectory(dir=installer.RUNTIME) as directory:
        try:
            DiskStore(directory).save(decode(trial["record"], "The uploaded record"))
            cluster = load_cluster(Path(directory), ServiceSettings(**trial["settings"]))
            _check_access(cluster, Handle.of(cluster).context().clock.now() + _PROPAGATION_TIMEOUT)
            Handle.of(cluster).context().setup.check(cluster.record)
            cast("_Setup", cluster.setup_provider).check_playbooks(cluster.setup_job())
            Scale(Handle.of(cluster)).plan()
        except CredentialsError as error:  # the user's computer says how to grant the rights
            return {"error": error.message, "denied": True}
        except ElastiClusterError as error:
            return {"error": str(error)}
    return {}


def _check_access(cluster: Cluster, deadline: float) -> None:
    while True:
        try:
            record, context = cluster.record, Handle.of(cluster).context()
            requests = build_trial_requests(record, context, context.store.key_pair(record), record.elastic)
            context.provider.list_instances(record.uuid)
            return context.provider.check_launch_access(record, requests)
        except CredentialsError:
            clock = Handle.of(cluster).context().clock
            if clock.now() > deadline:
                raise
            clock.sleep(5)
            Handle.of(cluster).providers.cloud = None  # an SDK may remember that it found no credentials


def pause_instances(cluster: ClusterRecord, context: Context) -> None:
    """Pause the instances, the frontend last, if the cloud bills for those that have powered off."""
    frontend = cluster.node(cluster.autoscaler.node) if cluster.autoscaler else None
    own = [frontend.instance_id] if frontend and frontend.instance_id else []
    others = [node.instance_id for node in cluster.nodes if node.instance_id and node is not frontend]
    if cluster.image_builds:
        with contextlib.suppress(ElastiClusterError):
            builders = list_builders(cluster, context.provider.list_instances(cluster.uuid))
            delete_builders(Operation(cluster, context), builders, "the cluster is powering off")
    for ids in filter(None, (others, own)):
        for instance, error in context.provider.pause_instances(ids).items():
            context.tell(Warned(f"Could not pause instance {instance}: {error}"))


def shut_down() -> int:
    """Run while a limit powers the frontend off, which it does after the other nodes."""
    cluster = _load_installed()
    cluster.listener = log_event
    if get_capabilities(cluster.cloud_access).bills_stopped:
        pause_instances(cluster.record, Handle.of(cluster).context())
    return 0


def main(verb: str) -> int:
    if verb == "verify":
        sys.stdout.write(json.dumps(verify(json.load(sys.stdin))))
        return 0
    try:
        return serve() if verb == "serve" else shut_down()
    except ElastiClusterError as error:
        log_event(Notice(f"Error: {error}"))
        return error.exit_code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
