"""Verify that the credentials match the cloud account that holds a cluster.

With another account's credentials, the instance list is empty. Trusting that list would leak running
instances or create duplicates.
"""

from __future__ import annotations

from dataclasses import replace

from elasticluster._util.hints import CommandLine
from elasticluster.engine.operation import Operation
from elasticluster.engine.plan import StartPlan
from elasticluster.engine.ports import CloudProvider
from elasticluster.exceptions import CredentialsError
from elasticluster.model import ClusterRecord, Instance
from elasticluster.naming import printable


def list_cluster_instances(
    cluster: ClusterRecord, provider: CloudProvider, *, strict: bool = False
) -> list[Instance]:
    """Verify the account and list the cluster's instances.

    Args:
        strict: set this if the caller treats unlisted instances as destroyed. An empty list is then an error
            if the recorded account cannot be verified.

    Raises:
        CredentialsError: the credentials belong, or may belong, to another account.
        CloudProviderError: the cloud query failed.
    """
    check_account(cluster, provider)
    instances = provider.list_instances(cluster.uuid)
    recorded = cluster.cloud_account
    has_instances = any(node.instance_id for node in cluster.nodes)
    if strict and recorded and has_instances and not instances and not _get_account(provider):
        raise CredentialsError(
            f"Found no instances of cluster '{cluster.name}', and could not verify that the credentials "
            f"belong to its account {printable(recorded)}.",
            hint="Try again later. If you are sure that the instances are gone, "
            f"`{CommandLine('stop', '--force', cluster.name)}` deletes the cluster's record.",
        )
    return instances


def check_account(cluster: ClusterRecord, provider: CloudProvider) -> None:
    """Raise CredentialsError if the current account is known to differ from the recorded one."""
    recorded = cluster.cloud_account
    current = _get_account(provider) if recorded else ""
    if current and current != recorded:
        section = f"[cloud/{cluster.cloud.section}] and " if cluster.cloud.section else ""
        raise CredentialsError(
            f"Cluster '{cluster.name}' is in account {printable(recorded)}, "
            f"but the current credentials are for account {current}.",
            hint=f"Use the credentials that the cluster was started with: check {section}your profile or "
            f"environment. {provider.account_hint}".rstrip(),
        )


def with_account(cluster: ClusterRecord, provider: CloudProvider) -> ClusterRecord:
    """Return the record with the provider's current account added, if the provider reports one."""
    current = _get_account(provider)
    return replace(cluster, cloud_account=current) if current else cluster


def _get_account(provider: CloudProvider) -> str:
    getter: object = provider.account
    return str(getter()) if callable(getter) else ""  # third-party providers may use the name for data


def record_account(operation: Operation, plan: StartPlan) -> None:
    """Record the account before any resources are created in it.

    Older records have no account, and their instances may be in a different one. For those, the current
    account is recorded only if it contains some of the instances.
    """
    requested = any(node.requested for node in operation.cluster.nodes)
    if operation.cluster.cloud_account or (requested and not (plan.present or plan.discard)):
        return
    cluster = with_account(operation.cluster, operation.context.provider)
    if cluster != operation.cluster:
        operation.cluster = cluster
        operation.save()
