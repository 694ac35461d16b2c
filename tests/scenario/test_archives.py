"""Exporting and importing clusters, including commands that are killed partway."""

from __future__ import annotations

import errno
import json
import os
import pty
import shutil
import subprocess
import sys
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from tests.support.fork_server import run_cli
from tests.support.snapshots import Snapshot
from tests.support.state.archives import CLUSTER, Place

from elasticluster.archives import export_cluster, import_cluster
from elasticluster.repository import JsonRepository
from elasticluster.state.archive import read


@pytest.fixture
def here(tmp_path: Path) -> Place:
    return started(Place(tmp_path / "here"))


@pytest.fixture
def there(tmp_path: Path) -> Place:
    return Place(tmp_path / "there")


def started(place: Place) -> Place:
    """Store the cluster and its own key pair in `place`."""
    key = place.write_key("key")
    place.store.save(CLUSTER)
    for end in ("", ".pub"):
        shutil.move(f"{key}{end}", f"{place.storage}/slurm.key{end}")
    return place


def run(place: Place, *args: str, **options: Any) -> subprocess.CompletedProcess[str]:
    """Run the CLI with the configuration, storage, home and working directory of `place`."""
    command = [sys.executable, "-m", "elasticluster", *args]
    places = ["-c", str(place.path / "config"), "-s", str(place.storage)]
    environment = os.environ | {"HOME": str(place.path)}
    if not options:
        return run_cli([*args, *places], env=environment, cwd=place.path)
    return subprocess.run(
        [*command, *places],
        env=environment,
        cwd=place.path,
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
        **options,
    )


# -- commands --------------------------------------------------------------------------------------


def test_export_and_import_work_without_configuration(here: Place, there: Place, snapshot: Snapshot) -> None:
    exported = run(here, "export", "slurm", "--save-keys", "--yes")
    assert (exported.returncode, exported.stderr) == (0, "")
    assert exported.stdout == snapshot("slurm", f"{here.path}/slurm.zip")
    imported = run(there, "import", f"{here.path}/slurm.zip")
    assert (imported.returncode, imported.stderr) == (0, "")
    assert imported.stdout == snapshot("slurm")
    assert "Frontend node: compute001\n- compute nodes: 1\n" in imported.stdout
    assert "  name:           slurm\n" in run(there, "list").stdout
    nodes = json.loads(run(there, "list-nodes", "--json", "slurm").stdout)["nodes"]
    assert [node["name"] for node in nodes] == ["compute001"]
    assert there.store.load("slurm") == CLUSTER


def test_export_and_import_both_report_omitted_secrets(here: Place, there: Place, snapshot: Snapshot) -> None:
    exported = run(here, "export", "slurm", "-o", "moved")
    assert (exported.returncode, exported.stdout) == (0, snapshot("slurm", f"{here.path}/moved.zip"))
    assert exported.stderr == snapshot("secrets.munge_key", "secrets.ssh_ca_key", "import", "setup")
    imported = run(there, "import", f"{here.path}/moved.zip", "--rename", "mine")
    assert imported.returncode == 0
    again = f"elasticluster -c {there.path}/config -s {there.storage} setup mine"
    assert imported.stderr == snapshot(
        "WARNING", f"{there.storage}/mine.key", "secrets.munge_key", "secrets.ssh_ca_key", again
    )
    assert run(there, "ssh", "mine").returncode == 69


def test_exporting_keys_requires_confirmation(here: Place, snapshot: Snapshot) -> None:
    refused = run(here, "export", "slurm", "--save-keys")
    assert refused.returncode == os.EX_TEMPFAIL
    assert refused.stderr == snapshot("--yes")
    assert not (here.path / "slurm.zip").exists()
    for answer, status in ((b"n\n", os.EX_TEMPFAIL), (b"y\n", 0)):
        ours, theirs = pty.openpty()
        os.write(ours, answer)
        done = run(here, "export", "slurm", "--save-keys", stdin=theirs)
        os.close(theirs)
        os.close(ours)
        assert done.returncode == status, done.stderr
        assert done.stderr == snapshot("[y/N]")
        assert (here.path / "slurm.zip").exists() == (status == 0)


def test_importing_archive_with_custom_commands_requires_confirmation(
    here: Place, there: Place, snapshot: Snapshot
) -> None:
    setup = replace(CLUSTER.setup, args={"groups": {}, "ansible_command": "run \x1b[31mme"})
    here.store.save(replace(CLUSTER, setup=setup))
    export_cluster(here.creator, "slurm", str(here.path / "out"))
    command = ("import", f"{here.path}/out.zip")
    refused = run(there, *command)
    assert refused.returncode == os.EX_TEMPFAIL
    assert refused.stderr == snapshot("setup.args.ansible_command=run", "[31mme", "[y/N]", "--yes")
    assert there.files() == []
    assert run(there, *command, "--yes").returncode == 0
    assert there.store.names() == ["slurm"]


@pytest.mark.parametrize(
    ("args", "status", "message"),
    [
        (["export", "none"], os.EX_NOINPUT, "none"),
        (["export", "slurm", "-o", "config"], 0, ""),
        (["export", "slurm", "-o", "full"], 2, "--overwrite"),
        (["export", "slurm", "-o", "full", "--overwrite"], 0, ""),
        (["import", "none.zip"], os.EX_DATAERR, f"none.zip: {os.strerror(errno.ENOENT)}"),
        (["import", "full.zip"], os.EX_DATAERR, "full.zip"),
        (["import"], 2, "required: file"),
        (["gc3pie-config", "none"], os.EX_NOINPUT, "none"),
    ],
)
def test_errors_exit_with_expected_code_and_message(
    here: Place, args: list[str], status: int, message: str
) -> None:
    (here.path / "full.zip").write_text("full")
    done = run(here, *args)
    assert done.returncode == status
    assert message in done.stderr
    assert "Traceback" not in done.stderr


def test_gc3pie_config_reports_unreachable_frontend(
    here: Place, closed_port: int, snapshot: Snapshot
) -> None:
    node = here.store.load("slurm").nodes[0]
    silent = replace(node, public_ip="127.0.0.1", ssh_port=closed_port)
    here.store.journal(CLUSTER.with_nodes(silent), ["compute001"])
    done = run(here, "gc3pie-config", "slurm")
    assert (done.returncode, done.stdout) == (4, "")
    assert done.stderr == snapshot("compute001", "ssh slurm")


# -- crashes ---------------------------------------------------------------------------------------


def killed(action: Callable[[], object], folder: Path, moment: int) -> bool:
    """Run `action` in a child that dies at file access number `moment` in `folder`; return whether it did."""
    seen = 0

    def watch(event: str, arguments: tuple[Any, ...]) -> None:
        nonlocal seen
        if event in ("open", "os.rename", "os.remove") and str(folder) in str(arguments[0]):
            seen += 1
            if seen == moment:
                os._exit(9)

    pid = os.fork()
    if not pid:
        try:
            sys.addaudithook(watch)
            action()
        finally:
            os._exit(0)
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == 9


def test_killed_import_is_atomic_and_can_be_retried(here: Place, there: Place) -> None:
    file, _ = export_cluster(here.creator, "slurm", str(here.path / "out"), keys=True)
    died = moment = 0
    while killed(lambda: import_cluster(there.creator, str(file)), there.storage, moment := moment + 1):
        died += 1
        repository = JsonRepository(str(there.storage))
        if not repository.names():
            import_cluster(there.creator, str(file))
        assert there.store.load("slurm") == CLUSTER
        assert there.store.key_pair(CLUSTER).private_path == str(there.storage / "slurm.key")
        there.store.delete("slurm")
        assert there.files() == []
    assert died > 10


def test_new_cluster_does_not_reuse_key_from_killed_import(here: Place, there: Place) -> None:
    file, archive = export_cluster(here.creator, "slurm", str(here.path / "out"), keys=True)
    new = replace(CLUSTER, uuid="99999999-2222-4333-8444-555555555555", nodes=())
    moment = left = 0
    while killed(lambda: import_cluster(there.creator, str(file)), there.storage, moment := moment + 1):
        if not there.store.names():
            left += (there.storage / "slurm.key").exists()
            made = Path(there.store.key_pair(new).private_path)
            assert made.read_bytes() != archive.private_key
        shutil.rmtree(there.storage)
    assert left


def test_killed_export_never_leaves_a_partial_file(here: Place) -> None:
    out = here.path / "out.zip"
    moment, found = 0, set()
    out.write_bytes(b"old")
    while killed(
        lambda: export_cluster(here.creator, "slurm", str(out), overwrite=True),
        here.path,
        moment := moment + 1,
    ):
        found.add(out.read_bytes() == b"old" or read(out).cluster.name == "slurm")
    assert found == {True}
    assert sorted(path.name for path in here.path.iterdir()) == ["config", "out.zip", "storage"]
