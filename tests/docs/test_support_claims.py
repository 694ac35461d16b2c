"""Every "Tested" in the support matrix has a test, which has passed in the saved full run."""

import json
import re
from collections.abc import Iterator

import pytest
from tests.harness.tree import RESULT
from tests.support.docs.blocks import ROOT

pytestmark = pytest.mark.integration

LIFECYCLE = "test_lifecycle.py::test_lifecycle_suite_passes_on_containers"
SLURM = "test_local_slurm.py::test_srun_runs_on_both_compute_nodes"
MACHINES = "test_machines.py::test_two_node_job_sees_shared_home"
RUN = "test_run.py::test_cluster_created_for_a_detached_run_accepts_other_runs"

EVIDENCE = {  # tests in tests/e2e, by the start of the row's name and the column
    ("Slurm", "Debian 13"): [
        f"{SLURM}[debian-13]",
        f"{MACHINES}[debian-13]",
        "test_pbs.py::test_pbs_scripts_produce_expected_output[mpi]",
    ],
    ("Slurm", "Debian 12"): [f"{SLURM}[debian-12]", f"{MACHINES}[debian-12]"],
    ("Grid Engine", "Debian 13"): [f"{LIFECYCLE}[gridengine]"],
    ("HTCondor", "Debian 13"): [f"{LIFECYCLE}[htcondor]"],
    ("OpenPBS", "Debian 13"): ["test_openpbs.py::test_job_runs_over_two_nodes"],
    ("Spark", "Debian 13"): [f"{LIFECYCLE}[spark]"],
    ("JupyterLab", "Debian 13"): [f"{LIFECYCLE}[ipython]"],
    ("NFS", "Debian 13"): [f"{MACHINES}[debian-13]"],
    ("NFS", "Debian 12"): [f"{MACHINES}[debian-12]"],
    ("GlusterFS", "Debian 13"): [f"{LIFECYCLE}[glusterfs]"],
    ("OrangeFS", "Debian 13"): ["test_orangefs.py::test_files_are_shared_between_clients"],
    ("Prometheus", "Debian 13"): [
        "test_ipython.py::TestDashboard::test_dashboard_shows_jobs_and_data_in_every_chart"
    ],
    ("Ganglia", "Debian 12"): [
        "test_ganglia.py::test_ganglia_web_page_shows_live_metrics_for_a_node_until_the_node_is_removed"
    ],
    ("`conda`", "Debian 13"): [
        "test_software.py::test_job_uses_conda_packages",
        "test_software.py::test_job_compiles_and_runs_an_mpi_program",
        "test_software.py::test_job_uses_binary_and_source_r_libraries",
        "test_software.py::test_job_builds_and_runs_an_apptainer_image",
        "test_software.py::test_user_logs_in_to_jupyterhub_and_runs_a_notebook[alice-bob]",
        "test_software.py::test_job_runs_ansible",
    ],
    ("`run`", "Slurm"): [
        f"{RUN}[slurm]",
        "test_machine_run.py::test_run_returns_its_results_and_leaves_nothing",
    ],
    ("`run`", "Grid Engine"): [f"{RUN}[gridengine]"],
    ("`run`", "HTCondor"): [f"{RUN}[htcondor]"],
    ("Docker", "Status"): [f"{LIFECYCLE}[slurm]"],
    ("Existing hosts", "Status"): [
        "test_existing_hosts.py::test_hosts_of_a_stopped_cluster_can_run_hadoop_or_spark_again[hadoop]",
        "test_existing_hosts.py::test_jupyter_opens_on_hosts_that_already_share_home",
        "test_machine_hosts.py::test_hosts_are_restored_after_running_slurm_and_then_htcondor",
    ],
    ("Debian 12", "Status"): [f"{SLURM}[debian-13]"],  # the host of the saved run
    ("Debian 13", "Status"): [
        "test_managed_pull.py::test_workers_of_a_managed_frontend_use_pull_mode[debian-13]"
    ],
}


def list_tested_cells() -> Iterator[tuple[tuple[str, str], str]]:
    for table in re.findall(r"(?m)(?:^\|.*\n)+", (ROOT / "docs/support.md").read_text()):
        header, _, *rows = (line.strip("| ").split(" | ") for line in table.splitlines())
        for name, *cells in rows:
            for column, cell in zip(header[1:], cells, strict=True):
                if cell.startswith("Tested"):
                    yield (re.split(r",| \(|\]", name.lstrip("["))[0], column), cell


def test_every_tested_cell_names_its_tests():
    assert dict(list_tested_cells()).keys() == EVIDENCE.keys()


@pytest.mark.parametrize("test", sorted({test for tests in EVIDENCE.values() for test in tests}))
def test_named_test_exists(test):
    module, *_, function = test.partition("[")[0].split("::")
    assert f"def {function}(" in (ROOT / "tests/e2e" / module).read_text()


def test_named_tests_passed_in_the_saved_full_run_unless_they_are_opt_in():
    if not (ROOT / RESULT).exists():
        pytest.skip("no full run has been saved")
    groups = json.loads((ROOT / RESULT).read_text())["groups"].values()
    passed, skipped = ({test for group in groups for test in group[key]} for key in ("passed", "skipped"))
    for key, cell in list_tested_cells():
        accepted = passed | skipped if "opt-in" in cell else passed
        assert {f"tests/e2e/{test}" for test in EVIDENCE[key]} <= accepted, (
            key,
            f"delete {RESULT} and rerun",
        )
