"""Selection of the OrangeFS version and its download, tested with a local Ansible run."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml
from tests.support.playbooks.local_play import ROLES, cluster, play

pytestmark = pytest.mark.integration

TASKS = {task["name"]: task for task in yaml.safe_load((ROLES / "orangefs/tasks/install.yml").read_text())}
SERVER, CLIENTS = "frontend001", ["big001", "compute001"]
CHECKSUM = "sha256:" + 64 * "0"


@pytest.mark.parametrize(
    ("installed", "variables", "version", "url", "checksum"),
    [
        pytest.param("", {}, "2.10.0", "/archive/", "sha256:", id="new cluster"),
        pytest.param("2.10.1", {}, "2.10.1", "/download/2.10.1/", "sha512:", id="existing cluster"),
        pytest.param(
            "2.10.1", {"orangefs_version": "2.10.0"}, "2.10.0", "/archive/", "sha256:", id="explicit version"
        ),
        pytest.param(
            "",
            {"orangefs_checksum": CHECKSUM},
            "2.10.0",
            "/download/v.2.10.0/",
            CHECKSUM,
            id="custom checksum",
        ),
    ],
)
def test_new_client_installs_the_orangefs_version_that_the_cluster_already_runs(
    tmp_path: Path, installed: str, variables: dict[str, str], version: str, url: str, checksum: str
) -> None:
    """As in a resize, big001 is new, the server takes part, and the other client does not."""
    if installed:
        (tmp_path / SERVER).symlink_to(f"/opt/orangefs-{installed}")
    look = TASKS["Look for an installed OrangeFS release"]
    command = look["ansible.builtin.command"].replace(
        "/opt/orangefs", f"{tmp_path}/{{{{ inventory_hostname }}}}"
    )
    facts = cluster("none")
    facts["groups"] = facts["groups"] | {
        "pvfs2_meta": [SERVER],
        "pvfs2_data": [SERVER],
        "pvfs2_client": CLIENTS,
    }
    archive = TASKS["Install OrangeFS from source"]["vars"]["common_archive"]
    report = {"content": "{{ archive | to_json }}", "dest": f"{tmp_path}/archive"}
    result = play(
        tmp_path,
        {"ansible.builtin.set_fact": {"elasticluster": facts, **variables}},
        {"ansible.builtin.meta": "end_host", "when": "inventory_hostname == 'compute001'"},
        look | {"ansible.builtin.command": command},
        TASKS["Select the OrangeFS version and the node that builds it"],
        {
            "ansible.builtin.copy": report,
            "vars": {"archive": {key: archive[key] for key in ("version", "urls", "checksum")}},
            "when": "inventory_hostname == 'big001'",
        },
    )
    assert result.returncode == 0, result.stdout + result.stderr
    selected = json.loads((tmp_path / "archive").read_text())
    assert selected["version"] == version
    assert url in selected["urls"][-1]
    assert selected["checksum"].startswith(checksum)
