"""The variables that limit each user's disk space, processes and jobs."""

import pytest

from elasticluster.conf._preflight import find_problems

DISK, PROCESSES = "global_var_common_user_disk", "global_var_common_user_processes"
JOBS = "global_var_slurm_user_limits"


@pytest.mark.parametrize(
    ("setting", "reason"),
    [
        (f"{DISK}=1.5G\n{PROCESSES}=1000\n{JOBS}={{cpu: 8, gpu: 0, time: 1h30m}}", ""),
        (f"{DISK}=none\n{PROCESSES}=none\n{JOBS}={{}}", ""),
        (f"{DISK}=5", "such as 500M"),
        (f"{DISK}=0G", "such as 500M"),
        (f"{PROCESSES}=many", "such as 1000"),
        (f"{PROCESSES}=10", "at least 100"),
        (f"{JOBS}={{cpus: 8}}", "'cpus'"),
        (f"{JOBS}={{cpu: 0}}", "a positive integer"),
        (f"{JOBS}={{time: 2:00:00}}", "such as 30m"),
        (f"{JOBS}={{time: 0h}}", "such as 30m"),
    ],
)
def test_invalid_limit_gets_one_error(files, setting, reason):
    text = files.good.replace("slurm_master", f"slurm_master\n{setting}")
    text = text.replace("toy\nregion=north", "docker").replace("small", "1cpu-2ram")
    problems = find_problems(files.read(text), "slurm")
    assert [reason in problem.message for problem in problems] == [True] * bool(reason), problems
