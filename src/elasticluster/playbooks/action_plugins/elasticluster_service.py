# ruff: noqa: INP001 - Ansible plugin
"""Validates the options of the ``elasticluster_service`` module."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import normal  # type: ignore[import-untyped]

OPTIONS = {
    "name": {"type": "str", "required": True},
    "files": {"type": "list", "elements": "str", "default": []},
    "requires": {"type": "dict", "default": {}},
    "jobs_url": {"type": "str"},
    "jobs_key": {"type": "str", "no_log": False},
    "ready": {"type": "str"},
    "timeout": {"type": "int", "default": 60},
    "log": {"type": "str"},
}


class ActionModule(normal.ActionModule):  # type: ignore[misc]
    """Ansible's entry point."""

    def run(self, tmp: None = None, task_vars: Any = None) -> Any:
        _, self._task.args = self.validate_argument_spec(OPTIONS)
        return super().run(tmp, task_vars)
