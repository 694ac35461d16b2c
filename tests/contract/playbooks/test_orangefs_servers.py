"""OrangeFS server configuration and validation, tested with a local Ansible run."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from tests.support.playbooks.local_play import ROLES, cluster, play

pytestmark = pytest.mark.full


ROLE = ROLES / "orangefs"
SERVERS = ["frontend001", "compute001"]
CONFIGURATION = "".join(f"\tAlias {name} tcp://{name}:3334\n" for name in SERVERS)
LOST = "recreated"


def with_groups(**groups: list[str]) -> dict[str, Any]:
    facts = cluster("none")
    return facts | {"uuid": "1a2b3c4d", "groups": facts["groups"] | groups}


def test_configuration_gives_each_server_a_distinct_handle_range(tmp_path: Path) -> None:
    (tmp_path / "templates").symlink_to(ROLE / "templates")
    copy = {
        "content": "{{ lookup('ansible.builtin.template', 'orangefs.conf.j2') }}",
        "dest": f"{tmp_path}/made",
    }
    facts = with_groups(pvfs2_meta=SERVERS[:1], pvfs2_data=SERVERS)
    done = play(tmp_path, {"ansible.builtin.copy": copy, "run_once": True, "vars": {"elasticluster": facts}})
    assert done.returncode == 0, done.stdout + done.stderr
    made = (tmp_path / "made").read_text()
    assert re.findall(r"Alias (\S+) tcp://(\S+):3334", made) == [(name, name) for name in SERVERS]
    ranges = [(name, int(a), int(b)) for name, a, b in re.findall(r"Range (\S+) (\d+)-(\d+)", made)]
    assert [name for name, *_ in ranges] == [SERVERS[0], *SERVERS]
    ends = [end for _, *both in ranges for end in both]
    assert ends == sorted({*ends})
    assert ends[0] > 0
    assert ends[-1] < 2**63
    assert ranges[0][1] <= int(re.findall(r"RootHandle (\d+)", made)[0]) <= ranges[0][2]


@pytest.mark.parametrize(
    ("known", "used", "said"),
    [
        (
            CONFIGURATION,
            "/etc/orangefs/in-use",
            {"compute001": LOST, "big001": "Remove big001"},
        ),
        (CONFIGURATION, "", {"big001": "Remove big001"}),
        ("", "", {}),
    ],
)
def test_adding_a_server_to_an_existing_file_system_is_rejected(
    tmp_path: Path, known: str, used: str, said: dict[str, str]
) -> None:
    found = {"orangefs_found": {"stdout": known}, "orangefs_there": {"stdout": used}}
    empty = {"orangefs_found": {"stdout": ""}, "orangefs_there": {"stdout": ""}}
    first = "inventory_hostname == 'frontend001'"
    facts = with_groups(pvfs2_meta=SERVERS[:1], pvfs2_data=["compute001", "big001"])
    done = play(
        tmp_path,
        {"ansible.builtin.set_fact": {"elasticluster": facts, **empty}},
        {"ansible.builtin.set_fact": found, "when": first},
        {
            "ansible.builtin.include_tasks": str(ROLE / "tasks/refuse-server.yml"),
            "when": "orangefs_found.stdout == ''",
        },
    )
    failed = dict(re.findall(r"^fatal: \[(\w+)\].*?\"msg\": \"(.*)\"", done.stdout, re.MULTILINE))
    assert failed.keys() == said.keys(), done.stdout
    assert all(text in failed[node] for node, text in said.items())


@pytest.mark.parametrize(
    ("there", "outcome"),
    [
        ([], "made"),
        (["disk/meta/", "disk/unfinished"], "made"),
        (["disk/meta/", "disk/in-use"], "kept"),  # of a cluster that was made earlier
        (["etc/in-use"], "refused"),
    ],
)
def test_existing_storage_is_never_reinitialized(tmp_path: Path, there: list[str], outcome: str) -> None:
    """The configuration exists, but the data disk may be missing."""
    for name in ("disk/", "etc/", "bin/", *there):
        path = tmp_path / name
        path.mkdir() if name.endswith("/") else path.touch()
    (tmp_path / "etc/conf").write_text(CONFIGURATION)
    program = tmp_path / "bin/pvfs2-server"
    program.write_text(f"#!/bin/sh\nmkdir {tmp_path}/disk/meta && touch {tmp_path}/made\n")
    program.chmod(0o755)
    variables = {
        "elasticluster": with_groups(pvfs2_meta=SERVERS[:1], pvfs2_data=SERVERS[:1]),
        "orangefs_file": f"{tmp_path}/etc/conf",
        "orangefs_mark": f"{tmp_path}/etc/in-use",
        "orangefs_storage": f"{tmp_path}/disk",
        "orangefs_path": f"{tmp_path}/bin:/usr/bin:/bin",
    }
    steps = [
        step
        for step in yaml.safe_load((ROLE / "tasks/server.yml").read_text())
        if {"ansible.builtin.command", "ansible.builtin.fail", "ansible.builtin.shell"} & step.keys()
    ]
    done = play(tmp_path, {"vars": variables, "block": steps, "when": "inventory_hostname == 'frontend001'"})
    assert ("is mounted" in done.stdout) == (outcome == "refused"), done.stdout
    assert (done.returncode != 0) == (outcome == "refused"), done.stdout
    assert (tmp_path / "made").exists() == (outcome == "made")
    assert not (tmp_path / "disk/unfinished").exists()


def test_server_with_data_cannot_be_removed(tmp_path: Path) -> None:
    (tmp_path / "made").write_text(CONFIGURATION)
    look, report = yaml.safe_load((ROLE / "tasks/refuse.yml").read_text())
    lines = report["ansible.builtin.set_stats"]["data"]["elasticluster_busy"]["orangefs"]
    expected = ["refused compute001 it holds unreplicated OrangeFS data"]
    variables = {
        "orangefs_file": f"{tmp_path}/made",
        "elasticluster_leave": {"nodes": ["big001", "compute001"]},
        "lines": lines,
        "expected": expected,
    }
    done = play(
        tmp_path,
        {"vars": variables, **look},
        {"vars": variables, "ansible.builtin.assert": {"that": "lines == expected"}},
    )
    assert done.returncode == 0, done.stdout + done.stderr
