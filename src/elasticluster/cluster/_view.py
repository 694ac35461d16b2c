"""A cluster's settings and node lookup."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from types import MappingProxyType
from typing import TYPE_CHECKING, Any, Protocol

from elasticluster._compat.mapping import DictAccessMixin, alias
from elasticluster._compat.signatures import StartupTimeout
from elasticluster._settings.masking import drop_secrets
from elasticluster.cluster._arguments import check_min_nodes, check_start_failure, parse_timeout
from elasticluster.cluster._node import Node
from elasticluster.engine.limits.checks import check_values
from elasticluster.engine.operation import require_provider
from elasticluster.engine.ports import ClusterStore
from elasticluster.engine.ssh_targets import login_node
from elasticluster.exceptions import NodeNotFound
from elasticluster.model import ClusterRecord, ComponentRef, ElasticKind, Limits, Login, NodeSpec, NodeState
from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider
from elasticluster.providers.registry import build_provider_ref, make_cloud_provider, make_setup_provider
from elasticluster.state.history import Histories

if TYPE_CHECKING:
    from elasticluster.config.source import TemplateSource

_DICT_KEYS = (
    "name",
    "template",
    "ssh_to",
    "start_timeout",
    "ssh_probe_timeout",
    "ssh_proxy_command",
    "thread_pool_max_size",
    "availability_zone",
    "user_key_name",
    "user_key_public",
    "user_key_private",
    "extra",
    "nodes",
)


class Repository(Protocol):
    """The subset of :class:`elasticluster.repository.AbstractClusterRepository` that a cluster uses."""

    @property
    def store(self) -> ClusterStore: ...
    @property
    def owner(self) -> str: ...
    @property
    def place(self) -> str: ...
    @property
    def is_shared(self) -> bool: ...
    @property
    def histories(self) -> Histories: ...
    def pin_owner(self, owner: str) -> None: ...
    def storage_file(self, name: str) -> str | None: ...
    def save_or_update(self, cluster: Any) -> None: ...
    def get(self, name: str) -> Any: ...
    def get_all(self) -> list[Any]: ...
    def delete(self, cluster: Any) -> None: ...


class ClusterView(DictAccessMixin):
    """Cluster properties and lookups that need no access to the cloud."""

    startup_timeout = StartupTimeout()
    """Legacy alias for :attr:`start_timeout`. Set it in a subclass to change the default."""

    nodes: dict[str, list[Node]]
    repository: Repository
    _base: ClusterRecord
    _known: dict[str, Node]
    """Nodes by name as of the last record update, including removed nodes that still have an instance."""
    _cloud_access: ComponentRef | None = None
    _cloud_provider: AbstractCloudProvider | None = None
    _setup_provider: AbstractSetupProvider | None = None
    _supplied: frozenset[str] = frozenset()
    """Which of the ``cloud`` and ``setup`` providers are the caller's objects, which no template replaces."""
    _creator: TemplateSource | None = None
    """The source of the cluster's template, if it was created or loaded with a configuration."""
    _specs: Mapping[str, NodeSpec] = MappingProxyType({})
    """The node specs from :meth:`Creator.update`, which the next start uses for kinds without instances."""

    name: str = alias("_base.name", "Unique cluster name.")
    uuid: str = alias("_base.uuid", "Unique ID used to tag all of the cluster's cloud resources.")
    template: str = alias("_base.template", "Template name; defaults to the cluster name.")
    start_failure: str = alias("_base.start_failure", "``keep`` or ``stop`` new instances on failure.")
    user_key_name: str = alias("_base.login.user_key_name", "Name of the key pair on the cloud.")
    user_key_public: str = alias("_base.login.user_key_public", "Public key path; empty if generated.")
    user_key_private: str = alias(
        "_base.login.user_key_private", "Private key path; empty if generated or in an agent."
    )

    @property
    def record(self) -> ClusterRecord:
        """An immutable snapshot of the cluster's state.

        Nodes removed from :attr:`nodes` are included as long as they may have an instance.
        """
        nodes = [node.record for node in self.get_all_nodes()]
        names = {node.name for node in nodes}
        removed = (node.record for name, node in self._known.items() if name not in names)
        nodes += [replace(node, state=NodeState.REMOVED) for node in removed if node.requested]
        return replace(self._base, kinds=tuple(self.nodes), nodes=tuple(nodes))

    @property
    def ssh_to(self) -> str:
        """Name or kind of the login node. If empty, :meth:`get_ssh_to_node` chooses one."""
        return self._base.ssh_to

    @ssh_to.setter
    def ssh_to(self, kind_or_name: str) -> None:
        self._base = replace(self._base, ssh_to=kind_or_name)

    @property
    def start_timeout(self) -> float:
        """Seconds to wait for instances to boot, and again for SSH."""
        return self._base.start_timeout

    @start_timeout.setter
    def start_timeout(self, seconds: float) -> None:
        self._base = replace(self._base, start_timeout=parse_timeout("start_timeout", seconds))

    @property
    def ssh_probe_timeout(self) -> float:
        """Timeout per SSH attempt, in seconds."""
        return self._base.login.probe_timeout

    @ssh_probe_timeout.setter
    def ssh_probe_timeout(self, seconds: float) -> None:
        seconds = parse_timeout("ssh_probe_timeout", seconds)
        self._base = replace(self._base, login=replace(self._base.login, probe_timeout=seconds))

    @property
    def ssh_proxy_command(self) -> str:
        """SSH ``ProxyCommand``, or an empty string."""
        return self._base.login.proxy_command

    @ssh_proxy_command.setter
    def ssh_proxy_command(self, command: str) -> None:
        self._base = replace(self._base, login=replace(self._base.login, proxy_command=command))

    @property
    def thread_pool_max_size(self) -> int:
        """Ignored; kept for backward compatibility."""
        return int(self._base.extra.get("thread_pool_max_size", 10))

    @property
    def availability_zone(self) -> str:
        """Availability zone. If empty, the cloud chooses one."""
        return str(self._base.extra.get("availability_zone", ""))

    @property
    def extra(self) -> Mapping[str, Any]:
        """Additional keyword arguments passed to the constructor (read-only)."""
        reserved = {"availability_zone", "thread_pool_max_size"}
        return MappingProxyType({k: value for k, value in self._base.extra.items() if k not in reserved})

    @property
    def paused_nodes(self) -> dict[str, dict[str, str | None]]:
        """The data needed to resume each paused node, by node name."""
        paused = (node for node in self.get_all_nodes() if node.record.state is NodeState.PAUSED)
        return {node.name: {"instance_id": node.instance_id} for node in paused}

    @property
    def cloud_provider(self) -> AbstractCloudProvider:
        """The cloud provider, created from the stored settings on first use.

        Raises:
            ConfigurationError: the cluster has no cloud provider, or it cannot be created.
            CredentialsError: a secret that is not stored with the cluster is missing.
        """
        if self._cloud_provider is None:
            require_provider(self._base, self._base.cloud, "cloud provider")
            self._cloud_provider = make_cloud_provider(self.cloud_access, shared=self.repository.is_shared)
        return self._cloud_provider

    @cloud_provider.setter
    def cloud_provider(self, provider: AbstractCloudProvider) -> None:
        self._base = replace(self._base, cloud=describe_provider(provider))
        self._cloud_access = None
        self._cloud_provider = provider
        self._supplied |= {"cloud"}

    @property
    def cloud_access(self) -> ComponentRef:
        """The cloud provider's settings, including any secrets loaded from the configuration."""
        return self._cloud_access or self._base.cloud

    @property
    def setup_provider(self) -> AbstractSetupProvider:
        """The setup provider, created from the stored settings on first use."""
        if self._setup_provider is None:
            require_provider(self._base, self._base.setup, "setup provider")
            self._setup_provider = make_setup_provider(self._base.setup)
        return self._setup_provider

    @setup_provider.setter
    def setup_provider(self, provider: AbstractSetupProvider) -> None:
        self._base = replace(self._base, setup=describe_provider(provider))
        self._setup_provider = provider
        self._supplied |= {"setup"}

    @property
    def can_be_set_up(self) -> bool:
        """Whether the cluster has a setup provider."""
        return self._setup_provider is not None or bool(self._base.setup.type)

    def describe(
        self, *, cloud: ComponentRef, setup: ComponentRef, login: Login, access: ComponentRef | None = None
    ) -> None:
        """Set the cluster's provider and login settings.

        `access` holds the same settings as `cloud`, plus the secrets. It is never stored.
        """
        self._base = replace(self._base, cloud=cloud, setup=setup, login=login)
        self._cloud_access = access

    def update_config(self, cluster_config: Mapping[str, Any]) -> None:
        """Apply the configuration values that are safe to change on a running cluster.

        These are ``ssh_to``, ``start_timeout``, ``start_failure``, ``min_nodes``, ``ssh_probe_timeout`` and
        ``ssh_proxy_command``. Numbers may be strings, and None is treated as an empty string.

        Raises:
            ConfigurationError: a value is invalid. No changes are applied.
        """
        base, get = self._base, cluster_config.get
        self._base = replace(
            base,
            ssh_to=get("ssh_to", base.ssh_to) or "",
            start_timeout=parse_timeout("start_timeout", get("start_timeout", base.start_timeout)),
            start_failure=check_start_failure(get("start_failure", base.start_failure)),
            min_nodes=check_min_nodes(get("min_nodes", base.min_nodes), self._counts),
            login=replace(
                base.login,
                probe_timeout=parse_timeout(
                    "ssh_probe_timeout", get("ssh_probe_timeout", base.login.probe_timeout)
                ),
                proxy_command=get("ssh_proxy_command", base.login.proxy_command) or "",
            ),
        )

    def update_limits(
        self, limits: Limits | None = None, elastic: Mapping[str, ElasticKind] | None = None
    ) -> None:
        """Replace the spending limits or scaling settings. The next start or setup applies them."""
        base = self._base
        check_values(limits or base.limits)
        self._base = replace(
            base, limits=limits or base.limits, elastic=base.elastic if elastic is None else elastic
        )

    def _amend(self, **fields: Any) -> None:
        """Change fields of the record. The next operation that passes its preflight checks saves them."""
        self._base = replace(self._base, **fields)

    def update_extra(self, values: Mapping[str, Any]) -> None:
        """Merge `values` into the record's ``extra`` mapping.

        The change is saved by the next operation that passes its preflight checks.
        """
        self._base = replace(self._base, extra={**self._base.extra, **values})

    @property
    def _counts(self) -> dict[str, int]:
        return {kind: len(nodes) for kind, nodes in self.nodes.items()}

    def get_all_nodes(self) -> list[Node]:
        """Return all nodes as a flat list."""
        return [node for nodes in self.nodes.values() for node in nodes]

    def knows(self, node: Node) -> bool:
        """Return whether `node` is in the cluster, or was removed but still has an instance."""
        return node in self.get_all_nodes() or self._known.get(node.name) is node

    def get_node_by_name(self, nodename: str) -> Node:
        """Return the named node, or raise :class:`NodeNotFound`."""
        for node in self.get_all_nodes():
            if node.name == nodename:
                return node
        names = ", ".join(node.name for node in self.get_all_nodes()) or "none"
        raise NodeNotFound(
            f"Node '{nodename}' not found in cluster '{self.name}'.", hint=f"Available nodes: {names}."
        )

    def get_ssh_to_node(self, ssh_to: str | None = None) -> Node:
        """Return the node to log in to.

        `ssh_to` is a node name or kind, and defaults to the cluster's ``ssh_to``. If neither is set, the
        kinds ssh, login, frontend and master are tried in that order, then the rest alphabetically.

        A kind selects its first node. Kinds without nodes are skipped.

        Raises:
            NodeNotFound: there is no such node.
        """
        target = ssh_to or self.ssh_to
        if target and target not in self.nodes:
            return self.get_node_by_name(target)
        node = login_node(self.record, target)
        if node is None:
            raise NodeNotFound(f"Cluster '{self.name}' has no nodes to log in to.")
        return self.get_node_by_name(node.name)

    get_frontend_node = get_ssh_to_node

    def keys(self) -> list[str]:
        return list(_DICT_KEYS)

    def __getitem__(self, key: str) -> Any:
        if key == "nodes":
            return {kind: [node.to_dict() for node in nodes] for kind, nodes in self.nodes.items()}
        if key == "extra":
            return drop_secrets(self.extra)
        return getattr(self, key) if key in _DICT_KEYS else self.extra[key]

    def to_vars_dict(self) -> dict[str, Any]:
        """Return the cluster's playbook variables."""
        variables = self.to_dict(omit=("nodes", "user_key_public", "user_key_private"))
        return variables | {"nodes": {node.name: node.to_vars_dict() for node in self.get_all_nodes()}}

    def __repr__(self) -> str:
        counts = ", ".join(f"{len(nodes)} {kind}" for kind, nodes in self.nodes.items())
        return f"<Cluster {self.name}: {counts or 'no nodes'}>"


def describe_provider(provider: AbstractCloudProvider | AbstractSetupProvider | None) -> ComponentRef:
    """Return a reference from which another process can recreate `provider`.

    If `provider` is None, the reference is empty.
    """
    return ComponentRef(type="") if provider is None else build_provider_ref(provider)
