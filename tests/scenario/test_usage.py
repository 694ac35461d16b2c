"""`usage` through the real CLI, with simulated nodes and a shifted clock."""

import csv
import io
import json
import re
import threading
from dataclasses import replace
from importlib.resources import files
from pathlib import Path

import pytest
from jsonschema import Draft202012Validator
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world
from tests.support.local_runner import locate_local_agent

import elasticluster
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._history import jobs
from elasticluster.cluster._jobs.remote import Remote
from elasticluster.cluster._usage import collect
from elasticluster.exceptions import CloudProviderError, ClusterNotFound, ReadinessError
from elasticluster.model import InstanceState
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.ssh.probe import SshProber
from elasticluster.state import history

HOUR = 3600
NOW = 1_800_000_000
SCHEMA = json.loads(files("elasticluster").joinpath("schemas/usage.schema.json").read_text())
SCHEDULER = """
import json, subprocess, sys
if sys.argv[1] == "submit":
    subprocess.run(sys.argv[2], capture_output=True)
print(json.dumps({"directives": [], "id": 1, "state": "finished", "directories": []}))
"""


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield world


def hours(amount):
    return pytest.approx(amount, abs=0.1)  # the commands take real time as well


def job(id_, state="completed", at=NOW, **fields):
    ran = {} if state == "pending" else {"started": at, "elapsed": HOUR}
    ended = {} if state in ("pending", "running") else {"ended": at + HOUR}
    return {
        "id": str(id_),
        "user": "alice",
        "state": state,
        "submitted": at,
        "cpus": 2,
        **ran,
        **ended,
        **fields,
    }


def report(world, *entries, **output):
    world.nodes.schedulers["a"].usage = {"jobs": entries, **output}


def read_all(world, arguments=""):
    data = json.loads(world.ok(f"usage {arguments} --jobs --json"))
    Draft202012Validator(SCHEMA).validate(data)
    return data


def read(world, name="a"):
    (usage,) = read_all(world, name)
    return usage


def list_states(usage):
    return [(entry["id"], entry["state"]) for entry in usage["jobs"]]


def get_history(world):
    return world.creator().create_repository().histories.find("a")


@pytest.fixture
def slow_shutdown(world, monkeypatch):
    release = MemoryProvider.release
    monkeypatch.setattr(MemoryProvider, "release", lambda *args: (world.advance(HOUR), release(*args))[1])


@pytest.mark.usefixtures("slow_shutdown")
def test_time_that_instances_take_to_shut_down_is_not_counted(world):
    world.config["cluster/a"]["hourly_cost"] = 3
    world.ok("start a")
    world.advance(HOUR)
    world.ok("stop a -y")
    assert (read(world)["node_hours"], read(world)["cost"]) == (hours(2), pytest.approx(6, abs=0.3))


@pytest.mark.usefixtures("slow_shutdown")
def test_time_that_a_rolled_back_cluster_takes_to_shut_down_is_not_counted(world):
    world.config["cluster/a"] |= {"hourly_cost": 3, "start_failure": "stop"}
    world.nodes.setup_fails = True
    assert world.run("start a").code
    assert 0 < read(world)["cost"] < 0.3


@pytest.mark.parametrize("price", ["", 2])
def test_totals_include_removed_nodes_and_exclude_pauses(world, price):
    world.config["cluster/a"]["hourly_cost"] = price
    for command, duration in [
        ("start a", 1),
        ("resize a --add 2:compute", 2),
        ("remove-node a compute003 -y", 1),
        ("pause a -y", 50),
    ]:
        world.ok(command)
        world.advance(duration * HOUR)
    paused = read(world)
    assert (paused["state"], paused["node_hours"], paused["missing"]) == ("paused", hours(2 + 8 + 3), [])
    world.ok("resume a")
    world.advance(HOUR)
    running, status = read(world), json.loads(world.ok("status a --json"))["cost"]
    output = world.ok("stop a -y")
    world.advance(100 * HOUR)
    stopped = read(world)
    assert [running["state"], stopped["state"]] == ["running", "stopped"]
    assert [running["node_hours"], stopped["node_hours"]] == [hours(16), hours(16)]
    if price:
        assert running["cost"] == hours(status["spent"])
        assert stopped["cost"] == pytest.approx(2 * stopped["node_hours"])
        assert re.search(r"about \S+ \(instances only\)", output)[0] in world.ok("usage a")
    else:
        assert stopped["cost"] is None


@pytest.mark.parametrize("price", ["", 2])
def test_externally_stopped_node_makes_total_an_upper_bound(world, price):
    world.config["cluster/a"]["hourly_cost"] = price
    world.ok("start a")
    MemoryProvider.service.set_state(world.records()["a"].nodes[1].instance_id, InstanceState.STOPPED)
    world.advance(HOUR)
    assert read(world)["node_hours_accuracy"] == "at most"
    world.ok("start a")
    world.advance(HOUR)
    usage = read(world)
    assert (usage["node_hours"], usage["node_hours_accuracy"]) == (hours(4), "at most")


@pytest.mark.parametrize(("price", "before"), [("", None), (2, hours(2))])
def test_cluster_from_earlier_release_shows_partial_usage(world, price, before):
    world.config["cluster/a"]["hourly_cost"] = price
    world.ok("start a")
    world.rewrite_record("a", lambda cluster: cluster["ledger"].update(uptime=None))
    get_history(world).delete()
    report(world, job(1))
    world.advance(HOUR)
    (usage,) = read_all(world)
    assert (usage["node_hours"], list_states(usage)) == (before, [("1", "completed")])
    world.ok("resize a --add 1:compute")
    world.advance(HOUR)
    world.ok("stop a -y")
    usage = read(world)
    assert (usage["node_hours"], usage["node_hours_accuracy"]) == (hours(5 if price else 3), "at least")
    assert usage["cost"] == (hours(10) if price else None)
    assert len(usage["missing"]) == 1


def test_requeued_job_is_counted_once_but_all_its_cpu_hours_are_included(world):
    world.ok("start a")
    report(
        world,
        *(job(f"1_{task}", cpu_time=HOUR) for task in range(3)),
        job(2, "node_failure", user="bob"),
        job(2, at=NOW + HOUR, user="bob"),  # requeued
        job(2, at=NOW + 9 * HOUR, user="bob"),  # the ID was reused
        job(3, "running", user="bob"),
        job(4, "pending", user="bob"),
    )
    assert read(world)["users"] == [
        {"user": "bob", "jobs": 4, "cpu_hours": 8, "efficiency": None},
        {"user": "alice", "jobs": 3, "cpu_hours": 6, "efficiency": 0.5},
    ]


def test_job_history_is_updated_without_losing_jobs_the_scheduler_purged(world):
    world.ok("start a")
    report(world, job(1), job(2, "running"), job(3, "running"), job(4, "pending"), time=NOW + 5 * HOUR)
    read(world)
    later = NOW + 5 * HOUR
    report(world, job(0), job(2, ended=later), job(1, "running", at=later), time=later)
    world.ok("stop a -y")
    assert list_states(read(world)) == [
        ("1", "completed"),
        ("2", "completed"),
        ("3", "unknown"),
        ("1", "interrupted"),
    ]


def test_job_of_a_lost_controller_is_kept_when_another_job_gets_its_id(world):
    world.ok("start a")
    report(world, job(2, "running", name="align"), time=NOW + HOUR)
    read(world)
    report(world, job(2, at=NOW + 2 * HOUR, name="plot"), time=NOW + 4 * HOUR)
    assert list_states(read(world)) == [("2", "unknown"), ("2", "completed")]


def test_job_history_survives_stopping_a_paused_cluster(world):
    world.ok("start a")
    report(world, job(1), job(2, "running"))
    world.ok("pause a -y")
    report(world, job(3))  # must not be queried
    assert "WARNING" not in world.ok("stop a -y")
    usage = read(world)
    assert (list_states(usage), usage["missing"]) == ([("1", "completed"), ("2", "interrupted")], [])


def test_pause_is_not_counted_in_the_elapsed_time_of_the_runs_that_it_ended(world):
    world.ok("start a")
    report(world, job(1, "running"), job(2, "running"))
    world.ok("pause a -y")
    world.ok("resume a")
    later = {"ended": NOW + 9 * HOUR, "elapsed": 9 * HOUR}
    report(world, job(1, "requeued", **later), job(2, "node_failure", **later))
    for _ in range(2):  # a later report repeats them
        assert [run["elapsed"] for run in read(world)["jobs"]] == [HOUR, HOUR]


def test_jobs_are_reported_missing_after_unexpected_power_off(world):
    for command in ("start a", "pause a -y", "resume a"):
        world.ok(command)
    for node in world.records()["a"].nodes:
        MemoryProvider.service.set_state(node.instance_id, InstanceState.STOPPED)
    assert "frontend001 is not running" in world.ok("stop a -y")
    (missing,) = read(world)["missing"]
    assert "jobs after" in missing


@pytest.mark.parametrize("fault", ["silent", "refused", "garbage", "bug", "full disk"])
def test_stop_command_succeeds_even_if_collecting_usage_data_fails(world, monkeypatch, fault):
    world.ok("start a")
    report(world, job(1), job(2, "running"))
    read(world)
    world.advance(HOUR)
    released, timeouts = threading.Event(), []

    def answer(_prober, target, _command, _seconds):
        timeouts.append(target.timeout)
        if fault == "silent":
            released.wait()
        raise ReadinessError("connection refused")

    def fail(*_args):
        raise OSError(28, "No space left on device")

    with monkeypatch.context() as patch:
        if fault == "garbage":
            patch.setattr(world.nodes.schedulers["a"], "usage", {"jobs": [], "missing": 7})
        elif fault == "bug":
            patch.setattr(collect, "read_jobs", fail)
        elif fault == "full disk":
            patch.setattr(history, "write_private", fail)
        else:
            patch.setattr(collect, "STOP_TIMEOUT", 0.5 if fault == "silent" else 60)
            patch.setattr(SshProber, "output", answer)
        try:
            output = world.ok("stop a -y")
        finally:
            released.set()
    assert "Could not save" in output
    assert (world.records(), MemoryProvider().list_instances()) == ({}, [])
    usage = read(world)
    assert list_states(usage) == [("1", "completed"), ("2", "unknown")]
    assert usage["missing"]
    assert set(timeouts) <= {collect.LOGIN_TIMEOUT}
    assert usage["node_hours"] == hours(0 if fault == "full disk" else 2)


def test_job_usage_is_shown_even_if_the_cloud_is_unreachable(world, monkeypatch):
    def fail(*_args):
        raise CloudProviderError("the API is down")

    world.ok("start a")
    report(world, job(1))
    monkeypatch.setattr(MemoryProvider, "list_instances", fail)
    usage = read(world)
    assert list_states(usage) == [("1", "completed")]
    assert "the API is down" in usage["missing"][0]


def test_usage_survives_gc(world):
    world.config["cluster/a"]["hourly_cost"] = 2
    world.ok("start a")
    report(world, job(1))
    world.advance(HOUR)
    read(world)
    (world.storage() / "a.json").unlink()
    assert read(world)["node_hours_accuracy"] == "at least"
    world.ok("gc -y")
    usage = read(world)
    assert (usage["node_hours"], usage["cost"], list_states(usage)) == (
        hours(2),
        hours(4),
        [("1", "completed")],
    )
    assert usage["stopped"]


def test_rolled_back_start_has_usage_totals(world):
    world.config["cluster/a"] |= {"hourly_cost": 2, "start_failure": "stop"}
    world.nodes.setup_fails = True
    assert world.run("start a").code
    usage = read(world)
    assert (usage["state"], usage["cost_accuracy"]) == ("stopped", "about")
    assert usage["cost"] > 0


def test_clusters_with_same_name_have_separate_usage(world):
    for number in (1, 2):
        world.ok("start a")
        report(world, job(number))
        world.ok("stop a -y")
    first, second = read_all(world)
    assert [list_states(first), list_states(second)] == [[("1", "completed")], [("2", "completed")]]
    assert [read(world, first["selector"]), read(world)] == [first, second]
    overview = world.ok("usage")
    assert all(usage["selector"] in overview for usage in (first, second))
    assert re.search(r"alice +2 +4.00", overview)


def test_node_hours_accumulate_when_the_same_cluster_object_is_stopped_and_started_again(world):
    cluster = world.creator().create_cluster("a")
    for _ in range(2):
        cluster.start()
        world.advance(HOUR)
        cluster.stop()
    world.advance(HOUR)
    cluster.stop()
    assert cluster.usage().node_hours == hours(4)


def test_python_api_matches_cli_output(world):
    world.ok("start a")
    report(world, job(1, cpu_time=HOUR))
    cluster = elasticluster.load("a")
    assert cluster.usage().jobs[0].efficiency == 0.5
    cluster.stop()
    usage = elasticluster.usage("a")
    assert [usage] == [cluster.usage()] == elasticluster.usages()
    assert (usage.node_hours, usage.users[0].cpu_hours) == (read(world)["node_hours"], 2)
    with pytest.raises(ClusterNotFound):
        elasticluster.usage("b")


@pytest.mark.parametrize(
    "name", ["=1+1", " @SUM(A1)", "a;-2+3", '+a,"b"\n1,2', "\x1b]0;title\x07\r", "\t=1", "\ud800\u202e"]
)
def test_job_names_are_escaped_in_terminal_and_csv_output(world, name):
    world.ok("start a")
    report(world, job(name, name=name, user=name, nodes=name), missing=[name])
    assert read(world)["jobs"][0]["name"] == name
    for command in ("usage", "usage a --jobs", "usage --csv", "usage a --jobs --csv"):
        assert world.ok(command).replace("\n", "").isprintable()
    report(world, job(name, name=name, user=name, nodes=name))
    for option, count in (("--jobs", 2), ("", 3)):
        text = world.ok(f"usage a --csv {option}")
        rows = [*csv.reader(io.StringIO(text))]
        assert [*map(len, rows)] == [len(rows[0])] * count
        cells = [cell for row in (*rows, *csv.reader(io.StringIO(text), delimiter=";")) for cell in row]
        assert [cell for cell in cells if cell.lstrip().startswith(tuple("=+-@"))] == []


def test_csv_times_are_in_utc(world):
    world.ok("start a")
    report(world, job(1))
    (row,) = csv.DictReader(io.StringIO(world.ok("usage a --jobs --csv")))
    assert (row["started"], row["cpu_hours"], row["exit_code"]) == ("2027-01-15T08:00:00Z", "2", "")


@pytest.mark.parametrize(
    "field", [{"state": "odd"}, {"cpus": "2"}, {"started": 1e30}, {"elapsed": float("nan")}]
)
def test_invalid_job_record_does_not_prevent_valid_jobs_from_being_listed(world, field):
    world.ok("start a")
    report(world, job(1), job(2) | field)
    usage = read(world)
    assert list_states(usage) == [("1", "completed")]
    assert f"'{next(iter(field))}'" in usage["missing"][0]


def test_truncated_usage_files_are_rebuilt_only_while_the_cluster_is_running(world):
    def truncate():
        saved = get_history(world)
        data = saved.read("jobs.jsonl")
        saved.write("jobs.jsonl", data[: data.index(b"\n") + 20])
        saved.write("usage.json", saved.read("usage.json")[:20])

    world.ok("start a")
    report(world, job(1), job(2), time=NOW + 9 * HOUR)
    read(world)
    truncate()
    usage = read(world)
    assert (len(usage["jobs"]), usage["missing"]) == (2, [])
    world.ok("stop a -y")
    truncate()
    usage = read(world)
    assert (len(usage["jobs"]), usage["node_hours"], len(usage["missing"])) == (1, None, 2)


def test_oldest_jobs_are_dropped_at_the_size_limit(world, monkeypatch):
    monkeypatch.setattr(jobs, "MAX_FILE_SIZE", 2**20 + 1000)
    world.ok("start a")
    report(world, *map(job, range(20)))
    world.ok("stop a -y")
    usage = read(world)
    assert 0 < len(usage["jobs"]) < 20
    assert (usage["jobs"][-1]["id"], len(usage["missing"])) == ("19", 1)


def test_batch_system_without_usage_script_is_reported(world):
    world.config["setup/test"] |= {"frontend_groups": "pbspro_master", "compute_groups": "pbspro_worker"}
    world.config["setup/test"]["global_var_pbspro_preinstalled"] = "yes"
    cluster = world.creator().create_cluster("a")
    cluster.start()
    Handle.of(cluster).adopt(replace(cluster.record, home_server="frontend001"))
    cluster.repository.save_or_update(cluster)
    assert "pbspro" in read(world)["missing"][0]


def test_unknown_cluster_is_an_error_but_empty_history_is_not(world):
    assert world.run("usage nope").code == ClusterNotFound.exit_code
    assert read_all(world) == []


def test_query_during_shutdown_does_not_overwrite_the_final_job_history(world, monkeypatch):
    world.ok("start a")
    report(world, job(1), job(2, "running"))

    def lose_connection(*_args):
        patch.undo()
        world.creator().load_cluster("a").stop()
        raise ReadinessError("connection reset")

    with monkeypatch.context() as patch:
        patch.setattr(SshProber, "output", lose_connection)
        read(world)
    usage = read(world)
    assert (list_states(usage), usage["missing"]) == ([("1", "completed"), ("2", "interrupted")], [])


@pytest.mark.parametrize(("answers", "state"), [(True, "pending"), (False, "unknown")])
def test_job_of_a_stopped_cluster_is_shown_as_pending_only_if_the_final_job_query_succeeded(
    world, answers, state
):
    world.ok("start a")
    report(world, job(1, "pending"))
    read(world)
    if not answers:
        frontend = world.records()["a"].node("frontend001")
        MemoryProvider.service.set_state(frontend.instance_id, InstanceState.STOPPED)
    world.ok("stop a -y")
    assert list_states(read(world)) == [("1", state)]


@pytest.mark.requires("linux")
def test_usage_and_events_are_kept_after_a_run_destroys_its_cluster(world, monkeypatch, tmp_path):
    world.config["cluster/a"]["hourly_cost"] = 1
    monkeypatch.chdir(tmp_path)
    Path("job.sh").write_text("exit 7\n")
    Path("job.py").write_text(SCHEDULER)
    monkeypatch.setattr(AnsibleSetupProvider, "find_job_script", lambda *_: ("frontend001", Path("job.py")))

    def run_agent_locally(remote):
        for scheduler in world.nodes.schedulers.values():
            scheduler.usage = {"jobs": [job(1, "failed", exit_code=7)]}
        return locate_local_agent()(remote)

    monkeypatch.setattr(Remote, "_locate", run_agent_locally)
    result = world.run("run a job.sh")
    assert (result.code, world.records()) == (7, {}), result.output
    (usage,) = read_all(world)
    assert (usage["state"], list_states(usage), usage["missing"]) == ("stopped", [("1", "failed")], [])
    assert "the job exited with 7" in world.ok(f"logs {usage['name']}")
