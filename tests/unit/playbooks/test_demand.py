"""How the batch roles size placeholders and pending jobs for the autoscaler."""

from __future__ import annotations

import runpy
from collections import defaultdict
from xml.etree import ElementTree as ET

import pytest

from elasticluster.setup.settings import PLAYBOOKS


def load(path: str) -> dict:
    return runpy.run_path(str(PLAYBOOKS / "roles" / path))


def test_measured_slurm_worker_size_is_cached_until_the_flavor_changes() -> None:
    kind_facts = load("slurm/filter_plugins/slurm_nodes.py")["kind_facts"]
    small, large = {"kind": "compute", "cpus": 2}, {"kind": "compute", "cpus": 64}
    table, nodes = {"compute001": {"found": {"tmp_mb": 100}}}, {"compute001": small}
    cached = kind_facts([small], table, nodes, {})
    assert kind_facts([small], {}, {}, cached)["compute"]["tmp_mb"] == 100
    assert kind_facts([large], table, nodes, cached) == {"compute": {}}


def test_first_slurm_worker_fits_the_placeholder_that_was_measured_on_its_image_builder() -> None:
    filters = load("slurm/filter_plugins/slurm_nodes.py")
    hardware = {
        "Boards": 1,
        "SocketsPerBoard": 1,
        "CoresPerSocket": 1,
        "ThreadsPerCore": 2,
        "RealMemory": 1900,
    }
    measured = {"hardware": hardware, "gpus": [], "tmp_mb": 950}
    node = {"kind": "compute", "cpus": 2, "memory_mb": 2048}
    kind = node | {"absent": ["compute001"], "vars": {}, "measured": {"slurm": measured}}
    facts = filters["kind_facts"]([kind], {}, {}, {})
    placeholder = filters["placeholder_table"]([kind], facts, "cgroup")["compute001"]
    hostvars = {"compute001": {"slurm_node": measured | {"hardware": hardware | {"RealMemory": 1903}}}}
    table = filters["worker_table"](
        ["compute001"], hostvars, {"compute001": node}, {"kinds": facts}, "cgroup"
    )
    assert table["compute001"]["options"] | {"State": "FUTURE"} == placeholder["options"]
    assert filters["kind_facts"]([kind | {"gpus": 1}], {}, {}, {}) == {"compute": {}}  # no driver yet


@pytest.mark.parametrize(
    ("limits", "variables", "threads"),
    [("cgroup", {}, 2), ("cgroup", {"slurm_cpus": 2}, None), ("none", {}, None)],
)
def test_slurm_placeholder_node_has_the_thread_count_of_a_real_worker(limits, variables, threads) -> None:
    kind = {"kind": "compute", "cpus": 2, "memory_mb": 2000, "threads_per_core": 2, "absent": ["compute001"]}
    build_table = load("slurm/filter_plugins/slurm_nodes.py")["placeholder_table"]
    table = build_table([kind | {"vars": variables}], {"compute": {}}, limits)
    assert table["compute001"]["options"].get("ThreadsPerCore") == threads


@pytest.mark.parametrize(("requested", "expected"), [(1, [10, 1, 100, True]), (2, [2, 5, 500, False])])
def test_slurm_job_may_spread_across_nodes_unless_it_requests_a_node_count(
    requested: int, expected: list
) -> None:
    job = defaultdict(str, NumNodes="2", NumCPUs="10", MinMemory="100M", MemoryPerCPU="yes")
    job["tres-alloc"] = f"cpu=10,mem=1000M,node={requested}"
    shape = load("slurm/files/demand.py")["get_shape"](job, ())
    assert [shape[key] for key in ("nodes", "cpus", "memory_mb", "spread")] == expected


@pytest.mark.parametrize(
    ("state", "reason", "expected"),
    [
        ("DOWN+REBOOT_ISSUED+NOT_RESPONDING", "Reboot issued [slurm@1700000000]", "drained"),
        ("DOWN+NOT_RESPONDING", "reboot timed out [slurm@1700000900]", "down"),
    ],
)
def test_rebooting_slurm_worker_is_not_lost_until_it_times_out(
    state: str, reason: str, expected: str
) -> None:
    assert load("slurm/files/demand.py")["get_state"]({"State": state, "Reason": reason}) == expected


@pytest.mark.parametrize(("name", "value"), [("num_proc", "8"), ("virtual_free", "4G"), ("mem_total", "4g")])
def test_grid_engine_jobs_are_matched_to_node_kinds_by_their_resource_requests(name: str, value: str) -> None:
    job = ET.Element("job_list")
    ET.SubElement(job, "hard_request", name=name).text = value
    fits = load("gridengine/files/demand.py")["has_requested_size"]
    assert [fits(job, {"cpus": cpus, "memory_mb": cpus * 1024}) for cpus in (2, 8)] == [False, True]


@pytest.mark.parametrize(
    ("hostname", "queue", "expected"),
    [
        ("", "", {"kinds": ["a", "b"]}),
        ("!a001", "", {"kinds": ["a", "b"], "excluded": ["a001"]}),
        ("!(a001|b00[23])", "", {"kinds": ["a", "b"], "excluded": ["a001", "b002", "b003"]}),
        ("a*&!a001&!a003", "", {"kinds": ["a"], "excluded": ["a001", "a003"]}),
        ("", "all.q@!a002", {"kinds": ["a", "b"], "excluded": ["a002"]}),
        ("!a001", "*@a001|a002", {"kinds": ["a"], "hosts": ["a002"]}),
        ("b002|a*&a001", "", {"kinds": ["a", "b"], "hosts": ["a001", "b002"]}),
        ("", "other.q", {"kinds": []}),
    ],
)
def test_grid_engine_host_expressions_select_node_names(hostname: str, queue: str, expected: dict) -> None:
    job = ET.Element("job_list")
    if hostname:
        ET.SubElement(job, "hard_request", name="hostname").text = hostname
    if queue:
        ET.SubElement(job, "hard_req_queue").text = queue
    assert load("gridengine/files/demand.py")["find_hosts"](job, "all.q", ["a", "b"]) == expected
