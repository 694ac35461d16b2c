"""The dashboard's list of jobs."""

import json
import time

import pytest

from elasticluster.playbooks.roles.pbspro.files import listing as openpbs
from elasticluster.playbooks.roles.prometheus.files import jobs

QSTAT = """\
Job Id: 7.frontend001
    Job_Name = train
    Job_Owner = ada@frontend001
    job_state = R
    ctime = Fri Jan 15 08:00:00 2027
    exec_host = compute001/0*2+compute002/0+compute002/1
    stime = Fri Jan 15 08:01:00 2027
    comment = Job run at Fri Jan 15 at 08:01

Job Id: 8.frontend001
    Job_Name = test
    Job_Owner = alan@frontend001
    job_state = Q
    ctime = Fri Jan  8 08:02:00 2027
    comment = Not Running: Insufficient amount of resource: ncpus
"""


def test_list_is_bounded_and_waiting_jobs_do_not_hide_running_ones():
    waiting = [{"id": number, "running": False, "name": "a\nb" * 100} for number in range(60)]
    reply = json.dumps({"jobs": [*waiting, {"id": "last", "running": True, "since": "never"}]})
    listing = jobs.collect("slurm", ["printf", "A login banner\n%s\n", reply])
    assert [job["id"] for job in listing["jobs"]] == ["last", *map(str, range(jobs.MAX_JOBS))]
    assert listing["truncated"]
    assert listing["jobs"][0]["since"] is None
    assert len(listing["jobs"][1]["name"]) == jobs.MAX_LENGTH + 1


@pytest.mark.parametrize("command", [["false"], ["true"], ["echo", '{"jobs": [1]}']])
def test_failed_query_is_not_shown_as_an_empty_queue(command):
    assert jobs.collect("slurm", command)["failed"]


def test_openpbs_jobs_have_an_owner_nodes_a_time_and_a_reason():
    running, queued = openpbs.list_jobs(QSTAT)
    started = time.mktime((2027, 1, 15, 8, 1, 0, 0, 0, -1))
    assert [*running.values()] == ["7", "train", "ada", True, "compute001,compute002", started, ""]
    assert (queued["user"], queued["running"], queued["nodes"]) == ("alan", False, "")
    assert "ncpus" in queued["reason"]
