"""A cluster as it would be after a change."""

from __future__ import annotations

import contextlib
import copy
from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Self

from elasticluster._util.hints import naming_overrides
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._core.providers import Providers
from elasticluster.engine import resize, start
from elasticluster.engine.configure import StartOptions
from elasticluster.engine.events import ignore
from elasticluster.engine.operation import Context
from elasticluster.engine.plan import StartPlan
from elasticluster.engine.ports import EventLog, SetupProvider
from elasticluster.exceptions import StateError
from elasticluster.model import ClusterRecord, ComponentRef
from elasticluster.providers import AbstractCloudProvider
from elasticluster.providers.registry import make_cloud_provider, make_setup_provider
from elasticluster.state.memory import MemoryStore


class _ReadOnlyLog(EventLog):
    """Lets a dry run know what the real command knows, such as when instances ran, without logging."""

    def __init__(self, log: EventLog) -> None:
        self._log = log

    def read_file(self, name: str) -> bytes:
        return self._log.read_file(name)


class Draft:
    """An edited record, with the providers that it specifies. The cluster is unchanged until :meth:`commit`.

    Args:
        record: defaults to the cluster's.
        access: the cloud settings including their secrets; defaults to the cluster's.
    """

    def __init__(
        self,
        handle: Handle,
        record: ClusterRecord | None = None,
        access: ComponentRef | None = None,
    ) -> None:
        self._handle = handle
        self._origin, self._stored = handle.record, handle.stored
        self.record = record or self._origin
        self.cloud_access = access or handle.cloud_access
        self._new_cloud = (
            self.cloud_access != handle.cloud_access and "cloud" not in handle.providers.supplied
        )
        self._new_setup = self.record.setup != self._origin.setup and "setup" not in handle.providers.supplied
        self._providers = Providers()

    def with_record(self, record: ClusterRecord) -> Self:
        """Return a draft of another record that has the same providers."""
        draft = copy.copy(self)
        draft.record = record
        return draft

    @property
    def cloud_provider(self) -> AbstractCloudProvider:
        if not self._new_cloud:
            return self._handle.cloud_provider
        if self._providers.cloud is None:
            shared = self._handle.repository.is_shared
            self._providers.cloud = make_cloud_provider(self.cloud_access, shared=shared)
        return self._providers.cloud

    def load_setup(self) -> SetupProvider:
        if not self._new_setup:
            return self._handle.load_setup()
        if self._providers.setup is None:
            self._providers.setup = make_setup_provider(self.record.setup)
        return self._handle.load_setup(self._providers.setup)

    def context(self, *, quiet: bool = False) -> Context:
        """Return the engine's context. If `quiet` is set, the cluster's listener gets no events."""
        context = self._handle.context(self)
        return replace(context, tell=ignore) if quiet else context

    def dry_run(
        self, options: StartOptions | None = None, *, only: Collection[str] | None = None
    ) -> StartPlan:
        """Run the preflight checks for starting all nodes, or for adding those named in `only`."""
        has_instances = any(node.instance_id for node in self.record.nodes)
        store = self._handle.store if has_instances else MemoryStore()  # do not persist a generated key
        record = replace(self.record, owner=self.record.owner or self._handle.repository.owner)
        context = self.context()
        context = replace(context, log=_ReadOnlyLog(context.log))
        if only is not None:
            resize.check_quorum(record, context, only)
        checking = self._handle.mirror.checking_start() if only is None else contextlib.nullcontext()
        with naming_overrides(record), checking:
            return start.check_start(record, context, store.key_pair(record), options, only)

    def commit(self) -> None:
        """Apply the edits to the cluster object. The next operation that passes its preflight saves them."""
        handle = self._handle
        if self.record != self._origin:
            if handle.stored != self._stored:
                raise StateError(f"Cluster '{handle.name}' has changed since this operation was planned.")
            handle.adopt(self.record)
        handle.providers.access = self.cloud_access
        if self._new_cloud:
            handle.providers.cloud = self._providers.cloud
        if self._new_setup:
            handle.providers.setup = self._providers.setup

    @contextlib.contextmanager
    def committed(self) -> Iterator[None]:
        """Commit the draft, and undo that if the block fails before it has saved anything."""
        handle = self._handle
        record, stored, providers = handle.record, handle.stored, replace(handle.providers)
        self.commit()
        try:
            yield
        except BaseException:
            if stored and handle.stored == stored:
                handle.adopt(record)
                handle.providers = providers
            raise
