"""Run the CLI against the OpenStack test cloud, where one host stands in for all servers."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.clouds.openstack.cloud import OpenStackCloud, Project

from elasticluster.cli.app import main
from elasticluster.providers.openstack.provider import OpenStackCloudProvider

NOTHING = "- hosts: all\n  gather_facts: false\n  tasks: []\n"
TEMPLATE = """
[cloud/test]
{cloud}

[login/test]
image_user=admin

[setup/nothing]
provider=ansible
playbook_path={playbook}
frontend_groups=front
compute_groups=work

[cluster/mine]
cloud=test
login=test
setup=nothing
image_id=debian-13
flavor=m1.small
frontend_nodes=1
compute_nodes=2
ssh_to=frontend
{cluster}
"""


@dataclass(frozen=True)
class Result:
    """A command's exit status, stdout, and stderr with whitespace collapsed."""

    status: int
    out: str
    err: str

    def get_failure(self, node: str) -> str:
        """Return the last line of stdout that starts with a node's name."""
        lines = [line for line in self.out.splitlines() if line.lstrip().startswith(node)]
        assert lines, self
        return lines[-1]


@dataclass
class Program:
    """The CLI of a user with a dedicated project.

    Attributes:
        read_output: returns the stdout and stderr captured since the previous call.
    """

    home: Path
    cloud: OpenStackCloud
    project: Project
    read_output: Callable[[], tuple[str, str]]

    def configure(self, cloud: dict[str, str] | None = None, **cluster: object) -> None:
        """Write the configuration, overriding the template with the given keys."""
        section = {**self.project.section, **(cloud or {})}
        named = {"start_timeout": 120, **cluster}
        playbook = self.home / "nothing.yml"
        playbook.write_text(NOTHING)
        text = TEMPLATE.format(cloud=_lines(section), playbook=playbook, cluster=_lines(named))
        head, mark, last = text.partition("[cluster/mine]\n")
        lines = {line.partition("=")[0]: line for line in last.splitlines()}  # the last duplicate wins
        folder = self.home / ".elasticluster"
        folder.mkdir(exist_ok=True)
        (folder / "config").write_text(head + mark + "\n".join(lines.values()) + "\n")

    def run(self, *words: str) -> Result:
        self.read_output()
        status = main(words)
        out, err = self.read_output()
        return Result(status, out, " ".join(err.split()))

    def start(self) -> Result:
        """Start the cluster, without setting it up."""
        return self.run("start", "mine", "--no-setup")

    def stop(self) -> Result:
        return self.run("stop", "--yes", "mine")

    def nodes(self) -> dict[str, Any]:
        """Return the nodes from ``list-nodes --json``, by name."""
        listed = json.loads(self.run("list-nodes", "--json", "mine").out)["nodes"]
        return {node["name"]: node for node in listed}


def _lines(keys: dict[str, Any]) -> str:
    return "\n".join(f"{name}={value}" for name, value in keys.items())


class ShortTimeoutProvider(OpenStackCloudProvider):
    """A provider with a short retry timeout."""

    patience = 2.0
