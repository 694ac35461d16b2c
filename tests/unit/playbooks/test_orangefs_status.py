"""The orangefs role's status script."""

from __future__ import annotations

import runpy
import socket
from pathlib import Path

import pytest
from tests.support.playbooks.programs import install
from tests.support.snapshots import Snapshot

from elasticluster.setup.settings import PLAYBOOKS

PROGRAM = runpy.run_path(str(PLAYBOOKS / "roles/orangefs/files/status.py"))
STATFS = """
aggregate statistics:
	total number of servers (meta and I/O): 2
	bytes available:                        1000000000
	bytes total:                            4000000000

NOTE: The aggregate total and available statistics are calculated based on an algorithm.

server: tcp://a:3334
	bytes available  : 5
	bytes total      : 7
"""


def test_server_refusing_connections_is_reported_unreachable() -> None:
    with socket.create_server(("127.0.0.1", 0)) as there, socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        ports = {"a": there.getsockname()[1], "b": silent.getsockname()[1]}
        lines = [f"\tAlias {name} tcp://127.0.0.1:{port}\n" for name, port in ports.items()]
        assert PROGRAM["find_unreachable_servers"]("".join(lines)) == ["b"]


@pytest.mark.parametrize(
    ("script", "found"),
    [
        (f"cat <<'END'\n{STATFS}\nEND", {"notes": ["3.0 of 4.0 GB"]}),
        ("echo No; echo Timed out >&2; exit 1", {"problems": ["Timed out"]}),
        ("exit 124", {"problems": ["file system"]}),
    ],
)
def test_disk_usage_is_reported(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    script: str,
    found: dict[str, list[str]],
    snapshot: Snapshot,
) -> None:
    install(tmp_path, "pvfs2-statfs", script)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    assert PROGRAM["query_disk_usage"]() == {key: [snapshot(*values)] for key, values in found.items()}
