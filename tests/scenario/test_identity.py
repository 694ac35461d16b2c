"""The life of a managed autoscaler's cloud identity, including crashes and lost records."""

import time
from dataclasses import replace

import pytest

from elasticluster.engine import orphans
from elasticluster.engine.events import Notice, Warned
from elasticluster.engine.managed import identity
from elasticluster.engine.start import check_start
from elasticluster.exceptions import CredentialsError, UnsupportedError
from elasticluster.model import ElasticKind, ManagedAutoscaler, Timers

DAY = 86400


@pytest.fixture
def managed(world, cluster):
    world.cloud.grants_identities, world.cloud.memory_mb = True, 2048
    elastic = ElasticKind(spec=cluster.of_kind("compute")[0].spec, floor=2, maximum=4)
    return replace(cluster, elastic={"compute": elastic}, autoscaler=ManagedAutoscaler())


def edit(record, **changes):
    return replace(record, autoscaler=replace(record.autoscaler, **changes))


def start(world, cluster):
    record, _ = identity.ensure(world.start(cluster).cluster, world.tools)
    world.store.save(record)
    return record


def test_cloud_identity_is_attached_only_to_the_first_frontend(world, managed, monkeypatch):
    requests, create = [], world.cloud.create_instances
    monkeypatch.setattr(world.cloud, "create_instances", lambda item: requests.append(item) or create(item))
    second = replace(managed.nodes[0], name="frontend002")
    record = world.start(replace(managed, nodes=(*managed.nodes, second))).cluster
    assert {request.names: request.identity for request in requests} == {
        ("frontend001",): record.autoscaler.identity.name,
        ("frontend002",): "",
        ("compute001", "compute002"): "",
    }
    assert len({request.token for request in requests}) == 3


def test_start_command_reports_what_the_cloud_identity_can_do_and_who_can_use_it(world, managed):
    start(world, managed)
    text = world.told(Notice)[-1].text
    assert all(words in text for words in ("launch and delete", "sudo on frontend001", "`debian`"))


def test_missing_permissions_are_reported_before_anything_is_created(world, managed):
    world.cloud.identity_errors["plan_identity"] = CredentialsError("Cannot create roles.")
    with pytest.raises(CredentialsError):
        check_start(managed, world.tools, world.store.key_pair(managed))
    with pytest.raises(CredentialsError):
        world.start(managed)
    assert (world.cloud.machines, world.cloud.shared, world.store.names()) == ({}, set(), [])


def test_enabling_the_autoscaler_without_permissions_changes_nothing(world, managed):
    running = world.start(replace(managed, autoscaler=None)).cluster
    world.cloud.identity_errors["plan_identity"] = CredentialsError("Cannot create roles.")
    with pytest.raises(CredentialsError):
        world.configure(replace(running, autoscaler=ManagedAutoscaler()))
    assert (world.store.load("slurm"), len(world.setup.jobs)) == (running, 1)


def test_provider_that_does_not_support_cloud_identities_is_rejected(world, managed):
    world.cloud.grants_identities = False
    with pytest.raises(UnsupportedError, match="'fake'"):
        world.start(managed)
    assert not world.cloud.machines


def test_adding_workers_needs_no_identity_permissions(world, managed):
    record = start(world, managed)
    world.cloud.identity_errors["plan_identity"] = CredentialsError("Cannot create roles.")
    new = replace(managed.nodes[1], name="compute003")
    assert not world.grow(replace(record, nodes=(*record.nodes, new)), [new.name]).lost


def test_stop_deletes_an_identity_whose_creation_was_interrupted(world, managed):
    running = world.start(replace(managed, autoscaler=None)).cluster
    world.cloud.identity_errors["ensure_identity"] = KeyboardInterrupt()
    with pytest.raises(KeyboardInterrupt):
        identity.ensure(replace(running, autoscaler=ManagedAutoscaler()), world.tools)
    assert world.cloud.identities
    assert world.stop(world.store.load("slurm")) == {}
    assert not world.cloud.identities


def test_stop_keeps_the_record_until_the_identity_is_deleted(world, managed):
    record = start(world, managed)
    world.cloud.identity_errors["release_identity"] = CredentialsError("Denied.")
    assert world.stop(record) == {"autoscaler identity": "Denied."}
    world.cloud.identity_errors.clear()
    assert world.stop(world.store.load("slurm")) == {}
    assert not world.cloud.identities


def test_administrator_provided_identity_is_never_deleted(world, managed):
    world.cloud.identity_errors["release_identity"] = AssertionError("not ours")
    record = start(world, edit(managed, given_identity="theirs"))
    assert [*world.cloud.attached.values()] == ["theirs"]
    assert orphans.remove(*orphans.find(world.cloud), world.cloud, world.cloud.clock) == {}
    assert identity.release(record, world.tools).autoscaler.identity is None
    assert world.stop(record) == {}


def test_switching_to_provided_identity_deletes_generated_identity(world, managed):
    record = start(world, edit(start(world, managed), given_identity="theirs"))
    assert (record.autoscaler.identity.name, world.cloud.identities) == ("theirs", {})


def test_gc_deletes_orphaned_identity(world, managed, new_cluster):
    record = start(world, managed)
    other = start(world, replace(managed, name="other", uuid=new_cluster().uuid))
    world.cloud.stop_instances([node.instance_id for node in record.nodes])
    world.cloud.release(record.uuid)
    _, orphan = orphans.find(world.cloud)
    assert [resource.type for resource in orphan.resources] == ["role"]
    assert orphans.remove(orphan, world.cloud) == {}
    assert [*world.cloud.identities] == [other.autoscaler.identity.name]


def test_stopping_adopted_cluster_deletes_its_identity(world, managed):
    start(world, managed)
    (orphan,) = orphans.find(world.cloud)
    assert world.stop(orphans.rebuild(orphan, replace(managed, nodes=(), autoscaler=None), {})) == {}
    assert not world.cloud.identities


def test_renewing_the_cloud_identity_leaves_the_stored_cluster_record_unchanged(world, managed):
    world.cloud.identity_term = DAY
    record = replace(start(world, managed), timers=Timers(expires=time.time() + 2 * DAY))
    assert identity.is_due(record, time.time())
    world.cloud.identity_term = 3 * DAY
    renewed, _ = identity.ensure(record, world.tools)
    assert not identity.is_due(renewed, time.time())
    assert identity.is_due(world.store.load("slurm"), time.time())


def test_identity_of_a_disabled_autoscaler_stays_recorded_until_detached(world, managed):
    record = edit(start(world, managed), enabled=False)
    world.cloud.identity_errors["detach_identity"] = UnsupportedError("It is running.")
    assert identity.release(record, world.tools) == record
    assert world.told(Warned)[-1].text == "It is running."
    world.cloud.identity_errors.clear()
    identity.release(record, world.tools)
    assert world.store.load("slurm").autoscaler.identity is None
    assert (world.cloud.identities, world.cloud.attached) == ({}, {})
