"""Machines as a cloud describes them, although its answers may leave some of them out, or their tags."""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, TypeAlias

from elasticluster.exceptions import (
    CloudProviderError,
    CredentialsError,
    InstanceError,
    InstanceNotFoundError,
)
from elasticluster.model import ClusterRecord, Instance, InstanceState, NodeState, Tags
from elasticluster.providers.common.connection import CloudClient
from elasticluster.providers.common.errors import NoAnswerError, may_pass
from elasticluster.providers.common.ownership import is_owned

_LATE_SECONDS = 300  # for so long a part of the cloud may not know a machine


@dataclass(frozen=True, slots=True, kw_only=True)
class Machine(Instance):
    """An instance, with what only the provider needs to know of it.

    Attributes:
        place: zone and flavor: there is room for all machines of a place or for none.
        address_from: network that its own public address is to come from; empty: it gets none.
        pausable: whether it can be stopped and started again.
        image: the tag that tells of its image.
    """

    place: str = ""
    address_from: str = ""
    pausable: bool = True
    image: str = ""


Describe: TypeAlias = Callable[[str | None, Sequence[str]], Iterable[Machine]]
"""Returns the machines with some ids; without ids, those with the tags of a cluster, or of any (None)."""

Failures: TypeAlias = dict[str, CloudProviderError]


class Machines:
    """Remembers which machines this process has made, seen and destroyed, and lists them.

    If a listing that lacks machines were taken for complete, they would be made a second time.

    Args:
        recorded: tags of the machines that records name, by id; grows with them.
        lag: seconds for which a listing may lack what there is; 0: only a question for its id tells for sure
            that a machine is gone.
        untagged: whether the original program has made machines there, which writes no tags.

    Attributes:
        known: those that were made or seen, by id, as they were last.
        destroyed: ids of those that this process has destroyed.
    """

    def __init__(
        self,
        cloud: CloudClient[Any],
        describe: Describe,
        recorded: Mapping[str, Tags],
        lag: float,
        *,
        untagged: bool = True,
    ) -> None:
        self._cloud = cloud
        self._describe = describe
        self._recorded = recorded
        self._lag = lag
        self._untagged = untagged
        self._guard = threading.Lock()
        self.known: dict[str, Machine] = {}
        self._alive: dict[str, float] = {}
        self._seen: set[str] = set()
        self._gone: set[str] = set()
        self._presumed: dict[str, Tags] = {}  # for instances that passed a filter but showed no tags
        self.destroyed: set[str] = set()
        self._asked: dict[str, Counter[str]] = {}
        self._looked_for: set[str] = set()

    def expect(self, cluster: ClusterRecord) -> None:
        """Learn which machines were asked for by a command that was killed before it heard of them."""
        asked = [node for node in cluster.nodes if node.state is NodeState.CREATING and not node.instance_id]
        batches = [node.batch for node in asked if node.batch and node.batch not in self._looked_for]
        self._asked[cluster.uuid] = Counter(batches)

    def made(self, machines: Iterable[Machine]) -> None:
        with self._guard:
            for one in machines:
                self.known[one.id] = one
                self._alive[one.id] = self._cloud.clock.now()

    def of(self, cluster: str) -> list[Machine]:
        """Return the machines of a cluster that were made or seen, and not destroyed."""
        with self._guard:
            return [
                one for one in self.known.values() if one.tags.uuid == cluster and not self._is_over(one.id)
            ]

    def was_alive(self, instance_id: str) -> bool:
        """Return whether a machine was there so lately that it is not gone if the cloud says so."""
        seen = self._alive.get(instance_id)
        return seen is not None and self._cloud.clock.now() - seen < _LATE_SECONDS

    def listed(self, cluster: str | None = None) -> list[Machine]:
        """Return all machines that carry our tags, or those of a cluster, without those destroyed here.

        Only what a listing of a cluster lacks costs more calls, and only once: machines that are gone, and
        those that a killed command may have asked for.
        """
        asked = self._asked.pop(cluster or "", Counter())
        self._looked_for.update(asked)
        there: dict[str, Machine] = {}

        def complete() -> bool:
            there.update({one.id: one for one in self._see(self._describe(cluster, ()))})
            return asked <= Counter(one.tags.batch for one in there.values() if one.id not in self._recorded)

        self._cloud.wait_until(complete, self._lag)
        if cluster:
            there |= self._left_out(cluster, there)
        return [
            one
            for one in there.values()
            if is_owned(one.tags.uuid, cluster or None)
            and not (one.state is InstanceState.TERMINATED and one.id in self.destroyed)
        ]

    def look_up(self, ids: Iterable[str]) -> list[Machine]:
        """Return those of some machines that exist, whatever their tags say."""
        some = [*ids]
        return self._see(self._describe(None, some)) if some else []

    def owned(
        self, ids: Sequence[str], command: str, *, must_exist: bool = False
    ) -> tuple[list[str], Failures]:
        """Return those of some machines that may be changed, and errors for others of them.

        Args:
            command: shows a machine in the cloud's own program, with ``{}`` for its id.
            must_exist: whether a machine that does not exist is an error.
        """
        unknown: CloudProviderError | None = None
        unseen = [one for one in ids if one not in self.known and not self._is_over(one)]
        unconfirmed = [one for one in ids if one in self._presumed and not self.known[one].tags.uuid]
        try:
            self._look_again([*unseen, *unconfirmed])
        except NoAnswerError as exc:
            unknown = exc
        owned, failures = [], Failures()
        for one in dict.fromkeys(ids):
            machine = self.known.get(one)
            # One that has ended loses its tags after a while, and tells nothing any more.
            if not machine or (machine.state is InstanceState.TERMINATED and not machine.tags.uuid):
                if unknown:
                    failures[one] = unknown
                elif must_exist:
                    failures[one] = InstanceNotFoundError(f"There is no machine '{one}'.")
                elif self._lag and not machine and self._is_recorded(one):  # it may yet show up
                    owned.append(one)
            elif self.is_meant(machine):
                owned.append(one)
            else:
                failures[one] = InstanceError(
                    f"The machine '{one}' is left alone: it is no node of this cluster.",
                    hint=f"`{command.format(one)}` says what it is.",
                )
        return owned, failures

    def is_meant(self, machine: Machine) -> bool:
        """Return whether a machine is ours.

        A record may name any machine, whoever wrote it. So only those are that carry the tags of the cluster
        whose record names them, if one does; besides, those that a record of the original program names.
        """
        recorded, uuid = self._recorded.get(machine.id), machine.tags.uuid
        if not uuid:
            return self._untagged and recorded is not None and not recorded.batch
        expected = recorded or self._presumed.get(machine.id)
        return is_owned(uuid, expected.uuid if expected else None)

    def _left_out(self, cluster: str, there: Mapping[str, Machine]) -> dict[str, Machine]:
        """Return what a listing of a cluster has left out: machines, and the tags of those that it shows."""
        recorded = {
            one: tags for one, tags in [*self._recorded.items()] if tags.uuid == cluster and tags.batch
        }
        with self._guard:
            seen = {one for one in self._seen if self.known[one].tags.uuid == cluster}
        bare = {one for one, machine in there.items() if not machine.tags.uuid}
        missing = [one for one in {*recorded, *seen} - there.keys() if not self._is_over(one)]
        found = self._look_again([*missing, *(bare - recorded.keys())])
        unnamed = Tags(uuid=cluster, name="", template="", owner="", created="")
        with self._guard:
            # List them, so that none is created twice; `owned` still requires their real tags.
            for one in bare - found.keys():
                self._presumed[one] = recorded.get(one, unnamed)
                found[one] = replace(there[one], tags=self._presumed[one])
        return {one: machine for one, machine in found.items() if machine.tags.uuid == cluster}

    def _look_again(self, ids: Collection[str]) -> dict[str, Machine]:
        """Return those of some machines that show their tags, or have ended.

        Those that a record of ours names, or that were seen before, are waited for.
        """
        awaited = {one for one in ids if self._is_recorded(one) or one in self._seen}
        found: dict[str, Machine] = {}

        def complete() -> bool:
            there = self.look_up(one for one in ids if one not in found)
            told = [one for one in there if one.tags.uuid or one.state is InstanceState.TERMINATED]
            found.update({one.id: one for one in told})
            return awaited <= found.keys()

        self._cloud.wait_until(complete, self._lag)
        with self._guard:
            self._gone |= awaited - found.keys()
        return found

    def _see(self, found: Iterable[Machine]) -> list[Machine]:
        """Note machines that exist; those described without tags this time have those from before."""
        with self._guard:
            return [self._note(one) for one in found]

    def _note(self, machine: Machine) -> Machine:
        before = self.known.get(machine.id)
        if before and not machine.tags.uuid:
            machine = replace(machine, tags=before.tags, launch_index=before.launch_index)
        self.known[machine.id] = machine
        self._seen.add(machine.id)
        self._gone.discard(machine.id)
        if machine.state is not InstanceState.TERMINATED:
            self._alive[machine.id] = self._cloud.clock.now()
        return machine

    def _is_over(self, instance_id: str) -> bool:
        machine = self.known.get(instance_id)
        ended = machine is not None and machine.state is InstanceState.TERMINATED
        return ended or instance_id in self._gone or instance_id in self.destroyed

    def _is_recorded(self, instance_id: str) -> bool:
        """Return whether a record of ours names a machine; the original program's do not count."""
        known = self._recorded.get(instance_id)
        return bool(known and known.batch)


def in_bulk(
    call: Callable[[list[str]], object],
    ids: Sequence[str],
    size: int,
    accused: Callable[[CloudProviderError], set[str]],
) -> Failures:
    """Do something to many machines with as few calls as can be; return the errors by machine.

    A cloud does nothing of a call that names one machine that cannot be dealt with. Its message tells which
    that is, as a rule; else the call is halved until it is found.
    """

    def attempt(left: list[str]) -> Failures:
        failures = Failures()
        while left:
            try:
                call(left)
            except CloudProviderError as exc:
                bad = accused(exc) & {*left}
                all_bad = len(bad) == len(left)
                concerns_all = isinstance(exc, CredentialsError) or may_pass(exc)
                if len(left) == 1 or concerns_all or (all_bad and isinstance(exc, InstanceNotFoundError)):
                    return failures | dict.fromkeys(left, exc)
                if not bad or all_bad:
                    middle = len(left) // 2
                    return failures | attempt(left[:middle]) | attempt(left[middle:])
                failures |= dict.fromkeys(sorted(bad), exc)
                left = [one for one in left if one not in bad]
            else:
                break
        return failures

    failures = Failures()
    for some in chunks(ids, size):
        failures |= attempt(some)
    return failures


def chunks(ids: Sequence[str], size: int) -> Iterator[list[str]]:
    for start in range(0, len(ids), size):
        yield [*ids[start : start + size]]
