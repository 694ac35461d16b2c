"""`run --rerun` with the real agent and launcher on this computer, and a scheduler that runs jobs at once."""

from pathlib import Path

import pytest
from tests.simulation.world import create_world
from tests.support.local_runner import locate_local_agent

from elasticluster import Run
from elasticluster.cluster._jobs.remote import Remote
from elasticluster.exceptions import ClusterError
from elasticluster.providers.ansible_provider import AnsibleSetupProvider

pytestmark = [pytest.mark.integration, pytest.mark.requires("linux")]

SCHEDULER = """
import json, subprocess, sys
if sys.argv[1] == "submit":
    subprocess.run(sys.argv[2], capture_output=True)
print(json.dumps({"directives": [], "id": 1, "state": "finished", "directories": []}))
"""
PIPELINE = """
echo "$*" >>attempts
[ -e step1 ] || { echo slow >>step1; echo edited >>state; }
[ "$(cat rule)" = repaired ] || exit 3
cat step1 state attempts >result
"""


@pytest.fixture
def world(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    Path("in").mkdir()
    files = {"job.py": SCHEDULER, "job.sh": PIPELINE, "in/rule": "broken", "in/state": "", "in/spare": ""}
    for name, text in files.items():
        Path(name).write_text(text)
    with create_world("fake", tmp_path) as world:
        world._patch.setattr(Remote, "_locate", locate_local_agent())
        script = ("frontend001", tmp_path / "job.py")
        world._patch.setattr(AnsibleSetupProvider, "find_job_script", lambda *_: script)
        yield world


def fail(world, target="a"):
    """Run the broken pipeline, and return the command that the failure suggests."""
    result = world.run(f"run {target} job.sh --upload in --fetch result --results out -- first")
    assert result.code == 3, result.output
    return result.find_command("run --rerun")


def test_rerun_keeps_finished_steps_and_edited_inputs_and_then_destroys_the_cluster(world):
    rerun = fail(world)
    Path("in/rule").write_text("repaired")
    Path("in/spare").unlink()
    output = world.ok(f"{rerun} --fetch '*' -- second")
    assert Path("out/result").read_text().split() == ["slow", "edited", "first", "second"]
    assert sorted(path.name for path in Path("out").iterdir()) == ["attempts", "result", "state", "step1"]
    assert "stay in the job's directory: spare" in output
    assert (world.records(), Path("elasticluster-runs").exists()) == ({}, False)


def test_rerun_that_fails_in_any_way_keeps_the_cluster_paused_and_can_be_repeated(world):
    rerun, request = fail(world), Remote.request

    def fail_upload(remote, verb, *args, **options):
        if verb == "install":
            raise ClusterError("No space left on device")
        return request(remote, verb, *args, **options)

    def check(command, code):
        result = world.run(command)
        (record,) = world.records().values()
        assert (result.code, record.paused, record.runs) == (code, True, ()), result.output
        return result

    check(f"{rerun} --set start_timeout=soon", 255)
    assert check(f"{rerun} --fetch '*'", 3).find_command("run --rerun") == rerun
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Remote, "request", fail_upload)
        assert check(rerun, 255).find_command("run --rerun") == rerun
    assert check(rerun.replace("--rerun", "--attach"), 255).find_command("run --rerun") == rerun
    Path("in/rule").write_text("repaired")
    world.ok(f"{rerun} --set start_timeout=777 --keep")
    (record,) = world.records().values()
    assert (record.start_timeout, record.limits.default_idle) == (777, True)
    assert Path("out/result").read_text().split() == ["slow", "edited", "first", "first", "first"]


def test_python_rerun_on_a_shared_cluster_fetches_what_the_first_attempt_wrote_behind_a_link(world):
    link = "[ -e linked ] || { mkdir ~/big; echo early >~/big/file; ln -s ~/big linked; }"
    Path("job.sh").write_text(link + PIPELINE)
    world.ok("start a")
    rerun = fail(world, "--on a")
    Path("in/rule").write_text("repaired")

    def program(creator):
        assert Run.rerun(creator.load_cluster("a"), fetch="linked").wait().exit_code == 0

    result = world.call(program)
    assert result.code == 0, result.output
    assert Path("out/linked/file").read_text() == "early\n"
    assert (world.records()["a"].kept_runs, Path("elasticluster-runs").exists()) == ((), False)
    result = world.run(rerun)
    assert (result.code, "--keep" in result.output) == (255, True)
