"""What the role `matlab` refuses: images without Parallel Server, and settings that need a password."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from tests.snapshots import Snapshot

from elasticluster.setup.schema import SetupSchema
from elasticluster.setup.settings import PLAYBOOKS, Settings

PROGRAM = PLAYBOOKS / "roles/matlab/files/find.sh"


@pytest.mark.parametrize(
    ("commands", "why"),
    [
        (None, "there is no MATLAB in {0}: choose an image that has it, or name its folder by matlab_root"),
        ([], "MATLAB in {0} is without Parallel Server, or older than R2019b: choose another image"),
        (["mjs"], "MATLAB in {0} is older than R2022a: choose an image with a newer release"),
        (["mjs", "resize"], ""),
    ],
)
def test_image_without_what_is_needed_is_refused(
    tmp_path: Path, commands: list[str] | None, why: str
) -> None:
    folder = tmp_path / "toolbox/parallel/bin"
    if commands is not None:
        folder.mkdir(parents=True)
        for name in commands:
            (folder / name).touch(mode=0o755)
    done = subprocess.run(["sh", PROGRAM, tmp_path], capture_output=True, text=True, check=False)
    assert done.stderr.strip() == why.format(tmp_path)
    assert done.stdout.strip() == ("" if why else str(folder))


def test_setting_that_needs_a_password_is_refused(snapshot: Snapshot) -> None:
    problem = SetupSchema(Settings(groups={})).variable_problem("matlab_conf", "{SECURITY_LEVEL: 2}")
    assert problem == snapshot("SECURITY_LEVEL")
