"""Plugin discovery and its fast path when no plugins are installed."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from elasticluster.naming import CLOUD_GROUP, COMMAND_GROUP, SETUP_GROUP
from elasticluster.packages import offered


def test_packages_with_entry_points_are_found_and_sorted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    info = tmp_path / "odd-1.0.dist-info"
    info.mkdir()
    (info / "METADATA").write_text("Metadata-Version: 2.1\nName: odd\nVersion: 1.0\n")
    (info / "entry_points.txt").write_text(f"[{COMMAND_GROUP}]\nsecond = odd:B\nfirst = odd:A\n")
    monkeypatch.syspath_prepend(tmp_path)
    assert [(point.name, point.value) for point in offered(COMMAND_GROUP)] == [
        ("first", "odd:A"),
        ("second", "odd:B"),
    ]


@pytest.mark.parametrize("group", [COMMAND_GROUP, CLOUD_GROUP, SETUP_GROUP])
def test_importlib_metadata_is_not_imported_without_plugins(group: str) -> None:
    program = (
        "import sys\nfrom elasticluster.packages import offered\n"
        f"print(offered({group!r}), 'importlib.metadata' in sys.modules)"
    )
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)
    assert done.stdout == "[] False\n"
