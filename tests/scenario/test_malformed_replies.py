"""Commands that get a malformed reply from a node report it, and treat its answer as unknown."""

import pytest
from tests.simulation.data import UPLOAD
from tests.simulation.faults import Fault
from tests.simulation.runs import Runs, Script
from tests.simulation.site import Site
from tests.simulation.world import create_world
from tests.support.flushes import write_key

INVALID = "sent an invalid reply"


@pytest.fixture
def site(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "job.sh").write_text("true\n")
    with create_world("fake", tmp_path) as world:
        site = Site(world, world._patch)
        Runs(site, world._patch).script = Script(results=tmp_path / "out")
        yield site


def run_with(site, command, call, reply, *, persists=True):
    site.faults.active = [Fault(call, persists=persists, reply=reply)]
    with site.acting({command.split()[0]}):
        result = site.world.run(command)
    assert site.faults.struck
    assert "Unexpected error" not in result.output
    site.faults.clear()
    return result


@pytest.mark.parametrize(("verb", "reply"), [("follow", "{"), ("list_changes", "[]"), ("clean", "{}")])
def test_run_keeps_its_cluster_and_can_be_attached_again(site, verb, reply):
    result = run_with(site, "run a job.sh --results out", f"node run {verb}", reply)
    assert (result.code, f"frontend001 {INVALID} to the `{verb}` request" in result.output) == (255, True)
    site.world.ok(result.find_command("run --attach"))
    assert (site.world.directory / "out/result").exists()


def test_run_repeats_a_request_whose_reply_was_truncated(site):
    assert run_with(site, "run a job.sh --results out", "node run submit", "{", persists=False).code == 0


def test_node_is_not_removed_if_its_pending_uploads_are_unknown(site):
    site.world.config["cluster/a"] |= {"buckets": "s3:b:/results", "bucket_key_file": write_key(site.world)}
    site.world.ok("start a")
    (worker,) = site.list_running("a", "compute")
    site.bucket_refuses = True
    site.data.write(UPLOAD, worker)
    for reply in ("{", "[]", "{}"):
        result = run_with(site, "remove-node a compute001 --yes", "node flush", reply)
        assert (INVALID in result.output, site.is_running(worker)) == (True, True), result.output


def test_autoscaler_and_usage_report_the_reply_and_remove_nothing(site):
    site.world.config["cluster/a"] |= {"compute_nodes": 0, "compute_nodes_max": 1, "autoscaler": "manual"}
    site.world.ok("start a")
    site.world.ok("resize a --add 1:compute")
    site.pass_time(3600)
    for reply in ("{", "[]", "{}"):
        for command in ("autoscale a --once", "usage a"):
            assert INVALID in run_with(site, command, "node command", reply).output
    assert site.list_running("a", "compute")


def test_frontend_with_a_malformed_store_is_not_taken_to_have_no_record(site):
    site.world.config["cluster/a"] |= {"compute_nodes": 0, "compute_nodes_max": 1, "autoscaler": "managed"}
    site.world.ok("start a")
    for reply in ("{", "[]", "{}"):
        result = run_with(site, "resize a --add 1:compute", "node store", reply)
        assert (result.code != 0, INVALID in result.output) == (True, True), result.output
    assert site.world.records()["a"].stored_on == "frontend001"
