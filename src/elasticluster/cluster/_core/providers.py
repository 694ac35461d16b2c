"""A cluster's cloud and setup provider objects."""

from __future__ import annotations

from dataclasses import dataclass, replace

from elasticluster.config.clouds import cloud_location
from elasticluster.model import ClusterRecord, ComponentRef
from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider
from elasticluster.providers.registry import build_provider_ref


@dataclass(slots=True, kw_only=True)
class Providers:
    """The provider objects in use. One that is None is created from the record when it is needed.

    Attributes:
        access: the cloud settings with the secrets that the record lacks, if there are any. Never stored.
        supplied: which of ``cloud`` and ``setup`` are the caller's objects, which no template replaces.
    """

    cloud: AbstractCloudProvider | None = None
    setup: AbstractSetupProvider | None = None
    access: ComponentRef | None = None
    supplied: frozenset[str] = frozenset()

    def discard_outdated(self, previous: ClusterRecord, current: ClusterRecord) -> None:
        """Discard the providers whose settings another command has changed."""
        if current.setup != previous.setup:
            self.setup = None
        if current.cloud != previous.cloud:
            self.cloud, self.access = None, _carry_over_secrets(self.access or previous.cloud, current.cloud)


def describe_provider(provider: AbstractCloudProvider | AbstractSetupProvider | None) -> ComponentRef:
    """Return a reference from which another process can recreate `provider`.

    If `provider` is None, the reference is empty.
    """
    return ComponentRef(type="") if provider is None else build_provider_ref(provider)


def _carry_over_secrets(access: ComponentRef, stored: ComponentRef) -> ComponentRef:
    """Return the `stored` cloud settings with their missing secrets copied from `access`.

    Nothing is copied if the two refer to different providers or locations.
    """
    if access.type != stored.type or cloud_location(access) != cloud_location(stored):
        return stored
    secrets = {name: access.args.get(name) for name, value in stored.args.items() if value is None}
    return replace(stored, args={**stored.args, **secrets})
