"""Node scripts run on Python 3.8."""

import ast
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from elasticluster._util.remote import build_script_argv
from elasticluster.setup.settings import PLAYBOOKS

SCRIPTS = [PLAYBOOKS / "nodelib.py", *sorted(PLAYBOOKS.glob("roles/*/files/*.py"))]
SCRIPTS += sorted(PLAYBOOKS.glob("hosts/*.py"))
SCRIPTS = [path for path in SCRIPTS if "ipython" not in path.parts]  # that role installs a newer Python
PBS_MODULES = sorted(PLAYBOOKS.glob("roles/slurm/files/pbs/*.py"))
MODULES = sorted([*PLAYBOOKS.glob("**/library/*.py"), *PLAYBOOKS.glob("run/*.py")])
MODULES += sorted(PLAYBOOKS.glob("notify/*.py"))
NEWER_METHODS = {"removeprefix", "removesuffix", "is_relative_to", "with_stem", "total", "pairwise"}


@pytest.mark.parametrize(
    "script", SCRIPTS + PBS_MODULES + MODULES, ids=lambda path: str(path.relative_to(PLAYBOOKS))
)
def test_script_uses_only_python_3_8_syntax_and_methods(script):
    tree = ast.parse(script.read_text(), feature_version=(3, 8))
    calls = [node for node in ast.walk(tree) if isinstance(node, ast.Call)]
    assert not NEWER_METHODS & {getattr(call.func, "attr", "") for call in calls}
    assert not any(call.keywords for call in calls if getattr(call.func, "id", "") == "zip")
    aliases = [node.value for node in tree.body if isinstance(node, ast.Assign)]
    generics = {ast.unparse(alias.value) for alias in aliases if isinstance(alias, ast.Subscript)}
    assert not generics & {"dict", "list", "set", "tuple"}


def test_scripts_load_with_only_the_standard_library(tmp_path):
    """Set NODE_PYTHON to use an older interpreter."""
    loader = tmp_path / "load.py"
    imports = re.findall(r"(?m)^from elasticluster\S+ import ", "".join(map(Path.read_text, SCRIPTS)))
    lines = [*(f"{line}*" for line in set(imports)), "import runpy, sys"]
    loader.write_text("\n".join([*lines, "for path in sys.argv[1:]: runpy.run_path(path)"]))
    _, *arguments = build_script_argv(loader, SCRIPTS, isolated=False)
    subprocess.run([os.environ.get("NODE_PYTHON", sys.executable), "-IS", *arguments], check=True)
