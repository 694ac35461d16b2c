"""Keep the record's ``/home`` server in step with what setup does.

The stored value may name no node: it can be an expression that only the setup tool can evaluate, or one that
2.0.0 stored unevaluated. Every node that it could mean is protected until a setup has identified the server.
"""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from dataclasses import replace

from elasticluster.engine.operation import (
    Context,
    Operation,
    ask_home_server,
    list_home_holders,
    update_home_server,
)
from elasticluster.engine.ports import SetupJob
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord
from elasticluster.naming import format_names


def find_active_server(cluster: ClusterRecord, context: Context) -> str:
    """Return the server whose ``/home`` the nodes mount, which may no longer be the stored one."""
    with contextlib.suppress(ElastiClusterError):  # a missing setup provider must not prevent a stop
        if cluster.home_server and cluster.node(name := ask_home_server(cluster, context.setup)):
            return name
    return cluster.home_server or ""


def record_server(operation: Operation, job: SetupJob) -> None:
    """Store the server before a setup, or warn if the configuration names another than the stored one."""
    cluster, stored = operation.cluster, operation.cluster.home_server
    if stored == "":
        return
    server = operation.context.setup.home_server(job)
    if stored is None:
        operation.cluster = replace(cluster, home_server=server)
    else:
        operation.cluster = update_home_server(cluster, operation.context)
        _warn_if_moved(operation, server)
    if operation.cluster is not cluster:
        operation.save()


def identify_server(operation: Operation, exports: Mapping[str, bool], *, is_first_setup: bool) -> None:
    """After a setup, replace a stored value that names no node with the node that exports ``/home``.

    Args:
        exports: see :attr:`SetupResult.exports_home`.
    """
    cluster, setup = operation.cluster, operation.context.setup
    if not cluster.home_server or cluster.node(cluster.home_server) or cluster.bake:
        return
    holders, configured = list_home_holders(cluster, setup), ask_home_server(cluster, setup)
    exporters = {name for name in holders if exports.get(name)}
    servers = exporters - {configured} or exporters  # a wrong name makes that node a second server
    if len(servers) == 1 and (is_first_setup or exports.keys() >= {*holders}):
        operation.cluster = replace(cluster, home_server=servers.pop())
        operation.save()
        _warn_if_moved(operation, configured)
    elif holders:
        operation.warn(
            "Setup did not identify the node that serves /home, "
            f"so removing {format_names(holders)} needs `--discard-data`."
        )


def _warn_if_moved(operation: Operation, configured: str) -> None:
    cluster, stored = operation.cluster, operation.cluster.home_server or ""
    if configured != stored and cluster.node(configured) and cluster.node(stored):
        operation.warn(f"`common_home_server` is now {configured}, but the files in /home stay on {stored}.")
