"""Slurm settings follow from node capabilities, not from the distribution name."""

from __future__ import annotations

from typing import Any

import pytest
from tests.support.playbooks.filters import filters
from tests.support.snapshots import Snapshot

FILTERS = filters("slurm")
RULES, VERSION_PROBLEM = FILTERS["slurm_rules"], FILTERS["slurm_version_problem"]
LINUXPROC, BY_CGROUP = "proctrack/linuxproc", "proctrack/cgroup"
LIMITED = "task/cgroup,task/affinity"


def node(version: tuple[int, int], cgroups: str, *plugins: str, gpus: int = 0) -> dict[str, Any]:
    """Return slurm_facts output for a node with the PMIx library installed."""
    devices = [f"/dev/nvidia{number}" for number in range(gpus)]
    return {
        "version": [*version],
        "cgroups": cgroups,
        "plugins": [*plugins],
        "gpus": devices,
        "pmix": "/libpmix.so.2",
    }


V1, V2 = "cgroup_v1", "cgroup_v2"
MACHINES = {
    "Ubuntu 22.04": (node((21, 8), V2, V1, "mpi_pmi2"), LINUXPROC, "task/affinity", "cgroup/v1", ""),
    "Ubuntu 24.04": (node((23, 11), V2, V1, V2, "mpi_pmix_v5"), BY_CGROUP, LIMITED, "", "pmix"),
    "Ubuntu 26.04": (node((25, 11), V2, V1, V2, "mpi_pmix_v5"), BY_CGROUP, LIMITED, "", "pmix"),
    "Debian 12": (node((22, 5), V2, V1, V2, "mpi_pmix_v4"), BY_CGROUP, LIMITED, "", "pmix"),
    "Debian 13": (node((24, 11), V2, V1, V2, "mpi_pmix_v5"), BY_CGROUP, LIMITED, "", "pmix"),
    "Debian 14": (node((26, 5), V2, V1, V2, "mpi_pmi2"), BY_CGROUP, LIMITED, "", ""),
    "EL 9 with cgroup_v2": (node((22, 5), V2, V1, V2, "mpi_pmix"), BY_CGROUP, LIMITED, "", "pmix"),
    "EL 9 without": (node((22, 5), V2, V1, "mpi_pmix"), LINUXPROC, "task/affinity", "cgroup/v1", "pmix"),
    "EL 10": (node((26, 5), V2, V1, V2, "mpi_pmix"), BY_CGROUP, LIMITED, "", "pmix"),
    "container of Debian 12": (
        node((22, 5), "", V2, "mpi_pmix_v4"),
        LINUXPROC,
        "task/none",
        "cgroup/v1",
        "pmix",
    ),
    "container of Ubuntu 24.04": (node((23, 11), "", V2, "mpi_pmix_v5"), LINUXPROC, "", "cgroup/v1", "pmix"),
    "container of Debian 13": (node((24, 11), "", V2, "mpi_pmix_v5"), LINUXPROC, "", "disabled", "pmix"),
}


@pytest.mark.parametrize(("facts", "track", "task", "cgroup", "mpi"), MACHINES.values(), ids=MACHINES)
def test_slurm_plugins_are_chosen_according_to_what_the_node_supports(
    facts: dict[str, Any], track: str, task: str, cgroup: str, mpi: str
) -> None:
    found = RULES([facts], {})
    names = ("ProctrackType", "TaskPlugin", "CgroupPlugin", "MpiDefault")
    assert [found[name] for name in names] == [track, task, cgroup, mpi]
    assert found["ConstrainCores"] == ("yes" if track == BY_CGROUP else "")
    assert found["JobAcctGatherParams"] == ("OverMemoryKill" if task == "task/affinity" else "")


def test_cluster_set_up_without_cgroup_limits_does_not_get_them_on_a_later_setup() -> None:
    """Clusters set up by an older role have no limits and may have running jobs."""
    found = RULES([node((24, 11), V2, V2)], {}, {"limits": "none"})
    assert (found["ProctrackType"], found["CgroupPlugin"]) == (LINUXPROC, "disabled")


def test_slurm_settings_are_limited_to_what_every_node_supports() -> None:
    able, unable = node((24, 11), V2, V2, "mpi_pmix"), node((24, 11), V2, V1)
    found = RULES([able, unable], {})
    assert (found["limits"], found["MpiDefault"]) == ("polling", "")


def test_cgroup_device_constraints_are_enabled_only_if_the_cluster_has_gpus() -> None:
    able = node((24, 11), V2, V2)
    assert RULES([able], {})["ConstrainDevices"] == ""
    assert RULES([able, node((24, 11), V2, V2, gpus=1)], {})["ConstrainDevices"] == "yes"


@pytest.mark.parametrize("key", ["workers", "kinds"])
def test_cgroup_device_constraints_stay_enabled_if_setup_skips_the_gpu_workers(key) -> None:
    saved = {key: {"gpu": {"gpus": ["/dev/nvidia0"]}}}
    assert RULES([node((24, 11), V2, V2)], {}, saved)["ConstrainDevices"] == "yes"


def test_only_one_memory_enforcement_method_is_enabled() -> None:
    able = node((24, 11), V2, V2)
    assert RULES([able], {})["constrains_memory"] is True
    assert RULES([able], {"jobacctgatherparams": ["OverMemoryKill"]})["constrains_memory"] is False


def test_cgroups_are_not_disabled_if_the_user_selects_the_cgroup_task_plugin() -> None:
    found = RULES([node((24, 11), "", V2)], {"TaskPlugin": "task/cgroup"})
    assert found["CgroupPlugin"] == ""


@pytest.mark.parametrize(
    ("own", "controller", "why"),
    [
        ([24, 11], [24, 11], ""),
        ([21, 8], None, ""),
        ([23, 2], [24, 5], ""),
        ([23, 2], [24, 11], ""),
        ([22, 5], [24, 5], "22.05 24.05"),
        ([24, 11], [24, 5], "24.11 24.05"),
        ([20, 11], [20, 11], "20.11 21.08"),
    ],
)
def test_node_version_must_be_compatible_with_controller(
    own: list[int], controller: list[int] | None, why: str, snapshot: Snapshot
) -> None:
    assert VERSION_PROBLEM(own, controller) == (snapshot(*why.split()) if why else "")
