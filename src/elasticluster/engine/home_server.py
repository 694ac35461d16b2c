"""Keep the record's ``/home`` server in step with what setup does.

The stored value may name no node: it can be an expression that only the setup tool can evaluate, or one that
2.0.0 stored unevaluated. Every node that it could mean is protected until a setup has identified the server.
"""

from __future__ import annotations

import contextlib
from collections.abc import Mapping, Sequence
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


def list_servers(cluster: ClusterRecord, context: Context) -> list[str]:
    """Return the stored server and then the configured one, which differ if the setting has been edited."""
    names = [cluster.home_server or ""]
    if cluster.home_server:
        with contextlib.suppress(ElastiClusterError):  # a missing setup provider must not prevent a stop
            names.append(ask_home_server(cluster, context.setup))
    return [name for name in dict.fromkeys(names) if cluster.node(name)]


def find_server(cluster: ClusterRecord, context: Context) -> str:
    """Return the name of the node with the files, or the stored value if no such node is known."""
    stored = cluster.home_server or ""
    return stored if cluster.node(stored) else next(iter(list_servers(cluster, context)), stored)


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
    if not holders:
        return
    exporters = [name for name in holders if exports.get(name)]
    server = exporters[0] if exporters else configured
    is_complete = is_first_setup or exports.keys() >= {*holders}
    if is_complete and len(exporters) <= 1 and (not server or cluster.node(server)):
        operation.cluster = replace(cluster, home_server=server)
        operation.save()
        _warn_if_moved(operation, configured)
    else:
        operation.warn(_describe_uncertainty(holders, exporters))


def _describe_uncertainty(holders: Sequence[str], exporters: Sequence[str]) -> str:
    remedy = "Set `common_home_server` to its name, and run `setup` while all nodes are up."
    if len(exporters) > 1:
        remedy = (
            f"Several nodes export it: {format_names(exporters)}. Set `common_home_server` to the one with "
            "the files, delete /etc/exports.d/elasticluster.exports on the others, and run `setup`."
        )
    return (
        "Setup did not identify the node that serves /home, "
        f"so removing {format_names(holders)} needs `--discard-data`. {remedy}"
    )


def _warn_if_moved(operation: Operation, configured: str) -> None:
    cluster, stored = operation.cluster, operation.cluster.home_server or ""
    if configured != stored and cluster.node(configured) and cluster.node(stored):
        operation.warn(f"`common_home_server` is now {configured}, but the files in /home stay on {stored}.")
