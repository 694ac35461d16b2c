"""The accounts and limits that `init` writes unasked."""

import re
from dataclasses import replace

import pytest
from tests.simulation.memory_cloud import MemoryProvider, MemoryService
from tests.simulation.world import create_world

from elasticluster.config.default import read_bundled
from elasticluster.engine.interfaces.limits import PowerOffEffect
from elasticluster.model import Failure, Layer, ProbeResult
from elasticluster.providers.capabilities import Capabilities
from elasticluster.providers.common.discovery import Discovery
from elasticluster.ssh.probe import SshProber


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


def test_a_project_gets_paths_that_survive_a_clone(world, monkeypatch):
    project = world.directory / "laptop/project"
    project.mkdir(parents=True)
    monkeypatch.chdir(project)
    (project / "environment.yml").write_text("dependencies: [numpy]\n")
    (project.parent / "after.yml").write_text("- hosts: all\n")
    conda = "--set compute_groups+=conda --set global_var_conda_environment_file=environment.yml"
    _, settings = init(world, f"-c cluster.conf {conda} --set after={project.parent}/after.yml")
    assert settings["global_var_conda_environment_file"] == "../environment.yml"
    assert settings["after"] == "~/after.yml"
    world.ok("-c cluster.conf config check lab")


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


@pytest.mark.parametrize("system", sorted({*read_bundled().template_names()} - {"classroom"}))
def test_every_system_pauses_when_idle(world, system):
    software = "--set global_var_pbspro_preinstalled=yes" if system == "openpbs" else ""
    output, settings = init(world, f"--system {system} {software}")
    assert settings["pause_when_idle"] == "auto"
    assert "config set lab pause_when_idle=never\n" in output


def test_instances_of_a_failed_start_have_a_timer(world, monkeypatch):
    scripts, create = [], MemoryService.make

    def record(service, request, places):
        scripts.append(request.spec.image_userdata)
        return create(service, request, places)

    def refuse(_, targets):
        failure = Failure(layer=Layer.LOGIN, message="connection refused")
        return {target.name: ProbeResult(failure=failure) for target in targets}

    init(world, "--set start_timeout=1")
    with monkeypatch.context() as patch:
        patch.setattr(MemoryService, "make", record)
        patch.setattr(SshProber, "probe", refuse)
        assert world.run("start lab").code
    assert [bool(re.search(r"^\d+ idle", script, re.MULTILINE)) for script in scripts] == [True, True]


@pytest.mark.parametrize("value", ["never", "2h"])
def test_users_own_idle_limit_is_written_unchanged(world, value):
    output, settings = init(world, f"--set pause_when_idle={value}")
    assert (settings["pause_when_idle"], "To keep it on" in output) == (value, False)


def test_free_cloud_gets_no_limit(world, monkeypatch):
    monkeypatch.setattr(BilledCloud, "capabilities", replace(BilledCloud.capabilities, billed=False))
    assert "pause_when_idle" not in init(world)[1]


@pytest.mark.parametrize(
    ("options", "effect", "reason"),
    [
        ("--set security_group=mine", PowerOffEffect(), "port 288"),
        ("", PowerOffEffect(resumable=False), "cannot resume"),
        ("", PowerOffEffect(loss="local SSDs are erased"), "local SSDs"),
    ],
)
def test_init_says_why_a_cluster_cannot_pause(world, monkeypatch, options, effect, reason):
    monkeypatch.setattr(BilledCloud, "describe_power_off", lambda *_: effect)
    output, settings = init(world, options)
    assert ("pause_when_idle" in settings, reason in output, "is billed" in output) == (False, True, True)


@pytest.mark.parametrize(
    ("options", "cost"), [("--set hourly_cost=0.1", "73.00 per month"), ("", "is billed")]
)
def test_class_stays_on_and_init_says_what_that_costs(world, options, cost):
    output, settings = init(world, f"--system classroom {options}")
    assert (settings["pause_when_idle"], cost in output) == ("never", True)


def test_adding_guests_later_warns_that_they_cannot_resume_the_cluster(world):
    init(world)
    assert "guests cannot resume" in world.ok("config set lab global_var_common_guests=3")
    world.ok("config set lab pause_when_idle=never")
    assert "guests cannot resume" not in world.ok("config check lab")
