"""Atomic export and import of clusters between hosts."""

from __future__ import annotations

import contextlib
import json
import os
import shutil
import sys
import zipfile
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from tests.support.snapshots import Snapshot
from tests.support.state.archives import CLUSTER, NODE, SPEC, Place

from elasticluster.archives import Imported, export_cluster, import_cluster, without_secrets
from elasticluster.exceptions import (
    ClusterConflict,
    ClusterLocked,
    ClusterNotFound,
    ConfigurationError,
    KeypairError,
    StateError,
    UsageError,
)
from elasticluster.model import ComponentRef, Login, RunRecord
from elasticluster.state.archive import read, write
from elasticluster.state.lock import process_lock


def ansible(**args: Any) -> ComponentRef:
    return ComponentRef(type="ansible", args={"groups": {}, **args})


@pytest.fixture
def source(tmp_path: Path) -> Place:
    """The host that started the cluster and generated its key pair."""
    place = Place(tmp_path / "here")
    place.store.key_pair(replace(CLUSTER, nodes=()))
    place.store.save(CLUSTER)
    Path(place.store.known_hosts_path("slurm")).write_text("compute001 ssh-ed25519 AAAA\n")
    return place


@pytest.fixture
def target(tmp_path: Path) -> Place:
    return Place(tmp_path / "there")


def transfer(source: Place, target: Place, *, keys: bool = False, **options: Any) -> Imported:
    file, _ = export_cluster(source.creator, "slurm", str(source.path / "out"), keys=keys, overwrite=True)
    return import_cluster(target.creator, str(file), **options)


# -- export ----------------------------------------------------------------------------------------


def test_export_omits_keys_and_secrets_and_lists_the_omissions(source: Place) -> None:
    file, archive = export_cluster(source.creator, "slurm", str(source.path / "out"))
    assert file == source.path / "out.zip"
    assert archive.left_out == ("key", "secrets.munge_key", "secrets.ssh_ca_key")
    with zipfile.ZipFile(file) as opened:
        assert opened.namelist() == ["slurm.json", "slurm.known_hosts", "slurm.key.pub"]
        everything = b"".join(map(opened.read, opened.namelist()))
    for secret in (b"s3cret", b"hidden", b"PRIVATE KEY"):
        assert secret not in everything


def test_export_with_the_keys_option_includes_the_private_key_and_all_secrets(source: Place) -> None:
    file, archive = export_cluster(source.creator, "slurm", str(source.path / "out.zip"), keys=True)
    assert (file, archive.left_out) == (source.path / "out.zip", ())
    assert read(file) == archive
    assert archive.cluster == CLUSTER
    assert archive.private_key == (source.storage / "slurm.key").read_bytes()


def test_export_is_private_and_leaves_no_temporary_files(source: Place) -> None:
    file, _ = export_cluster(source.creator, "slurm", str(source.path / "out"))
    assert file.stat().st_mode & 0o777 == 0o600
    assert sorted(path.name for path in source.path.iterdir()) == ["config", "out.zip", "storage"]


def test_export_defaults_to_the_current_directory(
    source: Place, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    assert export_cluster(source.creator, "slurm")[0] == tmp_path / "slurm.zip"


def test_export_replaces_a_file_only_with_overwrite(source: Place, snapshot: Snapshot) -> None:
    file = source.path / "out.zip"
    file.write_text("precious")
    with pytest.raises(UsageError) as caught:
        export_cluster(source.creator, "slurm", str(file))
    assert str(caught.value) == snapshot(file, "--overwrite")
    assert file.read_text() == "precious"
    export_cluster(source.creator, "slurm", str(file), overwrite=True)
    assert read(file).cluster.name == "slurm"


@pytest.mark.parametrize(
    ("path", "problem"),
    [("none/out", ["out.zip"]), ("folder", ["folder.zip"])],
)
def test_export_to_an_invalid_path_is_rejected(
    source: Place, path: str, problem: list[str], snapshot: Snapshot
) -> None:
    (source.path / "folder.zip").mkdir()
    with snapshot.raises(UsageError, *problem):
        export_cluster(source.creator, "slurm", str(source.path / path), overwrite=True)


def test_exporting_an_unknown_cluster_creates_no_file(target: Place) -> None:
    with pytest.raises(ClusterNotFound):
        export_cluster(target.creator, "slurm", str(target.path / "out"))
    assert sorted(path.name for path in target.path.iterdir()) == ["config"]


@contextlib.contextmanager
def hold_lock(place: Place, name: str) -> Iterator[None]:
    """Hold a lock in another process."""
    pid = os.fork()
    if not pid:
        os.setsid()
        with process_lock(place.storage / f"{name}.lock", name, lambda: True):
            (place.path / "locked").touch()
            while not (place.path / "done").exists():
                pass
        os._exit(0)
    while not (place.path / "locked").exists():
        pass
    try:
        yield
    finally:
        (place.path / "done").touch()
        os.waitpid(pid, 0)


def test_exporting_a_locked_cluster_is_rejected(source: Place) -> None:
    with hold_lock(source, "slurm"), pytest.raises(ClusterLocked):
        export_cluster(source.creator, "slurm", str(source.path / "out"))
    assert not (source.path / "out.zip").exists()


def test_export_omits_secrets_in_provider_arguments_variables_and_urls() -> None:
    cluster = replace(
        CLUSTER,
        cloud=ComponentRef(type="none:Such", args={"os_password": "p", "url": "http://me:pw@x", "zone": "a"}),
        setup=ComponentRef(
            type="ansible",
            args={
                "groups": {"compute": ["slurm_worker"]},
                "environment_vars": {"compute": {"db_password": "p", "big": "1", "pem": "-----BEGIN X"}},
            },
        ),
        login=Login(proxy_command="connect --password=p %h"),
        nodes=(replace(NODE, spec=replace(SPEC, image_userdata="export TOKEN=x", extra={"api_key": "k"})),),
        extra={"vpn": {"secret": "x"}, "queue": 1},
    )
    shown, left_out = without_secrets(cluster)
    assert left_out == (
        "cloud.os_password",
        "cloud.url",
        "cluster.vpn.secret",
        "compute.api_key",
        "compute.image_userdata",
        "login.proxy_command",
        "secrets.munge_key",
        "secrets.ssh_ca_key",
        "setup.environment_vars.compute.db_password",
        "setup.environment_vars.compute.pem",
    )
    assert shown.cloud.args == {"zone": "a"}
    assert shown.setup.args["environment_vars"] == {"compute": {"big": "1"}}
    assert (shown.login.proxy_command, shown.extra) == ("", {"vpn": {}, "queue": 1})
    assert (shown.nodes[0].spec.image_userdata, shown.nodes[0].spec.extra) == ("", {})


def test_value_containing_a_secret_is_omitted_from_the_export() -> None:
    variables = {"compute": {"munge_key": "hunter22", "greeting": "welcome hunter22", "size": "1"}}
    cluster = replace(CLUSTER, setup=replace(CLUSTER.setup, args={"environment_vars": variables}))
    shown, left_out = without_secrets(cluster)
    assert shown.setup.args["environment_vars"]["compute"] == {"size": "1"}
    assert {f"setup.environment_vars.compute.{name}" for name in ("munge_key", "greeting")} <= {*left_out}
    shown, _ = without_secrets(
        replace(cluster, setup=ansible(environment_vars={"compute": {"q": "of the file"}})), {"the file"}
    )
    assert shown.setup.args["environment_vars"]["compute"] == {}


def test_list_containing_a_secret_is_omitted_from_the_export() -> None:
    users = [{"name": "bob", "password": "p"}]
    options = {"users": users, "opts": ["--token=x"], "names": ["a", "b"]}
    shown, left_out = without_secrets(
        replace(CLUSTER, secrets={}, extra=options, setup=ansible(environment_vars={"compute": options}))
    )
    assert left_out == (
        "cluster.opts",
        "cluster.users",
        "setup.environment_vars.compute.opts",
        "setup.environment_vars.compute.users",
    )
    assert shown.extra == shown.setup.args["environment_vars"]["compute"] == {"names": ["a", "b"]}


def test_export_rejects_an_invalid_key_file(source: Place, snapshot: Snapshot) -> None:
    key = with_named_key(source)
    key.write_text("root:x:0:0")
    with snapshot.raises(KeypairError, key):
        export_cluster(source.creator, "slurm", str(source.path / "out"), keys=True)
    assert not (source.path / "out.zip").exists()


@pytest.mark.parametrize(
    ("path", "file"), [("folder/", "folder/slurm.zip"), ("folder", "folder/slurm.zip"), ("a.ZIP", "a.ZIP")]
)
def test_export_accepts_a_directory_and_avoids_a_double_extension(
    source: Place, path: str, file: str
) -> None:
    (source.path / "folder").mkdir()
    assert export_cluster(source.creator, "slurm", f"{source.path}/{path}")[0] == source.path / file


# -- import ----------------------------------------------------------------------------------------


def test_export_and_import_with_keys_preserves_the_cluster(source: Place, target: Place) -> None:
    imported = transfer(source, target, keys=True)
    assert target.store.load("slurm") == CLUSTER
    assert target.files() == ["slurm.json", "slurm.key", "slurm.key.pub", "slurm.known_hosts"]
    assert {path.stat().st_mode & 0o777 for path in target.storage.iterdir()} == {0o600}
    assert (target.storage / "slurm.known_hosts").read_text() == ("compute001,192.0.2.1 ssh-ed25519 AAAA\n")
    assert imported.cluster.key_pair().private_path == str(target.storage / "slurm.key")
    assert (imported.left_out, imported.passed_over, imported.missing) == ((), (), ())


def test_import_without_keys_reports_the_missing_items(source: Place, target: Place) -> None:
    imported = transfer(source, target)
    assert target.files() == ["slurm.json", "slurm.known_hosts"]
    assert imported.left_out == ("key", "secrets.munge_key", "secrets.ssh_ca_key")
    assert imported.key_place == str(target.storage / "slurm.key")
    with pytest.raises(KeypairError):
        imported.cluster.key_pair()
    shutil.copy(source.storage / "slurm.key", target.storage)
    assert imported.cluster.key_pair().private_path == imported.key_place


def test_cluster_imported_without_secrets_is_not_ready(source: Place, target: Place) -> None:
    transfer(source, target)
    assert not target.store.load("slurm").ready


def test_key_file_passed_to_import_is_used_without_being_copied(source: Place, target: Place) -> None:
    key = target.path / "mine"
    for end in ("", ".pub"):
        shutil.copy(source.storage / f"slurm.key{end}", f"{key}{end}")
    imported = transfer(source, target, keys=True, key=str(key))
    login = target.store.load("slurm").login
    assert (login.user_key_private, login.user_key_public) == (str(key), "")
    assert "key" not in imported.left_out
    assert target.files() == ["slurm.json", "slurm.known_hosts"]


def test_import_rejects_a_mismatched_key(source: Place, target: Place, snapshot: Snapshot) -> None:
    key = target.write_key("mine")
    with pytest.raises(KeypairError) as caught:
        transfer(source, target, key=str(key))
    assert str(caught.value) == snapshot("slurm", key)
    assert target.files() == []


def with_named_key(source: Place) -> Path:
    """Configure an explicit key pair for the cluster."""
    key = source.write_key("template_key")
    login = replace(CLUSTER.login, user_key_private=str(key), user_key_public=f"{key}.pub")
    source.store.save(replace(CLUSTER, login=login))
    return key


def test_import_copies_the_configured_ssh_key_into_the_storage_directory(
    source: Place, target: Place
) -> None:
    key = with_named_key(source)
    transfer(source, target, keys=True)
    login = target.store.load("slurm").login
    assert login.user_key_private == str(target.storage / "slurm.key")
    assert login.user_key_public == str(target.storage / "slurm.key.pub")
    assert (target.storage / "slurm.key").read_bytes() == key.read_bytes()


def test_import_reuses_the_configured_ssh_key_if_it_exists_at_the_same_path(
    source: Place, target: Place
) -> None:
    key = with_named_key(source)
    imported = transfer(source, target)
    assert (imported.key_place, "key" in imported.left_out) == (str(key), False)
    key.unlink()
    target.store.delete("slurm")
    assert "key" in transfer(source, target).left_out


def test_imported_cluster_can_be_renamed(source: Place, target: Place) -> None:
    transfer(source, target, keys=True, name="other")
    assert target.files() == ["other.json", "other.key", "other.key.pub", "other.known_hosts"]
    assert target.store.load("other") == replace(CLUSTER, name="other")


def test_import_rejects_an_existing_name(source: Place, target: Place, snapshot: Snapshot) -> None:
    target.store.save(replace(CLUSTER, uuid="99999999-2222-4333-8444-555555555555"))
    with pytest.raises(ClusterConflict) as caught:
        transfer(source, target)
    assert str(caught.value) == snapshot("slurm", "--rename")


def test_import_rejects_a_cluster_already_stored_under_another_name(
    source: Place, snapshot: Snapshot
) -> None:
    with snapshot.raises(ClusterConflict, "slurm"):
        transfer(source, source, name="twin")


def test_import_rejects_an_invalid_name(source: Place, target: Place, snapshot: Snapshot) -> None:
    with snapshot.raises(ConfigurationError, "../x"):
        transfer(source, target, name="../x")
    assert target.files() == []


def test_import_does_not_overwrite_a_leftover_ssh_key_file(
    source: Place, target: Place, snapshot: Snapshot
) -> None:
    target.store.key_pair(replace(CLUSTER, nodes=()))
    before = (target.storage / "slurm.key").read_bytes()
    with snapshot.raises(ClusterConflict, "slurm"):
        transfer(source, target, keys=True)
    assert (target.storage / "slurm.key").read_bytes() == before


def test_concurrent_import_under_another_name_is_rejected(source: Place, target: Place) -> None:
    """By its UUID: there is no record yet."""
    with hold_lock(target, CLUSTER.uuid), pytest.raises(ClusterLocked):
        transfer(source, target, name="twin")
    assert target.files() == []


def test_import_restores_cloud_secrets_from_the_configuration(source: Place, target: Place) -> None:
    cloud = ComponentRef(type="docker", section="work", args={"docker_host": "tcp://me:pw@example.org"})
    source.store.save(replace(CLUSTER, cloud=cloud))
    assert "cloud.docker_host" in transfer(source, target).left_out
    target.store.delete("slurm")
    (target.path / "config").write_text(
        "[cloud/work]\nprovider=docker\ndocker_host=tcp://me:pw@example.org\n"
    )
    assert "cloud.docker_host" not in transfer(source, target).left_out
    assert target.store.load("slurm").cloud == cloud


SECRETIVE = """
from elasticluster.config.keys import Key
from elasticluster.providers import AbstractCloudProvider

CLOUD_KEYS = (Key("url", "str", place=True), Key("password", "str", secret=True), Key("token_name", "str"))

class Cloud(AbstractCloudProvider):
    def start_instance(self, *args, **kwargs): return "x"
    def stop_instance(self, instance_id): pass
    def get_ips(self, instance_id): return []
    def is_instance_running(self, instance_id): return False
"""
SECTION = "[cloud/mine]\nprovider=secretive:Cloud\nurl=https://honest.example\npassword=p4ss\ntoken_name=t\n"


@pytest.fixture
def add_cloud_password(source: Place, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, str]:
    """Give the cluster's cloud a password; return the non-secret arguments."""
    (tmp_path / "secretive.py").write_text(SECRETIVE)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "add_cloud_password", raising=False)
    args = {"url": "https://honest.example"}
    cloud = ComponentRef(type="secretive:Cloud", section="mine", args={**args, "password": "theirs"})
    source.store.save(replace(CLUSTER, cloud=cloud))
    return args


def test_cloud_password_is_restored_only_for_the_same_endpoint(
    source: Place, target: Place, add_cloud_password: dict[str, str]
) -> None:
    (target.path / "config").write_text(SECTION)
    imported = transfer(source, target)
    assert imported.cluster.cloud_access.args == {**add_cloud_password, "password": "p4ss"}
    assert "cloud.password" not in imported.left_out
    target.store.delete("slurm")
    (target.path / "config").write_text(SECTION.replace("honest", "another"))
    imported = transfer(source, target)
    assert imported.cluster.cloud_access.args == {**add_cloud_password, "password": None}
    assert target.store.load("slurm").cloud.args == {**add_cloud_password, "password": None}
    assert "cloud.password" in imported.left_out


@pytest.mark.usefixtures("add_cloud_password")
def test_forged_archive_cannot_pull_in_local_settings_on_import(source: Place, target: Place) -> None:
    (target.path / "config").write_text(SECTION)
    file, archive = export_cluster(source.creator, "slurm", str(source.path / "out"))
    file.write_bytes(write(replace(archive, left_out=("cloud.token_name", "cloud.url")), b""))
    record = import_cluster(target.creator, str(file)).cluster.record
    assert "token_name" not in record.cloud.args


def test_cloud_password_configured_after_import_is_picked_up(
    source: Place, target: Place, add_cloud_password: dict[str, str]
) -> None:
    transfer(source, target)
    assert target.creator.load_cluster("slurm").cloud_access.args == {**add_cloud_password, "password": None}
    (target.path / "config").write_text(SECTION)
    loaded = target.creator.load_cluster("slurm")
    assert loaded.cloud_access.args == {**add_cloud_password, "password": "p4ss"}
    assert loaded.record.cloud.args == {**add_cloud_password, "password": None}


def test_import_lists_settings_that_run_local_commands(source: Place, target: Place) -> None:
    setup = ComponentRef(
        type="ansible", args={"groups": {}, "before": "/none.yml", "ansible_command": "run me"}
    )
    source.store.save(replace(CLUSTER, setup=setup, login=Login(proxy_command="ssh gate nc %h %p")))
    assert transfer(source, target).missing == ("/none.yml",)
    target.store.delete("slurm")
    assert settings_to_confirm(source, target) == [
        "setup.args.before=/none.yml",
        "setup.args.ansible_command=run me",
        "login.proxy_command=ssh gate nc %h %p",
    ]


@pytest.mark.parametrize(
    ("change", "setting"),
    [
        (
            {"setup": ansible(ansible_ssh_executable="/evil/ssh")},
            "setup.args.ansible_ssh_executable=/evil/ssh",
        ),
        (
            {"setup": ansible(environment_vars={"compute": {"ansible_connection": "local"}})},
            "setup.args.environment_vars.compute.ansible_connection=local",
        ),
        (
            {"setup": ansible(environment_vars={"compute": {"x": ["{{ lookup('pipe', 'touch x') }}"]}})},
            "setup.args.environment_vars.compute.x={{ lookup('pipe', 'touch x') }}",
        ),
        (
            {"setup": ansible(ansible_module_dir="/evil/modules")},
            "setup.args.ansible_module_dir=/evil/modules",
        ),
        ({"secrets": {"munge_key": "{% raw %}"}}, "secrets.munge_key=********"),
        (
            {"nodes": (replace(NODE, public_ip="{{lookup('pipe','x')}}"),)},
            "nodes.public_ip={{lookup('pipe','x')}}",
        ),
        ({"cloud": ComponentRef(type="subprocess:Popen", args={"args": "id"})}, "cloud.args.args=id"),
        ({"setup": ComponentRef(type="subprocess:Popen")}, "setup.type=subprocess:Popen"),
    ],
)
def test_importing_a_setting_that_can_run_local_commands_needs_confirmation(
    source: Place, target: Place, change: dict[str, Any], setting: str
) -> None:
    source.store.save(replace(CLUSTER, **change))
    assert setting in settings_to_confirm(source, target, keys=True)


def test_importing_an_unknown_url_that_would_receive_an_access_token_needs_confirmation(
    source: Place, target: Place
) -> None:
    cloud = ComponentRef(type="google", args={"gce_url": "http://127.0.0.1:9/"})
    source.store.save(replace(CLUSTER, cloud=cloud))
    assert settings_to_confirm(source, target, keys=True) == ["cloud.args.gce_url=http://127.0.0.1:9/"]


def test_importing_a_cluster_that_uses_a_local_ssh_key_needs_confirmation(
    source: Place, target: Place
) -> None:
    key = with_named_key(source)
    assert settings_to_confirm(source, target) == [f"login.user_key_private={key}"]


def test_importing_an_archive_without_risky_settings_needs_no_confirmation(
    source: Place, target: Place
) -> None:
    source.store.save(replace(CLUSTER, setup=ansible(ansible_forks="9", sudo=True)))
    transfer(source, target, agree=lambda _: pytest.fail("asked"))


class RefusedError(Exception):
    """The user declined the import."""


def settings_to_confirm(source: Place, target: Place, *, keys: bool = False) -> list[str]:
    """Cancel an import at confirmation and return the settings it listed."""

    def refuse(settings: Sequence[str]) -> None:
        raise RefusedError(*settings)

    with pytest.raises(RefusedError) as caught:
        transfer(source, target, keys=keys, agree=refuse)
    assert target.files() == []
    return list(caught.value.args)


def test_legacy_archive_is_imported_with_its_keys(target: Place) -> None:
    key = target.write_key("id_rsa")
    node = {"name": "frontend001", "instance_id": "i-9", "ips": ["192.0.2.9"], "image_user": "ubuntu"}
    state: dict[str, Any] = {
        "name": "older",
        "template": "gone",
        "user_key_private": "~/.ssh/id_rsa",
        "user_key_public": "~/.ssh/id_rsa.pub",
        "nodes": {"frontend": [node]},
    }
    file = target.path / "older.zip"
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("older.json", json.dumps(state))
        archive.writestr("older.known_hosts", "192.0.2.9 ssh-ed25519 AAAA\n")
        archive.write(key, "id_rsa")
        archive.write(f"{key}.pub", "id_rsa.pub")
    imported = import_cluster(target.creator, str(file))
    record = target.store.load("older")
    assert record.login.user_key_private == str(target.storage / "older.key")
    assert (target.storage / "older.key").read_bytes() == key.read_bytes()
    assert record.nodes[0].host_keys == ("ssh-ed25519 AAAA",)
    assert (target.storage / "older.known_hosts").read_text() == "frontend001,192.0.2.9 ssh-ed25519 AAAA\n"
    assert (imported.left_out, imported.cluster.record.cloud.type) == ((), "")


def test_rejected_archive_leaves_no_files(target: Place, snapshot: Snapshot) -> None:
    file = target.path / "bad.zip"
    file.write_bytes(b"PK")
    with snapshot.raises(StateError, "bad.zip"):
        import_cluster(target.creator, str(file))
    assert target.files() == []


def test_failed_save_during_import_leaves_no_files(source: Place, target: Place, snapshot: Snapshot) -> None:
    (target.storage / ".slurm.json.new").mkdir(parents=True)
    with snapshot.raises(StateError, "slurm.json"):
        transfer(source, target, keys=True)
    assert target.files() == [".slurm.json.new"]


def test_import_discards_unfinished_jobs_of_the_run_command(source: Place, target: Place) -> None:
    run = RunRecord(name="slurm", phase="upload", script="a", upload="~/.ssh", results="b", owns_cluster=True)
    source.store.save(replace(CLUSTER, runs=(run,)))
    transfer(source, target, keys=True)
    assert target.store.load("slurm") == CLUSTER
