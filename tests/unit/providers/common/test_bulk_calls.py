"""Bulk calls in which some instances fail."""

from __future__ import annotations

import pytest

from elasticluster.exceptions import CredentialsError, InstanceError, InstanceNotFoundError
from elasticluster.providers.common.instances import call_in_bulk
from elasticluster.providers.ec2_boto.errors import extract_instance_ids

IDS = [f"i-{number:08x}" for number in range(10)]


class Cloud:
    """Rejects any call that contains a bad ID, optionally naming the bad IDs."""

    def __init__(self, bad: set[str], *, says: bool) -> None:
        self.bad, self.says = bad, says
        self.done: list[str] = []
        self.calls = 0

    def call(self, ids: list[str]) -> None:
        self.calls += 1
        refused = [one for one in ids if one in self.bad]
        if refused:
            raise InstanceNotFoundError(f"There is no {', '.join(refused) if self.says else 'such machine'}.")
        self.done += ids


def test_bulk_call_without_failures_makes_one_request() -> None:
    cloud = Cloud(set(), says=True)
    assert not call_in_bulk(cloud.call, IDS, 1000, extract_instance_ids)
    assert (cloud.done, cloud.calls) == (IDS, 1)


def test_bulk_calls_respect_the_batch_size() -> None:
    cloud = Cloud(set(), says=True)
    call_in_bulk(cloud.call, IDS, 4, extract_instance_ids)
    assert (cloud.done, cloud.calls) == (IDS, 3)


@pytest.mark.parametrize("says", [True, False])
def test_invalid_ids_do_not_prevent_processing_of_valid_ids(*, says: bool) -> None:
    bad = {IDS[2], IDS[7]}
    cloud = Cloud(bad, says=says)
    failures = call_in_bulk(cloud.call, IDS, 1000, extract_instance_ids)
    assert failures.keys() == bad
    assert set(cloud.done) == set(IDS) - bad


def test_bulk_call_needs_only_one_retry_if_the_error_lists_the_bad_ids() -> None:
    cloud = Cloud({IDS[2], IDS[7]}, says=True)
    call_in_bulk(cloud.call, IDS, 1000, extract_instance_ids)
    assert cloud.calls == 2


def test_all_failures_are_found_when_each_error_names_one_id() -> None:
    ids = [f"i-{number:08x}" for number in range(1000)]

    def refuse(some: list[str]) -> None:
        raise InstanceError(f"The instance '{some[0]}' is not in a state from which it can be stopped.")

    assert set(call_in_bulk(refuse, ids, 1000, extract_instance_ids)) == set(ids)


def test_credentials_error_is_not_retried_per_instance() -> None:
    calls = []

    def refuse(ids: list[str]) -> None:
        calls.append(ids)
        raise CredentialsError("No.")

    assert set(call_in_bulk(refuse, IDS, 1000, extract_instance_ids)) == set(IDS)
    assert len(calls) == 1


def test_error_without_ids_is_reported_for_every_instance() -> None:
    def refuse(ids: list[str]) -> None:
        raise InstanceError("No.")

    assert set(call_in_bulk(refuse, IDS, 1000, extract_instance_ids)) == set(IDS)
