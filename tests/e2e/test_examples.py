"""Runs the commands in each example's README verbatim."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.examples import blocks, commands, follow, typed
from tests.support.e2e.pipelines import use_local_packages
from tests.support.e2e.runs import assert_nothing_left, list_files
from tests.support.paths import ROOT

from elasticluster import Cluster, JsonRepository
from elasticluster.conf import make_creator

pytestmark = [pytest.mark.e2e, pytest.mark.integration]

LISTENS_ELSEWHERE = """sudo mkdir /etc/systemd/system/memcached.service.d
printf '[Service]\\nExecStart=\\nExecStart=/usr/bin/memcached -u memcache -p 1\\n' |
sudo tee /etc/systemd/system/memcached.service.d/elsewhere.conf
sudo systemctl daemon-reload
sudo systemctl restart memcached
"""


@pytest.fixture
def somebody(new_user: Any) -> Iterator[Any]:
    """Yield a user whose clusters are destroyed on teardown."""
    user = new_user("example")
    yield user
    for record in (user.home / ".elasticluster/storage").glob("*.json"):
        user.run("stop", "--yes", "--force", record.stem)


@pytest.mark.full
def test_custom_role_example_starts_and_reports_health(somebody: Any) -> None:
    _, start, _, status, ask, _, stop = commands("own-role")
    started, shown, memory = follow(somebody, [start, status, ask.replace("cache003", "cache002")])
    assert started.endswith("Your cluster `cache` is ready!\n")
    assert shown.endswith("Cluster `cache` is healthy.\n")
    assert memory == f"STAT limit_maxbytes {32 * 2**20}\n"

    somebody.ok("ssh", "cache", "-n", "cache002", stdin=LISTENS_ELSEWHERE)
    again = typed(somebody, "elasticluster --config examples/own-role/config setup cache")
    assert again.returncode == 4
    assert "cache002:11211: Connection refused" in again.stdout + again.stderr
    follow(somebody, [stop])


@pytest.mark.full
def test_custom_role_example_can_be_baked_and_resized(somebody: Any) -> None:
    bake, start, resize, *_, remove, stop = commands("own-role")
    baked, _, resized, removed = follow(somebody, [bake, start, resize, remove])
    assert "cache" in baked
    assert resized.endswith("Your cluster `cache` is ready!\n")
    assert "cache003" in removed
    follow(somebody, [stop, f"{bake} --remove"])
    assert somebody.ok("list") == "No clusters found.\n"


@pytest.mark.full
def test_slurm_features_example_has_valid_configuration(somebody: Any) -> None:
    start, *_ = commands("slurm-features")
    (planned,) = follow(somebody, [f"{start} --dry-run"])
    nodes = re.findall(r"^  \+ (\w+) ", planned, flags=re.MULTILINE)
    assert nodes == ["frontend001", "submit001", "small001", "large001"]
    creator = make_creator(str(ROOT / "examples/slurm-features/config"), str(somebody.home))
    creator.create_setup_provider("features").check(creator.create_cluster("features").record)


@pytest.mark.full
def test_slurm_features_example_runs(somebody: Any) -> None:
    start, partitions, large, short, records, stop = commands("slurm-features")
    started, listed, *hosts = follow(somebody, [start, partitions, large, short])
    assert started.endswith("Your cluster `features` is ready!\n")
    assert listed in (ROOT / "examples/slurm-features/README.md").read_text(encoding="utf-8")
    assert hosts == ["large001\n", "small001\n"]
    wait_for(lambda: "alice|research|short\n" in follow(somebody, [records])[0])
    follow(somebody, [stop])
    assert somebody.ok("list") == "No clusters found.\n"


@pytest.mark.full
def test_pipeline_example_scales_from_zero_and_returns_only_its_result(somebody: Any, engine: Any) -> None:
    use_local_packages(somebody, engine)
    done = typed(somebody, "\n".join(commands("pipeline")), timeout=5400)
    assert (done.returncode, "WARNING: " in done.stderr) == (0, False), done.stderr
    assert len(re.findall(r"Follow-on job \d+ .*failed: exit code 1", done.stderr)) == 1, done.stderr
    assert list_files(somebody.home / "pipeline") == ["results/pi.txt"]
    assert float((somebody.home / "pipeline/results/pi.txt").read_text()) == pytest.approx(3.1416, abs=0.01)
    assert_nothing_left(somebody, engine)


PACKAGES = ("own-cloud", "own-setup-provider", "own-command")


@pytest.fixture(scope="module")
def packages(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Install the example packages into a temporary directory."""
    folder = tmp_path_factory.mktemp("packages")
    first = [commands(example)[0] for example in PACKAGES]
    assert first == [f"python -m pip install ./examples/{example}" for example in PACKAGES]
    paths = [ROOT / "examples" / example for example in PACKAGES]
    options = ["--quiet", "--no-deps", "--target", folder]
    subprocess.run([sys.executable, "-m", "pip", "install", *options, *paths], check=True, timeout=300)
    return folder


@pytest.fixture
def equipped(somebody: Any, packages: Path, monkeypatch: pytest.MonkeyPatch) -> Any:
    """Return a user who has installed these packages."""
    monkeypatch.setenv("PYTHONPATH", str(packages))
    return somebody


def run_python(user: Any, program: str) -> str:
    """Run Python code in a subprocess and return its stdout."""
    command = [sys.executable, "-c", program]
    done = subprocess.run(
        command, env=user.environment(), cwd=user.home, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


def test_custom_cloud_example_runs(equipped: Any) -> None:
    start, greet, stop = commands("own-cloud")[1:]
    started, greeting = follow(equipped, [start, greet])
    assert started.endswith("Your cluster `loop` is set up, not verified: greeted\n")
    assert greeting == "hello from a node\n"
    assert len(list((equipped.home / ".loopback-cloud").iterdir())) == 2
    follow(equipped, [stop])
    assert list((equipped.home / ".loopback-cloud").iterdir()) == []
    assert equipped.ok("list") == "No clusters found.\n"


@pytest.mark.parametrize(
    "repository",
    ['PickleRepository("~/my-clusters")', 'SqlRepository("sqlite:///~/my-clusters/clusters.db")'],
)
def test_custom_cloud_python_example_runs_across_two_processes(equipped: Any, repository: str) -> None:
    (program,) = blocks("own-cloud", "python")
    printed = 'PickleRepository("~/my-clusters")'
    assert program.count(printed) == 2
    imports = "from elasticluster import PickleRepository, SqlRepository\n"
    begin, end = program.replace(printed, repository).split("same = ")
    assert run_python(equipped, imports + begin) == "True\n"
    (machine,) = (equipped.home / "my-machines").iterdir()
    assert machine.name.startswith("mine-worker001-")
    run_python(equipped, f"{imports}same = {end}")
    assert list((equipped.home / "my-machines").iterdir()) == []
    assert [path.name for path in (equipped.home / "my-clusters").glob("[!.]*")] in ([], ["clusters.db"])


def test_custom_setup_provider_example_runs(equipped: Any) -> None:
    start, show, stop = commands("own-setup-provider")[1:]
    started, shown = follow(equipped, [start, show])
    assert started.endswith("Your cluster `scripted` is set up, not verified: ScriptSetup\n")
    assert shown == "This is worker001, of the groups: tools viewers\n"
    follow(equipped, [stop])


def test_custom_repository_example_runs(equipped: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PYTHONPATH", str(ROOT / "examples/own-repository"))
    (program,) = blocks("own-repository", "python")
    assert run_python(equipped, program) == "remembered ['worker001']\n"


def test_custom_command_example_runs(equipped: Any) -> None:
    help_, every, some = commands("own-command")[1:]
    cluster = Cluster("slurm", repository=JsonRepository(str(equipped.home / ".elasticluster/storage")))
    for kind in ("frontend", "compute"):
        cluster.add_node(kind, "debian-13", "debian", "1cpu-1ram", "default")
    cluster.repository.save_or_update(cluster)
    helped, all_, workers = follow(equipped, [help_, every, some])
    assert "--kind KIND" in helped
    assert (all_, workers) == ("frontend001 -\ncompute001 -\n", "compute001 -\n")
    (overview,) = follow(equipped, ["elasticluster --help"])
    assert "Print the address of each node of a cluster." in overview
    cluster.repository.delete(cluster)
