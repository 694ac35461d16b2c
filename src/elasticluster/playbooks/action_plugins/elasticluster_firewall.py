# ruff: noqa: INP001 - Ansible plugin
"""Argument spec of the ``elasticluster_firewall`` module."""

import runpy
from pathlib import Path

ActionModule = runpy.run_path(str(Path(__file__).resolve().parents[1] / "validated_action.py"))[
    "ValidatedAction"
]
ActionModule.argument_spec = {
    "state": {"type": "str", "choices": ["present", "absent", "extended"], "default": "present"},
    "nodes": {"type": "dict", "default": {}},
    "ssh_port": {"type": "int", "default": 22},
    **{
        name: {"type": "list", "elements": "str", "default": []}
        for name in ("ports", "subnets", "trusted", "open", "sources", "shared")
    },
}
