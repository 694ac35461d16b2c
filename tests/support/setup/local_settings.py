"""Setup settings for playbooks that run on the local host."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from elasticluster.setup.settings import Settings

LOCAL = {"ansible_connection": "local", "ansible_become": "false"}


def own(playbook: Path, **changes: Any) -> Settings:
    """Return settings that run a playbook of one's own, without SSH."""
    groups = {"frontend": ("mine",), "compute": ("mine",)}
    variables = dict.fromkeys(groups, LOCAL)
    return Settings(groups=groups, kind_vars=variables, playbook=str(playbook), become=False, **changes)
