"""Buckets on a node whose AppArmor profile for fusermount3 restricts the mount points."""

import runpy
from types import SimpleNamespace

import pytest

from elasticluster.setup.systems import ROLES

THEIRS = "mount fstype=fuse.sshfs -> /remote/,"


@pytest.fixture
def node(tmp_path):
    """Records the rules that are in force whenever a bucket starts."""
    program = runpy.run_path(str(ROLES / "elasticluster_storage/files/buckets.py"))["apply"].__globals__
    paths = {"PROFILE": "fusermount3", "LOCAL_RULES": "local/fusermount3", "LOADED_PROFILES": "profiles"}
    node = SimpleNamespace(**{name.lower(): tmp_path / path for name, path in paths.items()})
    node.in_force, node.started, node.parser_error = [], {}, ""
    node.profile.touch()
    node.loaded_profiles.write_text("lsblk (enforce)\nfusermount3 (enforce)\n")

    def run(*command, **_):
        if command[0] != "apparmor_parser":
            return True, ""
        if not node.parser_error:
            node.in_force = [line.partition(" #")[0] for line in node.local_rules.read_text().splitlines()]
        return not node.parser_error, node.parser_error

    def apply(*mounts):
        buckets = [{"service": "s3", "path": "a", "mount": mount, "access": "rw"} for mount in mounts]
        program["apply"]({"key": {}, "endpoint": "", "region": "", "buckets": buckets})

    program.update(
        {
            name: tmp_path / path
            for name, path in {**paths, "SETTINGS": "settings", "CACHES": "cache"}.items()
        },
        run=run,
        check_new=lambda bucket, _: bucket,
        get_mounted_type=lambda _: "",
        start=lambda bucket: node.started.update({bucket.mount: node.in_force}),
    )
    node.apply, node.error = apply, program["BucketError"]
    return node


def list_rules(mount):
    return [f"mount fstype=fuse.rclone -> {mount}/,", f"umount {mount}/,"]


def test_only_current_mount_points_are_allowed_and_other_rules_are_kept(node, capsys):
    node.local_rules.parent.mkdir()
    node.local_rules.write_text(THEIRS)
    node.apply("/data", "/results")
    assert node.started["/data"] == [THEIRS, *list_rules("/data"), *list_rules("/results")]
    node.apply("/results")
    assert node.in_force == [THEIRS, *list_rules("/results")]
    capsys.readouterr()
    node.apply("/results")
    assert capsys.readouterr().out == ""
    node.apply()
    assert node.in_force == [THEIRS]


def test_failed_reload_is_reported_and_repeated_by_the_next_setup(node):
    node.parser_error = "syntax error\nat line 3"
    with pytest.raises(node.error, match="syntax error at line 3"):
        node.apply("/data")
    node.parser_error = ""
    node.apply("/data")
    assert node.started == {"/data": list_rules("/data")}


@pytest.mark.parametrize("absent", ["profile", "loaded_profiles"])
def test_profile_is_not_loaded_on_a_node_that_does_not_enforce_it(node, absent):
    getattr(node, absent).unlink()
    node.apply("/data")
    assert (node.started, node.local_rules.exists()) == ({"/data": []}, node.profile.exists())
