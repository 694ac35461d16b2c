"""Runs a role's autoscaling script on a cluster's master."""

from __future__ import annotations

import json
from typing import Any

from tests.support.e2e.custom_playbook import wait_for

from elasticluster._util.remote import build_script_argv, encode_command, extract_output
from elasticluster.setup.settings import PLAYBOOKS


class Demand:
    def __init__(self, user: Any, cluster: str, role: str) -> None:
        self.user, self.cluster = user, cluster
        self.script = PLAYBOOKS / "roles" / role / "files/demand.py"

    def run(self, *args: str) -> Any:
        command = encode_command(build_script_argv(self.script, args), root=True)
        return json.loads(
            extract_output(self.user.ok("ssh", self.cluster, "-n", "frontend001", "--", command))
        )

    def check_closing(self, *, busy: str, idle: str) -> None:
        """Assert that only the idle node closes, and that it reopens."""

        def read_states() -> list[str]:
            nodes = self.run()["nodes"]
            return [nodes[name]["state"] for name in (busy, idle)]

        wait_for(lambda: self.run("close", busy, idle) == {"closed": [idle]})
        wait_for(lambda: read_states() == ["up", "closed"])
        self.run("open", idle)
        wait_for(lambda: read_states() == ["up", "up"])
