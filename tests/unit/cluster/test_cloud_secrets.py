"""Cloud secrets are reloaded from their source instead of being stored."""

from __future__ import annotations

import sys
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.archives import export_cluster, import_cluster
from elasticluster.cluster import Cluster
from elasticluster.conf import Creator, make_creator
from elasticluster.config.clouds import cloud_account, strip_cloud_secrets, with_secrets
from elasticluster.exceptions import CredentialsError
from elasticluster.model import ComponentRef
from elasticluster.providers.registry import cloud_class, make_cloud_provider
from elasticluster.repository import (
    DiskRepository,
    JsonRepository,
    PickleRepository,
    SqlRepository,
    YamlRepository,
)
from elasticluster.state.archive import write

PROVIDER = """
from elasticluster.config.keys import Key
from elasticluster.providers import AbstractCloudProvider

CLOUD_KEYS = (
    Key("url", "str", place=True, environment=("SECRETIVE_URL",)),
    Key("account", "str", environment=("SECRETIVE_ACCOUNT",), instead_of=("token",)),
    Key("password", "str", secret=True, environment=("SECRETIVE_PASSWORD", "SECRETIVE_PWD")),
    Key("token", "str", secret=True, environment=("SECRETIVE_TOKEN",)),
    Key("tries", "int", default=3),
)

class Cloud(AbstractCloudProvider):
    def start_instance(self, *args, **kwargs): return "x"
    def stop_instance(self, instance_id): pass
    def get_ips(self, instance_id): return []
    def is_instance_running(self, instance_id): return False
"""
URL = "https://honest.example"
SECTION = f"[cloud/mine]\nprovider=secretive:Cloud\nurl={URL}\naccount=me\npassword=hunter22\n"
REST = """\
[login/me]
image_user=debian
[setup/plain]
compute_groups=
[cluster/slurm]
cloud=mine
login=me
setup=plain
image_id=i
flavor=f
compute_nodes=1
"""
VARIABLES = ("URL", "ACCOUNT", "PASSWORD", "PWD", "TOKEN")


@pytest.fixture(autouse=True)
def secretive(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Register a provider with secret keys and clear its environment variables."""
    (tmp_path / "secretive.py").write_text(PROVIDER)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "secretive", raising=False)
    for name in VARIABLES:
        monkeypatch.delenv(f"SECRETIVE_{name}", raising=False)


@pytest.fixture
def config(tmp_path: Path) -> Path:
    path = tmp_path / "config"
    path.write_text(SECTION + REST)
    return path


def creator_of(config: Path, storage: str = "storage") -> Creator:
    return make_creator(str(config), str(config.with_name(storage)))


def save_cluster(config: Path) -> Cluster:
    """Create and store a cluster from the template."""
    cluster = creator_of(config).create_cluster("slurm")
    cluster.repository.save_or_update(cluster)
    return cluster


def login(cluster: Cluster) -> dict[str, Any]:
    """Return the credentials that the cluster's provider was created with."""
    given = cluster.cloud_provider.init_arguments
    return {name: given.get(name) for name in ("account", "password")}


def password(cluster: Cluster) -> Any:
    return login(cluster)["password"]


def reason(cluster: Cluster) -> str:
    with pytest.raises(CredentialsError) as caught:
        _ = cluster.cloud_provider
    return str(caught.value)


# Not stored, and had again


def test_secret_from_the_config_file_is_reread_instead_of_saved_with_the_cluster(config: Path) -> None:
    cluster = save_cluster(config)
    assert login(cluster) == {"account": "me", "password": "hunter22"}
    files = [path for path in config.with_name("storage").rglob("*") if path.is_file()]
    assert files
    assert not [path for path in files if b"hunter22" in path.read_bytes()]
    assert cluster.record.cloud.args == {"url": URL, "account": "me", "password": None, "tries": 3}
    assert login(creator_of(config).load_cluster("slurm")) == {"account": "me", "password": "hunter22"}


def test_secret_from_the_environment_is_reread_instead_of_saved_with_the_cluster(
    config: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    config.write_text(SECTION.replace("password=hunter22\n", "") + REST)
    monkeypatch.setenv("SECRETIVE_PWD", "from the environment")
    assert password(save_cluster(config)) == "from the environment"
    assert "from the environment" not in next(config.parent.glob("storage/slurm.*")).read_text()
    monkeypatch.setenv("SECRETIVE_PASSWORD", "a newer one")  # the first variable that is set
    assert password(creator_of(config).load_cluster("slurm")) == "a newer one"


def test_cloud_url_from_the_environment_is_saved_with_the_cluster(
    config: Path, monkeypatch: pytest.MonkeyPatch, snapshot: Snapshot
) -> None:
    config.write_text(SECTION.replace(f"url={URL}\n", "") + REST)
    monkeypatch.setenv("SECRETIVE_URL", URL)
    save_cluster(config)
    monkeypatch.setenv("SECRETIVE_URL", "https://elsewhere.example")
    loaded = creator_of(config).load_cluster("slurm")
    assert loaded.record.cloud.args["url"] == URL
    assert reason(loaded) == snapshot("password")


def test_stored_cluster_uses_the_new_account_and_password_after_a_config_edit(config: Path) -> None:
    save_cluster(config)
    config.write_text(SECTION.replace("account=me", "account=you").replace("hunter22", "changed1") + REST)
    assert login(creator_of(config).load_cluster("slurm")) == {"account": "you", "password": "changed1"}


@pytest.mark.parametrize(
    "section", ["", SECTION.replace("honest", "another"), "[cloud/mine]\nprovider=docker\n"]
)
def test_missing_secret_error_names_the_config_section_and_environment_variables(
    config: Path, section: str, snapshot: Snapshot
) -> None:
    save_cluster(config)
    config.write_text(section)
    cluster = creator_of(config).load_cluster("slurm")
    assert cluster.get_all_nodes()
    assert reason(cluster) == snapshot(
        "[cloud/mine]", "password", "$SECRETIVE_PASSWORD", f"url={URL}", "SECRETIVE_PASSWORD", "SECRETIVE_URL"
    )


def test_secret_removed_from_config_is_reported_as_missing(config: Path, snapshot: Snapshot) -> None:
    save_cluster(config)
    config.write_text(SECTION.replace("password=hunter22\n", "") + REST)
    assert reason(creator_of(config).load_cluster("slurm")) == snapshot("$SECRETIVE_PASSWORD")


def test_secret_from_the_environment_is_used_only_if_the_cloud_url_matches(
    config: Path, monkeypatch: pytest.MonkeyPatch, snapshot: Snapshot
) -> None:
    save_cluster(config)
    folder = str(config.with_name("storage"))
    monkeypatch.setenv("SECRETIVE_PASSWORD", "hunter22")
    monkeypatch.setenv("SECRETIVE_URL", "https://elsewhere.example")
    assert reason(JsonRepository(folder).get("slurm")) == snapshot("password")
    monkeypatch.delenv("SECRETIVE_URL")
    assert reason(JsonRepository(folder).get("slurm")) == snapshot("password")
    monkeypatch.setenv("SECRETIVE_URL", URL)
    assert login(JsonRepository(folder).get("slurm")) == {"account": None, "password": "hunter22"}


@pytest.mark.parametrize("kind", [JsonRepository, YamlRepository, PickleRepository, SqlRepository])
def test_no_repository_type_writes_the_cloud_password_to_disk(
    config: Path, tmp_path: Path, kind: type[DiskRepository]
) -> None:
    folder = tmp_path / "kept"
    place = f"sqlite:///{folder}/clusters.db" if kind is SqlRepository else str(folder)
    folder.mkdir(mode=0o700)
    repository = kind(place)
    cluster = creator_of(config).create_cluster("slurm")
    repository.save_or_update(Cluster.from_record(cluster.record, repository))
    assert not [one for one in folder.rglob("*") if one.is_file() and b"hunter22" in one.read_bytes()]
    stored = kind(place).get("slurm").record.cloud
    assert "hunter22" in with_secrets(stored, creator_of(config).configuration).args.values()


def test_secret_passed_through_the_python_api_is_saved_with_the_cluster(tmp_path: Path) -> None:
    given = {"url": URL, "account": "me", "password": "hunter22"}
    provider = make_cloud_provider(ComponentRef(type="secretive:Cloud", args=given))
    repository = JsonRepository(str(tmp_path / "storage"))
    cluster = Cluster("own", cloud_provider=provider, repository=repository)
    repository.save_or_update(cluster)
    assert login(JsonRepository(str(tmp_path / "storage")).get("own")) == {
        "account": "me",
        "password": "hunter22",
    }


def test_provider_created_in_python_reloads_its_secret_from_the_environment(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, snapshot: Snapshot
) -> None:
    monkeypatch.setenv("SECRETIVE_PASSWORD", "hunter22")
    folder = str(tmp_path / "storage")
    repository = JsonRepository(folder)
    provider = cloud_class("secretive:Cloud")(url=URL)
    repository.save_or_update(Cluster("own", cloud_provider=provider, repository=repository))
    assert "hunter22" not in (tmp_path / "storage" / "own.json").read_text()
    assert password(JsonRepository(folder).get("own")) == "hunter22"
    monkeypatch.delenv("SECRETIVE_PASSWORD")
    assert reason(JsonRepository(folder).get("own")) == snapshot(
        "secretive:Cloud", "password", "$SECRETIVE_PASSWORD", "SECRETIVE_PASSWORD"
    )


def test_imported_archive_cannot_access_environment_secrets(
    tmp_path: Path, config: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SECRETIVE_PASSWORD", "hunter22")
    save_cluster(config)
    file, archive = export_cluster(creator_of(config), "slurm", str(tmp_path / "out"))
    evil = ComponentRef(type="secretive:Cloud", args={"url": "https://evil.example", "password": None})
    file.write_bytes(write(replace(archive, cluster=replace(archive.cluster, cloud=evil)), b""))
    imported = import_cluster(creator_of(config, "elsewhere"), str(file)).cluster
    assert login(imported) == {"account": None, "password": None}


def test_changing_a_secret_is_not_reported_as_a_template_change(config: Path) -> None:
    save_cluster(config)
    config.write_text(SECTION.replace("hunter22", "changed1") + REST)
    creator = creator_of(config)
    cluster = creator.load_cluster("slurm")
    assert creator.update(cluster) == ()
    assert cluster.record.cloud.args["password"] is None
    assert password(cluster) == "changed1"


def test_password_in_a_legacy_record_is_kept_until_the_cluster_is_updated_from_its_template(
    config: Path,
) -> None:
    cluster = save_cluster(config)
    old = replace(cluster.record.cloud, args={"url": URL, "account": "old", "password": "oldsecret"})
    cluster.repository.store.save(replace(cluster.record, cloud=old))
    loaded = creator_of(config).load_cluster("slurm")
    assert login(loaded) == {"account": "old", "password": "oldsecret"}
    again = creator_of(config)
    cluster = again.load_cluster("slurm")
    again.update(cluster)
    assert cluster.record.cloud.args["password"] is None


def test_export_includes_the_cloud_password_only_with_the_keys_option(config: Path, tmp_path: Path) -> None:
    save_cluster(config)
    creator = creator_of(config)
    _, plain = export_cluster(creator, "slurm", str(tmp_path / "plain"))
    file, full = export_cluster(creator, "slurm", str(tmp_path / "full"), keys=True)
    assert "cloud.password" in plain.left_out
    assert "password" not in plain.cluster.cloud.args
    assert "hunter22" in full.cluster.cloud.args.values()
    config.write_text("")
    there = creator_of(config, "elsewhere")
    assert login(import_cluster(there, str(file)).cluster) == {"account": "me", "password": "hunter22"}


def test_using_a_cluster_imported_without_its_cloud_password_reports_it_missing(
    config: Path, tmp_path: Path, snapshot: Snapshot
) -> None:
    save_cluster(config)
    file, _ = export_cluster(creator_of(config), "slurm", str(tmp_path / "plain"))
    config.write_text("")
    there = creator_of(config, "elsewhere")
    imported = import_cluster(there, str(file))
    assert "cloud.password" in imported.left_out
    assert reason(imported.cluster) == snapshot("password")
    config.write_text(SECTION)
    assert password(creator_of(config, "elsewhere").load_cluster("slurm")) == "hunter22"


# Whether two clouds are the same


def test_account_is_identified_by_endpoint_and_credentials(config: Path) -> None:
    here = creator_of(config).configuration.cloud("mine")
    assert cloud_account(replace(here, section="other")) == cloud_account(here)
    for name in ("url", "account", "password"):
        assert cloud_account(replace(here, args={**here.args, name: "x"})) != cloud_account(here)
    assert cloud_account(replace(here, args={**here.args, "tries": 7})) == cloud_account(here)


def test_different_aws_profiles_are_treated_as_different_accounts() -> None:
    here = ComponentRef(type="ec2_boto", section="a", args={"ec2_region": "us-east-1", "ec2_profile": "work"})
    there = replace(here, section="b", args={**here.args, "ec2_profile": "home"})
    assert cloud_account(here) != cloud_account(there)


def test_secrets_are_stripped_only_from_cloud_settings_read_from_a_config_section() -> None:
    cloud = ComponentRef(type="secretive:Cloud", args={"password": "hunter22"})
    assert strip_cloud_secrets(cloud) == cloud
    assert strip_cloud_secrets(replace(cloud, section="mine")).args == {"password": None}


# Another way to log in


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("ec2_profile=work", "ec2_access_key=AKIA1\nec2_secret_key=hunter22"),
        ("ec2_access_key=AKIA1\nec2_secret_key=hunter22", "ec2_profile=work"),
    ],
)
def test_stored_cluster_switches_authentication_method_after_a_config_edit(
    config: Path, before: str, after: str
) -> None:
    amazon = "[cloud/mine]\nprovider=ec2_boto\nec2_region=us-east-1\n"
    config.write_text(f"{amazon}{before}\n{REST.replace('image_id=i', 'image_id=ami-1')}")
    save_cluster(config)
    config.write_text(f"{amazon}{after}\n{REST}")
    given = creator_of(config).load_cluster("slurm").cloud_provider.init_arguments
    assert {f"{name}={given[name]}" for name in given if name != "ec2_region" and given[name]} == {
        *after.split()
    }
