"""Documented CLI behavior, on a fake cloud that stores each instance as a file."""

from __future__ import annotations

import json
import os
import pty
import shlex
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pytest
from tests.support.fork_server import run_cli
from tests.support.snapshots import Snapshot

pytestmark = pytest.mark.integration

CLOUD = """
import os
import threading
import time
from pathlib import Path

from elasticluster.providers import AbstractCloudProvider
from elasticluster.subcommands import AbstractCommand


class Mistaken(AbstractCommand):
    def setup(self, subparsers):
        subparsers.add_parser("mistaken").set_defaults(func=self.execute)

    def execute(self):
        return 1 / 0


class Files(AbstractCloudProvider):
    def start_instance(self, *given, cluster_name, node_name, **named):
        machine = Path(os.environ["MACHINES"], node_name)
        node_name = node_name.removeprefix(f"{cluster_name}-")
        with open("calls", "a") as calls:
            print("begin", node_name, file=calls, flush=True)
            time.sleep(0.1)
            print("end", node_name, file=calls)
        machine.touch()
        return machine.name

    def stop_instance(self, instance_id):
        Path(os.environ["MACHINES"], instance_id).unlink()

    def get_ips(self, instance_id):
        return ["127.0.0.1:1"]

    def is_instance_running(self, instance_id):
        return Path(os.environ["MACHINES"], instance_id).exists()
"""
ENTRY_POINTS = """
[elasticluster.cloud_providers]
files=cloud_of_files:Files

[elasticluster.commands]
mistaken=cloud_of_files:Mistaken
"""
CONFIG = """
[cloud/files]
provider=files

[login/me]
image_user=me

[setup/mine]
playbook_path=mine.yml
front_groups=mine
work_groups=mine

[cluster/plain]
cloud=files
login=me
setup=mine
image_id=any
flavor=any
start_timeout=0.2
front_nodes=1
work_nodes=2

[cluster/other]
cloud=files
login=me
setup=mine
image_id=any
flavor=any
start_timeout=0.2
work_nodes=1
"""


@dataclass
class Desk:
    """A CLI user of the file-backed cloud."""

    home: Path

    @property
    def environment(self) -> dict[str, str]:
        path = os.pathsep.join(filter(None, [str(self.home), os.environ.get("PYTHONPATH")]))
        places = {"HOME": str(self.home), "MACHINES": str(self.home / "machines"), "PYTHONPATH": path}
        return os.environ | places

    def command(self, *words: str) -> list[str]:
        return [sys.executable, "-m", "elasticluster", *words]

    def run(self, *words: str) -> subprocess.CompletedProcess[str]:
        return run_cli(words, env=self.environment, cwd=self.home)

    @property
    def machines(self) -> set[str]:
        return {path.name for path in (self.home / "machines").iterdir()}

    @property
    def calls(self) -> list[str]:
        return (self.home / "calls").read_text().splitlines()


@pytest.fixture
def desk(tmp_path: Path) -> Desk:
    (tmp_path / "machines").mkdir()
    (tmp_path / ".elasticluster").mkdir()
    (tmp_path / "cloud_of_files.py").write_text(CLOUD)
    installed = tmp_path / "cloud_of_files-1.dist-info"
    installed.mkdir()
    (installed / "METADATA").write_text("Metadata-Version: 2.1\nName: cloud_of_files\nVersion: 1\n")
    (installed / "entry_points.txt").write_text(ENTRY_POINTS)
    (tmp_path / ".elasticluster/config").write_text(CONFIG.replace("mine.yml", str(tmp_path / "mine.yml")))
    (tmp_path / "mine.yml").write_text("- hosts: all\n  gather_facts: false\n  tasks: []\n")
    return Desk(tmp_path)


@pytest.fixture
def begun(desk: Desk) -> Desk:
    """Start a cluster whose nodes never respond to SSH."""
    assert desk.run("start", "plain").returncode == 4
    assert desk.machines == {"plain-front001", "plain-work001", "plain-work002"}
    return desk


def test_vvvv_creates_instances_sequentially(desk: Desk) -> None:
    desk.run("-v", "start", "-vvv", "plain")
    nodes = ("front001", "work001", "work002")
    assert desk.calls == [f"{what} {node}" for node in nodes for what in ("begin", "end")]


def test_instances_are_created_in_parallel_by_default(begun: Desk) -> None:
    assert {call.split()[0] for call in begun.calls[:2]} == {"begin"}


def test_multiple_clusters_can_share_a_template(begun: Desk) -> None:
    begun.run("start", "plain", "--name", "second", "--nodes", "1:work")
    begun.run("start", "other")
    begun.run("stop", "--yes", "plain")
    assert begun.machines == {"second-front001", "second-work001", "other-work001"}
    listed = begun.run("list").stdout
    assert "  name:           other\n  template:       other\n" in listed
    assert "  name:           second\n  template:       plain\n" in listed
    assert "  name:           plain\n" not in listed


def test_untagged_legacy_instance_is_stopped_by_id(desk: Desk, snapshot: Snapshot) -> None:
    """It carries no tags of ours: the id in the file of the original is enough."""
    for machine in ("older-front001", "somebody-elses"):
        (desk.home / "machines" / machine).touch()
    node = {"name": "front001", "instance_id": "older-front001", "ips": ["127.0.0.1:1"], "kind": "front"}
    stored = {"name": "older", "template": "plain", "nodes": {"front": [node]}}
    folder = desk.home / ".elasticluster/storage"
    folder.mkdir()
    (folder / "older.yaml").write_text(json.dumps(stored))
    assert desk.run("list-nodes", "older").stdout == snapshot("older-front001")
    stopped = desk.run("stop", "--yes", "older")
    assert stopped.returncode == 0, stopped.stderr
    assert desk.machines == {"somebody-elses"}
    assert [path.name for path in folder.iterdir()] == [".history"]


@pytest.mark.parametrize("words", [("remove-node", "plain", "work002"), ("resize", "-r", "1:work", "plain")])
def test_nodes_are_removed_without_draining_if_setup_is_skipped(
    begun: Desk, words: tuple[str, ...], snapshot: Snapshot
) -> None:
    removed = begun.run(*words, "--no-setup", "--yes")
    assert removed.returncode == 0, removed.stderr
    assert removed.stdout == snapshot("work002")
    assert removed.stderr == snapshot()
    assert begun.machines == {"plain-front001", "plain-work001"}


@pytest.mark.parametrize(("answer", "status", "left"), [("n", 75, 3), ("y", 0, 0)])
def test_stop_prompts_for_confirmation_and_respects_answer(
    begun: Desk, answer: str, status: int, left: int, snapshot: Snapshot
) -> None:
    ours, theirs = pty.openpty()
    stopping = subprocess.Popen(
        begun.command("stop", "plain"),
        env=begun.environment,
        stdin=theirs,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    )
    os.close(theirs)
    os.write(ours, f"{answer}\n".encode())
    _, said = stopping.communicate(timeout=60)
    os.close(ours)
    assert said == snapshot("plain", "3", "[y/N]")
    assert stopping.returncode == status
    assert len(begun.machines) == left


@pytest.mark.parametrize(
    ("line", "status", "left", "told"),
    [
        ("yes | program stop plain", 0, 0, ""),
        ("program stop plain <<<Yes", 0, 0, ""),
        ("printf y | program pause plain", 69, 3, "Error:"),
        ("echo y | program remove-node plain work002", 0, 2, ""),
        ("echo y | program resize -r 1:work plain", 0, 2, ""),
        ("yes no | program stop plain", 75, 3, "Error:"),
        ("program stop plain </dev/null", 75, 3, "--yes"),
    ],
)
def test_confirmation_is_read_from_redirected_stdin(
    begun: Desk, line: str, status: int, left: int, told: str
) -> None:
    program = shlex.join(begun.command())
    done = subprocess.run(
        ["bash", "-c", line.replace("program", program)],
        env=begun.environment,
        capture_output=True,
        text=True,
        check=False,
    )
    assert (done.returncode, len(begun.machines)) == (status, left), done.stderr
    assert " [y/N] \n" in done.stderr
    assert told in done.stderr


def test_internal_error_shows_traceback_only_with_vvv(desk: Desk, snapshot: Snapshot) -> None:
    result = desk.run("mistaken")
    assert result.returncode == 70
    assert result.stderr == snapshot("ZeroDivisionError")
    assert "Traceback" not in result.stderr
    assert "Traceback" in desk.run("-vvv", "mistaken").stderr
