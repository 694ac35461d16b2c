"""Runs the bundled Ansible modules against stub commands."""

from __future__ import annotations

import json
import os
import runpy
import subprocess
import sys
from pathlib import Path
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from elasticluster.setup.settings import PLAYBOOKS

JSONARGS = "<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>"


def run_module(module: Path, node: Path, **options: Any) -> Any:
    """Run a module in the `node` directory, which is also first on PATH; return its result."""
    if (action := PLAYBOOKS / "action_plugins" / module.name).exists():
        validator = ArgumentSpecValidator(runpy.run_path(str(action))["ActionModule"].argument_spec)
        options = validator.validate(options).validated_parameters
    if JSONARGS in (source := module.read_text()):
        arguments, stdin = [], source.replace(JSONARGS, json.dumps({"_ansible_check_mode": False, **options}))
    else:
        arguments, stdin = [module], json.dumps({"ANSIBLE_MODULE_ARGS": options})
    result = subprocess.run(
        [sys.executable, "-W", "ignore", *arguments],
        cwd=node,
        env=os.environ | {"PATH": f"{node}:{os.environ['PATH']}"},
        input=stdin,
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.stdout, result.stderr
    return json.loads(result.stdout)
