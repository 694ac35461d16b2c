"""Every pair of systems, on the same nodes and on different ones: what is checked, set up and asked."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from itertools import combinations
from typing import Any

import pytest
from tests.support.setup.small_cluster import node
from tests.support.snapshots import Snapshot

from elasticluster.engine.ports import SetupJob
from elasticluster.exceptions import ConfigurationError
from elasticluster.setup.check import check_setup
from elasticluster.setup.inventory import get_nodes_to_notify, inventory
from elasticluster.setup.settings import Settings
from elasticluster.setup.systems import CLASSES, System, catalog

PAIRS = list(combinations(catalog().systems, 2))
MASTER, WORKERS = ("main001",), ("more001", "more002")


def groups_by_kind(*systems: System) -> dict[str, tuple[str, ...]]:
    """Return groups for a kind with one node, and for one with several."""
    groups = [one for system in systems for one in system.groups.items()]
    single = tuple(name for name, group in groups if group.most == 1)
    return {"main": single, "more": tuple(name for name, _ in groups if name not in single)}


def mixed(job: SetupJob, groups: Mapping[str, tuple[str, ...]]) -> tuple[Settings, SetupJob]:
    """Return a cluster with these kinds of nodes."""
    kinds = {kind: names for kind, names in groups.items() if names}
    nodes = [node(f"{kind}00{n}") for kind in kinds for n in (1, 2) if n == 1 or kind.startswith("more")]
    cluster = replace(job.cluster, kinds=tuple(kinds), nodes=tuple(nodes))
    variables = {
        kind: {
            system.preinstalled_variable: True
            for system in catalog().find_systems(names)
            if system.user_supplied
        }
        for kind, names in kinds.items()
    }
    return Settings(groups=kinds, kind_vars=variables), replace(job, cluster=cluster, node_vars={})


def facts(settings: Settings, job: SetupJob) -> dict[str, Any]:
    found: dict[str, Any] = inventory(job, settings)["all"]["vars"]["elasticluster"]
    return found


@pytest.mark.parametrize("pair", PAIRS, ids=lambda pair: f"{pair[0].name}-{pair[1].name}")
def test_two_software_systems_can_share_nodes_unless_both_are_schedulers(
    job: SetupJob, pair: tuple[System, System], snapshot: Snapshot
) -> None:
    settings, job = mixed(job, groups_by_kind(*pair))
    if {system.kind for system in pair} == {"batch"}:
        with snapshot.raises(ConfigurationError, "2"):
            check_setup(settings, job.cluster)
        return
    check_setup(settings, job.cluster)
    found = facts(settings, job)
    assert [system["name"] for system in found["systems"]] == [system.name for system in pair]
    assert [CLASSES.index(system.kind) for system in pair] == sorted(
        CLASSES.index(system.kind) for system in pair
    )
    for system in pair:
        for name, group in system.groups.items():
            assert found["groups"][name] == [*(MASTER if group.most == 1 else WORKERS)]


@pytest.mark.parametrize("pair", PAIRS, ids=lambda pair: f"{pair[0].name}-{pair[1].name}")
def test_two_software_systems_on_different_nodes_have_separate_member_lists(
    job: SetupJob, pair: tuple[System, System]
) -> None:
    apart = {
        f"{kind}-{number}-": groups
        for number, system in zip("ab", pair, strict=True)
        for kind, groups in groups_by_kind(system).items()
    }
    settings, job = mixed(job, apart)
    check_setup(settings, job.cluster)
    for number, system in zip("ab", pair, strict=True):
        (asked,) = [one for one in facts(settings, job)["systems"] if one["name"] == system.name]
        is_notified = system.has_controller or system.answers in system.informed
        assert (asked["answers"] in get_nodes_to_notify(job, settings)) == is_notified
        members = {name for group in system.groups for name in facts(settings, job)["groups"][group]}
        assert {name.split("-")[1] for name in members} == {number}
