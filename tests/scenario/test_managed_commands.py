"""`autoscale`, `status` and the main loop of a managed autoscaler, whose rounds run in this process."""

import json
import time
from dataclasses import asdict, replace
from importlib.resources import files

import jsonschema
import pytest
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world

from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._installation import control
from elasticluster.cluster._installation.report import RoundReport, locate_report
from elasticluster.cluster._managed.rounds import ManagedLoop
from elasticluster.cluster._run.detached import report_finished_work
from elasticluster.cluster._workflows.scale import Scale
from elasticluster.exceptions import CredentialsError, ReadinessError
from elasticluster.model import Identity, ManagedAutoscaler, RunRecord
from elasticluster.providers.capabilities import Capabilities

DAY = 86400
SCHEMA = json.loads(files("elasticluster").joinpath("schemas/status.schema.json").read_text())


class Managed:
    """The running cluster `a` and its service. A triggered round runs at once."""

    def __init__(self, world):
        world.ok("start a")
        self.world, self.scheduler = world, world.nodes.schedulers["a"]
        self.amend(autoscaler=ManagedAutoscaler())
        self.loop = ManagedLoop(self.load())
        self.loop.step()

    def load(self):
        return self.world.creator().load_cluster("a")

    def amend(self, **changes):
        cluster = self.load()
        cluster.repository.store.save(replace(cluster.record, **changes))

    def read_report(self):
        return self.loop and RoundReport.parse(locate_report(Handle.of(self.loop.cluster)).read_text())

    def trigger_round(self):
        assert self.loop.step()

    def query_status(self, code=0):
        result = self.world.run("status a --json")
        assert result.code == code, result.output
        data = json.JSONDecoder().raw_decode(result.output)[0]
        jsonschema.validate(data, SCHEMA)
        return data["autoscaling"]["managed"]


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"] |= {"compute_nodes": 0, "compute_nodes_max": 2}
        yield world


@pytest.fixture
def patch(world):
    with pytest.MonkeyPatch.context() as patch:  # undone before the world's own patches
        yield patch


@pytest.fixture
def managed(world, patch):
    patch.setattr(MemoryProvider, "capabilities", Capabilities(local_autoscaler=True))
    managed = Managed(world)
    patch.setattr(control, "find_service", lambda _cluster: managed)
    return managed


def break_listing(patch, error):
    def fail(*_args, **_kwargs):
        raise error

    patch.setattr(Scale, "plan", fail)


def test_autoscale_with_once_flag_triggers_one_autoscaler_iteration_and_prints_the_result(managed):
    assert "No nodes to add or remove" in managed.world.run("autoscale a --once").output
    managed.scheduler.submit(1)
    assert "Add 1 compute node" in managed.world.run("autoscale a --once").output
    assert len(MemoryProvider.service.machines) == 2
    assert managed.read_report().finished == 3


@pytest.mark.parametrize(("error", "code"), [(CredentialsError("denied"), 77), (KeyError("denied"), 1)])
def test_autoscaler_survives_errors_and_shows_them_in_its_status(managed, error, code):
    with pytest.MonkeyPatch.context() as patch:
        break_listing(patch, error)
        result = managed.world.run("autoscale a --once")
        assert (result.code, "denied" in result.output) == (code, True)
        assert managed.query_status()["state"] == "running"
        managed.trigger_round()
        managed.trigger_round()
    service = managed.query_status(ReadinessError.exit_code)
    assert (service["state"], "denied" in service["error"]) == ("failing", True)
    managed.trigger_round()
    assert managed.query_status() == {"node": None, "state": "running", "error": None, "identity": None}


def test_autoscale_with_once_flag_tolerates_a_brief_outage(managed, patch):
    read, outage = managed.read_report, iter([False, True, True])

    def read_report():
        if next(outage, False):
            raise control._UnreachableError("no answer")
        return read()

    patch.setattr(managed, "read_report", read_report)
    assert managed.world.run("autoscale a --once").code == 0


def test_dead_autoscaler_service_makes_the_cluster_unhealthy(managed):
    managed.loop = None
    assert managed.query_status(ReadinessError.exit_code)["state"] == "stopped"
    for command in ("status a", "autoscale a --once", "autoscale a --install"):
        result = managed.world.run(command)
        assert result.code == ReadinessError.exit_code
        assert "setup a" in result.output
    assert managed.world.run("autoscale a --dry-run").code == 0


def test_autoscaler_exits_when_it_is_disabled(managed):
    managed.amend(autoscaler=None)
    assert not managed.loop.step()


@pytest.mark.parametrize(
    ("days", "lifetime", "warns", "code"),
    [(8, None, False, 0), (6, None, True, 0), (6, 5, False, 0), (6, 7, True, 0), (-1, None, True, 4)],
)
def test_status_warns_before_the_credential_expires(managed, days, lifetime, warns, code):
    now = time.time()
    identity = Identity(name="scaler\x1b[2J", owned=True, expires=now + days * DAY)
    timers = replace(managed.load().record.timers, expires=lifetime and now + lifetime * DAY)
    managed.amend(autoscaler=ManagedAutoscaler(identity=identity, node="frontend001"), timers=timers)
    assert managed.query_status(code)["identity"]["needs_renewal"] == warns
    output = managed.world.run("status a").output
    assert "running on frontend001" in output
    assert "scaler?[2J" in output
    assert ("setup a" in output) == warns


def test_resizing_does_not_apply_an_edit_that_disables_the_autoscaler(managed):
    assert "setup a" in managed.world.run("resize a --add 1:compute").output
    assert managed.load().record.autoscaler.enabled


@pytest.mark.parametrize(
    ("changes", "jobs", "finished"),
    [({}, 0, True), ({}, 1, False), ({"keep": True}, 0, False), ({"owns_cluster": False}, 0, False)],
)
def test_idle_limit_is_shortened_only_after_the_run_finishes(managed, changes, jobs, finished):
    run = RunRecord(name="a", phase="job", script="/job.sh", results="/results", owns_cluster=True)
    cluster, commands = managed.load(), []
    managed.scheduler.submit(jobs)
    planned = replace(Scale(Handle.of(cluster)).plan(), ask=lambda _node, command: commands.append(command))
    limits = replace(cluster.record.limits, pause_when_idle=1800)
    report_finished_work(replace(cluster.record, runs=(replace(run, **changes),), limits=limits), planned)
    assert bool(commands) == finished


@pytest.mark.parametrize(
    "text", ["", "[]", '{"pid": 1}', json.dumps(asdict(RoundReport.initial()) | {"pid": "1"})]
)
def test_malformed_autoscaler_report_is_parsed_as_none(text):
    assert RoundReport.parse(text) is None
