# ruff: noqa: INP001 - Ansible plugin
"""Argument spec of the ``elasticluster_trust`` module."""

import runpy
from pathlib import Path

ActionModule = runpy.run_path(str(Path(__file__).resolve().parents[1] / "validated_action.py"))[
    "ValidatedAction"
]
ActionModule.argument_spec = {
    "authority": {"type": "str", "required": True},
    "certificates": {"type": "list", "elements": "str", "required": True},
    "user": {"type": "str", "required": True},
    "user_key": {"type": "str", "required": True, "no_log": True},
    "user_public": {"type": "str", "required": True},
    "passwords": {"type": "bool"},
    "others": {"type": "dict", "default": {}},
}
