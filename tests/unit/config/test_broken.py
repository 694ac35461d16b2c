"""The full output of `elasticluster start slurm` for invalid configurations.

``broken/NAME.conf`` contains a common mistake and ``broken/NAME.txt`` the expected output, where ``{folder}``
is the working directory. ``UPDATE_SNAPSHOTS=1`` rewrites the wording, but not the locations.
"""

from __future__ import annotations

import os
import re
import shutil
from pathlib import Path

import pytest
from tests.support.paths import SUPPORT

from elasticluster.cli.app import main

BROKEN = SUPPORT / "config/broken"
LOCATION = re.compile(r"\.conf:\d+:(?: \[\S+\](?: \w+:)?)?")
NAMES = sorted(path.stem for path in BROKEN.glob("*.conf"))


@pytest.mark.parametrize("name", NAMES)
def test_start_reports_all_errors_and_creates_nothing(
    name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    shutil.copy(BROKEN / f"{name}.conf", tmp_path)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("HOME", str(tmp_path))
    status = main(["-c", f"{name}.conf", "-s", "storage", "start", "slurm"])
    output = capsys.readouterr()
    stored, printed = BROKEN / f"{name}.txt", output.err.replace(str(tmp_path), "{folder}")
    assert LOCATION.findall(printed) == LOCATION.findall(stored.read_text())
    if os.environ.get("UPDATE_SNAPSHOTS") == "1":
        stored.write_text(printed)
    assert printed == stored.read_text()
    assert (status, output.out) == (66 if name == "unknown-section" else 78, "")
    assert not list(tmp_path.glob("storage/*"))


def test_every_broken_config_has_an_expected_output_file() -> None:
    assert len(NAMES) >= 12
    assert sorted(path.stem for path in BROKEN.glob("*.txt")) == NAMES
