"""Behavior specific to Compute Engine; the shared contract suite covers the rest."""

from __future__ import annotations

import json
import logging
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.google.server import HOST_PROJECT, PROJECT, PROJECT_NUMBER, GoogleServer
from tests.support.providers.clouds_under_test import Google, quick
from tests.support.providers.orders import Order, Orders

from elasticluster.engine.events import ignore
from elasticluster.engine.limits.checks import describe_effects
from elasticluster.exceptions import (
    CapacityError,
    CloudProviderError,
    CredentialsError,
    FlavorError,
    ImageError,
    InstanceNotFoundError,
    QuotaError,
    SubnetError,
    UnsupportedError,
)
from elasticluster.model import ImageRequest, NodeState
from elasticluster.naming import new_uuid
from elasticluster.providers.common.errors import WORKERS
from elasticluster.providers.google import NODE_KEYS, GoogleCloudProvider

pytestmark = pytest.mark.integration


ZONES = "us-central1-a,us-central1-b"
SHARED_VPC = f"projects/{HOST_PROJECT}/global/networks/shared"
SHARED_SUBNET = f"projects/{HOST_PROJECT}/regions/us-central1/subnetworks/team"


def test_next_zone_is_used_when_first_is_full(cloud: Google, orders: Orders) -> None:
    cloud.server.room["us-central1-a"] = 1
    order, provider = orders.new(names=("a", "b", "c")), cloud.provider(zone=ZONES)
    order.place(provider)
    zones = [one["zone"].rpartition("/")[2] for one in cloud.server.instances.values()]
    assert zones == ["us-central1-a", "us-central1-b", "us-central1-b"]
    assert not provider.stop_instances([*cloud.server.instances])
    provider.release(order.uuid)
    assert cloud.server.things() == {}


def test_full_zone_raises_capacity_error(cloud: Google, orders: Orders) -> None:
    cloud.server.room["us-central1-a"] = 0
    made = cloud.provider().create_instances(orders.new(names=("a",)).request)
    error = made.failures["a"]
    assert isinstance(error, CapacityError)
    assert "does not have enough resources" in error.message
    assert "Requested minimum" not in error.message


def test_regional_quota_error_is_not_retried_in_other_zones(cloud: Google, orders: Orders) -> None:
    cloud.limit(1)
    made = cloud.provider(zone=ZONES).create_instances(orders.new(names=("a", "b")).request)
    assert [one.tags.node for one in made.instances] == ["a"]
    assert isinstance(made.failures["b"], QuotaError)
    assert len(cloud.server.asked) == 1


@pytest.mark.parametrize(
    ("status", "reason", "message", "kind"),
    [
        (403, "accessNotConfigured", "Compute Engine API has not been used in project 1", CredentialsError),
        (403, "forbidden", "Required 'compute.instances.create' permission", CredentialsError),
        (
            412,
            "conditionNotMet",
            "Constraint constraints/compute.vmExternalIpAccess violated",
            CredentialsError,
        ),
        (403, "quotaExceeded", "Quota 'CPUS' exceeded. Limit: 8.0 in region us-central1.", QuotaError),
        (503, "insufficientCapacity", "The zone does not have enough resources available", CapacityError),
        (400, "invalid", "Invalid value for field 'resource.instanceProperties.disks'", CloudProviderError),
    ],
)
def test_api_errors_are_reported_with_hints(
    cloud: Google, orders: Orders, status: int, reason: str, message: str, kind: type[CloudProviderError]
) -> None:
    cloud.server.refuse("instances.bulkInsert", status, reason, message)
    error = cloud.provider().create_instances(orders.new(names=("a",)).request).failures["a"]
    assert isinstance(error, kind)
    assert message in error.message
    assert error.hint or kind is CloudProviderError


def test_throttled_call_is_retried(cloud: Google, orders: Orders) -> None:
    cloud.server.refuse("instances.bulkInsert", 403, "rateLimitExceeded", "Quota exceeded for quota metric")
    assert not cloud.provider().create_instances(orders.new(names=("a",)).request).failures
    assert cloud.server.calls["instances.bulkInsert"] == 2


def test_instance_properties_match_configuration(cloud: Google, orders: Orders) -> None:
    keys: dict[str, Any] = {
        "boot_disk_size": 20,
        "boot_disk_type": "pd-ssd",
        "accelerator_count": 1,
        "accelerator_type": "nvidia-tesla-t4",
        "allow_project_ssh_keys": True,
        "local_ssd_count": 2,
        "local_ssd_interface": "NVME",
        "min_cpu_platform": "Intel Ice Lake",
        "scheduling": "preemptible",
        "tags": ["web", "db"],
        "service_account": "me@example.org",
        "request_floating_ip": False,
        "subnetwork": "inner",
    }
    order = orders.new(names=("a",))
    order.request.spec.extra.update(keys)  # type: ignore[attr-defined]
    cloud.provider(labels="cost=4711").create_instances(order.request)
    asked = cloud.server.asked[0]["instanceProperties"]
    boot, *local = asked["disks"]
    assert (boot["initializeParams"]["diskSizeGb"], boot["initializeParams"]["diskType"]) == ("20", "pd-ssd")
    assert [one["interface"] for one in local] == ["NVME", "NVME"]
    assert all(one["autoDelete"] for one in asked["disks"])
    assert asked["labels"] == {"cost": "4711", "elasticluster_uuid": order.uuid}
    assert asked["tags"]["items"][1:] == ["web", "db"]
    assert asked["scheduling"]["provisioningModel"] == "SPOT"
    assert asked["scheduling"]["preemptionNoticeDuration"] == {"seconds": "120"}
    assert asked["guestAccelerators"] == [{"acceleratorCount": 1, "acceleratorType": "nvidia-tesla-t4"}]
    assert asked["serviceAccounts"][0]["email"] == "me@example.org"
    assert asked["networkInterfaces"] == [
        {"subnetwork": "regions/us-central1/subnetworks/inner", "accessConfigs": []}
    ]
    metadata = {one["key"]: one["value"] for one in asked["metadata"]["items"]}
    assert metadata["block-project-ssh-keys"] == "FALSE"


def test_firewall_allows_ssh_only_from_configured_networks(cloud: Google, orders: Orders) -> None:
    order = orders.new()
    cloud.provider(ssh_from="203.0.113.0/24").prepare(order.cluster, order.request.key)
    cloud.provider(ssh_from="198.51.100.7").prepare(order.cluster, order.request.key)
    rules = {name.rpartition("-")[2]: rule for name, rule in cloud.server.firewalls.items()}
    assert rules["ssh"]["sourceRanges"] == ["198.51.100.7/32"]
    assert rules["others"]["denied"] == [{"IPProtocol": "all"}]
    assert rules["ssh"]["allowed"] == [{"IPProtocol": "tcp", "ports": ["22"]}]
    assert (
        rules["ssh"]["priority"] < rules["others"]["priority"] < 65534
    )  # that of the default network's rules
    assert rules["inside"]["sourceTags"] == rules["inside"]["targetTags"] == rules["others"]["targetTags"]


@pytest.mark.parametrize(
    ("changes", "section", "kind", "values"),
    [
        ({"boot_disk_size": 5}, {}, ImageError, ["debian-13", "10 GB"]),
        ({}, {"network": "defualt"}, SubnetError, ["defualt", "`network`"]),
        ({}, {"zone": f"{ZONES},nonsense"}, SubnetError, ["nonsense"]),
        ({}, {"zone": f"{ZONES},us-central1-z"}, SubnetError, ["us-central1-z"]),
        ({"flavor": "t2a-standard-2"}, {}, FlavorError, ["t2a-standard-2", "ARM64", "X86_64"]),
        ({"subnetwork": "iner"}, {}, SubnetError, ["iner"]),
        ({"subnetwork": "default"}, {"network": "custom"}, SubnetError, ["custom", "default"]),
        ({"subnetwork": SHARED_SUBNET}, {}, SubnetError, [SHARED_SUBNET]),
        ({"subnetwork": SHARED_SUBNET}, {"zone": "europe-west6-a"}, SubnetError, ["europe-west6-a"]),
        ({}, {"zone": "us-central-1"}, SubnetError, ["us-central-1", "`zone`"]),
    ],
)
def test_preflight_rejects_invalid_settings(
    cloud: Google,
    orders: Orders,
    changes: dict[str, Any],
    section: dict[str, Any],
    kind: type[CloudProviderError],
    values: list[str],
) -> None:
    order = orders.new(**changes)
    with pytest.raises(kind) as caught:
        cloud.provider(**section).preflight(order.cluster, [order.request], ignore)
    assert_mentions(caught.value.message, *values)
    assert cloud.server.things() == {}


def test_overlong_node_name_is_rejected(cloud: Google, orders: Orders) -> None:
    order = orders.new(names=(f"{'n' * 50}1",))
    with pytest.raises(UnsupportedError, match=r"'n{50}1'.*\b51\b"):
        cloud.provider().preflight(order.cluster, [order.request], ignore)


def test_legacy_oauth_credentials_still_work(
    server: GoogleServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("google.oauth2.credentials._GOOGLE_OAUTH2_TOKEN_ENDPOINT", f"{server.root}/token")
    stored = {
        "client_id": "c",
        "client_secret": "s",
        "refresh_token": "r",
        "token_uri": "https://example.org",
    }
    (tmp_path / "c.oauth.dat").write_text(json.dumps(stored))
    provider = GoogleCloudProvider("c", "s", PROJECT, storage_path=str(tmp_path), gce_url=server.url)
    assert quick(provider).list_instances() == []


def test_added_instances_use_newer_image_only_if_original_is_unusable(
    cloud: Google, orders: Orders, caplog: pytest.LogCaptureFixture
) -> None:
    def grow(order: Order) -> str:
        provider = cloud.provider()
        provider.list_instances(order.uuid)
        request = replace(order.request, token=new_uuid())
        provider.preflight(order.cluster, [request], ignore)
        assert not provider.create_instances(request).failures
        disk = cloud.server.asked[-1]["instanceProperties"]["disks"][0]
        return str(disk["initializeParams"]["sourceImage"]).rpartition("/")[2]

    cloud.server.add_image("ours-1", "ours")
    order = orders.new(names=("a",), image_id="ours")
    assert grow(order) == "ours-1"
    cloud.server.add_image("ours-2", "ours")
    cloud.server.refuse(
        "images.get", 503, "backendError", "Cannot read 'projects/my-project/global/images/ours-1'"
    )
    assert grow(order) == "ours-1", "a failure of the service says nothing of the image"
    caplog.clear()
    cloud.server.images["ours-1"]["deprecated"] = {"state": "OBSOLETE"}
    assert [grow(order), grow(order)] == ["ours-2", "ours-2"]
    (warning,) = caplog.messages
    assert_mentions(warning, "'ours'")


def test_instances_are_paused_and_resumed_concurrently(cloud: Google, orders: Orders) -> None:
    order, provider = orders.new(names=[f"n{number}" for number in range(WORKERS + 2)]), cloud.provider()
    ids = [one.id for one in order.bring_up(provider)]
    for change, method in ((provider.pause_instances, "stop"), (provider.resume_instances, "start")):
        cloud.server.running = 0
        cloud.server.refuse(f"instances.{method}", 400, "invalid", "injected")
        (failed,) = change(ids)
        assert cloud.server.running == len(ids) - 1
        assert not change([failed])


def test_instance_that_is_deleted_just_before_it_is_resumed_is_not_found(
    cloud: Google, orders: Orders
) -> None:
    provider = cloud.provider()
    (instance,) = orders.new(names=["n1"]).bring_up(provider)
    del cloud.server.instances[instance.id]
    assert isinstance(provider.resume_instances([instance.id])[instance.id], InstanceNotFoundError)


def test_missing_credentials_suggest_the_login_command(
    server: GoogleServer, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.delenv("GOOGLE_APPLICATION_CREDENTIALS")
    monkeypatch.setenv("CLOUDSDK_CONFIG", str(tmp_path))
    with pytest.raises(CredentialsError) as caught:
        GoogleCloudProvider(gce_project_id=PROJECT, gce_url=server.url).list_instances()
    assert_mentions(caught.value.message, "Google")
    assert "gcloud auth application-default login" in caught.value.hint


def test_legacy_positional_arguments_and_instance_filter_are_still_accepted(
    cloud: Google, orders: Orders
) -> None:
    public = orders.public_key("documented")
    provider = GoogleCloudProvider(None, None, PROJECT, "us-central1-b", "default", gce_url=cloud.server.url)
    machine = quick(provider).start_instance(
        "key", str(public), "", "", "e2-small", "debian-13", "", username="me", instance_name="alone"
    )
    found = provider.list_instances(filter=f"name = {machine}")
    assert [(one.id, one.tags.node) for one in found] == [(machine, "alone")]
    provider.stop_instance(machine)
    assert cloud.server.things() == {}


def test_outdated_firewall_rules_are_updated_for_a_renamed_cluster(cloud: Google, orders: Orders) -> None:
    order = orders.new()
    cloud.provider().prepare(order.cluster, order.request.key)
    rules = {name.rpartition("-")[2]: rule for name, rule in cloud.server.firewalls.items()}
    rules["others"]["denied"] = [{"IPProtocol": "tcp", "ports": ["22"]}]  # as earlier releases created it
    renamed = replace(order.cluster, name="renamed")
    cloud.provider().prepare(renamed, order.request.key)
    assert rules["others"]["denied"] == [{"IPProtocol": "all"}]
    members = [f"elasticluster-{name}-{order.uuid[:8]}" for name in ("contract", "renamed")]
    assert rules["inside"]["sourceTags"] == rules["others"]["targetTags"] == members
    patches = cloud.server.calls["firewalls.patch"]
    cloud.provider().prepare(renamed, order.request.key)
    assert cloud.server.calls["firewalls.patch"] == patches


def list_zones(cloud):
    return [instance["zone"].rpartition("/")[2] for instance in cloud.server.instances.values()]


def test_project_ssh_keys_are_blocked_by_default(cloud, orders):
    """The guest agent creates their users in random order, so UIDs would differ between nodes."""
    orders.new(**{key.name: key.default for key in NODE_KEYS}).place(cloud.provider())
    metadata = cloud.server.asked[0]["instanceProperties"]["metadata"]["items"]
    assert {"key": "block-project-ssh-keys", "value": "TRUE"} in metadata


def test_spot_quota_is_enforced_only_if_the_project_has_a_spot_quota(cloud, orders):
    orders.new(scheduling="preemptible").place(cloud.provider())
    cloud.server.quotas["PREEMPTIBLE_CPUS"] = 1
    with pytest.raises(QuotaError, match="PREEMPTIBLE_CPUS"):
        orders.new(scheduling="preemptible").place(cloud.provider())


@pytest.mark.parametrize(
    ("network", "subnet", "expected"),
    [
        ("default", "inner", f"projects/{PROJECT}/global/networks/custom"),
        (SHARED_VPC, "team", SHARED_VPC),
        (SHARED_VPC, SHARED_SUBNET, SHARED_VPC),
    ],
)
def test_firewall_rules_are_created_in_the_network_that_contains_the_subnet(
    cloud, orders, network, subnet, expected
):
    order = orders.new(subnetwork=subnet)
    order.place(cloud.provider(network=network))
    assert {rule["network"] for rule in cloud.server.firewalls.values()} == {expected}
    cloud.provider(network=network).release(order.uuid)
    assert not cloud.server.firewalls


def test_cluster_without_public_ips_allows_ssh_from_the_local_hosts_vpn_address(cloud, orders, monkeypatch):
    monkeypatch.setattr(
        "elasticluster.providers.common.provider.find_source_networks", lambda _: ("10.8.0.2/32",)
    )
    orders.new(request_floating_ip=False).bring_up(cloud.provider())
    (rule,) = (rule for name, rule in cloud.server.firewalls.items() if name.endswith("-ssh"))
    assert rule["sourceRanges"] == ["10.8.0.2/32", "127.0.0.1/32"]


CLOUD_INIT_FORMATS = ["#cloud-config\n", "\n#include\n", "## template: jinja\n", "MIME-Version: 1.0\n"]


@pytest.mark.parametrize("userdata", CLOUD_INIT_FORMATS)
def test_cloud_init_formats_are_sent_as_user_data(cloud, orders, userdata):
    orders.new(image_userdata=userdata).place(cloud.provider())
    instance = next(iter(cloud.server.instances.values()))
    metadata = {item["key"]: item["value"] for item in instance["metadata"]["items"]}
    assert metadata["user-data"] == userdata.lstrip()


def test_console_of_a_stopped_instance_is_not_requested(cloud, orders):
    order, provider = orders.new(), cloud.provider()
    order.place(provider)
    for instance in cloud.server.instances.values():
        instance["status"] = "TERMINATED"
    stopped, *_ = provider.list_instances(order.cluster.uuid)
    assert provider.console_output(stopped.id) == ""
    assert not cloud.server.calls["instances.getSerialPortOutput"]


@pytest.mark.parametrize("userdata", CLOUD_INIT_FORMATS)
def test_cloud_config_user_data_causes_a_warning_if_the_image_lacks_cloud_init(cloud, orders, userdata):
    cloud.server.add_image("custom-1", "custom")
    events = []
    for image in ("debian-13", "custom"):
        order = orders.new(image_id=image, image_userdata=userdata)
        cloud.provider().preflight(order.cluster, [order.request], events.append)
    (warning,) = events
    assert_mentions(warning.text, "debian-13", "image_userdata")


@pytest.mark.parametrize(("flavor", "calls"), [("h4d-standard-192", 1), ("z3-highmem-88", 2)])
def test_flavors_without_live_migration_can_be_launched(cloud, orders, flavor, calls):
    cloud.server.quotas["CPUS"] = 1000
    orders.new(flavor=flavor).place(cloud.provider())
    assert cloud.server.calls["instances.bulkInsert"] == calls


def test_added_nodes_launch_in_the_same_zone_as_the_existing_nodes(cloud, orders):
    cloud.server.room["us-central1-a"] = 0
    order = orders.new(names=("a",))
    order.place(cloud.provider(zone=ZONES))
    cloud.server.room.clear()
    provider = cloud.provider(zone=ZONES)
    provider.list_instances(order.uuid)
    provider.create_instances(replace(order.request, token=new_uuid(), names=("b",)))
    assert list_zones(cloud) == ["us-central1-b"] * 2


def test_flavor_need_not_be_offered_in_the_first_zone(cloud, orders):
    provider = cloud.provider(zone=ZONES)
    orders.new(flavor="c3-standard-4").place(provider)
    assert list_zones(cloud) == ["us-central1-b"] * 2
    assert provider.node_vars("c3-standard-4")["cpus"] == 4


def test_listing_instances_waits_for_an_interrupted_launch_to_finish(cloud, orders):
    cloud.server.slow_launches = True
    order = orders.new()
    for interrupted in (order, orders.new()):
        cloud.server.refuse("zoneOperations.wait", 400, "invalid", "injected")
        assert cloud.provider().create_instances(interrupted.request).failures
    nodes = [
        replace(node, state=NodeState.CREATING, batch=order.request.token) for node in order.cluster.nodes
    ]
    provider = cloud.provider()
    provider.adopt(replace(order.cluster, nodes=tuple(nodes)))
    assert len(provider.list_instances(order.uuid)) == len(cloud.server.instances) == 2


def test_project_can_be_given_by_number(cloud, orders):
    assert len(orders.new().place(cloud.provider(gce_project_id=PROJECT_NUMBER))) == 2


def test_image_can_be_baked_from_an_instance_with_a_local_ssd(cloud, orders):
    order, provider = orders.new(names=("a",), local_ssd_count=1), cloud.provider()
    (instance,) = order.place(provider)
    assert not provider.capture_instances(
        [ImageRequest(instance_id=instance.id, key="k", tags=instance.tags)]
    )


@pytest.mark.parametrize(
    ("status", "is_usable", "has_failed"),
    [("READY", True, False), ("PENDING", False, False), ("FAILED", False, True), ("DELETING", False, True)],
)
def test_unfinished_image_differs_from_a_failed_one(cloud, orders, status, is_usable, has_failed):
    provider = cloud.provider()
    (instance,) = orders.new(names=("a",)).place(provider)
    provider.capture_instances([ImageRequest(instance_id=instance.id, key="k", tags=instance.tags)])
    (image,) = provider.list_all_images()
    cloud.server.images[image.id]["status"] = status
    (image,) = provider.list_all_images()
    assert (bool(image.key), image.has_failed) == (is_usable, has_failed)


def test_older_machine_types_default_to_balanced_disks_that_use_ssd_quota(cloud, orders):
    for flavor in ("e2-small", "n4-standard-2"):
        orders.new(flavor=flavor).place(cloud.provider())
    disks = [body["instanceProperties"]["disks"][0]["initializeParams"] for body in cloud.server.asked]
    assert [disk.get("diskType") for disk in disks] == ["pd-balanced", None]
    cloud.server.quotas["SSD_TOTAL_GB"] = 19
    with pytest.raises(QuotaError, match="SSD_TOTAL_GB"):
        orders.new().place(cloud.provider())
    orders.new(boot_disk_type="pd-standard").place(cloud.provider())


@pytest.fixture
def user_login(server, tmp_path, monkeypatch):
    """Log in with user credentials, which name no project."""
    login = {"type": "authorized_user", "client_id": "c", "client_secret": "s", "refresh_token": "r"}
    (tmp_path / "login.json").write_text(json.dumps(login))
    monkeypatch.setenv("GOOGLE_APPLICATION_CREDENTIALS", str(tmp_path / "login.json"))


@pytest.mark.usefixtures("user_login")
def test_configured_project_causes_no_sdk_warning(cloud, caplog, monkeypatch):
    monkeypatch.setattr(logging.getLogger("google"), "propagate", True)
    assert cloud.provider(gce_project_id=PROJECT).account() == PROJECT
    assert not caplog.messages


@pytest.mark.usefixtures("user_login")
def test_account_lookup_fails_on_every_call_if_no_project_is_configured(cloud):
    provider = cloud.provider()
    for _ in range(2):
        with pytest.raises(CloudProviderError, match="gce_project_id"):
            provider.account()


@pytest.mark.parametrize(("flavor", "erased"), [("e2-small", False), ("z3-highmem-88", True)])
def test_power_off_notice_warns_if_local_ssds_will_be_erased(cloud, orders, flavor, erased):
    notice = " ".join(describe_effects(orders.new(flavor=flavor).cluster, cloud.provider()))
    assert ("local disks of worker nodes" in notice) == erased
