"""The matlab role rejects images without Parallel Server and settings that need a password."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.setup.schema import SetupSchema
from elasticluster.setup.settings import PLAYBOOKS, Settings

PROGRAM = PLAYBOOKS / "roles/matlab/files/find.sh"


@pytest.mark.parametrize(
    ("commands", "why"),
    [
        (None, "matlab_root"),
        ([], "R2019b"),
        (["mjs"], "R2022a"),
        (["mjs", "resize"], ""),
    ],
)
def test_image_without_parallel_server_is_rejected(
    tmp_path: Path, commands: list[str] | None, why: str, snapshot: Snapshot
) -> None:
    folder = tmp_path / "toolbox/parallel/bin"
    if commands is not None:
        folder.mkdir(parents=True)
        for name in commands:
            (folder / name).touch(mode=0o755)
    done = subprocess.run(["sh", PROGRAM, tmp_path], capture_output=True, text=True, check=False)
    assert done.stderr.strip() == (snapshot(str(tmp_path), why) if why else "")
    assert done.stdout.strip() == ("" if why else str(folder))


def test_setting_that_needs_a_password_is_rejected(snapshot: Snapshot) -> None:
    problem = SetupSchema(Settings(groups={})).variable_problem("matlab_conf", "{SECURITY_LEVEL: 2}")
    assert problem == snapshot("SECURITY_LEVEL")
