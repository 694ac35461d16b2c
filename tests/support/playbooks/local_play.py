"""Runs plays on localhost with the variables of a small cluster."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import yaml

from elasticluster.setup.settings import PLAYBOOKS
from elasticluster.setup.systems import catalog

ROLES = PLAYBOOKS / "roles"
KINDS = {"frontend001": "frontend", "compute001": "compute", "big001": "big"}
WORKERS = ("compute001", "big001")
GROUPS = {
    name: ["frontend001"] if system.groups[name].least else [] for name, system in catalog().groups.items()
}
GROUPS["slurm_worker"] = [*WORKERS]
REGISTERED = {
    "changed": True,
    "rc": 0,
    "stdout": "",
    "stdout_lines": [],
    "stat": {"exists": True},
    "files": [],
}
CONTAINER = {  # slurm_facts result for a Debian 13 container
    "version": [24, 11],
    "plugins": ["cgroup_v1", "cgroup_v2", "mpi_pmix_v5"],
    "cgroups": "",
    "hardware": {},
    "gpus": ["/dev/nvidia0", "/dev/nvidia1"],
    "pmix": "/usr/lib/libpmix.so.2",
    "memory": {},
}
SAID = {"compute001": {"cpus": 2, "memory_mb": 2048}}  # from the provider; big001 is configured below
SET: dict[str, dict[str, Any]] = {
    "big001": {
        "slurm_cpus": 4,
        "slurm_memory_mb": 16384,
        "slurm_gpus": 2,
        "slurm_gpu_type": "a100",
        "slurm_features": ["fast"],
    }
}


def tasks() -> list[dict[str, Any]]:
    files = [*ROLES.glob("*/tasks/*.yml"), *ROLES.glob("*/handlers/*.yml")]
    return [task for path in files for task in yaml.safe_load(path.read_text(encoding="utf-8"))]


def cluster(shared_home: str) -> dict[str, Any]:
    """Return the ``elasticluster`` variable for a frontend and two workers of different kinds."""
    defaults = {"private_ip": None, "image_user": "debian"}
    return {
        "nodes": {name: defaults | {"kind": kind} | SAID.get(name, {}) for name, kind in KINDS.items()},
        "kinds": {"frontend": ["slurm_master"], "compute": ["slurm_worker"], "big": ["slurm_worker"]},
        "groups": GROUPS,
        "members": GROUPS,
        "roles": ["slurm"],
        "systems": [],
        "home_server": "frontend001",
        "name_server": "frontend001",
        "image_user_sudo": "root",
        "shared_home": shared_home,
        "resolver": "frontend",
    }


def inventory() -> dict[str, Any]:
    """Return an inventory of three localhost nodes with every role's variables."""
    variables = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "common_system": {
            "family": "debian",
            "name": "debian-13",
            "processor": "x86_64",
            "container": True,
            "clock": 0,
            "warning": "",
            "login_uid": 1000,
        },
        "elasticluster": cluster("nfs"),
        "elasticluster_secrets": {"munge_key": "k"},
    }
    for role in ROLES.iterdir():
        for file in role.glob("[dv]*/main.yml"):  # defaults and vars
            variables |= yaml.safe_load(file.read_text(encoding="utf-8"))
    del variables["slurm_features"]  # read through `hostvars`, which excludes role defaults
    variables |= {task["register"]: REGISTERED for task in tasks() if "register" in task}
    variables["slurm_node"] = CONTAINER
    groups = {"slurm_master": ["frontend001"], "slurm_worker": WORKERS}
    hosts = {group: {"hosts": {name: SET.get(name, {}) for name in names}} for group, names in groups.items()}
    return {"all": {"vars": variables, "children": hosts}}


def play(folder: Path, *steps: dict[str, Any]) -> subprocess.CompletedProcess[str]:
    (folder / "inventory.json").write_text(json.dumps(inventory()))
    playbook = {"hosts": "all", "gather_facts": False, "tasks": list(steps)}
    (folder / "play.json").write_text(json.dumps([playbook]))
    program = Path(sys.executable).with_name("ansible-playbook")
    filters = ":".join(map(str, ROLES.glob("*/filter_plugins")))  # these plays run outside the roles
    settings = {"ANSIBLE_FILTER_PLUGINS": filters, "ANSIBLE_LOCAL_TEMP": str(folder), "ANSIBLE_NOCOLOR": "1"}
    settings["ANSIBLE_ACTION_PLUGINS"] = str(PLAYBOOKS / "action_plugins")
    settings["ANSIBLE_LIBRARY"] = str(PLAYBOOKS / "library")
    return subprocess.run(
        [program, "--inventory=inventory.json", "play.json"],
        cwd=folder,
        env=os.environ | {"LC_ALL": "C.UTF-8"} | settings,
        capture_output=True,
        text=True,
        check=False,
    )


def step(name: str) -> dict[str, Any]:
    steps = [item for task in tasks() for item in task.get("elasticluster_steps", {}).get("steps", ())]
    (found,) = [task for task in [*tasks(), *steps] if task["name"] == name]
    return found
