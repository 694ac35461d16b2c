# ruff: noqa: INP001 - Ansible plugin
"""Argument spec of the ``elasticluster_subnet`` module."""

import runpy
from pathlib import Path

ActionModule = runpy.run_path(str(Path(__file__).resolve().parents[1] / "validated_action.py"))[
    "ValidatedAction"
]
ActionModule.argument_spec = {"address": {"type": "str", "required": True}}
