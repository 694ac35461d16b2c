"""Adapt built-in and third-party setup providers to the engine's interface."""

from __future__ import annotations

import inspect
import logging
from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Any, TypeVar

from elasticluster.engine.events import Listener
from elasticluster.engine.ports import SetupJob, SetupProvider
from elasticluster.engine.systems import Ask, StoredData, SystemStatus
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord, Page, SetupResult

if TYPE_CHECKING:
    from elasticluster.cluster._cluster import Cluster


log = logging.getLogger("elasticluster")

T = TypeVar("T")

_ENGINE_METHODS = ("check", "make_secrets", "setup", "busy", "leave")


class SetupPort:
    """Adapts a cluster's setup provider to the engine's interface.

    The provider is created lazily, so a cluster can still be listed, used and stopped after its provider has
    been uninstalled.

    A third-party provider may implement only the public interface, which configures the whole cluster and
    returns a boolean. Without per-node results, its groups are reported as "not verified".
    """

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster

    @cached_property
    def _provider(self) -> SetupProvider | None:
        """The setup provider, or None if it implements only the public interface."""
        provider: Any = self._cluster.setup_provider
        return provider if all(hasattr(provider, name) for name in _ENGINE_METHODS) else None

    def _call(self, method: str, default: T, *args: Any) -> T:
        function = getattr(self._provider, method, None) if self._cluster.can_be_set_up else None
        result: T = function(*args) if function else default
        return result

    def check(self, cluster: ClusterRecord) -> None:
        self._call("check", None, cluster)

    def check_images(self, images: Mapping[str, Mapping[str, str]]) -> None:
        self._call("check_images", None, images)

    def least_memory(self, kind: str) -> int:
        return self._call("least_memory", 0, kind)

    def needs_kernel(self, kind: str) -> str:
        return self._call("needs_kernel", "", kind)

    def make_secrets(self, cluster: ClusterRecord) -> Mapping[str, str]:
        return self._provider.make_secrets(cluster) if self._provider else {}

    def home_server(self, job: SetupJob) -> str:
        return self._call("home_server", "", job)

    def image_key(self, kind: str) -> str:
        return self._call("image_key", "", kind)

    def bake(self, job: SetupJob, tell: Listener) -> SetupResult:
        return self._call("bake", SetupResult(), job, tell)

    def busy(self, job: SetupJob, tell: Listener) -> Mapping[str, str]:
        return self._call("busy", {}, job, tell)

    def status(self, cluster: ClusterRecord, ask: Ask) -> Sequence[SystemStatus]:
        return self._call("status", (), cluster, ask)

    def pages(self, cluster: ClusterRecord) -> Sequence[Page]:
        return self._call("pages", (), cluster)

    def list_data(self, cluster: ClusterRecord) -> Sequence[StoredData]:
        return self._call("list_data", (), cluster)

    def find_refusals(self, job: SetupJob) -> Mapping[str, str]:
        return self._call("find_refusals", {}, job)

    def leave(self, job: SetupJob, tell: Listener) -> SetupResult:
        return self._call("leave", SetupResult(), job, tell)

    def setup(self, job: SetupJob, tell: Listener) -> SetupResult:
        return self._provider.setup(job, tell) if self._provider else _setup_whole_cluster(self._cluster, job)


def _setup_whole_cluster(cluster: Cluster, job: SetupJob) -> SetupResult:
    cluster._adopt(job.cluster)  # the provider reads node addresses from the Cluster object
    provider = cluster.setup_provider
    name = type(provider).__name__
    takes_arguments = len(inspect.signature(provider.setup_cluster).parameters) > 1
    arguments: list[Any] = [list(job.extra_args)] if takes_arguments else []
    try:
        configured = provider.setup_cluster(cluster, *arguments)
    except ElastiClusterError:
        raise
    except Exception as error:  # third-party code may raise anything
        from elasticluster.providers.base import format_redacted_error

        log.debug("%s failed", name, exc_info=True)
        return SetupResult(error=f"{name} failed: {format_redacted_error(error, provider)}")
    if configured:
        return SetupResult(unverified=(name,))
    return SetupResult(error=f"{name} reported a failure")


def clean_up(cluster: Cluster) -> None:
    """Ask the setup provider to delete its data for a stopped cluster.

    Supports both ``cleanup()`` and ``cleanup(cluster)``. Errors are only logged, because a broken or
    uninstalled provider must not prevent a cluster from stopping.
    """
    if not cluster.can_be_set_up:
        return
    try:
        cleanup = cluster.setup_provider.cleanup
        takes_cluster = bool(inspect.signature(cleanup).parameters)
        cleanup(cluster) if takes_cluster else cleanup()
    except Exception as error:  # noqa: BLE001 - third-party code; the cluster is already stopped
        from elasticluster.providers.base import format_redacted_error

        reason = format_redacted_error(error, cluster._setup_provider)
        log.warning("Setup provider cleanup failed for cluster '%s': %s", cluster.name, reason)
