"""Drop-in files, custom roles and dictionaries as users write them."""

import json
import shutil
from pathlib import Path

import pytest
from tests.simulation.world import create_world

from elasticluster.conf import Creator
from elasticluster.model import VolumeSpec
from elasticluster.setup.bake import image_digest
from elasticluster.setup.settings import Settings

ROLES = Path(__file__).parents[3] / "examples/own-role/roles"
SETUP = """
[setup/cache]
frontend_groups=memcached
compute_groups=memcached
[cluster/slurm]
setup=cache
"""


def find_problems(files, **drop_ins):
    return Creator(lambda: files.read(files.good, **drop_ins)).problems()


def test_hidden_drop_ins_are_skipped(files):
    directory = files.folder / "config.d"
    directory.mkdir()
    (directory / ".#more.conf").symlink_to("me@host.123")
    (directory / "._more.conf").write_bytes(b"\0\5\26\7")
    assert find_problems(files) == []


@pytest.mark.parametrize("locations", [["roles"], ["config.d/roles"], ["roles", "config.d/roles"]])
def test_drop_in_config_can_use_roles_from_either_role_directory(files, locations):
    for location in locations:
        shutil.copytree(ROLES, files.folder / location)
    assert find_problems(files, cache=SETUP) == []


def test_unknown_group_error_lists_the_role_directories(files):
    (files.folder / "roles").mkdir()
    assert str(files.folder / "roles") in find_problems(files, cache=SETUP)[0].message


@pytest.mark.parametrize("name", ["tasks/main.yml", "handlers/main.yml", "tasks/included.yml"])
def test_invalid_yaml_in_a_role_is_reported(files, name):
    role = shutil.copytree(ROLES, files.folder / "config.d/roles") / "memcached"
    (role / "tasks/main.yml").write_text("- include_tasks: included.yml\n")
    for broken in (name, "tasks/unused.yml", "tasks/._main.yml"):
        (role / broken).write_text("- name: a\n  b: c: d\n")
    [problem] = find_problems(files, cache=SETUP)
    assert str(role / name) in problem.message
    assert "line 2" in problem.message


def test_lists_may_have_one_item_per_line(files):
    text = files.good.replace("=slurm_master", "=slurm_master\n ganglia_master")
    template = files.read(f"{text}volumes=\n a:1:/a\n b:2:/b,\n c:3:/c\n").template("slurm")
    assert template.extra["volumes"] == ["a:1:/a", "b:2:/b", "c:3:/c"]
    assert template.setup.args["groups"]["frontend"] == ["slurm_master", "ganglia_master"]


def test_timeout_that_overflows_a_socket_is_rejected(files):
    [problem] = files.read(f"{files.good}ssh_probe_timeout=1e300\n").problems()
    assert problem.key == "ssh_probe_timeout"


def test_both_config_dictionary_formats_create_the_same_cluster(tmp_path):
    login = {"name": "me", "image_user": "debian"}
    node = {"num": 2, "min_num": 1, "flavor": "1cpu-1ram", "image_id": "debian-13", "login": login}
    template = {
        "cloud": {"name": "local", "provider": "docker"},
        "login": login,
        "setup": {"provider": "ansible", "compute_groups": ["slurm_master", "slurm_worker"]},
        "nodes": {"compute": node},
        "ssh_to": "compute",
    }
    grouped = Creator({"cluster": {"cluster": template}, "storage": {"storage_path": str(tmp_path)}})
    assert grouped.storage_path == str(tmp_path)
    assert grouped.configuration.warnings() == []
    for creator in (grouped, Creator(grouped.cluster_conf, str(tmp_path))):
        record = creator.create_cluster("cluster").record
        assert [node.spec.flavor for node in record.nodes] == ["1cpu-1ram"] * 2
        assert (record.min_nodes, record.ssh_to, record.cloud.section) == ({"compute": 1}, "compute", "local")


def test_hidden_role_is_skipped(files):
    roles = shutil.copytree(ROLES, files.folder / "config.d/roles")
    backup = shutil.copytree(roles / "memcached", roles / ".memcached.old")
    (backup / "meta/argument_specs.yml").write_text("[")
    assert find_problems(files, cache=SETUP) == []


def test_editor_swap_files_do_not_invalidate_baked_images(tmp_path):
    roles = shutil.copytree(ROLES, tmp_path / "roles")
    settings = Settings(groups={"a": ("memcached",)}, ansible={"ansible_roles_path": str(roles)})
    digest = image_digest(settings, "a")
    for name in ("._main.yml", ".main.yml.swp", ".DS_Store"):
        (roles / "memcached/tasks" / name).touch()
    assert image_digest(settings, "a") == digest
    (roles / "memcached/files/.bashrc").touch()
    assert image_digest(settings, "a") != digest


@pytest.mark.parametrize("text", ["a:100G:/data", "a:100 gb:/data/", "a: 100GiB : /data"])
def test_volume_size_may_have_a_unit(text):
    assert VolumeSpec.parse(text) == VolumeSpec(name="a", size=100, mount="/data")


@pytest.mark.parametrize(
    ("text", "field"), [("my_data:1:/a", "my_data"), ("Data:1:/a", "Data"), ("a:1T:/a", "1T"), ("a:1:b", "b")]
)
def test_volume_error_identifies_the_invalid_field(files, text, field):
    [message] = files.problems(f"{files.good}volumes={text}\n")
    assert f"'{field}'" in message


def test_config_check_command_lists_templates_with_unsupported_groups(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["setup/test"]["gpu_groups"] = "slurm_worker,samba"
        world.config["cluster/b"]["gpu_nodes"] = 1
        assert json.loads(world.ok("config check --json"))["later"] == ["b"]
        assert [world.run(f"start {name} --dry-run").code for name in "ab"] == [0, 78]
