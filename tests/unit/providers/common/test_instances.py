"""Incomplete listings must not cause instances to be lost or leaked."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tests.clouds.assertions import assert_mentions
from tests.support.fakes import FakeClock
from tests.support.providers.stub_client import Client

from elasticluster.exceptions import InstanceNotFoundError
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    InstanceState,
    NodeRecord,
    NodeSpec,
    NodeState,
    Tags,
)
from elasticluster.providers.common.errors import NoAnswerError
from elasticluster.providers.common.instances import InstanceTracker, Machine

OURS = Tags(uuid="ours", name="slurm", template="t", owner="o", created="c", batch="token")
BARE = Tags(uuid="", name="", template="", owner="", created="")
LAG = 10
SHOW = "show {}"


def machine(name: str, tags: Tags = OURS, state: InstanceState = InstanceState.RUNNING) -> Machine:
    return Machine(id=name, state=state, tags=tags)


class Cloud:
    """A cloud that omits some instances, or their tags, from upcoming responses."""

    def __init__(self, *there: Machine) -> None:
        self.there = {one.id: one for one in there}
        self.omitted: dict[str, int] = {}
        self.bare = 0
        self.calls: list[tuple[str, ...]] = []

    def describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        self.calls.append(tuple(ids))
        wanted = [
            one for one in self.there.values() if (one.id in ids if ids else cluster in (None, one.tags.uuid))
        ]
        found = [one for one in wanted if not self.omitted.get(one.id)]
        self.omitted = {one: times - 1 for one, times in self.omitted.items() if times}
        self.bare -= 1
        return [replace(one, tags=BARE) for one in found] if self.bare >= 0 else found


def command(
    cloud: Cloud, *recorded: str, lag: float = LAG, clock: FakeClock | None = None
) -> InstanceTracker:
    """Return the instance tracker of a new process whose cluster record lists these IDs."""
    return InstanceTracker(
        Client(clock=clock or FakeClock()), cloud.describe, dict.fromkeys(recorded, OURS), lag
    )


def ids(found: Sequence[Machine]) -> list[str]:
    return sorted(one.id for one in found)


def test_listing_takes_one_api_call_if_the_cloud_returns_every_recorded_instance() -> None:
    cloud = Cloud(machine("a"), machine("b"), machine("x", replace(OURS, uuid="theirs")))
    assert ids(command(cloud, "a", "b").list_all("ours")) == ["a", "b"]
    assert cloud.calls == [()]


def test_recorded_instance_missing_from_listing_is_still_found() -> None:
    cloud = Cloud(machine("a"), machine("b"))
    cloud.omitted = {"a": 3}
    assert ids(command(cloud, "a", "b").list_all("ours")) == ["a", "b"]


def test_known_instance_is_still_listed_if_the_cloud_omits_it_once() -> None:
    cloud = Cloud(machine("a"))
    machines = command(cloud)
    before = machines.list_all("ours")
    cloud.omitted = {"a": 1}
    assert machines.list_all("ours") == before


def test_deleted_instance_is_searched_for_only_once() -> None:
    cloud, clock = Cloud(machine("a")), FakeClock()
    machines = command(cloud, "a", "gone", clock=clock)
    assert ids(machines.list_all("ours")) == ["a"]
    assert clock.now() == LAG
    cloud.calls.clear()
    machines.list_all("ours")
    assert cloud.calls == [()]


def test_only_the_first_listing_waits_for_instances_of_an_interrupted_launch() -> None:
    clock, cloud = FakeClock(), Cloud(machine("a"))
    cloud.omitted = {"a": 2}
    none = ComponentRef(type="")
    spec = NodeSpec(kind="compute", image_id="", image_user="", flavor="")
    node = NodeRecord(name="compute001", spec=spec, batch="token", state=NodeState.CREATING)
    record = ClusterRecord(uuid="ours", name="slurm", template="t", cloud=none, setup=none, nodes=(node,))
    machines = command(cloud, clock=clock)
    machines.expect(record)
    assert ids(machines.list_all("ours")) == ["a"]
    cloud.there.clear()
    never = command(cloud, clock=clock)
    began = clock.now()
    for _ in range(2):
        never.expect(record)
        assert not never.list_all("ours")
        assert clock.now() == began + LAG


def test_instance_from_another_cluster_is_not_listed_even_if_recorded() -> None:
    assert not command(Cloud(machine("x", replace(OURS, uuid="theirs"))), "x").list_all("ours")


def test_instance_listed_without_tags_keeps_its_previous_tags() -> None:
    cloud = Cloud(machine("a"))
    machines = command(cloud)
    before = machines.list_all()
    cloud.bare = 1
    assert machines.list_all() == before


def test_instance_with_delayed_tags_is_assigned_to_the_cluster() -> None:
    for bare in (1, 1000):
        cloud = Cloud(machine("a"))
        cloud.bare = bare
        assert [one.tags.uuid for one in command(cloud).list_all("ours")] == ["ours"]


def test_instance_being_deleted_is_listed_until_the_cloud_reports_it_as_terminated() -> None:
    cloud = Cloud(machine("a"))
    machines = command(cloud)
    machines.list_all("ours")
    machines.destroyed.update(["a"])
    assert ids(machines.list_all("ours")) == ["a"]
    cloud.there["a"] = machine("a", state=InstanceState.TERMINATED)
    assert not machines.list_all("ours")
    assert ids(command(cloud).list_all("ours")) == ["a"], "others are told that it has ended"


def test_ownership_check_rejects_instances_of_other_clusters() -> None:
    cloud = Cloud(machine("a"), machine("x", replace(OURS, uuid="theirs")), machine("stranger", BARE))
    owned, failures = command(cloud, "a", "x", "stranger").select_owned(
        ["a", "x", "stranger", "nothing"], SHOW
    )
    assert owned == ["a"]
    assert failures.keys() == {"x", "stranger"}
    assert_mentions(str(failures["x"]), "'x'", "show x")


def test_missing_instance_is_an_error_only_if_the_must_exist_flag_is_set() -> None:
    cloud = Cloud(machine("ended", BARE, InstanceState.TERMINATED))
    assert command(cloud).select_owned(["ended", "nothing"], SHOW) == ([], {})
    _, failures = command(cloud).select_owned(["ended", "nothing"], SHOW, must_exist=True)
    assert {type(error) for error in failures.values()} == {InstanceNotFoundError}
    assert failures.keys() == {"ended", "nothing"}


def test_recorded_instance_is_assumed_to_exist_if_cloud_listings_can_lag() -> None:
    assert command(Cloud(), "late").select_owned(["late"], SHOW) == (["late"], {})
    assert command(Cloud(), "late", lag=0).select_owned(["late"], SHOW) == ([], {})


def test_ownership_check_during_an_outage_fails_only_for_instances_not_listed_earlier() -> None:
    cloud = Cloud(machine("a"), machine("b"))
    machines = command(cloud)
    cloud.omitted = {"b": 1}
    machines.list_all("ours")

    def silent(*_: object) -> list[Machine]:
        raise NoAnswerError("Cell x is not responding.")

    machines._describe = silent
    owned, failures = machines.select_owned(["a", "b"], SHOW)
    assert owned == ["a"]
    assert isinstance(failures["b"], NoAnswerError)
