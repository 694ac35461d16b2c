# ruff: noqa: INP001 - Ansible plugin
"""Validates the options of the ``elasticluster_files`` module."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import normal  # type: ignore[import-untyped]

_FILE = {
    "path": {"type": "str", "required": True},
    "owner": {"type": "str", "default": "root"},
    "group": {"type": "str", "default": "root"},
    "mode": {"type": "str", "default": "0644"},
    "content": {"type": "str", "required": True, "no_log": True},
    "validate": {"type": "str"},
    "ignore_comments": {"type": "bool", "default": False},
}
OPTIONS = {"files": {"type": "list", "elements": "dict", "required": True, "options": _FILE}}


class ActionModule(normal.ActionModule):  # type: ignore[misc]
    """Ansible's entry point."""

    def run(self, tmp: None = None, task_vars: Any = None) -> Any:
        _, self._task.args = self.validate_argument_spec(OPTIONS)
        return super().run(tmp, task_vars)
