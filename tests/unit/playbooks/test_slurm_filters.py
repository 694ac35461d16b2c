"""The slurm role's option, worker and partition filters."""

from __future__ import annotations

from typing import Any

import pytest
from tests.support.playbooks.filters import filters

FILTERS = filters("slurm")

WORKERS: dict[str, dict[str, Any]] = {
    "a007": {},
    "b-x9": {"slurm_features": ["fast"]},
    "r8n2.y": {"slurm_gpus": 2, "slurm_gpu_type": "a100"},
}


def resolve_nodes(nodes: Any) -> Any:
    """Resolve a partition's ``Nodes`` option."""
    table = FILTERS["slurm_partition_table"]
    return table({"short": {"Nodes": nodes}}, "main", ["big"], list(WORKERS), WORKERS)["short"]["Nodes"]


@pytest.mark.parametrize(
    ("nodes", "found"),
    [
        # Widths are those of the first number, and there may be several ranges in a name.
        ("a[005-008],b-x[8-10], r[7-8]n[1-2].y", ["a007", "b-x9", "r8n2.y"]),
        (["big", "a007", "a007"], ["big", "a007"]),
        ("fast,slow", ["fast"]),
        ("all", ["ALL"]),
        ("a001", None),
        (None, None),
    ],
)
def test_node_list_of_a_partition_is_resolved_to_existing_nodes(nodes: Any, found: list[str] | None) -> None:
    assert resolve_nodes(nodes) == found


def test_explicit_default_partition_overrides_first_partition() -> None:
    given = {"short": {"default": True}, "big": None}
    table = FILTERS["slurm_partition_table"](given, "main", ["big", "small"], list(WORKERS), WORKERS)
    assert {name: options["Default"] for name, options in table.items()} == {
        "main": None,
        "small": None,
        "short": True,
    }


def worker(own: dict[str, Any], said: dict[str, Any], limits: str = "cgroup", **found: Any) -> Any:
    """Return a worker's table entry, with `found` as its cached facts."""
    nodes = {"a007": {"kind": "big", "private_ip": None, **said}}
    saved = {"workers": {"a007": found}}
    return FILTERS["slurm_worker_table"](["a007"], {"a007": own}, nodes, saved, limits)["a007"]


SIZE = {"cpus": 8, "memory_mb": 65536}
HARDWARE = {
    "Boards": 1,
    "SocketsPerBoard": 1,
    "CoresPerSocket": 4,
    "ThreadsPerCore": 2,
    "RealMemory": 64000,
}


def test_worker_size_comes_from_detected_hardware() -> None:
    found = worker({}, SIZE, hardware=HARDWARE)
    line = FILTERS["slurm_line"](found["options"])
    assert line == (
        "NodeName=a007 Boards=1 CoresPerSocket=4 RealMemory=63360 SocketsPerBoard=1 ThreadsPerCore=2 "
        "MemSpecLimit=512 Feature=big State=UNKNOWN"
    )
    assert (found["measured"], found["share"]) == (True, 7856)


@pytest.mark.parametrize(
    ("own", "limits", "size"),
    [
        ({}, "none", (8, 65024)),
        ({"slurm_cpus": 4}, "cgroup", (4, 65024)),
        ({"slurm_memory_mb": 2048}, "cgroup", (8, 1843)),
    ],
)
def test_detected_hardware_is_ignored_for_containers_and_workers_with_a_custom_size(
    own: dict[str, Any], limits: str, size: tuple[int, int]
) -> None:
    found = worker(own, SIZE, limits, hardware=HARDWARE)
    assert (found["options"]["CPUs"], found["options"]["RealMemory"]) == size
    assert found["measured"] is False


@pytest.mark.parametrize(
    ("hardware", "tmp_mb", "flavor", "fits"),
    [
        ({"RealMemory": 63980}, 10000, "large", True),
        ({"RealMemory": 64020}, 10100, "large", True),
        ({"RealMemory": 63000}, 10000, "large", False),
        ({"RealMemory": 128000}, 10000, "large", False),
        ({"CoresPerSocket": 8, "ThreadsPerCore": 1}, 10000, "large", False),
        ({}, 5000, "large", False),
        ({"RealMemory": 63980}, 10000, "other", False),
    ],
)
def test_worker_reuses_the_saved_size_of_its_node_kind_only_if_its_hardware_is_sufficient(
    hardware, tmp_mb, flavor, fits
) -> None:
    known = {"hardware": HARDWARE, "gpus": [], "tmp_mb": 9500}
    saved = {"kinds": {"big": known | {"spec": {"flavor": "large"}}}}
    hostvars = {"a007": {"slurm_node": {"hardware": HARDWARE | hardware, "gpus": [], "tmp_mb": tmp_mb}}}
    nodes = {"a007": {"kind": "big", "flavor": flavor}}
    table = FILTERS["slurm_worker_table"](["a007"], hostvars, nodes, saved, "cgroup")
    assert (table["a007"]["found"] == known) is fits


GPUS = ["/dev/nvidia0", "/dev/nvidia1"]


@pytest.mark.parametrize(
    ("own", "said", "found", "gres"),
    [
        ({}, {"gpus": 1}, {"gpus": GPUS}, "gpu:1"),
        ({}, {"gpus": 2}, {}, "gpu:2"),
        ({}, {"gpus": 2}, {"gpus": []}, None),  # without a driver slurmd would not start
        ({"slurm_gpus": 2, "slurm_gpu_type": "a100"}, {"gpus": 8}, {"gpus": GPUS}, "gpu:a100:2"),
        ({"slurm_gpus": 1, "slurm_gpu_devices": "/dev/null"}, {}, {"gpus": []}, "gpu:1"),
        ({}, {}, {"gpus": GPUS}, None),
    ],
)
def test_gpu_count_uses_custom_value_or_falls_back_to_provider(
    own: dict[str, Any], said: dict[str, Any], found: dict[str, Any], gres: str | None
) -> None:
    assert worker(own, SIZE | said, **found)["options"]["Gres"] == gres


def test_worker_without_gpu_driver_is_reported() -> None:
    nodes = {"with": {"gpus": 2}, "without": {"gpus": 2}, "plain": {}}
    table = {"with": {"gpus": {"gres": "gpu:2"}}, "without": {"gpus": {}}, "plain": {"gpus": {}}}
    assert list(FILTERS["slurm_warnings"](table, nodes)) == ["without"]
