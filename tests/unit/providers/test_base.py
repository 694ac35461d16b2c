"""Default behavior of third-party providers that implement only the four abstract methods."""

from __future__ import annotations

import copy
from typing import Any

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.engine._accounting.prices import add_prices
from elasticluster.engine.limits.ports import PriceSource
from elasticluster.exceptions import (
    CredentialsError,
    InstanceError,
    InstanceNotFoundError,
    QuotaError,
    UnsupportedError,
)
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    InstanceRequest,
    InstanceState,
    KeyPair,
    NodeRecord,
    NodeSpec,
    NodeState,
    Price,
    Tags,
)
from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider

TAGS = Tags(uuid="u-1", name="mine", template="t", owner="me", created="0", kind="w", batch="b-1")
SPEC = NodeSpec(kind="w", image_id="img", image_user="joe", flavor="big", extra={"disk": 7})
KEY = KeyPair(name="k", public_path="/k.pub", private_path="/k")


def request(*names: str) -> InstanceRequest:
    return InstanceRequest(token=TAGS.batch, spec=SPEC, names=names, tags=TAGS, key=KEY)


class DictProvider(AbstractCloudProvider):
    """An in-memory third-party provider that does not call ``super().__init__()``."""

    def __init__(self, addresses: list[str], **config: Any) -> None:
        self.machines: dict[str, dict[str, Any]] = {}
        self.addresses = addresses

    def start_instance(self, *args: Any, node_name: str = "", **kwargs: Any) -> Any:
        name = node_name.removeprefix("mine-")
        if name == "bad":
            raise ZeroDivisionError("no luck")
        if name == "poor":
            raise QuotaError("No more machines.")
        self.machines[f"id-{name}"] = {"node_name": node_name, **kwargs}
        return {"instance_id": f"id-{name}"}

    def stop_instance(self, instance_id: str) -> None:
        if self.machines.pop(instance_id, None) is None:
            raise InstanceNotFoundError("gone")

    def get_ips(self, instance_id: str) -> list[str]:
        return self.addresses

    def is_instance_running(self, instance_id: str) -> bool:
        if instance_id not in self.machines:
            raise InstanceNotFoundError("gone")
        return bool(self.addresses)


class LegacyProvider(DictProvider):
    """Uses the oldest documented interface: no ``**kwargs``, and a plain string as the ID."""

    def start_instance(  # type: ignore[override]
        self,
        key_name: str,
        public_key_path: str,
        private_key_path: str,
        security_group: str,
        flavor: str,
        image_id: str,
        image_userdata: str,
        username: str | None = None,
        node_name: str | None = None,
    ) -> Any:
        self.machines[f"id-{node_name}"] = {"flavor": flavor, "username": username}
        return f"id-{node_name}"


def test_one_instance_failing_to_start_does_not_affect_other_instances(snapshot: Snapshot) -> None:
    provider = DictProvider(["10.0.0.1"])
    made = provider.create_instances(request("w1", "bad", "w2", "poor"))
    assert {one.tags.node: one.id for one in made.instances} == {"w1": "id-w1", "w2": "id-w2"}
    assert {name: str(error) for name, error in made.failures.items()} == {
        "bad": snapshot("start_instance", "ZeroDivisionError", "no luck"),
        "poor": "No more machines.",
    }
    assert isinstance(made.failures["bad"].__cause__, ZeroDivisionError)


def test_create_instances_passes_all_documented_arguments() -> None:
    provider = DictProvider([])
    provider.create_instances(request("w1"))
    assert provider.machines["id-w1"] == {
        "key_name": "k",
        "public_key_path": "/k.pub",
        "private_key_path": "/k",
        "security_group": "default",
        "flavor": "big",
        "image_id": "img",
        "image_userdata": "",
        "cluster_name": "mine",
        "username": "joe",
        "node_name": "mine-w1",
        "disk": 7,
    }


def test_create_instances_passes_only_arguments_that_the_provider_accepts() -> None:
    provider = LegacyProvider([])
    assert not provider.create_instances(request("w1")).failures
    assert provider.machines == {"id-mine-w1": {"flavor": "big", "username": "joe"}}


def test_create_instances_rejects_a_result_without_an_id(snapshot: Snapshot) -> None:
    class Silent(DictProvider):
        def start_instance(self, *args: Any, **kwargs: Any) -> Any:
            return None

    error = Silent([]).create_instances(request("w1")).failures["w1"]
    assert isinstance(error, InstanceError)
    assert error.message == snapshot("Silent.start_instance", "w1")


@pytest.mark.parametrize("answer", [3, {"instance_id": 3}])
def test_instance_is_stopped_if_the_provider_returns_a_non_string_id_for_it(
    answer: Any, snapshot: Snapshot
) -> None:
    class Numbers(DictProvider):
        def start_instance(self, *args: Any, **kwargs: Any) -> Any:
            self.machines[3] = {}  # type: ignore[index]
            return answer

    provider = Numbers([])
    error = provider.create_instances(request("w1")).failures["w1"]
    assert (error.message, provider.machines) == (snapshot("Numbers.start_instance", "3", "w1"), {})
    provider.stop_instance = lambda instance_id: 1 / 0  # type: ignore[assignment, method-assign, return-value]
    assert provider.create_instances(request("w1")).failures["w1"].message == snapshot(
        "Numbers.start_instance", "3", "w1", "stop_instance", "ZeroDivisionError"
    )


@pytest.mark.parametrize(
    ("addresses", "public", "private", "port"),
    [
        (["198.51.100.7", "10.0.0.1"], "198.51.100.7", "10.0.0.1", 22),
        (["10.0.0.1", "198.51.100.7"], "198.51.100.7", "10.0.0.1", 22),
        (["192.168.1.5"], None, "192.168.1.5", 22),
        (["127.0.0.1:49153", "172.18.0.2"], "127.0.0.1", "172.18.0.2", 49153),
        (["node.example.org:2222"], "node.example.org", None, 2222),
        (["2001:db8::7"], "2001:db8::7", None, 22),
        (["[2001:db8::7]:2222", "fd00::1"], "2001:db8::7", "fd00::1", 2222),
        (["fe80::1", "169.254.3.4", "10.0.0.9"], None, "10.0.0.9", 22),
        (["10.0.0.5:2222", "198.51.100.7"], "198.51.100.7", "10.0.0.5", 22),
    ],
)
def test_instance_listing_separates_public_and_private_addresses(
    addresses: list[str], public: str, private: str, port: int
) -> None:
    provider = DictProvider(addresses)
    provider.create_instances(request("w1"))
    [instance] = provider.list_instances("u-1")
    assert (instance.public_ip, instance.private_ip, instance.ssh_port) == (public, private, port)
    assert instance.state is InstanceState.RUNNING


def test_instance_listing_is_filtered_by_cluster() -> None:
    provider = DictProvider(["10.0.0.1"])
    provider.create_instances(request("w1"))
    assert not provider.list_instances("u-2")
    assert [one.id for one in provider.list_instances()] == ["id-w1"]


def test_pending_instances_are_listed() -> None:
    provider = DictProvider([])
    provider.create_instances(request("w1"))
    assert [one.state for one in provider.list_instances()] == [InstanceState.PENDING]


def test_instances_from_a_stored_cluster_record_are_listed_only_if_they_still_exist() -> None:
    nodes = tuple(NodeRecord(name=name, spec=SPEC, instance_id=f"id-{name}") for name in ("w1", "w2"))
    none = ComponentRef(type="none")
    record = ClusterRecord(uuid="u-1", name="mine", template="t", cloud=none, setup=none, nodes=nodes)
    provider = DictProvider(["10.0.0.1"])
    provider.machines["id-w2"] = {}
    provider.adopt(record)
    [found] = provider.list_instances("u-1")
    assert (found.id, found.tags.node, found.tags.uuid) == ("id-w2", "w2", "u-1")


class Flaky(DictProvider):
    """Raises an error for one instance."""

    trouble: Exception = OSError("network is down")

    def is_instance_running(self, instance_id: str) -> bool:
        if instance_id == "id-w2":
            raise self.trouble
        return super().is_instance_running(instance_id)


def flaky(trouble: Exception) -> Flaky:
    provider = Flaky(["10.0.0.1"])
    provider.trouble = trouble
    provider.create_instances(request("w1", "w2", "w3"))
    return provider


@pytest.mark.parametrize(
    ("trouble", "reason"),
    [
        (OSError("network is down"), ["is_instance_running", "OSError"]),
        (KeyError("id-w2"), ["is_instance_running", "KeyError", "id-w2"]),
        (QuotaError("Slow down."), []),
    ],
)
def test_instance_is_listed_even_if_its_status_check_fails(
    trouble: Exception, reason: list[str], snapshot: Snapshot
) -> None:
    found = {one.id: (one.state, one.reason) for one in flaky(trouble).list_instances()}
    assert found == {
        "id-w1": (InstanceState.RUNNING, ""),
        "id-w2": (InstanceState.PENDING, snapshot(*reason)),
        "id-w3": (InstanceState.RUNNING, ""),
    }


@pytest.mark.parametrize("answer", [b"10.0.0.1", "10.0.0.1", 7, [7]])
def test_instance_with_invalid_addresses_is_listed_and_can_be_stopped(
    answer: Any,
) -> None:
    provider = DictProvider(["10.0.0.1"])
    provider.create_instances(request("w1"))
    provider.addresses = answer
    [instance] = provider.list_instances()
    assert instance.state is InstanceState.PENDING
    assert all(value in instance.reason for value in ("get_ips", "TypeError"))
    assert not provider.stop_instances(["id-w1"])
    assert not provider.machines


def test_get_ips_returning_none_means_no_addresses() -> None:
    class Mute(DictProvider):
        def get_ips(self, instance_id: str) -> Any:
            return None

    provider = Mute(["10.0.0.1"])
    provider.create_instances(request("w1"))
    [instance] = provider.list_instances()
    assert (instance.state, instance.public_ip, instance.reason) == (InstanceState.RUNNING, None, "")


def test_provider_errors_are_reported_with_secrets_masked(snapshot: Snapshot) -> None:
    class Chatty(DictProvider):
        def is_instance_running(self, instance_id: str) -> bool:
            raise OSError(f"no login for {self.init_arguments['config_password']}")

    provider = Chatty(["10.0.0.1"], config_password="pw1")  # noqa: S106
    provider.create_instances(request("w1"))
    [instance] = provider.list_instances()
    assert instance.reason == snapshot("is_instance_running", "OSError")


def test_deleted_instances_are_not_listed() -> None:
    provider = flaky(InstanceNotFoundError("gone"))
    assert [one.id for one in provider.list_instances()] == ["id-w1", "id-w3"]


def test_credentials_error_fails_the_whole_listing() -> None:
    with pytest.raises(CredentialsError, match=r"^Who are you\?$"):
        flaky(CredentialsError("Who are you?")).list_instances()


def test_instance_can_be_stopped_even_if_its_status_check_fails() -> None:
    provider = flaky(OSError("network is down"))
    assert not provider.stop_instances(["id-w1", "id-w2", "id-w3"])
    assert not provider.machines


def test_stopping_an_instance_that_no_longer_exists_succeeds() -> None:
    provider = DictProvider(["10.0.0.1"])
    provider.create_instances(request("w1"))
    assert not provider.stop_instances(["id-w1", "id-never"])
    assert not provider.list_instances()


def test_pause_and_resume_are_unsupported_by_default(snapshot: Snapshot) -> None:
    provider = DictProvider([])
    assert {id_: str(error) for id_, error in provider.pause_instances(["x", "y"]).items()} == dict.fromkeys(
        ("x", "y"), snapshot("DictProvider", "pause_instance")
    )
    assert str(provider.resume_instances(["x"])["x"]) == snapshot("resume_instance")


class Pausable(DictProvider):
    """Implements the optional pause and resume methods."""

    def pause_instance(self, instance_id: str) -> None:
        self.machines[instance_id]["asleep"] = True

    def resume_instance(self, instance_id: str) -> None:
        self.machines[instance_id]["asleep"] = False

    def is_instance_running(self, instance_id: str) -> bool:
        return not self.machines[instance_id].get("asleep")


def states(provider: AbstractCloudProvider) -> dict[str, InstanceState]:
    return {one.id: one.state for one in provider.list_instances()}


def test_optional_pause_and_resume_methods_are_called_per_instance() -> None:
    provider = Pausable(["10.0.0.1"])
    provider.create_instances(request("w1", "w2"))
    errors = provider.pause_instances(["id-never", "id-w1"])
    assert errors.keys() == {"id-never"}
    assert isinstance(errors["id-never"].__cause__, KeyError)
    assert "pause_instance" in errors["id-never"].message
    assert states(provider) == {"id-w1": InstanceState.STOPPED, "id-w2": InstanceState.RUNNING}
    assert list(provider.resume_instances(["id-never", "id-w1"])) == ["id-never"]
    assert states(provider) == {"id-w1": InstanceState.RUNNING, "id-w2": InstanceState.RUNNING}


def test_instance_paused_by_another_process_is_listed_as_stopped() -> None:
    nodes = (NodeRecord(name="w1", spec=SPEC, instance_id="id-w1", state=NodeState.PAUSED),)
    none = ComponentRef(type="none")
    provider = Pausable(["10.0.0.1"])
    provider.machines["id-w1"] = {"asleep": True}
    provider.adopt(ClusterRecord(uuid="u-1", name="mine", template="t", cloud=none, setup=none, nodes=nodes))
    assert states(provider) == {"id-w1": InstanceState.STOPPED}


def test_provider_init_arguments_are_stored_by_name() -> None:
    assert DictProvider(["10.0.0.1"], zone="z").init_arguments == {"addresses": ["10.0.0.1"], "zone": "z"}


def test_setup_provider_must_implement_both_documented_methods() -> None:
    class Half(AbstractSetupProvider):
        def setup_cluster(self, cluster: Any, extra_args: Any = ()) -> bool:
            return True

    with pytest.raises(TypeError, match="cleanup"):
        Half()  # type: ignore[abstract]


def test_calls_on_a_copied_provider_do_not_affect_the_original():
    class Provider(AbstractCloudProvider):
        start_instance = get_ips = is_instance_running = None

        def __init__(self):
            self.stopped = None

        def stop_instance(self, instance_id):
            self.stopped = instance_id

    original = Provider()
    original.stop_instances(["a"])
    clone = copy.copy(original)
    clone.stop_instances(["b"])
    assert (original.stopped, clone.stopped) == ("a", "b")


def test_optional_features_are_off_by_default() -> None:
    provider = DictProvider([])
    assert not any((provider.has_prices(), provider.can_change_flavors(), provider.get_cache_limit()))
    assert (provider.measure_quotas([SPEC]), provider.list_all_images()) == ([{}], [])
    assert isinstance(provider.reboot_instances(["id-a"])["id-a"], UnsupportedError)


@pytest.mark.parametrize("bases", [(DictProvider,), (DictProvider, PriceSource), (PriceSource, DictProvider)])
def test_provider_can_supply_prices_with_or_without_inheriting_price_source(bases) -> None:
    class Priced(*bases):
        __init__ = DictProvider.__init__

        def has_prices(self) -> bool:
            return True

        def get_price(self, spec: NodeSpec) -> Price:
            return Price(hourly=2, source="list")

    cluster = ClusterRecord(
        name="mine", uuid="u-1", template="t", cloud=ComponentRef(type="x"), setup=ComponentRef(type="y")
    )
    assert [price.hourly for price in add_prices(cluster, Priced([]), [SPEC], 0).ledger.prices.values()] == [
        2
    ]
