"""What an Ansible that is standing by loads in advance."""

import subprocess
import sys

import pytest

from elasticluster.setup.settings import PLAYBOOKS
from elasticluster.setup.strategy import STRATEGY, select_strategy
from elasticluster.setup.systems import ROLES

pytestmark = pytest.mark.integration

PROGRAM = """
import pathlib, runpy, sys
import jinja2
from ansible import cli
from ansible.template import Templar, trust_as_template

launcher = runpy.run_path(sys.argv[1] + "/launcher.py")
launcher["load_ahead"]()
roles = [*map(pathlib.Path, sys.argv[2:])]
for _ in runpy.run_path(sys.argv[1] + "/preload.py")["preload"](roles):
    pass

jinja2.Environment.compile = None
loader = cli.DataLoader()
loader.get_text_file_contents = None
variables = loader.load_from_file(str(roles[1] / "vars/main.yml")) | {"group_names": ["slurm_worker"]}
with sys.modules["ansible.plugins.strategy.elasticluster_linear"].patch_templating():
    print(Templar(loader, variables).evaluate_conditional(trust_as_template("slurm_is_worker")))
"""


def test_preloaded_roles_are_neither_read_nor_compiled_again():
    assert select_strategy() == STRATEGY
    command = [sys.executable, "-c", PROGRAM, PLAYBOOKS.with_name("setup"), ROLES / "common", ROLES / "slurm"]
    done = subprocess.run(command, input="", capture_output=True, text=True, check=False)
    assert done.stdout == "True\n", done.stderr
