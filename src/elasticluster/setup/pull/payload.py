"""What a worker is told: its own roles' variables, secrets and facts, and a description of the cluster."""

from __future__ import annotations

import base64
import json
import re
import zlib
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path

from elasticluster.engine.ports import SetupJob
from elasticluster.model import Json
from elasticluster.setup.arguments import split
from elasticluster.setup.image_inputs import list_source_files
from elasticluster.setup.inventory import build_run_inventory, inventory
from elasticluster.setup.pull.runtime import pack_roles
from elasticluster.setup.secrets import USER_KEY
from elasticluster.setup.settings import Settings
from elasticluster.setup.spot import ROLE as SPOT_ROLE
from elasticluster.setup.strategy import select_strategy
from elasticluster.setup.systems import ROLES, System

COMMON_FACTS = ("common_system", "common_network")
"""The shared facts of the common role, which has no service file."""

_PLAYBOOKS = "{directory}/elasticluster/playbooks"
_ENVIRONMENT = {  # the agent fills in `directory`
    "ANSIBLE_CALLBACK_PLUGINS": "{directory}/elasticluster/setup/callback",
    "ANSIBLE_CALLBACKS_ENABLED": "elasticluster_events",
    "ANSIBLE_CONFIG": "{directory}/ansible.cfg",
    "ANSIBLE_DEPRECATION_WARNINGS": "False",
    "ANSIBLE_HOME": "{directory}/home",
    "ANSIBLE_LIBRARY": f"{_PLAYBOOKS}/library",
    "ANSIBLE_LOCAL_TEMP": "{directory}/tmp",
    "ANSIBLE_NOCOLOR": "True",
    "ANSIBLE_PIPELINING": "True",
    "ANSIBLE_REMOTE_TMP": "{directory}/tmp",
    "ANSIBLE_ROLES_PATH": f"{_PLAYBOOKS}/roles:{{directory}}/roles:{_PLAYBOOKS}/software/roles",
    "ANSIBLE_VARS_PLUGINS": f"{_PLAYBOOKS}/pull/variables",
}
_NODE_VARIABLES = ("ansible_host", "ansible_port", "ansible_user")


class Payloads:
    """Builds the workers' input. Most of it is the same for a whole node kind."""

    def __init__(self, settings: Settings, job: SetupJob, facts: Mapping[str, Mapping[str, Json]]) -> None:
        """`facts` has the shared facts of each pushed node that has not failed."""
        self._settings, self._job, self._facts = settings, job, facts
        self._inventory, self._run = inventory(job, settings)["all"], build_run_inventory(job)["all"]
        self._by_kind: dict[str, bytes] = {}

    def get_node_variables(self, name: str) -> dict[str, Json]:
        own = {key: self._inventory["hosts"][name][key] for key in _NODE_VARIABLES}
        return {**own, **self._run["hosts"].get(name, {})}

    def get_kind_data(self, kind: str, member: str) -> bytes:
        """Return the compressed input for all nodes of a kind. `member` is any of them."""
        if kind not in self._by_kind:
            self._by_kind[kind] = zlib.compress(json.dumps(self._build(kind, member)).encode())
        return self._by_kind[kind]

    def _build(self, kind: str, member: str) -> dict[str, Json]:
        systems = self._settings.catalog.find_systems(self._settings.expand_groups(kind))
        shared = {*COMMON_FACTS, *(name for system in systems for name in system.shared_facts)}
        facts = {node: _select(values, shared) for node, values in self._facts.items()}
        # Only controllers read the workers' facts.
        reported = [name for system in systems if system.has_controller for name in system.shared_facts]
        options = split([*self._settings.extra_args, *self._job.extra_args])[0]
        shown = [option for option in options if option in ("--diff", "--verbose")]
        shown += ["--verbose"] * self._job.verbosity
        hosts: dict[str, Json] = {name: {} for name in self._inventory["hosts"]}
        return {
            "inventory": {"all": {"hosts": hosts, "children": self._inventory["children"]}},
            "variables": {"all": self._build_variables(systems, member), "hosts": facts},
            "roles": base64.b64encode(pack_roles(s.folder for s in systems if not s.is_bundled)).decode(),
            "environment": {
                **_ENVIRONMENT,
                "ANSIBLE_STRATEGY": select_strategy(),
                "ELASTICLUSTER_SHARED_FACTS": " ".join(reported),
            },
            "arguments": [
                "--connection=local",
                *(["--become"] if self._settings.become else []),
                *shown,
                "elasticluster/playbooks/site.yml",
            ],
            "verbose": "--verbose" in shown,
        }

    def _build_variables(self, systems: Sequence[System], member: str) -> dict[str, Json]:
        """Return the variables, without those that only other roles and node kinds use."""
        cluster, run = self._inventory["vars"]["elasticluster"], self._run["vars"]
        used = _list_words([ROLES / "common", ROLES / SPOT_ROLE, *(system.folder for system in systems)])
        secrets = {USER_KEY, *(name for system in systems for name in system.secrets)}
        configured = _select(self._inventory["hosts"][member], used)
        return {
            **{name: value for name, value in configured.items() if not name.startswith("ansible_")},
            **run,
            "ansible_python_interpreter": self._inventory["vars"]["ansible_python_interpreter"],
            "elasticluster": {
                **cluster,
                "elastic": {kind: {**facts, "vars": {}} for kind, facts in cluster["elastic"].items()},
            },
            "elasticluster_peers": [*self._facts],
            "elasticluster_secrets": _select(run["elasticluster_secrets"], secrets),
        }


def _select(values: Mapping[str, Json], names: set[str]) -> dict[str, Json]:
    return {name: value for name, value in values.items() if name in names}


def _list_words(roles: Iterable[Path]) -> set[str]:
    """Return every word in the roles' YAML files and templates, which includes all variables they read."""
    paths = (path for role in roles for path in list_source_files(role, "**/*.y*ml", "templates/**/*"))
    return {word for path in paths for word in re.findall(r"\w+", path.read_text("utf-8", "replace"))}
