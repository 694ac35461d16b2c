"""Conversion of containers to instances."""

from __future__ import annotations

from typing import Any

from tests.clouds.assertions import assert_mentions

from elasticluster.model import InstanceState, Tags
from elasticluster.providers.common.tags import to_strings, to_tags
from elasticluster.providers.docker.labels import cluster_filter, init_failed, to_machine

TAGS = Tags(uuid="u-1", name="slurm+x", template="slurm", owner="me@here", created="2026", node="compute001")


def summary(**changes: Any) -> dict[str, Any]:
    """Return an entry of Docker's container list."""
    return {
        "Id": "abc",
        "State": "running",
        "Status": "Up 2 seconds",
        "Labels": to_strings(TAGS),
        "Ports": [{"IP": "127.0.0.1", "PrivatePort": 22, "PublicPort": 49153, "Type": "tcp"}],
        "NetworkSettings": {"Networks": {"net": {"IPAddress": "172.18.0.2"}}},
        **changes,
    }


def test_instance_id_is_the_short_container_id() -> None:
    assert to_machine(summary(Id="0123456789ab" + "c" * 52)).id == "0123456789ab"


def test_tags_round_trip_through_labels() -> None:
    assert to_tags(to_strings(TAGS)) == TAGS


def test_empty_tags_produce_no_labels() -> None:
    assert "elasticluster.batch" not in to_strings(TAGS)


def test_label_filter_selects_one_or_all_clusters() -> None:
    assert cluster_filter("u-1") == {"label": ["elasticluster.uuid=u-1"]}
    assert cluster_filter(None) == {"label": ["elasticluster.uuid"]}


def test_running_container_has_published_port_and_private_ip() -> None:
    instance = to_machine(summary())
    assert instance.state is InstanceState.RUNNING
    assert (instance.public_ip, instance.ssh_port, instance.private_ip) == ("127.0.0.1", 49153, "172.18.0.2")


def test_connecting_a_container_to_another_network_does_not_change_its_address() -> None:
    networks = {"database": {"IPAddress": "172.19.0.7"}, "net": {"IPAddress": "172.18.0.2"}}
    entry = summary(NetworkSettings={"Networks": networks}, HostConfig={"NetworkMode": "net"})
    assert to_machine(entry).private_ip == "172.18.0.2"


def test_stopped_container_has_no_address() -> None:
    exited = summary(
        State="exited", Status="Exited (0) 1 second ago", Ports=[], NetworkSettings={"Networks": {}}
    )
    instance = to_machine(exited)
    assert (instance.state, instance.public_ip, instance.private_ip) == (InstanceState.STOPPED, None, None)


def test_stale_container_address_is_ignored_after_a_docker_daemon_shutdown() -> None:
    instance = to_machine(summary(State="exited", Status="Exited (255) 1 second ago"))
    assert (instance.public_ip, instance.private_ip, instance.ssh_port) == (None, None, 22)


def test_only_exit_status_255_is_treated_as_a_failure_of_the_containers_init_process() -> None:
    ends = {
        "Exited (255) 1 second ago": True,
        "Exited (1) 1 second ago": False,
        "Exited (0) 2 days ago": False,
    }
    assert {status: init_failed(summary(State="exited", Status=status)) for status in ends} == ends
    assert not init_failed(summary())


def test_init_failure_reason_mentions_the_inotify_limit() -> None:
    instance = to_machine(summary(State="exited", Status="Exited (255) 3 minutes ago"))
    assert instance.state is InstanceState.ERROR
    assert_mentions(instance.reason, 255, "fs.inotify.max_user_instances")


def test_failed_container_reports_its_exit_status() -> None:
    instance = to_machine(summary(State="exited", Status="Exited (1) 3 minutes ago"))
    assert instance.state is InstanceState.ERROR
    assert "status 1" in instance.reason


def test_never_started_container_is_in_error_state() -> None:
    made = to_machine(summary(State="created", Status="Created"))
    assert made.state is InstanceState.ERROR
    assert made.reason


def test_container_being_removed_is_considered_terminated() -> None:
    assert to_machine(summary(State="removing")).state is InstanceState.TERMINATED
