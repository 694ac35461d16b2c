"""How `pause`, `resume`, `status` and `run` treat held jobs. The controller's side has unit tests."""

import json
from pathlib import Path

import pytest
from tests.simulation.world import create_world
from tests.support.local_runner import locate_local_agent

from elasticluster.cluster._jobs.remote import Remote
from elasticluster.cluster._run import follow
from elasticluster.exceptions import ReadinessError
from elasticluster.providers.ansible_provider import AnsibleSetupProvider

# Job 7 runs when it is submitted, and again once it has been released.
SCHEDULER = """
import json, os, subprocess, sys
os.chdir(DIRECTORY)
if sys.argv[1] == "submit":
    os.symlink(sys.argv[2], "wrapper")
is_held = "7" in json.load(open("held"))
if sys.argv[1] == "cancel":
    open("cancelled", "w").close()
elif sys.argv[1] == "submit" or (sys.argv[1] == "state" and not is_held and not os.path.exists("again")):
    wrapper = os.readlink("wrapper")
    subprocess.run(wrapper, capture_output=True, cwd=os.path.dirname(wrapper) + "/../work")
    if sys.argv[1] == "state":
        open("again", "w").close()
state = "blocked" if is_held and not os.path.exists("cancelled") else "finished"
print(json.dumps({"directives": [], "id": 7, "state": state, "directories": []}))
"""


class Controller:
    """Answers for the holds script, from the file `held`."""

    def __init__(self, world):
        self.verbs = []
        self.hold({})
        world.nodes.schedulers["a"].control_holds = self

    def hold(self, causes):
        Path("held").write_text(json.dumps(causes))

    @property
    def held(self):
        return json.loads(Path("held").read_text())

    def __call__(self, verb, stdin):
        self.verbs.append(verb)
        held = self.held
        ids = stdin.split() if verb == "release" else held if verb == "list" else ()
        self.hold({key: cause for key, cause in held.items() if key not in stdin.split()})
        return json.dumps({"jobs": [{"id": key, "cause": held[key]} for key in ids]})


@pytest.fixture
def world(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    with create_world("fake", tmp_path) as world:
        world.ok("start a")
        yield world


@pytest.fixture
def controller(world):
    return Controller(world)


@pytest.fixture
def script(world, tmp_path):
    Path("job.py").write_text(SCHEDULER.replace("DIRECTORY", repr(str(tmp_path))))
    Path("job.sh").write_text("echo attempt\n")
    world._patch.setattr(Remote, "_locate", locate_local_agent())
    found = ("frontend001", tmp_path / "job.py")
    world._patch.setattr(AnsibleSetupProvider, "find_job_script", lambda *_: found)
    return "job.sh"


@pytest.mark.parametrize("command", ["resume a", "start a"])
def test_resuming_lists_the_held_jobs_with_a_command_that_releases_them(world, controller, command):
    world.ok("pause a --yes")
    controller.hold({"7": "interrupted", "9_2": "lost_workers"})
    result = world.run(command)
    assert (result.code, controller.verbs) == (0, ["pause", "recover", "list"])
    for output in (result.output, world.ok("status a")):
        assert "job 7, which was interrupted" in output
        assert "job 9_2, which was requeued" in output
    assert json.loads(world.ok("status a --json"))["held_jobs"] == [
        {"system": "slurm", "id": "7", "cause": "interrupted"},
        {"system": "slurm", "id": "9_2", "cause": "lost_workers"},
    ]
    assert "Released jobs 7, 9_2" in world.ok(result.find_command("resume a --release"))
    assert not controller.held


def test_python_releases_jobs_only_on_request(world, controller):
    def program(creator):
        cluster = creator.load_cluster("a")
        cluster.pause()
        controller.hold({"7": "interrupted"})
        cluster.resume(setup=True)
        assert [job.id for job in cluster.status().held_jobs] == ["7"]
        cluster.resume(release=True)

    result = world.call(program)
    assert (result.code, controller.held) == (0, {}), result.output


def test_resume_fails_only_if_it_was_to_release_the_jobs_that_it_cannot_list(world):
    def fail(*_args):
        raise ReadinessError("the controller is down")

    world.nodes.schedulers["a"].control_holds = fail
    world.ok("pause a --yes")
    assert "the controller is down" in world.ok("resume a")
    assert world.run("resume a --release").code == ReadinessError.exit_code


@pytest.mark.requires("linux")
@pytest.mark.parametrize("cause", ["interrupted", "lost_workers"])
def test_attaching_releases_only_the_jobs_of_the_run_and_reports_the_restart(
    world, controller, script, cause
):
    controller.hold({"7": cause, "70": cause})
    attach = world.run(f"run --on a {script} --detach").find_command("run --attach")
    output = world.ok(attach)
    assert controller.held == {"70": cause}
    assert "has restarted" in output
    assert not Path("cancelled").exists()


@pytest.mark.requires("linux")
def test_run_fails_if_its_job_is_held_for_losing_workers(world, controller, script):
    world._patch.setitem(follow.TIMEOUTS, "blocked", 0)
    controller.hold({"7": "lost_workers"})
    result = world.run(f"run --on a {script}")
    assert result.code == follow.FAILED
    assert "because a worker failed" in result.output
    assert "release" not in controller.verbs
