"""One instance that installs an elastic kind's software, and is captured as an image.

It has the cluster's UUID and network, but a record of its own, which exists only in memory and has none of
the cluster's secrets. So it can work in another thread, and no playbook of its reaches the cluster's nodes.
"""

from __future__ import annotations

import contextlib
import tempfile
import threading
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import cast

from elasticluster.engine.events import Event, Warned, ignore
from elasticluster.engine.images.builders import Recipe, prepare_builder_spec
from elasticluster.engine.images.cache import apply_cached_images
from elasticluster.engine.images.selection import describe_worker_base
from elasticluster.engine.launch.connect import boot, connect
from elasticluster.engine.launch.create import build_requests, create
from elasticluster.engine.operation import Operation
from elasticluster.engine.plan import Batch, find_instance_ids
from elasticluster.engine.ports import Clock, ClusterStore, EventLog
from elasticluster.engine.setup_job import make_setup_job
from elasticluster.engine.worker_images import is_ready, needs_builder_until_ready
from elasticluster.exceptions import ClusterError, ElastiClusterError
from elasticluster.model import (
    ClusterRecord,
    ImageRequest,
    Json,
    KeyPair,
    Layer,
    NodeRecord,
    NodeState,
    Timers,
)

_WORKERS_MAY_FAIL = "\nWorkers run the same tasks, so they may fail too, unless the cause was temporary."


class _Cancelled(BaseException):
    """Unwinds the builder's thread."""


@dataclass(slots=True)
class _Store:
    """The part of a store that launching and setting up an instance use."""

    key: KeyPair
    directory: str = ""

    def journal(self, cluster: ClusterRecord, changed: Sequence[str]) -> None: ...

    def key_pair(self, _cluster: ClusterRecord) -> KeyPair:
        return self.key

    def known_hosts_path(self, _name: str) -> str:
        return str(Path(self.directory, "known_hosts"))


@dataclass(frozen=True, slots=True)
class _CancellableClock:
    clock: Clock
    cancelled: threading.Event

    def now(self) -> float:
        return self.clock.now()

    def sleep(self, seconds: float) -> None:
        if self.cancelled.is_set():
            raise _Cancelled
        self.clock.sleep(seconds)


class Builder:
    """Builds one image. Only :meth:`build` may run in another thread than the cluster's operation.

    Attributes:
        key: the key of the image.
        error: why there is no image, or an empty string.
        launched: when the instance was requested, in seconds since the epoch, or 0.
        captured: when the cloud accepted the request for the image, or 0.
        deleted: when the instance was deleted, or found not to exist; otherwise 0.
        is_handed_over: whether the instance was stopped, and left for the autoscaler to delete.
        hardware: what the roles have measured on it.
    """

    def __init__(self, parent: Operation, recipe: Recipe, name: str, deadline: float) -> None:
        cluster, context = parent.cluster, parent.context
        self.kind, self.name, self.key, self.error = recipe.spec.kind, name, recipe.contents.key, ""
        self.launched = self.captured = self.deleted = 0.0
        self.is_handed_over = False
        self.hardware: Mapping[str, Json] = {}
        self._parent, self._recipe, self._cancelled = parent, recipe, threading.Event()
        self._store = _Store(context.store.key_pair(cluster))
        spec = replace(prepare_builder_spec(recipe.spec), image_userdata="")
        (request,) = build_requests(cluster, [Batch(spec=spec, names=(name,))], self._store.key)
        self._request = replace(request, waits_for_capacity=False)  # the cluster would wait with it
        record = ClusterRecord(
            uuid=cluster.uuid,
            name=cluster.name,
            template=cluster.template,
            owner=cluster.owner,
            cloud=cluster.cloud,
            cloud_account=cluster.cloud_account,
            setup=cluster.setup,
            login=cluster.login,
            start_timeout=cluster.start_timeout,
            kinds=(self.kind,),
            nodes=(NodeRecord(name=name, spec=spec),),
            timers=Timers(expires=deadline),
            bake=True,
        )
        own_context = replace(
            context,
            store=cast("ClusterStore", self._store),
            clock=_CancellableClock(context.clock, self._cancelled),
            tell=self._listen,
            log=EventLog(),
        )
        self._operation = Operation(record, own_context)

    @property
    def batch(self) -> str:
        return self._request.token

    @property
    def instance_id(self) -> str | None:
        return self._operation.node(self.name).instance_id

    def check(self) -> None:
        """Check the quota and the settings, and fetch the base image.

        Raises:
            CloudProviderError: the instance cannot be created.
        """
        provider, request = self._parent.context.provider, self._request
        provider.preflight(self._parent.cluster, [request], ignore)  # the start has shown its warnings
        provider.provide_images([request], self._parent.tell)
        self.key = self._recipe.with_base_image(describe_worker_base(provider, request.spec)).contents.key
        (cached,) = apply_cached_images(self._parent, [replace(request, spec=self._recipe.spec)])
        self._request = replace(request, image=cached.image)

    def launch(self) -> None:
        """Request the instance, unless that has been done, without waiting for it."""
        if not self.launched:
            self.launched = self._parent.context.wall_time()
            create(self._operation, [self._request])

    def build(self, via: NodeRecord | None, *, can_hand_over: bool) -> None:
        """Install the software, request the image, and delete the instance unless the cloud still needs it.

        Args:
            via: the cluster's gateway, if it has one.
            can_hand_over: whether an autoscaler will delete the instance later. Otherwise, this waits.
        """
        is_needed = needs_builder_until_ready(self._operation.context.provider)
        try:
            with tempfile.TemporaryDirectory(prefix="elasticluster-") as self._store.directory:
                self._install(via)
            self._capture(wait=is_needed and not can_hand_over)
        except _Cancelled:
            return
        except Exception as error:  # noqa: BLE001 - the cluster can do without the image, whatever went wrong
            self.error = str(error)
        if is_needed and can_hand_over and not self.error:
            # An instance that cannot be stopped is billed until it is deleted, but its image is ready by now.
            self.is_handed_over = not is_ready(self._parent.cluster, self._operation.context, self.kind)
        if not self.is_handed_over:
            self.delete()

    def cancel(self) -> None:
        """Make :meth:`build` return soon. Deleting the instance ends whatever it is waiting for."""
        self._cancelled.set()
        self.is_handed_over = False
        self.delete()

    def delete(self) -> None:
        """Try to delete the instance. :attr:`deleted` shows whether that worked."""
        context = self._parent.context
        if self.deleted:
            return
        with contextlib.suppress(ElastiClusterError):
            if self.launched and not self.instance_id:  # the response may have been lost
                listing = context.provider.list_instances(self._request.tags.uuid)
                ids = find_instance_ids(self._operation.cluster, [self.name], listing)
                self._operation.update([replace(self._operation.node(self.name), instance_id=ids[self.name])])
            if not (self.instance_id and context.provider.stop_instances([self.instance_id])):
                self.deleted = context.wall_time()

    def _install(self, via: NodeRecord | None) -> None:
        operation, timeout = self._operation, self._operation.cluster.start_timeout
        if via:  # a removed node is in no inventory, but can still be a jump host
            nodes = (replace(via, state=NodeState.REMOVED), *operation.cluster.nodes)
            operation.cluster = replace(operation.cluster, nodes=nodes)
        boot(operation, timeout, only=[self.name])
        connect(operation, self._store.key, timeout, [self.name])
        if not (failure := operation.node(self.name).failure):
            job = make_setup_job(operation.cluster, operation.context)
            result = operation.context.setup.bake(job, operation.tell)
            self.hardware = result.hardware.get(self.name, {})
            if not (failure := result.failures.get(self.name)) and result.error:
                raise ClusterError(f"Its builder failed: {result.error}")
        if failure:
            outlook = _WORKERS_MAY_FAIL if failure.layer is Layer.SETUP else ""
            raise ClusterError(f"Its builder failed: {failure}{outlook}")

    def _capture(self, *, wait: bool) -> None:
        if self._cancelled.is_set():
            raise _Cancelled
        context = self._operation.context
        tags = replace(self._request.tags, batch="", node=self.name)
        request = ImageRequest(instance_id=str(self.instance_id), key=self.key, tags=tags, wait=wait)
        for error in context.provider.capture_instances([request]).values():
            raise error
        self.captured = context.wall_time()

    def _listen(self, event: Event) -> None:
        """Show only warnings, because the phases and tasks are not those of the cluster."""
        if self._cancelled.is_set():
            raise _Cancelled
        if isinstance(event, Warned):
            self._parent.tell(event)
