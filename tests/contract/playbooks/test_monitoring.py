"""What the monitoring systems keep of a node that is down, by the real Ansible on this computer."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from tests.support.playbooks.local_play import ROLES, cluster, play

pytestmark = pytest.mark.integration


NODES = ["compute001", "compute002"]  # the second one is down


def test_node_that_is_down_is_monitored_until_it_is_removed(tmp_path: Path) -> None:
    told = cluster("none")
    told["groups"] = told["groups"] | {"ganglia_monitor": NODES[:1], "prometheus_node": NODES[:1]}
    told["members"] = told["members"] | {"ganglia_monitor": NODES, "prometheus_node": NODES}
    tasks = yaml.safe_load((ROLES / "ganglia/tasks/master.yml").read_text())
    (forgetting,) = [task["vars"] for task in tasks if task["name"] == "Delete metrics for removed nodes"]
    histories = [{"path": f"/rrds/{name}"} for name in ["__SummaryInfo__", "compute003", *NODES]]
    known = {"elasticluster": told, "ganglia_histories": {"files": histories}, **forgetting}
    template = f"lookup('ansible.builtin.template', '{ROLES}/prometheus/templates/nodes.yml.j2') | from_yaml"
    that = [
        "ganglia_left == ['compute003']",
        f"({template}) | map(attribute='labels.node') == {NODES}",
    ]
    done = play(tmp_path, {"ansible.builtin.assert": {"that": that}, "vars": known, "run_once": True})
    assert done.returncode == 0, done.stdout + done.stderr
