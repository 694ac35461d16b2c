"""Find out how a workflow would change existing hosts, which needs the user's consent."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby

from elasticluster.cluster._core.draft import Draft
from elasticluster.cluster._core.handle import Handle
from elasticluster.engine.interfaces.hosts import HostPlan, HostProvider
from elasticluster.naming import printable


@dataclass(frozen=True, slots=True, kw_only=True)
class HostChanges:
    """The changes to existing hosts that the user has not confirmed yet. False if there are none.

    Attributes:
        claimed: the hosts that become nodes.
        further: the hosts that are already nodes, grouped by the changes that template edits add.
    """

    claimed: Sequence[HostPlan] = ()
    further: Mapping[tuple[str, ...], Sequence[str]] = field(default_factory=dict)

    def __bool__(self) -> bool:
        return bool(self.claimed or self.further)

    def describe(self) -> list[str]:
        return [*self.describe_further(), *describe_claims(self.claimed)]

    def describe_further(self) -> list[str]:
        lines = []
        for changes, hosts in self.further.items():
            lines += [f"Further changes on {', '.join(hosts)}:", *(f"  {change}" for change in changes)]
        note = "Any of these services that are already running may be reconfigured and restarted."
        return [*map(printable, lines), note] if lines else []


def describe_claims(hosts: Sequence[HostPlan]) -> list[str]:
    lines = []
    for changes, similar in groupby(hosts, key=lambda plan: plan.changes):
        plans = [*similar]
        for plan in plans:
            system = plan.os_release.get("PRETTY_NAME", "unknown OS")
            cpus = "1 CPU" if plan.cpus == 1 else f"{plan.cpus} CPUs"
            lines.append(f"{plan.host} becomes {plan.node} ({system}, {cpus}, {plan.memory_mb} MB):")
            lines += [f"  {detail}" for detail in plan.details]
        lines += [f"On each of these {len(plans)} hosts:"] if len(plans) > 1 else []
        lines += [f"  {change}" for change in changes]
    return [*map(printable, lines), "`stop` restores these settings, except where noted."] if lines else []


def claims_hosts(draft: Draft) -> bool:
    """Return whether a cluster's provider uses existing hosts, even if it has claimed none yet."""
    return isinstance(draft.cloud_provider, HostProvider)


def find_further_changes(
    handle: Handle, draft: Draft, *, check: bool = True
) -> dict[tuple[str, ...], list[str]]:
    """Return the claimed hosts that `draft` changes more than the stored record does, grouped by change.

    Raises:
        CloudProviderError: `check` is set, and the edits conflict with a host's files or accounts.
    """
    record, stored = draft.record, handle.stored
    if not (stored and record.uses_existing_hosts):
        return {}
    before = Draft(handle, stored).load_setup().list_footprints(stored)
    after = draft.load_setup().list_footprints(record)
    edited = {name: item for name, item in after.items() if item != before.get(name)}
    if check and isinstance(provider := draft.cloud_provider, HostProvider):
        provider.check_claimed_hosts(record, edited)
    hosts: dict[tuple[str, ...], list[str]] = {}
    for node in record.nodes:
        if node.requested and node.name in edited:
            confirmed = before[node.name].changes if node.name in before else ()
            if added := tuple(change for change in edited[node.name].changes if change not in confirmed):
                hosts.setdefault(added, []).append(node.spec.host)
    return hosts
