"""The public :class:`Node` class."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from pkgutil import resolve_name
from types import MappingProxyType
from typing import TYPE_CHECKING, Any, Protocol

from elasticluster._compat.mapping import DictAccessMixin, alias
from elasticluster._compat.signatures import accept_image_keyword
from elasticluster._keys.masking import drop_secrets
from elasticluster.cluster._core.arguments import build_spec
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ClusterError, InstanceError, NodeNotFound
from elasticluster.model import ClusterRecord, KeyPair, NodeRecord, SshTarget
from elasticluster.providers import AbstractCloudProvider
from elasticluster.ssh.client import paramiko_client

if TYPE_CHECKING:
    import paramiko


_DICT_KEYS = (
    "name",
    "cluster_name",
    "kind",
    "image_id",
    "image_user",
    "image_userdata",
    "flavor",
    "security_group",
    "instance_id",
    "ips",
    "preferred_ip",
    "ssh_port",
    "ssh_proxy_command",
    "user_key_name",
    "user_key_public",
    "user_key_private",
)
_CONNECT_TIMEOUT = 5
_DEFAULT_SSH_PORT = 22


class NodeOwner(Protocol):
    """The subset of the :class:`Cluster` interface that a :class:`Node` uses."""

    nodes: dict[str, list[Node]]

    @property
    def record(self) -> ClusterRecord: ...
    def get_all_nodes(self) -> list[Node]: ...
    def knows(self, node: Node) -> bool: ...
    def key_pair(self) -> KeyPair: ...
    def launch(self, names: Collection[str]) -> None: ...
    def destroy(self, names: Collection[str], *, wait: bool = False) -> None: ...
    def pause_nodes(self, names: Collection[str]) -> None: ...
    def running_instances(self) -> frozenset[str]: ...
    def update(self) -> None: ...


class Node(DictAccessMixin):
    """A cluster node: a cloud instance and its connection details.

    Nodes are normally created with :meth:`Cluster.add_node`. A node that is constructed directly belongs to
    a new in-memory cluster named `cluster_name`.

    Args:
        name: node name, also used as the host name.
        cluster_name: name of the cluster.
        kind: node kind, which determines its setup groups.
        cloud_provider: manages the instance.
        user_key_public: path to the public key.
        user_key_private: path to the private key.
        user_key_name: name of the key pair in the cloud.
        image_user: user to log in as.
        security_group: security group name.
        image_id: image to boot. The legacy keyword ``image`` is also accepted.
        flavor: instance type.
        image_userdata: shell script run once as root after boot.
        ssh_proxy_command: ``ssh -o ProxyCommand``.
        **extra: provider-specific settings.

    Attributes:
        record: an immutable snapshot of the node's state.
    """

    connection_timeout: float = _CONNECT_TIMEOUT
    """Default timeout for :meth:`connect`, in seconds. Can be set on an instance or on the class."""

    @accept_image_keyword
    def __init__(
        self,
        name: str,
        cluster_name: str,
        kind: str,
        cloud_provider: AbstractCloudProvider | None,
        user_key_public: str,
        user_key_private: str,
        user_key_name: str,
        image_user: str,
        security_group: str,
        image_id: str,
        flavor: str,
        image_userdata: str | None = None,
        ssh_proxy_command: str = "",
        **extra: Any,
    ) -> None:
        create_cluster = resolve_name("elasticluster.cluster:Cluster")  # see "Layers" in docs/architecture.md
        self._cluster: NodeOwner = create_cluster(
            cluster_name,
            user_key_name,
            user_key_public,
            user_key_private,
            cloud_provider=cloud_provider,
            ssh_proxy_command=ssh_proxy_command,
        )
        spec = build_spec(kind, image_id, image_user, flavor, security_group, image_userdata or "", extra)
        self.record = NodeRecord(name=name, spec=spec)
        self._cluster.nodes.setdefault(kind, []).append(self)

    @classmethod
    def of(cls, cluster: NodeOwner, record: NodeRecord) -> Node:
        """Wrap `record` in a Node without adding it to ``cluster.nodes``."""
        node: Node = cls.__new__(cls)
        node._cluster = cluster
        node.record = record
        return node

    name: str = alias("record.name", "Node name, also used as the host name.")
    cluster_name: str = alias("_cluster.name", "Name of the cluster.")
    kind: str = alias("record.kind", "Node kind, such as ``compute``.")
    image_id: str = alias("record.spec.image_id", "Image to boot.")
    image_user: str = alias("record.spec.image_user", "User to log in as.")
    image_userdata: str = alias("record.spec.image_userdata", "Shell script run once as root after boot.")
    flavor: str = alias("record.spec.flavor", "Provider-specific instance type.")
    security_group: str = alias("record.spec.security_group", "Security group name.")
    instance_id: str | None = alias("record.instance_id", "Cloud instance ID, if any.")
    preferred_ip: str | None = alias("record.address", "The address to connect to, if known.")
    ssh_port: int = alias("record.ssh_port", "SSH port at :attr:`preferred_ip`; usually 22.")
    cloud_provider: AbstractCloudProvider = alias("_cluster.cloud_provider", "The cluster's provider.")
    ssh_proxy_command: str = alias("_cluster.ssh_proxy_command", "SSH ``ProxyCommand``, or an empty string.")
    user_key_name: str = alias("_cluster.user_key_name", "Name of the key pair on the cloud.")
    user_key_public: str = alias("_cluster.user_key_public", "Public key path; empty if generated.")
    user_key_private: str = alias("_cluster.user_key_private", "Private key path; empty if generated.")

    @property
    def extra(self) -> Mapping[str, Any]:
        """Provider-specific settings (read-only)."""
        return MappingProxyType(dict(self.record.spec.extra))

    @property
    def ips(self) -> list[str]:
        """The node's known IP addresses, public first.

        Connections use the first address and :attr:`ssh_port`. Assigning a list stores its first two
        entries as the public and private address, until they are next refreshed from the cloud.
        """
        return [ip for ip in (self.record.public_ip, self.record.private_ip) if ip]

    @ips.setter
    def ips(self, addresses: Collection[str]) -> None:
        if isinstance(addresses, str):
            raise TypeError(f"expected a list of addresses, got {addresses!r}")
        remaining = iter(addresses)
        public, private = next(remaining, None), next(remaining, None)
        if private is None and public == self.record.private_ip:
            public, private = None, public
        self.record = replace(self.record, public_ip=public, private_ip=private)

    def start(self) -> None:
        """Create the node's instance if it has none, without waiting for it to boot.

        As with :meth:`Cluster.start`, the request is recorded in storage first and the instance is tagged.

        Raises:
            InstanceError: the instance could not be created.
            NodeNotFound: the node was removed from its cluster.
        """
        self._require_membership()
        self._cluster.launch([self.name])
        if self.record.failure:
            raise InstanceError(f"Node {self.name} could not be started: {self.record.failure.message}")

    def stop(self, wait: bool = False) -> None:  # noqa: FBT001, FBT002 - documented signature
        """Destroy the node's instance. With `wait`, block until the cloud no longer lists it.

        This also works after :meth:`Cluster.remove_node`.

        Raises:
            CloudProviderError: the instance could not be destroyed.
            NodeNotFound: the cluster has no record of this node.
        """
        if self._cluster.knows(self):
            self._cluster.destroy([self.name], wait=wait)
        elif self.record.requested:
            self._require_membership()

    def pause(self) -> dict[str, str | None]:
        """Stop the node's instance, keeping its disk; :meth:`Cluster.resume` starts it again.

        Returns:
            a dictionary with the ``instance_id`` needed to resume it.
        """
        self._require_membership()
        self._cluster.pause_nodes([self.name])
        return {"instance_id": self.instance_id}

    def _require_membership(self) -> None:
        if self not in self._cluster.get_all_nodes():
            raise NodeNotFound(
                f"Node '{self.name}' is no longer in cluster '{self.cluster_name}'.",
                hint="Add it back to `cluster.nodes`, or add a new node.",
            )

    def is_alive(self) -> bool:
        """Return whether the cloud reports the instance as running. SSH may not be ready yet.

        Safe to call in a loop: the whole cluster is queried at most once per polling interval.
        """
        return self.instance_id is not None and self.instance_id in self._cluster.running_instances()

    def update_ips(self) -> None:
        """Refresh the node's addresses from the cloud, without waiting for them to be assigned."""
        self._cluster.update()

    def connection_ip(self) -> str:
        """Return the public address if there is one, otherwise the private address."""
        if not self.preferred_ip:
            raise ClusterError(f"Node {self.name} has no known address.", hint="Try update_ips() later.")
        return self.preferred_ip

    def connect(
        self, keyfile: str | None = None, timeout: float = _CONNECT_TIMEOUT
    ) -> paramiko.SSHClient | None:
        """Open an SSH connection to the node.

        Args:
            keyfile: a known_hosts file to trust in addition to the pinned host keys.
            timeout: seconds to wait; defaults to :attr:`connection_timeout`.

        Returns:
            a connected client that the caller must close, or None if the connection failed.
        """
        if not self.preferred_ip:
            return None
        if timeout == _CONNECT_TIMEOUT:
            timeout = self.connection_timeout
        return paramiko_client(self.ssh_target(timeout), keyfile)

    def ssh_target(self, timeout: float | None = None) -> SshTarget:
        """Return the SSH connection parameters. `timeout` overrides the cluster's, in seconds."""
        self.connection_ip()  # raises if the node has no address
        target = build_ssh_target(self._cluster.record, self.record, self._cluster.key_pair())
        if not timeout:
            return target
        return replace(target, timeout=timeout, via=target.via and replace(target.via, timeout=timeout))

    def keys(self) -> list[str]:
        """Return the keys included in :meth:`to_dict`."""
        return [*_DICT_KEYS, *drop_secrets(self.extra)]

    def __getitem__(self, key: str) -> Any:
        if key == "extra":
            return drop_secrets(self.extra)
        return getattr(self, key) if key in _DICT_KEYS else self.extra[key]

    def to_vars_dict(self) -> dict[str, Any]:
        """Return the node's playbook variables."""
        return self.to_dict(omit=("cluster_name", "user_key_public", "user_key_private"))

    def pprint(self) -> str:
        """Return a human-readable, multi-line description."""
        public, private = self.record.public_ip, self.record.private_ip
        if public and self.ssh_port != _DEFAULT_SSH_PORT:
            public = f"{public}:{self.ssh_port}"
        lines = [
            self.name,
            f"  public IP:   {public or 'None'}",
            f"  private IP:  {private or 'None'}",
            f"  instance id:   {self.instance_id or 'None'}",
            f"  instance flavor: {self.flavor}",
        ]
        return "\n".join(lines)

    def __repr__(self) -> str:
        return f"<Node {self.name} of cluster {self.cluster_name}: {self.record.state}>"
