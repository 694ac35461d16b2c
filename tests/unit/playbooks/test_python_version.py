"""Node programs run on Python 3.8. Every file in `_node` and `playbooks` is one, unless excluded here."""

import ast
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from elasticluster._node import NODE_PROGRAMS
from elasticluster._util.remote import compress_script
from elasticluster.setup.settings import PLAYBOOKS

EXCLUDED = (
    "*_plugins/*.py",  # these four run within Ansible or the client
    "meta/*.py",
    "pull/variables/*.py",
    "playbooks/validated_action.py",
    "roles/ipython/files/*.py",  # that role installs a newer Python
)
FILES = [*NODE_PROGRAMS.rglob("*.py"), *PLAYBOOKS.rglob("*.py")]
PROGRAMS = sorted(path for path in FILES if not any(map(path.match, EXCLUDED)))
NOT_STANDALONE = (  # Ansible modules, packages, and a file that JupyterHub executes
    "library/*.py",
    "slurm/files/pbs/*.py",
    "elasticluster_hub/*.py",
    "elasticluster_server/*.py",
    "jupyterhub_config.py",
    "start_server.py",
)
SCRIPTS = [path for path in PROGRAMS if not any(map(path.match, NOT_STANDALONE))]
NEWER_METHODS = {"removeprefix", "removesuffix", "is_relative_to", "with_stem", "total", "pairwise"}
NEWER_NAMES = {"datetime.UTC", "enum.StrEnum", "functools.cache", "itertools.pairwise", "math.lcm"}
NEWER_MODULES = {"graphlib", "tomllib", "zoneinfo"}


def list_used_names(tree):
    """Yield the imported modules, and the dotted names that are imported or accessed."""
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            yield from (node.module, *(f"{node.module}.{alias.name}" for alias in node.names))
        elif isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name):
            yield f"{node.value.id}.{node.attr}"


def test_exclusions_match_files_but_no_program_that_is_sent_to_nodes():
    assert all(any(path.match(pattern) for path in FILES) for pattern in EXCLUDED)
    assert {*NODE_PROGRAMS.rglob("*.py"), PLAYBOOKS / "software/roles/jupyterhub/files/https.py"} <= {
        *SCRIPTS
    }


@pytest.mark.parametrize("script", PROGRAMS, ids=lambda path: str(path.relative_to(PLAYBOOKS.parent)))
def test_script_uses_only_python_3_8_syntax_and_methods(script):
    tree = ast.parse(script.read_text(), feature_version=(3, 8))
    assert not (NEWER_NAMES | NEWER_MODULES) & {*list_used_names(tree)}
    calls = [node for node in ast.walk(tree) if isinstance(node, ast.Call)]
    assert not NEWER_METHODS & {getattr(call.func, "attr", "") for call in calls}
    assert not any(call.keywords for call in calls if getattr(call.func, "id", "") == "zip")
    options = (call.keywords for call in calls if ast.unparse(call.func).endswith("dataclass"))
    assert not {"kw_only", "slots"} & {keyword.arg for keywords in options for keyword in keywords}
    aliases = [node.value for node in tree.body if isinstance(node, ast.Assign)]
    generics = {ast.unparse(alias.value) for alias in aliases if isinstance(alias, ast.Subscript)}
    assert not generics & {"dict", "list", "set", "tuple"}


def test_scripts_load_with_only_the_standard_library(tmp_path):
    """Set NODE_PYTHON to use an older interpreter."""
    loader = tmp_path / "load.py"
    imports = re.findall(r"(?m)^from elasticluster\S+ import ", "".join(map(Path.read_text, SCRIPTS)))
    lines = [*(f"{line}*" for line in sorted(set(imports))), "import runpy, sys"]
    loader.write_text("\n".join([*lines, "for path in sys.argv[1:]: runpy.run_path(path)"]))
    loader.write_text(compress_script(loader))  # as an argument, it would be too long
    subprocess.run([os.environ.get("NODE_PYTHON", sys.executable), "-IS", loader, *SCRIPTS], check=True)
