"""The accounts and limits that `init` writes unasked."""

import pytest
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world

from elasticluster.providers.capabilities import Capabilities
from elasticluster.providers.common.discovery import Discovery


class BilledDiscovery(Discovery):
    def connect(self):
        pass

    def list_flavors(self):
        return ["small"]

    def list_images(self):
        return ["debian-13", "debian-12"]

    def can_boot(self, spec):
        return True


class BilledCloud(MemoryProvider):
    capabilities = Capabilities(billed=True, opens_ports=True, discovery=f"{__name__}:BilledDiscovery")

    def os_release(self, spec):
        return {"ID": "debian", "VERSION_ID": spec.image_id.partition("-")[2]}


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield world


def init(world, options=""):
    """Return the output of `init`, and the settings in the template that it has written."""
    output = world.ok(f"init {__name__}:BilledCloud --name lab {options}")
    (path,) = world.directory.rglob("lab.conf")
    lines = (line for line in path.read_text().splitlines() if "=" in line and not line.startswith("#"))
    return output, dict(line.split("=", 1) for line in lines)


@pytest.mark.parametrize(
    ("options", "teacher", "users"),
    [
        ("", "teacher", "{teacher: 2000}"),
        ("--set 'global_var_common_users={ada: 2000}'", "teacher", "{ada: 2000, teacher: 2001}"),
        ("--user teacher", "teacher2", "{teacher2: 2000}"),
        ("--set global_var_common_guests=[teacher,ada]", "teacher2", "{teacher2: 2000}"),
    ],
)
def test_new_class_gets_a_teacher_without_sudo(world, options, teacher, users):
    output, settings = init(world, f"--system classroom {options}")
    assert settings["frontend_var_jupyterhub_teachers"] == teacher
    assert settings["frontend_var_jupyterhub_teacher_visits"] == "no"
    assert settings["global_var_common_users"] == users
    assert f"handout lab {teacher}\n" in output
    assert "WARNING" not in output


@pytest.mark.parametrize(
    "options",
    [
        "--system classroom --set frontend_var_jupyterhub_teachers=guest01",
        "--set global_var_common_guests=3",
        "--set frontend_groups+=jupyterhub",
    ],
)
def test_no_teacher_is_added_if_one_is_named_or_no_hub_has_guests(world, options):
    output, settings = init(world, options)
    assert "global_var_common_users" not in settings
    assert "handout" not in output
