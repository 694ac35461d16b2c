"""Each bundled role's ``meta/image.yml`` covers the variables and scripts that its installation uses."""

import re

import pytest

from elasticluster.setup.image_inputs import load_image_inputs
from elasticluster.setup.systems import ROLES, SOFTWARE_ROLES, load_yaml
from elasticluster.setup.variables import known_variables

pytestmark = pytest.mark.integration


SYSTEMS = [
    path.parents[1] for parent in (ROLES, SOFTWARE_ROLES) for path in parent.glob("*/meta/service.yml")
]
FOLDERS = sorted([ROLES / "common", *SYSTEMS])  # no other role is baked
COMMON = load_image_inputs(ROLES / "common")
INSTALL_NOTHING = {
    "common_proxy_url",  # every setup rewrites it
    "common_reboot",  # only named in a message
    "common_upgrade_packages",  # every setup upgrades the node itself
    "common_ssh_password_auth",  # its step is skipped in an image
    "common_user_keys",  # likewise
    "slurm_conf",  # only passed to the script that measures the hardware
    "slurm_master",  # the group of that name
}
CONDA_TASKS = {"conda_micromamba", "conda_mirror"}  # declared by the roles that include these tasks


def list_words(role):
    """Return the words in a role's installation tasks and in the definitions of the variables they use."""
    files = [path for path in role.list_files() if path.suffix == ".yml"]
    definitions = {
        name: value
        for path in files
        if path.parent.name in ("vars", "defaults")
        for name, value in load_yaml(path).items()
    }
    todo = [load_yaml(path) for path in files if path.parent.name == "tasks"]
    words = set()
    while todo:
        new = {*re.findall(r"[\w-]+\.(?:sh|py)\b|\w+", str(todo.pop()))} - words
        words |= new
        todo += [definitions[word] for word in new if word in definitions]
    return words


@pytest.mark.parametrize("folder", FOLDERS, ids=lambda folder: folder.name)
def test_declared_image_inputs_match_the_installation_tasks(folder):
    role = load_image_inputs(folder)
    words = list_words(role)
    used = words & known_variables().keys() - INSTALL_NOTHING
    if role == COMMON:
        used -= CONDA_TASKS
    elif (folder / "tasks/install.yml").exists():
        used |= CONDA_TASKS if "tasks_from: conda" in (folder / "tasks/install.yml").read_text() else set()
    assert role.declared
    assert used == {*role.variables, *role.package_lists}
    scripts = {path for path in folder.glob("files/*") if path.name in words}
    assert scripts <= {*role.list_files()}
    assert all(any(folder.glob(pattern)) for pattern in role.files)
