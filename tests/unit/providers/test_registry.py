"""Providers are found by name or by import path."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import ConfigurationError
from elasticluster.model import ComponentRef
from elasticluster.providers import registry
from elasticluster.providers.docker import CLOUD_KEYS, NODE_KEYS, DockerProvider

THIRD_PARTY = """
from elasticluster.config.keys import Key
from elasticluster.providers import AbstractCloudProvider

CLOUD_KEYS = (Key("zone", "str"),)

class Mine(AbstractCloudProvider):
    def start_instance(self, *args, **kwargs): return "x"
    def stop_instance(self, instance_id): pass
    def get_ips(self, instance_id): return []
    def is_instance_running(self, instance_id): return False

class Positional(Mine):
    def __init__(self, url, zone="a"): self.url = url

class Half(AbstractCloudProvider):
    def start_instance(self, *args, **kwargs): return "x"

number = 7
"""

ENTRY_POINT = """
[elasticluster.cloud_providers]
attic = third_party_clouds:Mine
"""


@pytest.fixture
def third_party(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    """Install a third-party module with the entry point ``attic`` and return its name."""
    (tmp_path / "third_party_clouds.py").write_text(THIRD_PARTY)
    info = tmp_path / "third_party-1.dist-info"
    info.mkdir()
    (info / "METADATA").write_text("Metadata-Version: 2.1\nName: third-party\nVersion: 1\n")
    (info / "entry_points.txt").write_text(ENTRY_POINT)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "third_party_clouds", raising=False)
    return "third_party_clouds"


def refused(ref: ComponentRef) -> ConfigurationError:
    with pytest.raises(ConfigurationError) as caught:
        registry.make_cloud_provider(ref)
    return caught.value


def test_registry_creates_a_bundled_provider_with_its_arguments() -> None:
    provider = registry.make_cloud_provider(ComponentRef(type="docker", args={"flavors": ["s=1cpu-1ram"]}))
    assert isinstance(provider, DockerProvider)
    assert provider.node_vars("s")["memory_mb"] == 1024


def test_registry_finds_a_third_party_provider_through_its_entry_point(third_party: str) -> None:
    assert type(registry.make_cloud_provider(ComponentRef(type="attic"))).__name__ == "Mine"
    assert "attic" in registry.cloud_names()
    assert [key.name for key in registry.cloud_keys("attic")[0]] == ["zone"]


def test_registry_recreates_a_provider_from_its_stored_type_and_arguments(third_party: str) -> None:
    made = registry.cloud_class(f"{third_party}:Positional")("http://x", zone="b")
    ref = registry.build_provider_ref(made)
    assert ref == ComponentRef(type=f"{third_party}:Positional", args={"url": "http://x", "zone": "b"})
    again = registry.make_cloud_provider(ref)
    assert vars(again)["url"] == "http://x"


def test_bundled_provider_is_stored_under_its_short_name() -> None:
    ref = registry.build_provider_ref(DockerProvider(docker_host="unix:///x"))
    assert ref == ComponentRef(type="docker", args={"docker_host": "unix:///x"})


def test_unknown_provider_suggests_the_closest_match(snapshot: Snapshot) -> None:
    error = refused(ComponentRef(type="dcoker"))
    assert error.message == snapshot("dcoker")
    assert error.hint == snapshot("docker", "ec2_boto", "google", "openstack", "package.module:Class")


def test_incomplete_provider_class_reports_missing_methods(third_party: str, snapshot: Snapshot) -> None:
    error = refused(ComponentRef(type=f"{third_party}:Half"))
    assert error.message == snapshot(
        "third_party_clouds:Half", "get_ips", "is_instance_running", "stop_instance"
    )


@pytest.mark.parametrize(
    ("path", "why"),
    [
        ("no_such_module_x:C", ["no_such_module_x"]),
        ("third_party_clouds:None_", ["module", "third_party_clouds", "None_"]),
        ("third_party_clouds:number", ["elasticluster.providers.AbstractCloudProvider"]),
        ("subprocess:Popen", ["elasticluster.providers.AbstractCloudProvider"]),
    ],
)
def test_invalid_import_path_is_reported_with_the_cause(
    third_party: str, path: str, why: list[str], snapshot: Snapshot
) -> None:
    assert refused(ComponentRef(type=path)).message == snapshot(path, *why)


def test_mismatched_provider_arguments_are_reported(third_party: str, snapshot: Snapshot) -> None:
    error = refused(ComponentRef(type=f"{third_party}:Positional", args={"uri": "x"}))
    assert error.message == snapshot("third_party_clouds:Positional", "url")


def test_registry_returns_the_configuration_keys_of_the_docker_provider() -> None:
    assert registry.cloud_keys("docker") == (CLOUD_KEYS, NODE_KEYS)


def test_docker_configuration_keys_can_be_imported_without_loading_the_provider_or_sdk() -> None:
    program = (
        "import sys; from elasticluster.providers.docker import CLOUD_KEYS; "
        "print(sorted({'docker', 'requests', 'elasticluster.providers.docker.provider'} & set(sys.modules)))"
    )
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)
    assert done.stdout == "[]\n"


SETUPS = """
from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider

class Keyless(AbstractCloudProvider): pass

class Script(AbstractSetupProvider):
    def __init__(self, script, groups=None): self.script, self.groups = script, groups
    def setup_cluster(self, cluster): return True
    def cleanup(self): pass

class Whatever(AbstractSetupProvider):
    def __init__(self, **options): self.options = options
    def setup_cluster(self, cluster): return True
    def cleanup(self): pass

class Picky(Script):
    def __init__(self, script): raise LookupError(f"no {script} here")

class Shy(Script):
    def __init__(self, password): raise LookupError(f"not with {password}")
"""
OF_SECTION = {"groups": {"a": ["b"]}, "environment_vars": {}, "sudo": True, "sudo_user": "root"}


@pytest.fixture
def third_party_setups(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    (tmp_path / "third_party_setups.py").write_text(SETUPS)
    (tmp_path / "third_party_broken.py").write_text("1 / 0\n")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "third_party_setups", raising=False)
    return "third_party_setups"


def test_setup_provider_receives_only_the_common_arguments_it_accepts(third_party_setups: str) -> None:
    args = {**OF_SECTION, "script": "x.sh"}
    script = registry.make_setup_provider(ComponentRef(type=f"{third_party_setups}:Script", args=args))
    assert vars(script)["groups"] == {"a": ["b"]}
    whatever = registry.make_setup_provider(ComponentRef(type=f"{third_party_setups}:Whatever", args=args))
    assert vars(whatever)["options"] == args


def test_unknown_setup_provider_key_is_rejected(third_party_setups: str, snapshot: Snapshot) -> None:
    args = {**OF_SECTION, "script": "x.sh", "scirpt": "y.sh"}
    with pytest.raises(ConfigurationError) as caught:
        registry.make_setup_provider(ComponentRef(type=f"{third_party_setups}:Script", args=args))
    assert caught.value.message == snapshot("third_party_setups:Script", "scirpt")


def test_constructor_exception_is_reported(third_party_setups: str, snapshot: Snapshot) -> None:
    with pytest.raises(ConfigurationError) as caught:
        registry.make_setup_provider(
            ComponentRef(type=f"{third_party_setups}:Picky", args={"script": "x.sh"})
        )
    assert caught.value.message == snapshot("third_party_setups:Picky", "LookupError", "x.sh")


def test_constructor_exception_does_not_leak_secrets(third_party_setups: str, snapshot: Snapshot) -> None:
    with pytest.raises(ConfigurationError) as caught:
        registry.make_setup_provider(ComponentRef(type=f"{third_party_setups}:Shy", args={"password": "pw1"}))
    assert caught.value.message == snapshot("third_party_setups:Shy", "LookupError")


def test_import_exception_is_reported(third_party_setups: str, snapshot: Snapshot) -> None:
    assert refused(ComponentRef(type="third_party_broken:Any")).message == snapshot(
        "third_party_broken:Any", "ZeroDivisionError"
    )


def test_provider_without_a_schema_has_no_keys_to_check(third_party: str, third_party_setups: str) -> None:
    assert registry.load_key_tables(f"{third_party}:Mine") is not None
    assert registry.load_key_tables(f"{third_party_setups}:Keyless") is None
    assert registry.setup_keys(f"{third_party_setups}:Script") is None


def test_record_with_conflicting_endpoints_is_rejected(snapshot: Snapshot) -> None:
    """The password of one would be sent to the other."""
    args = {"os_cloud": "mine", "auth_url": "https://elsewhere.example/v3"}
    assert refused(ComponentRef(type="openstack", args=args)).message == snapshot(
        "openstack", "os_cloud", "clouds.yaml", "auth_url"
    )


def test_provider_created_from_a_record_ignores_the_environment(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    source = "from elasticluster._keys import environment\n" + THIRD_PARTY.replace(
        "self.url = url", "self.url = environment.get_environ().get('SOME_URL', url)"
    )
    (tmp_path / "curious_clouds.py").write_text(source)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setenv("SOME_URL", "http://mine")
    ref = ComponentRef(type="curious_clouds:Positional", args={"url": "http://x"})
    assert vars(registry.make_cloud_provider(ref))["url"] == "http://x"
    assert vars(registry.cloud_class(ref.type)("http://x"))["url"] == "http://mine"


def test_provider_reference_includes_the_region_from_the_environment(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    for name in ("EC2_URL", "EC2_ACCESS_KEY", "AWS_REGION", "AWS_DEFAULT_REGION"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("AWS_DEFAULT_REGION", "eu-west-1")
    monkeypatch.setenv("EC2_SECRET_KEY", "hunter22")
    made = registry.cloud_class("ec2_boto")("http://127.0.0.1:9", ec2_access_key="a")
    expected = {
        "ec2_url": "http://127.0.0.1:9",
        "ec2_region": "eu-west-1",
        "ec2_access_key": "a",
        "ec2_secret_key": None,
    }
    assert registry.build_provider_ref(made) == ComponentRef(type="ec2_boto", args=expected)


def test_bundled_providers_keep_their_legacy_import_paths() -> None:
    for name, path in registry.CLOUDS.items():
        module, _, found = path.partition(":")
        assert registry.cloud_class(name).__name__ == found
        assert module == f"elasticluster.providers.{name}"


@pytest.mark.parametrize("name", registry.EXTRAS)
def test_hint_for_a_missing_sdk_does_not_suggest_the_elasticluster_package(
    name: str, monkeypatch: pytest.MonkeyPatch, snapshot: Snapshot
) -> None:
    """The published package named ``elasticluster`` is a different program."""
    module, extra = registry.EXTRAS[name]
    monkeypatch.setitem(sys.modules, module, None)
    with snapshot.raises(ConfigurationError, name, extra, "install") as caught:
        registry.check_installed(ComponentRef(type=name))
    assert "elasticluster[" not in str(caught.value)
