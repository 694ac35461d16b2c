# ruff: noqa: INP001 - action plugins load this file by path
"""Base class for the action plugins of JSONARGS modules, which cannot validate their own arguments."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import normal  # type: ignore[import-untyped]


class ValidatedAction(normal.ActionModule):  # type: ignore[misc]
    """Validates and converts the task's arguments according to `argument_spec`, then runs the module."""

    argument_spec: dict[str, Any]

    def run(self, tmp: None = None, task_vars: Any = None) -> Any:
        original = self._task.args
        _, self._task.args = self.validate_argument_spec(self.argument_spec)
        try:
            return super().run(tmp, task_vars)
        finally:
            self._task.args = original  # Ansible adds internal arguments, which a retry would reject
