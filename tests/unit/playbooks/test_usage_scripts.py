"""The batch systems' usage scripts, in the situations that the end-to-end tests do not reach."""

import json

from elasticluster.playbooks.nodelib import Result
from elasticluster.playbooks.roles.gridengine.files import usage as gridengine
from elasticluster.playbooks.roles.htcondor.files import usage as htcondor
from elasticluster.playbooks.roles.slurm.files import usage as slurm

RECORD = (
    "all.q:{host}:g:alice:mpi:15:sge:0:100:110:117:0:0:7:0.3:0.1:1024.0:0:0:0:0:0:0:0:0:0:0:0:0:0:0:"
    "NONE:defaultdepartment:mpi:2:0:2.5:0.0:0.0:-pe mpi 2:0.0:{task}:0.0:0:0\n"
)


def test_slurm_usage_falls_back_to_the_queue_if_accounting_is_disabled(monkeypatch, capsys):
    row = ["7_1", "bob", "FAILED", "3:0", "100", "110", "170", "1:00", "2", "compute001", "a|b\nc", "\n"]
    disabled = Result(1, "", "", "Slurm accounting storage is disabled", timed_out=False)
    queue = Result(0, slurm.SEPARATOR.join(row), "", "", timed_out=False)
    monkeypatch.setattr(slurm, "run", lambda *command, **_: disabled if "sacct" in command else queue)
    slurm.main(0, 5)
    output = json.loads(capsys.readouterr().out)
    (job,) = output["jobs"]
    assert (job["name"], job["state"], job["exit_code"], job["elapsed"]) == ("a|b\nc", "failed", 3, 60)
    assert "slurm_accounting" in output["missing"][0]
    assert "time" not in output


def test_gridengine_usage_is_summed_per_job_despite_corrupt_lines():
    lines = [RECORD.format(host="b", task="1.b"), "all.q:cut\n", RECORD.format(host="a", task="NONE")]
    (job,), damaged = gridengine.parse_accounting(lines, 0)
    assert (job["cpus"], job["elapsed"], job["cpu_time"], job["nodes"], damaged) == (2, 7, 5, "a,b", 1)


def test_complete_job_records_are_parsed_from_truncated_htcondor_output():
    assert [*htcondor.parse_ads('[{"Cmd": "}{"},\n{"Cmd": "b')] == [{"Cmd": "}{"}]
