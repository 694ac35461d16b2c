"""Base classes for cloud and setup providers."""

from __future__ import annotations

import inspect
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, Self

from elasticluster._keys.masking import collect_secrets, mask_secrets, redact_value
from elasticluster._util.pool import default_workers
from elasticluster.engine.interfaces.limits import PowerOffEffect
from elasticluster.engine.ports import CloudProvider, Created
from elasticluster.exceptions import CloudProviderError, UnsupportedError
from elasticluster.model import ClusterRecord, ImageRequest, Instance, InstanceRequest, NodeSpec
from elasticluster.providers.capabilities import Capabilities
from elasticluster.providers.common.errors import run_each
from elasticluster.providers.legacy_cloud import LegacyCloudAdapter


class InitArgumentsMixin:
    """Mixin that records constructor arguments, so that another process can recreate the object.

    Attributes:
        init_arguments: the arguments that were passed, by name.
    """

    init_arguments: Mapping[str, Any]

    def __new__(cls, *args: Any, **kwargs: Any) -> Self:
        """Record the arguments here, because a subclass might not call ``super().__init__()``."""
        instance = super().__new__(cls)
        signature = inspect.signature(cls.__init__)
        bound = signature.bind(instance, *args, **kwargs).arguments
        arguments = dict(list(bound.items())[1:])
        for parameter in signature.parameters.values():
            if parameter.kind is inspect.Parameter.VAR_KEYWORD:
                arguments |= arguments.pop(parameter.name, {})
        instance.init_arguments = arguments
        return instance


class AbstractCloudProvider(InitArgumentsMixin, CloudProvider, ABC):
    """Base class for cloud providers. Subclasses implement four methods, which must be thread-safe.

    All other operations are built on those four, with weaker guarantees than the bundled providers offer:

    - Instances are not tagged. :meth:`list_instances` only covers instances that this object started or
      received through :meth:`adopt`, so a crash during launch can leak an instance.
    - Each instance is polled separately.
    - SSH host keys are trusted on first use.
    - Pausing a cluster requires two more methods: ``pause_instance(instance_id)`` stops an instance without
      deleting its disk, and ``resume_instance(instance_id)`` restarts it.

    Methods that take an ID must raise :class:`elasticluster.exceptions.InstanceNotFoundError` if the instance
    does not exist. Other exceptions are treated as transient.

    To lift these limits, override the methods of :class:`elasticluster.engine.ports.CloudProvider`.

    Args:
        **config: settings from the ``[cloud/NAME]`` section, stored as :attr:`config`.
    """

    polling_interval = 10.0

    capabilities = Capabilities()
    """Enables `init`, cost lines and firewall hints. Read from the class, without an instance."""

    def __init__(self, **config: Any) -> None:
        self.config = config

    @abstractmethod
    def start_instance(
        self,
        key_name: str,
        public_key_path: str,
        private_key_path: str,
        security_group: str,
        flavor: str,
        image_id: str,
        image_userdata: str,
        username: str | None = None,
        node_name: str | None = None,
        **kwargs: Any,
    ) -> Any:
        """Launch an instance without waiting for it to boot.

        Args:
            key_name: name of the SSH key pair.
            public_key_path: path of its public key.
            private_key_path: path of its private key.
            security_group: firewall rules to apply.
            flavor: instance type.
            image_id: operating system to boot.
            image_userdata: script to run on first boot.
            username: user who logs in with the key.
            node_name: instance name, in the form ``CLUSTER-NODE``.
            **kwargs: ``cluster_name`` and any other settings from the node's section. An override
                without ``**kwargs`` receives only the parameters it declares.

        Returns:
            the instance ID, as a string or as a dict with the key ``instance_id``.
        """

    @abstractmethod
    def stop_instance(self, instance_id: str) -> None:
        """Terminate an instance."""

    @abstractmethod
    def get_ips(self, instance_id: str) -> list[str]:
        """Return an instance's IP addresses, optionally with an SSH port (``IP:2222``).

        The first public and the first private address are stored. Connections prefer the public one.
        """

    @abstractmethod
    def is_instance_running(self, instance_id: str) -> bool:
        """Return whether an instance is up and running."""

    def adopt(self, cluster: ClusterRecord) -> None:
        """Start tracking the instances in a cluster record."""
        self._legacy_adapter.adopt(cluster)

    def create_instances(self, request: InstanceRequest) -> Created:
        return self._legacy_adapter.create_instances(request)

    def list_instances(self, cluster: str | None = None) -> list[Instance]:
        return self._legacy_adapter.list_instances(cluster)

    def stop_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        return run_each(self._legacy_adapter.terminate, ids, default_workers())

    def pause_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        return self._legacy_adapter.switch("pause", ids)

    def resume_instances(self, ids: Sequence[str]) -> Mapping[str, CloudProviderError]:
        return self._legacy_adapter.switch("resume", ids)

    def describe_power_off(self, spec: NodeSpec) -> PowerOffEffect:
        """Describe what happens when a node with this spec powers itself off at a spending limit."""
        overridden = type(self).resume_instances is not AbstractCloudProvider.resume_instances
        return PowerOffEffect(resumable=overridden or hasattr(self, "resume_instance"))

    def capture_instances(self, requests: Sequence[ImageRequest]) -> Mapping[str, CloudProviderError]:
        """Create images from instances. By default, every request fails as unsupported."""
        error = UnsupportedError(
            f"{type(self).__name__} does not support creating images.",
            hint="Baking is optional: `start` installs all software on its own.",
        )
        return dict.fromkeys([request.instance_id for request in requests], error)

    @property
    def _legacy_adapter(self) -> LegacyCloudAdapter:
        """The adapter that implements bulk operations with the single-instance methods.

        It is created lazily, because a subclass might not call ``super().__init__()``.
        """
        new = LegacyCloudAdapter(self, partial(format_redacted_error, provider=self))
        adapter: LegacyCloudAdapter = self.__dict__.setdefault("_legacy_adapter", new)  # thread-safe
        if adapter.provider is not self:  # this provider is a shallow copy of another
            adapter = self.__dict__["_legacy_adapter"] = new
        return adapter


class AbstractSetupProvider(InitArgumentsMixin, ABC):
    """Base class for setup providers, which configure clusters. Subclasses implement two methods.

    This interface reports success or failure for the whole cluster, without per-node results or health
    checks.
    """

    HUMAN_READABLE_NAME: str = ""
    """Display name of the provider."""

    @abstractmethod
    def setup_cluster(self, cluster: Any, extra_args: Sequence[str] = ()) -> bool:
        """Configure all nodes of a cluster. Must be idempotent.

        Args:
            cluster: an :class:`elasticluster.cluster.Cluster`.
            extra_args: extra arguments for the configuration tool. Overrides may omit this parameter.

        Returns:
            True if the cluster is now configured, even if nothing changed.
        """

    @abstractmethod
    def cleanup(self, cluster: Any = None) -> None:
        """Delete anything that setup created. Called whenever a cluster is stopped."""


def format_redacted_error(
    error: BaseException, provider: object, arguments: Mapping[str, Any] | None = None
) -> str:
    """Format an exception from a provider as ``Type: message``, with secrets redacted.

    Args:
        provider: the provider, or its class if the constructor failed.
        arguments: the constructor arguments, if `provider` is a class.
    """
    module = inspect.getmodule(provider if isinstance(provider, type) else type(provider))
    values = getattr(provider, "init_arguments", {}) if arguments is None else arguments
    keys = (*getattr(module, "CLOUD_KEYS", ()), *getattr(module, "SETUP_KEYS", ()))
    secrets = collect_secrets(values, names=[key.name for key in keys if key.secret])
    return redact_value("", mask_secrets(f"{type(error).__name__}: {error}", secrets))
