"""A script that has only another scheduler's directives is rejected."""

import re

import pytest

from elasticluster.cluster._run.inputs import check_directives
from elasticluster.exceptions import UsageError
from elasticluster.setup.systems import catalog


@pytest.mark.parametrize(
    ("text", "prefix"),
    [
        ('#BSUB -J "sweep[1-4]"', "#BSUB"),
        ("#$-cwd", "#$"),
        ("#OAR -l nodes=1", "#OAR"),
        ("# @ job_type = serial", "# @"),
        ("#flux: -N1", "#flux:"),
        ("#$ -t 1-9\ncat <<END\n#SBATCH -n 1\nEND", "#$"),
    ],
)
def test_directives_for_another_scheduler_are_rejected(text, prefix):
    with pytest.raises(UsageError, match=f"job.sh, line 2: .* {re.escape(prefix)} directives"):
        check_directives("job.sh", f"#!/bin/sh\n{text}\ntrue", ["#SBATCH"])


@pytest.mark.parametrize(
    "text", ["#BSUB -n 1\n#SBATCH -n 1", "# @author someone\n#$HOME is shared", "cat <<END\n#BSUB -n 1\nEND"]
)
def test_script_that_loses_no_directive_is_accepted(text):
    assert check_directives("job.sh", text, ["#SBATCH"]) is None


@pytest.mark.parametrize("name", ["slurm", "gridengine", "htcondor"])
def test_role_declares_the_directives_that_it_reads(name):
    (system,) = (system for system in catalog().systems if system.name == name)
    source = (system.folder / "files/submission.py").read_text()
    assert tuple(re.findall(r'"(.+?)"', re.search(r"directives=\[(.*?)\]", source)[1])) == system.directives


def test_comment_is_not_taken_for_a_here_document():
    with pytest.raises(UsageError, match="line 2"):
        check_directives("job.sh", "# <<< settings >>> <<END\n#$ -t 1-100\n", ["#SBATCH"])
