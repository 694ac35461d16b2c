"""Preflight checks for the Docker host."""

from __future__ import annotations

import pytest
from tests.clouds.assertions import assert_mentions

from elasticluster.exceptions import CapacityError, QuotaError
from elasticluster.providers.docker.checks import check_disk, check_inotify


def test_default_inotify_limit_is_enough_for_28_nodes() -> None:
    check_inotify(128, wanted=20, present=8)


def test_low_inotify_limit_is_reported_with_the_sysctl_fix() -> None:
    with pytest.raises(QuotaError) as caught:
        check_inotify(128, wanted=27, present=2)
    assert_mentions(
        str(caught.value), "27", "2", "131", "128", "sudo sysctl -w fs.inotify.max_user_instances=8192"
    )


def test_nearly_full_disk_is_rejected() -> None:
    check_disk("/var/lib/docker", 2 * 2**30)
    with pytest.raises(CapacityError) as caught:
        check_disk("/var/lib/docker", 2 * 2**30 - 1)
    assert_mentions(caught.value.message, "2.0", "2")


def test_suggested_inotify_limit_is_sufficient() -> None:
    with pytest.raises(QuotaError) as caught:
        check_inotify(128, wanted=10_000, present=7)
    check_inotify(int(caught.value.hint.partition("=")[2].partition("`")[0]), wanted=10_000, present=7)
