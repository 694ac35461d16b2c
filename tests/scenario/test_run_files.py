"""The files of a run are exact, or the run says that they are not. The real agent runs on this host."""

import os
import shutil
import subprocess
from pathlib import Path
from unittest.mock import Mock

import pytest
from tests.simulation.world import create_world
from tests.support.local_runner import locate_local_agent
from tests.support.projects import CLUTTER, create_clutter

import elasticluster
from elasticluster._node.files import copier
from elasticluster.cluster import ClusterKeptWarning
from elasticluster.cluster._access import copy, transfers
from elasticluster.cluster._access.copy import Copied
from elasticluster.cluster._jobs.remote import DisconnectedError, Remote
from elasticluster.exceptions import ClusterError
from elasticluster.providers.ansible_provider import AnsibleSetupProvider

pytestmark = [pytest.mark.integration, pytest.mark.requires("linux")]

SCHEDULER = """
import json, subprocess, sys
if sys.argv[1] == "submit":
    subprocess.run(sys.argv[2], capture_output=True)
print(json.dumps({"directives": [], "id": 1, "state": "finished", "directories": []}))
"""


@pytest.fixture
def world(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    Path("job.py").write_text(SCHEDULER)
    Path("job.sh").write_text("grep -r --exclude=job.sh . . | sort >../seen; mv ../seen .\n")
    wrapper = []
    if os.getuid() == 0:  # the agent must not bypass permissions
        wrapper = [shutil.which("setpriv"), "--bounding-set=-dac_override,-dac_read_search"]
    with create_world("fake", tmp_path) as world:
        world._patch.setattr(Remote, "_locate", locate_local_agent(*wrapper))
        script = ("frontend001", tmp_path / "job.py")
        world._patch.setattr(AnsibleSetupProvider, "find_job_script", lambda *_: script)
        yield world


def write(files):
    """Create files with a fixed time, as an archive does."""
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)
        os.utime(name, (10**9, 10**9))


def intercept(world, verb, action):
    """Call `action` with the job's working directory just before the first such request."""
    request, actions = Remote.request, [action]

    def intercepted(remote, name, *args, **options):
        if name == verb and actions:
            actions.pop()(next(Path.home().glob("elasticluster-runs/*/work")))
        return request(remote, name, *args, **options)

    world._patch.setattr(Remote, "request", intercepted)


def test_project_makes_the_round_trip_without_its_environment_and_secrets(world):
    world.config["cluster/other"] = {"backup_key_file": Path("in/backup.key").resolve()}
    write({"in/backup.key": "key", "in/.env": "A=1", "out/seen": "edited"})
    create_clutter("in")
    Path("job.sh").write_text("echo $(ls -A) $(stat -c %a .env) >seen; mkdir .venv; touch .venv/pyvenv.cfg\n")
    output = world.ok("run a job.sh --upload in --results out")
    assert all(path in output for path in (*CLUTTER, "backup.key (secret)", "Not fetched: .venv"))
    assert list_results() == ["seen", "seen.1"]
    assert {*Path("out/seen").read_text().split()} == {".env", "job.sh", "src", "600"}


def test_repeated_upload_option_merges_the_directories(world):
    write({"code/lib/a": "1", "data/lib/b": "2"})
    world.ok("run a job.sh --upload code --upload data --upload ./code --results out")
    assert Path("out/seen").read_text().split() == ["./lib/a:1", "./lib/b:2"]


def test_file_in_two_upload_directories_is_rejected_before_the_start(world):
    write({"code/lib/a": "1", "data/lib/a": "2"})
    result = world.run("run a job.sh --upload code --upload data")
    assert (result.code, "code/lib/a" in result.output, "data/lib/a" in result.output) == (255, True, True)
    assert "Starting" not in result.output


def test_resumed_upload_sends_only_other_contents_and_drops_deleted_files(world):
    def disconnect(_work):
        write({"in/params": "alpha=2"})
        shutil.rmtree("in/old")
        raise DisconnectedError("dropped")

    write({"in/params": "alpha=1", "in/same": "a", "in/old/x": "b"})
    intercept(world, "install", disconnect)
    world._patch.setattr("elasticluster.cluster._jobs.remote._RETRY_DELAY", 0)
    output = world.ok("run a job.sh --upload in --results out")
    assert Path("out/seen").read_text().split() == ["./params:alpha=2", "./same:a"]
    assert "Uploading 1 file (7 " in output


def test_files_that_change_during_the_upload_or_the_fetch_are_transferred_or_reported(world):
    def change_input(_work):
        Path("in/gone").unlink()
        Path("in/grows").write_text("longer")

    write({"in/gone": "a", "in/grows": "b"})
    Path("job.sh").write_text("cp grows final.tmp; echo a >ckpt")
    intercept(world, "receive", change_input)
    intercept(
        world, "send", lambda work: [(work / "ckpt").unlink(), (work / "final.tmp").rename(work / "final")]
    )
    output = world.ok("run a job.sh --upload in --results out")
    assert {path.name: path.read_text() for path in Path("out").iterdir()} == {"final": "longer"}
    assert all(name in output for name in ("gone", "ckpt"))
    assert not world.records()


@pytest.mark.full
def test_result_that_is_rewritten_with_the_same_size_and_time_is_fetched_again(world):
    Path("job.sh").write_text("printf a >result; touch -d @1000000000 result")
    intercept(world, "clean", lambda work: write({work / "result": "b"}))
    world.ok("run a job.sh --results out")
    assert (Path("out/result").read_text(), Path("out/result.1").read_text()) == ("b", "a")


@pytest.mark.full
def test_staged_result_with_other_contents_is_not_resumed(world):
    def receive_wrong_bytes(_source, target, _count):
        world._patch.setattr(copier, "receive_chunks", receive_chunks)
        target.write(b"b")
        raise DisconnectedError("dropped")

    receive_chunks = copier.receive_chunks
    Path("job.sh").write_text("printf aa >result")
    world._patch.setattr(copier, "receive_chunks", receive_wrong_bytes)
    world._patch.setattr("elasticluster.cluster._jobs.remote._RETRY_DELAY", 0)
    world.ok("run a job.sh --results out")
    assert Path("out/result").read_text() == "aa"


def test_unreadable_result_behind_a_link_keeps_the_cluster(world):
    Path("job.sh").write_text("mkdir ../far; ln -s ../far link; echo a | tee link/a >link/b; chmod 0 link/b")
    result = world.run("run a job.sh --results out")
    assert (result.code, "far/b" in result.output) == (255, True), result.output
    assert Path("out/link/a").exists()
    assert world.records()


def test_incomplete_download_keeps_the_cluster_of_a_with_block(world):
    world.ok("list")  # writes the configuration
    world._patch.setattr(transfers, "copy_files", Mock(return_value=Copied(is_exact=False)))
    with (
        pytest.warns(ClusterKeptWarning, match="download of out"),
        elasticluster.start("a") as cluster,
        pytest.raises(ClusterError, match="kept changing"),
    ):
        cluster.download("out")
    assert world.records()


def test_copy_fails_if_files_kept_changing(world):
    world.ok("start a")
    for module in (copy, transfers):
        world._patch.setattr(module, "copy_files", Mock(return_value=Copied(is_exact=False)))
    result = world.run("cp a:out .")
    assert (result.code, "kept changing" in result.output) == (1, True), result.output
    with pytest.raises(ClusterError, match="kept changing"):
        elasticluster.load("a").upload("in")


PIPELINE = """mkdir -p results/tmp work/a/index
echo 1 >work/a/out.csv; echo 22 >work/a/index/part; echo 333 >work/big; touch results/final.csv results/tmp/x
ln -s final.csv results/latest; ln -s $PWD/work/a/* results; ln -s work/a top
"""


def list_results():
    paths = (path for path in Path("out").rglob("*") if path.is_symlink() or path.is_file())
    return sorted(f"{path.relative_to('out')}{'@' * path.is_symlink()}" for path in paths)


@pytest.mark.parametrize(
    ("patterns", "expected", "left"),
    [
        ("'results/**'", "final.csv index/part latest@ out.csv tmp/x", "1 file (4 B)"),
        ("./results --fetch '!tmp' --fetch '!*.csv'", "index/part latest", "3 files (6 B)"),
        ("'!work' --fetch '!top'", "final.csv index/part latest@ out.csv tmp/x", "1 file (4 B)"),
        ("'top/*.csv'", "../top/out.csv", "4 files (7 B)"),
    ],
)
def test_fetch_returns_only_matching_files_with_the_targets_of_their_links(world, patterns, expected, left):
    Path("job.sh").write_text(PIPELINE)
    output = world.ok(f"run a job.sh --results out --fetch {patterns}")
    assert list_results() == [os.path.normpath(f"results/{name}") for name in expected.split()]
    assert output.index(f"Left behind {left}") < output.index("Deleted the job's directory")
    assert world.records() == {}


@pytest.mark.parametrize("target", ["a", "--on a"])
@pytest.mark.parametrize(
    ("ending", "pattern", "code", "warning"),
    [("", "reslts", 255, "`--fetch reslts` selects no result"), ("exit 3", "*.csv", 3, "The run failed")],
)
def test_unfetched_files_are_kept_if_they_may_be_needed(world, target, ending, pattern, code, warning):
    Path("job.sh").write_text(PIPELINE + ending)
    if "--on" in target:
        world.ok("start a")
    result = world.run(f"run {target} job.sh --results out --fetch results --fetch '{pattern}'")
    assert (result.code, warning in result.output) == (code, True), result.output
    assert [record.paused for record in world.records().values()] == [target == "a"]
    assert [path.read_text() for path in Path().rglob("work/work/big")] == ["333\n"]
    if not ending:
        hint = result.output.split("To get all its files: elasticluster ")[1].splitlines()[0]
        assert [command.split()[0] for command in hint.split(" && elasticluster ")] == (
            ["resume", "cp"] if target == "a" else ["cp"]
        )
        assert ("/work/' " in hint) == (target == "a")  # its own cluster's `NAME:` is the home directory


@pytest.mark.parametrize("pattern", ["results/**/*.csv", "results/a/*.csv"])
def test_fetch_looks_behind_a_linked_directory_and_resolves_the_links_in_it(world, pattern):
    script = "mkdir -p work/a results; ln -s $PWD/work/a results/a; cd work/a; echo precious >v2.dat"
    Path("job.sh").write_text(f"{script}; ln -s v2.dat final.csv; ln -s . loop; ln -s self self\n")
    world.ok(f"run a job.sh --results out --fetch '{pattern}'")
    assert list_results() == ["results/a/final.csv"]
    assert Path("out/results/a/final.csv").read_text() == "precious\n"


@pytest.mark.parametrize("pattern", ["!*.txt", "results/**"])
def test_files_are_kept_if_negations_or_broken_links_leave_no_result(world, pattern):
    Path("job.sh").write_text("echo 1 >a.txt; mkdir results; ln -s absent results/b.txt\n")
    result = world.run(f"run a job.sh --fetch '{pattern}'")
    assert (result.code, "selects no result" in result.output) == (255, True)
    assert [record.paused for record in world.records().values()] == [True]


def test_attach_remembers_the_patterns_unless_it_gets_others(world):
    Path("job.sh").write_text(PIPELINE)
    for option, expected in (("", "results/final.csv"), ("--fetch big", "work/big")):
        name = world.ok("run a job.sh --results out --fetch final.csv --detach").split()[-1]
        world.ok(f"run --attach {name} {option}")
        assert list_results() == [expected]
        shutil.rmtree("out")


@pytest.mark.parametrize("pattern", ["''", ".", "../x", "'~/x'"])
def test_pattern_that_cannot_name_a_result_is_rejected_at_once(world, pattern):
    result = world.run(f"run a job.sh --fetch {pattern}")
    assert (result.code, "in `--fetch`" in result.output, world.records()) == (255, True, {})


def test_sweep_of_ten_thousand_tasks_is_polled_every_five_seconds(world):
    def pretend_to_run(remote, verb, **args):
        reply = call(remote, verb, **args)
        if verb == "follow" and not sleep.called:
            return {**reply, "state": {"state": "running"}, "outcome": None, "started": 10_000}
        return reply

    call, sleep = Remote.call, Mock()
    world._patch.setattr(Remote, "call", pretend_to_run)
    world._patch.setattr("elasticluster.cluster._jobs.remote.SystemClock.sleep", sleep)
    world.ok("run a job.sh --results out")
    sleep.assert_any_call(5)


@pytest.mark.full
def test_input_and_results_may_be_a_thousand_levels_deep(world):
    deep = "d/" * 1000
    subprocess.run(["mkdir", "-p", f"in/{deep}"], check=True)
    try:
        Path(f"in/{deep}a").write_text("a")
        Path("job.sh").write_text(f"cp {deep}a {deep}b")
        world.ok("run a job.sh --upload in --results out")
        assert Path(f"out/{deep}b").read_text() == "a"
    finally:
        subprocess.run(["rm", "-rf", "in", "out", "elasticluster-runs"], check=True)  # rmtree is recursive
