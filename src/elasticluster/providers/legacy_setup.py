"""Adapter for setup providers that implement the 1.x interface."""

from __future__ import annotations

import inspect
import logging
from collections.abc import Callable

from elasticluster.engine.events import Listener
from elasticluster.engine.ports import SetupJob, SetupProvider
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord, SetupResult
from elasticluster.providers.base import AbstractSetupProvider, format_redacted_error

log = logging.getLogger("elasticluster")


class LegacySetupAdapter(SetupProvider):
    """Configures a cluster through a legacy provider's ``setup_cluster`` method.

    That method returns no per-node results, so the cluster is reported as not verified.

    Args:
        provider: None if the cluster has no setup provider.
        sync_cluster: updates the Cluster object from a record and returns it.
    """

    def __init__(
        self, provider: AbstractSetupProvider | None, sync_cluster: Callable[[ClusterRecord], object]
    ) -> None:
        self._provider = provider
        self._sync_cluster = sync_cluster

    def setup(self, job: SetupJob, tell: Listener) -> SetupResult:
        if self._provider is None:
            return SetupResult(error="the cluster has no setup provider")
        name, run = type(self._provider).__name__, self._provider.setup_cluster
        arguments = [list(job.extra_args)] if len(inspect.signature(run).parameters) > 1 else []
        try:
            configured = run(self._sync_cluster(job.cluster), *arguments)
        except ElastiClusterError:
            raise
        except Exception as error:  # third-party code may raise anything
            log.debug("%s failed", name, exc_info=True)
            return SetupResult(error=f"{name} failed: {format_redacted_error(error, self._provider)}")
        if configured:
            return SetupResult(unverified=(name,))
        return SetupResult(error=f"{name} reported a failure")


def call_cleanup(provider: AbstractSetupProvider, cluster: object) -> None:
    """Call ``cleanup(cluster)``, or ``cleanup()`` if the provider has the older signature."""
    provider.cleanup(*([cluster] if inspect.signature(provider.cleanup).parameters else []))
