"""Adapts providers that implement only the single-instance methods of version 1.x."""

from __future__ import annotations

import contextlib
import inspect
import ipaddress
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from elasticluster._util.pool import default_workers
from elasticluster.engine.ports import Created
from elasticluster.engine.progress import trace
from elasticluster.exceptions import (
    CloudProviderError,
    CredentialsError,
    InstanceError,
    InstanceNotFoundError,
    UnsupportedError,
)
from elasticluster.model import ClusterRecord, Instance, InstanceRequest, InstanceState, NodeState, Tags
from elasticluster.providers.common.errors import (
    Failures,
    attempt_all,
    collect_created,
    collect_errors,
    run_each,
)
from elasticluster.providers.common.firewall import SSH_PORT
from elasticluster.providers.common.instances import record_instances

_PRIVATE_NETWORKS = [
    ipaddress.ip_network(network)
    for network in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7")
]
"""Address ranges that are not routable on the internet (RFC 1918, RFC 6598, RFC 4193)."""


class LegacyCloudAdapter:
    """Implements bulk operations on top of a legacy provider's four single-instance methods."""

    def __init__(self, provider: Any, format_error: Callable[[Exception], str]) -> None:
        self.provider = provider
        self._format_error = format_error
        self._known: dict[str, Tags] = {}
        self._paused: set[str] = set()  # is_instance_running() cannot tell these from booting instances

    def adopt(self, cluster: ClusterRecord) -> None:
        record_instances(cluster, self._known)
        self._paused.update(
            node.instance_id or "" for node in cluster.nodes if node.state is NodeState.PAUSED
        )
        if cluster.timers.coordinator:  # nodes that have booted may since have powered themselves off
            booted = (node for node in cluster.nodes if node.state is not NodeState.CREATING)
            self._paused.update(node.instance_id or "" for node in booted)

    def create_instances(self, request: InstanceRequest) -> Created:
        workers = request.max_parallel or default_workers()
        return collect_created(attempt_all(lambda name: self._start(request, name), request.names, workers))

    def list_instances(self, cluster: str | None = None) -> list[Instance]:
        """Poll each known instance for its state.

        An instance whose query fails with a transient error is reported as pending, so that it is not created
        twice.
        """
        ids = [instance_id for instance_id, tags in list(self._known.items()) if cluster in {None, tags.uuid}]
        results = attempt_all(self._poll_instance, ids, default_workers())
        for error in collect_errors(results).values():
            raise error
        return [result for result in results.values() if isinstance(result, Instance)]

    @contextlib.contextmanager
    def _wrap_errors(self, method_name: str) -> Iterator[None]:
        """Trace a call to third-party code and convert its exceptions to :class:`CloudProviderError`."""
        try:
            with trace.call(method_name):
                yield
        except CloudProviderError:
            raise
        except Exception as exc:
            raise InstanceError(f"{method_name} failed: {self._format_error(exc)}") from exc

    def _start(self, request: InstanceRequest, name: str) -> Instance:
        spec = request.spec
        arguments = {
            **spec.extra,
            "key_name": request.key.name,
            "public_key_path": request.key.public_path,
            "private_key_path": request.key.private_path,
            "security_group": spec.security_group or "default",  # the interface requires a name
            "flavor": spec.flavor,
            "image_id": spec.image_id,
            "image_userdata": spec.image_userdata,
            "cluster_name": request.tags.name,
            "username": spec.image_user,
            "node_name": f"{request.tags.name}-{name}",
        }
        with self._wrap_errors("start_instance"):
            result = self.provider.start_instance(**filter_arguments(self.provider.start_instance, arguments))
        instance_id = result.get("instance_id") if isinstance(result, Mapping) else result
        if not isinstance(instance_id, str) or not instance_id:
            raise self._reject_instance_id(instance_id, name)
        tags = replace(request.tags, node=name)
        self._known[instance_id] = tags
        return Instance(id=instance_id, state=InstanceState.PENDING, tags=tags)

    def _reject_instance_id(self, instance_id: Any, name: str) -> InstanceError:
        """Try to terminate an instance whose ID cannot be stored, and return the error to raise."""
        cleanup = ""
        try:
            if instance_id:
                with self._wrap_errors("stop_instance"):
                    self.provider.stop_instance(instance_id)
                cleanup = ". The instance was terminated"
        except CloudProviderError as exc:
            cleanup = f". The instance is not tracked and may still be running: {exc.message}"
        return InstanceError(
            f"{type(self.provider).__name__}.start_instance returned {instance_id!r} for node '{name}'; "
            f"expected an instance ID string{cleanup}.",
            hint="Return the ID as a string, for example with str().",
        )

    def switch(self, verb: str, ids: Sequence[str]) -> Failures:
        """Call the optional ``pause_instance`` or ``resume_instance`` method for each ID."""
        provider, method = type(self.provider).__name__, f"{verb}_instance"

        def call(instance_id: str) -> None:
            if not getattr(self.provider, method, None):
                raise UnsupportedError(f"{provider} cannot {verb} instances: `{method}` is not implemented.")
            with self._wrap_errors(method):
                getattr(self.provider, method)(instance_id)
            (self._paused.add if verb == "pause" else self._paused.discard)(instance_id)

        return run_each(call, ids, default_workers())

    def _poll_instance(self, instance_id: str) -> Instance | None:
        """Return an instance's current state, or None if it does not exist."""
        machine = Instance(id=instance_id, state=InstanceState.PENDING, tags=self._known[instance_id])
        try:
            with self._wrap_errors("is_instance_running"):
                running = self.provider.is_instance_running(instance_id)
            with self._wrap_errors("get_ips"):
                addresses = _classify_addresses(self.provider.get_ips(instance_id) if running else None)
        except InstanceNotFoundError:
            return None
        except CredentialsError:
            raise
        except CloudProviderError as exc:
            return replace(machine, reason=exc.message)
        if not running:
            return replace(machine, state=InstanceState.STOPPED) if instance_id in self._paused else machine
        public, private, port = addresses
        return replace(
            machine, state=InstanceState.RUNNING, public_ip=public, private_ip=private, ssh_port=port
        )

    def terminate(self, instance_id: str) -> None:
        with contextlib.suppress(InstanceNotFoundError), self._wrap_errors("stop_instance"):
            self.provider.stop_instance(instance_id)
        self._known.pop(instance_id, None)
        self._paused.discard(instance_id)


def _classify_addresses(addresses: Iterable[str] | None) -> tuple[str | None, str | None, int]:
    """Return the first public address, the first private address, and the preferred address's SSH port.

    Link-local addresses are skipped because they are not routable.

    Raises:
        TypeError: `addresses` is not a list of strings.
    """
    entries = [*filter(None, addresses or ())]
    if isinstance(addresses, (str, bytes)) or not all(isinstance(entry, str) for entry in entries):
        raise TypeError(f"expected a list of addresses, got {addresses!r}")
    public: list[tuple[str, int]] = []
    private: list[tuple[str, int]] = []
    for host, port in map(_split_port, entries):
        try:
            address = ipaddress.ip_address(host)
        except ValueError:  # a hostname
            public.append((host, port))
            continue
        is_private = any(address in network for network in _PRIVATE_NETWORKS)
        if not address.is_link_local:
            (private if is_private else public).append((host, port))
    port = next((port for _, port in public + private), SSH_PORT)
    return public[0][0] if public else None, private[0][0] if private else None, port


def _split_port(address: str) -> tuple[str, int]:
    """Split ``host``, ``host:port`` or ``[v6]:port`` into a host and a port.

    A bare IPv6 address is treated as having no port, despite its colons.
    """
    host, colon, port = address.rpartition(":")
    if not colon or not port.isdecimal() or (":" in host and not host.startswith("[")):
        return address.strip("[]"), SSH_PORT
    return host.strip("[]"), int(port)


def filter_arguments(function: Callable[..., object], arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return the subset of `arguments` that a function accepts."""
    parameters = inspect.signature(function).parameters
    if any(parameter.kind is inspect.Parameter.VAR_KEYWORD for parameter in parameters.values()):
        return dict(arguments)
    return {name: value for name, value in arguments.items() if name in parameters}
