"""The public :class:`Cluster` class."""

from __future__ import annotations

import difflib
import inspect
import time
import warnings
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from elasticluster._compat.signatures import DEFAULT_TIMEOUT, accept_legacy_order
from elasticluster.cluster._access import ClusterAccess
from elasticluster.cluster._arguments import (
    DEFAULT_KEY_NAME,
    DEFAULT_KEYS,
    build_spec,
    check_min_nodes,
    check_start_failure,
    parse_timeout,
    resolve_key_paths,
)
from elasticluster.cluster._node import Node
from elasticluster.cluster._view import Repository, describe_provider
from elasticluster.cluster._workflows.base import build_not_ready_error
from elasticluster.cluster._workflows.bring_up import Resume
from elasticluster.cluster._workflows.resize import Resize, ResizeRequest
from elasticluster.engine.configure import StartOptions
from elasticluster.engine.limits.deadlines import parse_lifetime
from elasticluster.engine.resize import ShrinkOptions
from elasticluster.exceptions import (
    ClusterError,
    NodeNotFound,
)
from elasticluster.model import (
    ClusterRecord,
    Login,
    NodeState,
    Report,
    Verdict,
)
from elasticluster.naming import check_cluster_name, check_kind, new_uuid
from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider

_METADATA_KEYS = ("template", "ssh_to", "start_failure")
_SIMILARITY = 0.85


class Cluster(ClusterAccess):
    """A set of nodes that are started, configured and stopped together.

    The legacy signature ``Cluster(name, cloud_provider, setup_provider, user_key_name, user_key_public,
    user_key_private, repository=None)`` is used if the second positional argument is not a string. Both
    signatures accept keyword arguments.

    Args:
        name: unique cluster name.
        user_key_name: name of the SSH key pair in the cloud.
        user_key_public: path to the public key. If the default key files do not exist, a key pair is
            generated.
        user_key_private: path to the private key.
        cloud_provider: manages the instances.
        setup_provider: configures the nodes.
        availability_zone: if empty, the cloud chooses a zone.
        repository: where the cluster is stored; in memory by default.
        start_timeout: seconds to wait for instances to boot, and again for SSH. Slower nodes are marked as
            down.
        ssh_probe_timeout: timeout per SSH attempt, in seconds.
        ssh_proxy_command: ``ssh -o ProxyCommand``.
        thread_pool_max_size: ignored; see :meth:`start`.
        **extra: metadata to store with the cluster. Recognized keys are ``template``, ``ssh_to`` and
            ``start_failure`` (whether to ``keep`` or ``stop`` new instances if :meth:`start` fails).
            A key that looks like a misspelled parameter causes a warning.

    Attributes:
        nodes: lists of nodes, by kind.
        report: the result of this object's last :meth:`start` or :meth:`setup`, if any.
        listener: receives progress events (:mod:`elasticluster.engine.events`).

    Raises:
        ConfigurationError: the name, `start_failure` or a timeout is invalid.
    """

    @accept_legacy_order
    def __init__(
        self,
        name: str,
        user_key_name: str = DEFAULT_KEY_NAME,
        user_key_public: str = DEFAULT_KEYS[0],
        user_key_private: str = DEFAULT_KEYS[1],
        cloud_provider: AbstractCloudProvider | None = None,
        setup_provider: AbstractSetupProvider | None = None,
        availability_zone: str = "",
        repository: Repository | None = None,
        start_timeout: float = 600,
        ssh_probe_timeout: float = 5,
        ssh_proxy_command: str = "",
        thread_pool_max_size: int = 10,
        **extra: Any,
    ) -> None:
        _warn_about_misspellings(extra)
        if start_timeout == DEFAULT_TIMEOUT:
            start_timeout = type(self).startup_timeout
        public, private = resolve_key_paths(user_key_public, user_key_private)
        record = ClusterRecord(
            uuid=new_uuid(),
            name=check_cluster_name(name),
            template=extra.pop("template", name),
            created=time.time(),
            cloud=describe_provider(cloud_provider),
            setup=describe_provider(setup_provider),
            login=Login(
                user_key_name=user_key_name,
                user_key_public=public,
                user_key_private=private,
                proxy_command=ssh_proxy_command,
                probe_timeout=parse_timeout("ssh_probe_timeout", ssh_probe_timeout),
            ),
            ssh_to=extra.pop("ssh_to", None) or "",
            start_timeout=parse_timeout("start_timeout", start_timeout),
            start_failure=check_start_failure(extra.pop("start_failure", "keep")),
            extra={
                **extra,
                "availability_zone": availability_zone,
                "thread_pool_max_size": thread_pool_max_size,
            },
        )
        self._initialize(record, repository)
        self._cloud_provider = cloud_provider
        self._setup_provider = setup_provider
        providers = {"cloud": cloud_provider, "setup": setup_provider}
        self._supplied = frozenset(role for role, provider in providers.items() if provider is not None)

    @classmethod
    def from_record(cls, record: ClusterRecord, repository: Repository, *, stored: bool = True) -> Cluster:
        cluster = cls.__new__(cls)
        cluster._initialize(record, repository)
        cluster._stored = record if stored else None
        return cluster

    def add_node(
        self,
        kind: str,
        image_id: str,
        image_user: str,
        flavor: str,
        security_group: str,
        image_userdata: str = "",
        name: str | None = None,
        **extra: Any,
    ) -> Node:
        """Add and return a node, without starting it.

        Args:
            kind: kind of node: letters, digits and hyphens, not ending in a digit.
            image_id: image to boot.
            image_user: user to log in as.
            flavor: instance type.
            security_group: security group name.
            image_userdata: shell script run once as root after boot.
            name: node name; defaults to the next free name for the kind.
            **extra: provider-specific settings.

        Raises:
            ValueError: `kind` or `name` is not valid in a host name, or the name is already in use.
        """
        check_kind(kind)
        spec = build_spec(kind, image_id, image_user, flavor, security_group, image_userdata, extra)
        self._add(spec, name or self._naming_policy(kind).new(kind))
        return self.nodes[kind][-1]

    def add_nodes(
        self,
        kind: str,
        num: int,
        image_id: str,
        image_user: str,
        flavor: str,
        security_group: str,
        image_userdata: str = "",
        **extra: Any,
    ) -> None:
        """Add `num` nodes of a kind; see :meth:`add_node`."""
        check_kind(kind)
        spec = build_spec(kind, image_id, image_user, flavor, security_group, image_userdata, extra)
        self.add_specified(spec, num)

    def remove_node(self, node: Node, stop: bool = False) -> None:  # noqa: FBT001, FBT002 - documented
        """Remove a node from the cluster, leaving its instance running unless `stop` is set.

        To destroy the instance later and free the node's name, call :meth:`Node.stop` or :meth:`stop`.
        The cluster's services are not reconfigured; use :meth:`shrink` for that.

        Raises:
            NodeNotFound: the node is not in this cluster.
        """
        if node not in self.nodes.get(node.kind, []):
            raise NodeNotFound(f"Node '{node.name}' not found in cluster '{self.name}'.")
        with self._locked():
            if stop and node.record.requested:
                self.shrink([node.name], ShrinkOptions(configure=False, discard_data=True))
            else:
                self.nodes[node.kind] = [other for other in self.nodes[node.kind] if other is not node]
                self._adopt(self.record.without(()))
                if self._stored:
                    self.repository.save_or_update(self)

    def start(self, min_nodes: Mapping[str, int] | None = None, max_concurrent_requests: int = 0) -> None:
        """Create all instances and wait until they accept SSH logins.

        Nodes that time out are marked as down. If too few nodes start and the cluster has
        ``start_failure="stop"``, the instances created by this call are destroyed. Otherwise they are kept.

        Args:
            min_nodes: minimum node count by kind. By default, all nodes are required.
            max_concurrent_requests: limit on parallel create requests. 0 means four per CPU; 1 or a negative
                value creates instances sequentially.

        Raises:
            ClusterSizeError: fewer than `min_nodes` nodes started.
            ConfigurationError: `min_nodes` exceeds the node count.
            ElastiClusterError: the start failed before creating any instance.
        """
        if min_nodes is not None:
            self._base = replace(self._base, min_nodes=check_min_nodes(min_nodes, self._counts))
        self._start_nodes(StartOptions(max_parallel=max_concurrent_requests))

    def _start_nodes(self, options: StartOptions) -> None:
        report = self.bring_up(replace(options, configure=False))
        if report.verdict is Verdict.NOT_READY:
            raise build_not_ready_error(report)

    def setup(self, extra_args: Sequence[str] = ()) -> bool:
        """Configure the nodes and check that they work. Safe to repeat.

        Args:
            extra_args: additional arguments for the configuration tool.

        Returns:
            whether enough nodes are usable. See :attr:`report` for details.
        """
        report = self.configure(StartOptions(extra_args=tuple(extra_args)))
        return report.verdict is not Verdict.NOT_READY

    def pause(self) -> None:
        """Stop all instances and keep their disks, so that :meth:`resume` can start them again."""
        with self._seized():  # an autoscaler may still be adding nodes
            self.pause_nodes([node.name for node in self.get_all_nodes()])

    def resume(self, lifetime: str | float | None = None, *, setup: bool = False) -> None:
        """Start paused instances again and wait for SSH login; their addresses may have changed.

        Args:
            lifetime: starts a new lifetime, such as ``"4h"`` or a number of seconds. By default, only an
                expired lifetime is renewed.
            setup: also apply template edits, and configure and verify the nodes, like ``elasticluster
                resume``. Otherwise, call :meth:`setup` before submitting jobs.

        Raises:
            ClusterNotFound: the cluster has been stopped.
            LimitError: the budget is exhausted.
            ClusterNotReady: too few nodes are usable, or setup failed.
        """
        self._refresh()  # otherwise, a destroyed cluster would be created again
        if setup:
            self._reread_configuration()
            Resume(self, lifetime=lifetime).run()
        elif lifetime is None:
            self.start()
        else:
            self._start_nodes(StartOptions(lifetime=parse_lifetime(lifetime)))

    def resize(
        self,
        counts: Mapping[str, int] | None = None,
        /,
        *,
        replace: str | Collection[str] = (),
        template: str | None = None,
        force: bool = False,
        discard_data: bool = False,
        change_hosts: bool = False,
        **kinds: int,
    ) -> None:
        """Add and remove nodes, like ``elasticluster resize``: ``cluster.resize(compute=4)``.

        New nodes join first. Then the surplus nodes are drained and destroyed, starting with the idle ones.

        Args:
            counts: the final node count by kind, for kinds that cannot be keywords, such as ``gpu-large``.
            replace: names of nodes to replace with new ones.
            template: the template to take the new nodes' settings from. By default, they copy the newest node
                of their kind.
            force: remove nodes without waiting for their jobs, even if draining fails.
            discard_data: remove nodes even if they may hold the last copy of some data.
            change_hosts: consent to claiming and changing existing hosts.
            **kinds: the final node count by kind. Other kinds keep their size.

        Raises:
            UsageError: a count or kind is invalid.
            ConfirmationRefused: existing hosts would change, and `change_hosts` is not set.
            ClusterNotReady: a new node is not usable, or a kind that does not shrink has a node that is down.
            ClusterError: a node could not be removed, or would be added to a paused cluster.
        """
        if self._stored is None:
            raise ClusterError(f"Cluster '{self.name}' is not running.", hint="Start it first.")
        self._refresh()
        names = [replace] if isinstance(replace, str) else [*dict.fromkeys(replace)]
        request = ResizeRequest(names=names, template=template, force=force, discard_data=discard_data)
        self._reread_configuration()
        with self._locked():  # an autoscaler may be changing the node counts
            request = request.with_sizes(self, {**(counts or {}), **kinds})
            Resize(self, request).run(change_hosts=change_hosts)
            self._reject_down_nodes({*(counts or {}), *kinds} - {*request.remove})

    def _reject_down_nodes(self, kinds: Collection[str]) -> None:
        """Nodes that an earlier call left down count toward the size, so repeating it must fail again."""
        down = [node for node in self.record.nodes if node.kind in kinds and node.state is NodeState.DOWN]
        if lost := {node.name: node.failure for node in down if node.failure}:
            report = Report(cluster=self.record, verdict=Verdict.PARTLY_READY, lost=lost)
            problem = f"Some nodes of cluster '{self.name}' are not usable. Call resize(replace={[*lost]})."
            raise build_not_ready_error(report, problem=problem)

    def _reread_configuration(self) -> None:
        """Use the configuration as it is now, as a command would."""
        if self._creator:
            self._creator = self._creator.reread()


def _warn_about_misspellings(extra: Collection[str]) -> None:
    parameters = [*inspect.signature(Cluster).parameters.keys() - {"name", "extra"}, *_METADATA_KEYS]
    for key in extra:
        if key not in parameters and (close := difflib.get_close_matches(key, parameters, 1, _SIMILARITY)):
            message = f"Cluster() stores the unknown argument '{key}' as metadata. Did you mean '{close[0]}'?"
            warnings.warn(message, stacklevel=4)  # the constructor has a wrapper


Node._create_cluster = Cluster
