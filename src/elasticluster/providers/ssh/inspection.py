"""Inspect hosts before they are claimed, and describe how each will change."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from ipaddress import IPv4Interface

from elasticluster.engine.footprint import Footprint, HostPlan
from elasticluster.exceptions import CloudProviderError, InstanceError
from elasticluster.model import Json
from elasticluster.naming import printable
from elasticluster.providers.common.errors import attempt_all
from elasticluster.providers.ssh import checks
from elasticluster.providers.ssh.client import FACTS_SCRIPT, WORKERS, HostClient
from elasticluster.ssh.hostkeys import fingerprint


@dataclass(frozen=True, slots=True)
class Candidate:
    """A host, the node that it is or will be, and what setup changes on it."""

    node: str
    client: HostClient
    footprint: Footprint

    def read_facts(self) -> Json:
        request = {
            "users": [self.client.target.user, *self.footprint.users],
            "uids": [*self.footprint.users.values()],
            "services": self.footprint.services,
            "mounts": self.footprint.mounts,
            "data": self.footprint.data,
        }
        return self.client.call(FACTS_SCRIPT, request)


class Inspection:
    """The facts of new hosts, and of the cluster's current hosts for comparison.

    Args:
        network: the configured network for cluster traffic, or an empty string.
    """

    def __init__(self, new: Sequence[Candidate], current: Sequence[Candidate], network: str) -> None:
        self._new = [candidate.client.host for candidate in new]
        self._hosts = {candidate.client.host: candidate for candidate in (*current, *new)}
        self._network = network
        results = attempt_all(lambda host: self._hosts[host].read_facts(), [*self._hosts], WORKERS)
        self._errors = {host: item for host, item in results.items() if isinstance(item, CloudProviderError)}
        self._facts: dict[str, Json] = {host: results[host] for host in results if host not in self._errors}
        self._addresses = checks.choose_addresses(
            {host: facts["addresses"] for host, facts in self._facts.items()},
            {host: candidate.client.target.host for host, candidate in self._hosts.items()},
            network,
        )

    def check(self) -> None:
        """Raise InstanceError with every problem of the new hosts."""
        problems = [(host, error.message) for host, error in self._errors.items()]
        problems += [*checks.find_aliases(self._facts)] or self._find_problems()
        if lines := [f"  {host} {problem}" for host, problem in problems if host in self._new]:
            claimed = next((host for host in self._new if self._facts.get(host, {}).get("claim")), "")
            advice = f"Stop that cluster first. If its record is lost, {describe_manual_release(claimed)}"
            raise InstanceError(
                "\n".join(["These hosts cannot be used, so none was changed:", *lines]),
                hint=advice if claimed else "",
            )

    def _find_problems(self) -> Iterator[tuple[str, str]]:
        for host, facts in self._facts.items():
            if facts["claim"]:
                yield host, checks.describe_claim(facts["claim"])
                continue
            yield from ((host, text) for text in checks.find_unsuitable(facts))
            yield from ((host, text) for text in checks.find_conflicts(facts, self._hosts[host].footprint))
            if host not in self._addresses:
                where = f"in {self._network}" if self._network else "of its own"
                yield host, f"has no IPv4 address {where}; check cluster_network in the cloud section"
        logins = {host: candidate.client.target.user for host, candidate in self._hosts.items()}
        shares_home = {host: candidate.footprint.shares_home for host, candidate in self._hosts.items()}
        yield from checks.find_login_conflicts({host: logins[host] for host in logins if shares_home[host]})
        yield from checks.find_uid_conflicts(self._facts, logins, shares_home)

    def get_address(self, host: str) -> Mapping[str, str]:
        """Return a host's ``address`` for cluster traffic, and its ``interface``."""
        address = self._addresses[host]
        return {"address": address, "interface": self._facts[host]["addresses"][address]}

    def build_plan(self, host: str) -> HostPlan:
        candidate, facts = self._hosts[host], self._facts[host]
        address = IPv4Interface(self._addresses[host])
        exposure = "" if address.is_private else " (public, and no cloud firewall protects it)"
        details = [
            f"host name: {facts['hostname']} -> {candidate.node}",
            f"cluster address: {address.ip}{exposure}",
        ]
        if candidate.client.is_new:
            details.append(
                f"host key, not in known_hosts: {fingerprint(candidate.client.target.host_keys[0])}"
            )
        if facts["running"]:
            details.append(
                f"already running, may be reconfigured and restarted: {', '.join(facts['running'])}"
            )
        return HostPlan(
            node=candidate.node,
            host=host,
            os_release=facts["os_release"],
            cpus=facts["cpus"],
            memory_mb=facts["memory_mb"],
            container=facts["container"],
            flavor=f"{facts['cpus']}cpu-{facts['memory_mb']}mb" if facts["container"] else "",
            details=tuple(map(printable, details)),
            changes=candidate.footprint.changes,
        )


def describe_manual_release(host: str) -> str:
    return f"log in to {host} and run: sudo /var/lib/elasticluster-host/release"
