# ruff: noqa: INP001 - Ansible plugin
"""Argument spec of the ``elasticluster_files`` module."""

import runpy
from pathlib import Path

ActionModule = runpy.run_path(str(Path(__file__).resolve().parents[1] / "validated_action.py"))[
    "ValidatedAction"
]
ActionModule.argument_spec = {
    "files": {
        "type": "list",
        "elements": "dict",
        "required": True,
        "options": {
            "path": {"type": "str", "required": True},
            "owner": {"type": "str", "default": "root"},
            "group": {"type": "str", "default": "root"},
            "mode": {"type": "raw", "default": "0644"},
            "content": {"type": "str", "required": True, "no_log": True},
            "validate": {"type": "str"},
            "ignore_comments": {"type": "bool", "default": False},
        },
    },
}
