"""The report of `seff`, from what `sacct` prints."""

import pytest

from elasticluster.playbooks.roles.slurm.files import seff

ARRAY = """\
7_1|8|lab|ada|staff|FAILED|3:0|2|4|86400|1-00:00:00|billing=4,cpu=4,mem=4096M,node=2|
7_1.batch|8.batch|lab|||FAILED|3:0|1|2|86400|00:01.500|cpu=2,mem=2048M,node=1|cpu=00:00:01,mem=4096K,vmem=9G
7_1.0|8.0|lab|||COMPLETED|0:0|2|4|86000|23:59:58|cpu=4,mem=4096M,node=2|cpu=23:59:58,mem=1073741824,vmem=9G
7_[2-3]|7|lab|ada|staff|CANCELLED by 1000|0:0|1|0|0|00:00:00||
"""


def test_report_compares_each_task_with_its_allocation():
    first, second = (part.splitlines() for part in seff.format_report(ARRAY).split("\n\n"))
    assert {
        "Array Job ID: 7_1",
        "State: FAILED (exit code 3)",
        "CPU Efficiency: 25.00% of 4-00:00:00 core-walltime",
        "Memory Efficiency: 25.00% of 4.00 GB",
    } <= {*first}
    assert second[-1] == "The job has not run, so it has no statistics."


def test_job_without_reserved_memory_gets_no_percentage():
    report = seff.format_report(ARRAY.replace("cpu=4,mem=4096M,node=2|\n", "cpu=4,node=2|\n"))
    assert "Memory Utilized: 1.00 GB\nMemory Efficiency: none, because Slurm reserved no memory" in report


@pytest.mark.parametrize("arguments", [[], ["--allusers"], ["7", "8"]])
def test_anything_but_one_job_id_is_rejected(arguments, monkeypatch):
    monkeypatch.setattr(seff, "PACKAGED", "/nonexistent")
    with pytest.raises(SystemExit, match="JOB_ID"):
        seff.main(arguments)
