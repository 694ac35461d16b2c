"""Observations of pull mode on real nodes."""

import json
from collections import defaultdict

from tests.support.e2e.custom_playbook import nodes
from tests.support.e2e.nodes import container


def list_self_configured(engine, user):
    """Return the names of the containers that have run Ansible on themselves."""
    test = "test -d /run/elasticluster-pull"
    return sorted(name for name in nodes(user) if not container(engine, user, name).exec_run(test).exit_code)


def is_running_ansible(node):
    """Return whether a container's own run has finished a task."""
    return not node.exec_run("grep -q ^ok: /run/elasticluster-pull/run/output").exit_code


def list_changes(user, cluster="slurm"):
    """Return the tasks that changed something in the last command, by node."""
    changes = defaultdict(list)
    for step in json.loads(user.ok("list-nodes", "--timings", "--json", cluster))["timings"]["steps"]:
        for host in step["hosts"]:
            if host["status"] == "changed":
                changes[host["host"]].append(step["task"])
    return dict(changes)
