"""Mistaken keys get the key that was meant, and empty variables count as unset."""

import pytest

from elasticluster.setup.variables import convert_variables


@pytest.mark.parametrize(
    ("key", "meant"),
    [
        ("compute_max_nodes", "compute_nodes_max"),
        ("max_compute_nodes", "compute_nodes_max"),
        ("compute-minimum_nodes", "compute_nodes_min"),
        ("max_nodes", "KIND_nodes_max"),
    ],
)
def test_misnamed_node_limit_suggests_the_correct_key(files, key, meant):
    (problem,) = files.problems(f"{files.good}{key}=2")
    assert f"'{meant}'" in problem


@pytest.mark.parametrize("section", ["[setup/slurm]", "[cluster/slurm]"])
def test_unprefixed_role_variable_suggests_global_var_prefix(files, section):
    template = files.read(files.good.replace(section, f"{section}\nslurm_accounting=no")).template("slurm")
    assert "'global_var_slurm_accounting'" in str(template.warnings)


@pytest.mark.parametrize("name", ["common_users", "slurm_accounting", "slurm_maxarraysize"])
def test_empty_variable_falls_back_to_the_role_default(files, name):
    files.read(f"{files.good}global_var_{name}=").template("slurm")
    assert convert_variables({name: "", "conda_packages": ""}) == {"conda_packages": []}
