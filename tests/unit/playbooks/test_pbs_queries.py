"""The PBS commands that show and modify jobs and nodes, run against a fake `scontrol`."""

from __future__ import annotations

import json

import pytest
from tests.support.playbooks.pbs import install_command
from tests.support.playbooks.programs import install, on, told

RECORDS = {
    "config": "SlurmctldHost[0]        = front(127.0.0.1)\n",
    "partition": "PartitionName=main\n   Default=YES MaxNodes=UNLIMITED MaxTime=2-00:00:00 State=UP\n"
    "PartitionName=long\n   Default=NO MaxNodes=2 MaxTime=UNLIMITED State=DRAIN\n",
    "node": """\
NodeName=a01 Arch=x86_64
   CPUAlloc=2 CPUTot=4 AvailableFeatures=big RealMemory=2000 AllocMem=500 State=MIXED
   Gres=gpu:2(S:0) GresUsed=gpu:(null):1(IDX:0)
NodeName=a02 Arch=x86_64
   CPUAlloc=0 CPUTot=4 AvailableFeatures=(null) RealMemory=2000 AllocMem=0 State=IDLE+DRAIN+NOT_RESPONDING
   Reason=bad | disk [root@1700000000]
""",
}
NAME = "a b|c JobState=FAILED"


def make_job(job, state, more="", name="x"):
    return f"""\
JobId={job} JobName={name}
   UserId=me(1000) JobState={state} Partition=main AllocNode:Sid=front:1 Requeue=1
   RunTime=00:01:10 TimeLimit=1-01:00:00 NumNodes=2-2 NumCPUs=3 ReqTRES=cpu=3,mem=1.50G,node=2
   {more}
   StdOut=/a b.out

"""


JOBS = (
    make_job(3, "COMPLETED", "ExitCode=0:0")
    + make_job(4, "RUNNING", "NodeList=a[01,03]\n     Nodes=a01 CPU_IDs=0-1\n     Nodes=a03 CPU_IDs=2", NAME)
    + make_job("5 ArrayJobId=5 ArrayTaskId=3-5:2%1", "PENDING")
    + make_job("7 ArrayJobId=5 ArrayTaskId=1", "RUNNING")
    + make_job(6, "PENDING Reason=JobHeldUser Dependency=afterok:5_*(unfulfilled)")
)


@pytest.fixture
def run(tmp_path):
    script = 'case "$*" in *show*) until [ $1 = show ]; do shift; done; cat $2;; *) echo "$@" >>done;; esac'
    install(tmp_path, "scontrol", script)
    install(tmp_path, "scancel", 'echo cancel "$@" >>done')

    def run_command(command, jobs=JOBS, status=0):
        for name, text in {**RECORDS, "job": jobs}.items():
            (tmp_path / name).write_text(text)
        name, *arguments = command.split()
        result = on(tmp_path, *install_command(tmp_path, name), *arguments)
        assert result.returncode == status, result.stderr
        assert "Traceback" not in result.stderr
        return result

    return run_command


@pytest.mark.parametrize(
    ("state", "code", "torque", "openpbs"),
    [
        ("COMPLETED", "0:0", 0, 0),
        ("FAILED", "3:0", 3, 3),
        ("FAILED", "0:9", 265, 265),
        ("FAILED", "0:0", 1, 1),
        ("CANCELLED", "0:0", 271, 271),
        ("TIMEOUT", "0:15", 271, -29),
        ("OUT_OF_MEMORY", "0:125", 271, -27),
        ("NODE_FAIL", "0:0", 271, -20),
    ],
)
def test_exit_status_is_zero_only_for_completed_jobs(run, state, code, torque, openpbs):
    lines = run("qstat -f 5", make_job(5, f"{state} Reason=None ExitCode={code}")).stdout.splitlines()
    assert f"    exit_status = {torque}" in lines
    assert {"Job Id: 5", "    job_state = C", f"    Exit_status = {openpbs}"} <= {*lines}


@pytest.mark.parametrize("state", ["STOPPED", "REQUEUE_HOLD", "RESIZING", "SIGNALING", "NEW_STATE"])
def test_uncommon_job_states_have_no_exit_status(run, state):
    assert "exit_status" not in run("qstat -f 5", make_job(5, f"{state} Reason=None ExitCode=0:0")).stdout


@pytest.mark.parametrize(
    ("indices", "state", "status"),
    [("1-2", "COMPLETED", 0), ("1-2", "TIMEOUT", 1), ("1-3", "COMPLETED", None)],
)
def test_array_succeeds_only_if_all_subjobs_succeeded(run, indices, state, status):
    more = f"ExitCode=0:0\n   Comment=array_indices_submitted={indices}"
    jobs = make_job("6 ArrayJobId=5 ArrayTaskId=1", state, more)
    jobs += make_job("5 ArrayJobId=5 ArrayTaskId=2", "COMPLETED", more)
    assert json.loads(run("qstat -xf -F json 5[]", jobs).stdout)["Jobs"]["5[]"].get("Exit_status") == status


def test_qstat_json_output_lists_known_jobs_even_if_one_job_id_is_unknown(run):
    jobs = json.loads(run("qstat -xf -F json 3 4.front 9", status=153).stdout)["Jobs"]
    assert {key: job["job_state"] for key, job in jobs.items()} == {"3": "F", "4": "R"}
    expected = {
        "Job_Name": NAME,
        "Job_Owner": "me@front",
        "Output_Path": "front:/a b.out",
        "exec_host": "a01/0*2+a03/2",
        "Resource_List": {"mem": "1536mb", "ncpus": 3, "nodect": 2, "walltime": "25:00:00"},
    }
    assert {key: jobs["4"][key] for key in expected} == expected


@pytest.mark.parametrize(
    ("command", "line", "expected"),
    [
        ("qstat", 0, "Job id Name User Time Use S Queue"),
        ("qstat", 2, "4 a_b|c_JobState=* me 00:01:10 R main"),
        ("qstat -an1", 5, "4 me main a_b|c_Job* -- 2 3 1536mb 25:00 R 00:01 a01/0*2+a03/2"),
        ("qstat -is", 6, "JobHeldUser"),
        ("qstat -f 6", 5, "depend = afterok:5[]"),
        ("qstat -Q", 2, "main 0 5 yes yes 2 2 1 0 0 0 Exec"),
        ("qstat -Qf long", 4, "enabled = False"),
        ("qstat -q", 5, "main -- -- 48:00:00 -- 2 3 -- E R"),
        ("qstat -B", 2, "front 0 5 2 2 1 0 0 0 Active"),
        ("qstat -Bf", 0, "Server: front"),
        ("qsub --version", 0, "pbs_version = 23.06.06"),
        ("pbsnodes a01", 2, "np = 4"),
        ("pbsnodes -a", 7, "jobs = 4/0, 4/1"),
        ("pbsnodes -l", 0, "a02 down,offline bad | disk"),
        ("pbsnodes -aS", 2, "a01 free -- -- a01 -- 2000mb 4 0 2 --"),
        ("pbsnodes -aSj", 3, "a01 free 1 1 0 1500mb/2000mb 2/4 0/0 1/2 4"),
    ],
)
def test_output_has_pbs_columns(run, command, line, expected):
    assert run(command).stdout.splitlines()[line].split() == expected.split()


def test_delimiter_separated_output_escapes_the_delimiter_in_values(run):
    assert run("qstat -f -F dsv 4").stdout.startswith(r"Job Id: 4|Job_Name=a b\|c ")
    assert run("pbsnodes -S -F dsv a02").stdout.endswith("|ngpus=0|comment=bad \\| disk\n")


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("", "4R 5[]B 6H"),
        ("-x @front", "3F 4R 5[]B 6H"),
        ("-Jt batch", "5[1]R 5[3]Q 5[5]Q"),
        ("5[3]", "5[3]Q"),
        ("long", ""),
        ("-u other", ""),
    ],
)
def test_qstat_lists_only_the_jobs_matching_its_arguments(run, arguments, expected):
    rows = map(str.split, run(f"qstat {arguments}").stdout.splitlines()[2:])
    assert [row[0] + row[4] for row in rows] == expected.split()


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("-u other,me@front -s RH", "4 6"),
        ("-H", "3"),
        ("-T -s Q", "5[3] 5[5]"),
        ("-N x -l mem.gt.1gb,walltime.eq.25:00:00", "5[] 6"),
        ("-l ncpus.lt.3", ""),
        ("-q long", ""),
    ],
)
def test_qselect_filters_jobs(run, arguments, expected):
    assert run(f"qselect {arguments}").stdout.split() == expected.split()


@pytest.mark.parametrize(
    ("command", "calls"),
    [
        ("qdel 4.front 5[]", ["cancel 5", "cancel 4"]),
        ("qdel 5[2-5]", ["cancel 5_5", "cancel 5_3"]),
        ("qhold 5", ["hold 5"]),
        ("qrls 6", ["release 6"]),
        ("qrerun 5[1]", ["requeue 5_1"]),
        ("qalter -N y -r n -l walltime=90 6", ["update JobId=6 JobName=y Requeue=0 TimeLimit=2"]),
        ("qalter -q batch -W depend=afterok:5[] 6", ["update JobId=6 Partition=main Dependency=afterok:5"]),
        ("pbsnodes -o -N disk a01 a02", ["update nodename=a01,a02 state=drain reason=disk"]),
        ("pbsnodes -c a01", ["update nodename=a01 state=resume"]),
    ],
)
def test_job_control_commands_are_translated_to_slurm_commands(run, tmp_path, command, calls):
    run(command)
    assert told(tmp_path) == calls


@pytest.mark.parametrize(
    ("command", "status", "value"),
    [
        ("qdel 4 all", 1, "all"),
        ("qdel 3", 153, "3"),
        ("qdel 5[9]", 153, "5[9]"),
        ("qstat 5[9]", 153, "5[9]"),
        ("qstat -Q fast", 170, "fast"),
        ("qstat -f -F xml", 1, "xml"),
        ("qstat -Z", 1, "-Z"),
        ("qalter -N y -l select=2 6", 1, "select=2"),
        ("qalter -m x 6", 1, "-m x"),
        ("qselect -s Z", 1, "-s Z"),
        ("qselect -l ncpus.is.2", 1, "ncpus.is.2"),
        ("qselect me", 1, "'me'"),
        ("pbsnodes a9", 1, "a9"),
    ],
)
def test_invalid_pbs_command_prints_an_error_and_changes_nothing_in_slurm(
    run, tmp_path, command, status, value
):
    assert value in run(command, status=status).stderr
    assert told(tmp_path) == []


@pytest.mark.parametrize(
    ("error", "status"), [("Unable to contact slurm controller", 1), ("Invalid job id specified", 153)]
)
def test_job_is_unknown_only_if_slurm_reports_invalid_id(run, tmp_path, error, status):
    install(tmp_path, "scontrol", f"echo '{error}' >&2; exit 1")
    run("qdel 5", status=status)


@pytest.mark.parametrize("name", ["pbsnodes", "qalter", "qdel", "qselect", "qstat", "qsub"])
def test_help_shows_usage(run, name):
    assert run(f"{name} --help").stdout.startswith(f"usage: {name}")
