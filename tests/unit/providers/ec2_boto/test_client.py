"""Endpoint and credential resolution."""

from __future__ import annotations

import socket
from pathlib import Path

import pytest
from tests.clouds.assertions import assert_mentions

from elasticluster.exceptions import CloudProviderError, CredentialsError
from elasticluster.providers.ec2_boto import BotoCloudProvider


@pytest.fixture(autouse=True)
def no_dns(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make every host name unresolvable without querying DNS or a proxy."""
    resolve = socket.getaddrinfo

    def resolve_numeric(host: str, port: int, family: int = 0, kind: int = 0) -> object:
        return resolve(host, port, family, kind, flags=socket.AI_NUMERICHOST)

    monkeypatch.setattr(socket, "getaddrinfo", resolve_numeric)
    monkeypatch.setenv("no_proxy", "*")


@pytest.fixture(autouse=True)
def nobody(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """Hide the developer's AWS configuration from boto3."""
    for name in (
        "ACCESS_KEY_ID",
        "SECRET_ACCESS_KEY",
        "SESSION_TOKEN",
        "PROFILE",
        "DEFAULT_REGION",
        "REGION",
    ):
        monkeypatch.delenv(f"AWS_{name}", raising=False)
    for name in ("ACCESS_KEY", "SECRET_KEY", "URL"):
        monkeypatch.delenv(f"EC2_{name}", raising=False)
    monkeypatch.setenv("AWS_CONFIG_FILE", str(tmp_path / "config"))
    monkeypatch.setenv("AWS_SHARED_CREDENTIALS_FILE", str(tmp_path / "credentials"))
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")


def failure(provider: BotoCloudProvider) -> CloudProviderError:
    with pytest.raises(CloudProviderError) as caught:
        provider.list_instances()
    return caught.value


def test_unknown_region_suggests_the_closest_match() -> None:
    error = failure(BotoCloudProvider("", "eu-west-11", "key", "secret"))
    assert_mentions(error.message, "eu-west-11", "ec2_region")
    assert_mentions(error.hint, "'eu-west-1'")


def test_region_must_match_the_endpoint_url() -> None:
    url = "https://ec2.us-east-1.amazonaws.com"
    error = failure(BotoCloudProvider(url, "eu-west-1", "key", "secret"))
    assert_mentions(error.message, "ec2_url", "'us-east-1'", "ec2_region", "'eu-west-1'")


def test_other_aws_partitions_are_recognized_as_aws() -> None:
    """Mistaking AWS for another cloud would disable the check for trusted image owners."""
    clouds = {
        "https://ec2.eusc-de-east-1.amazonaws.eu": True,
        "https://ec2.cn-north-1.api.amazonwebservices.com.cn": True,
        "https://ec2.us-iso-east-1.c2s.ic.gov": True,
        "https://ec2.amazonaws.com.example.org": False,
    }
    assert {url: BotoCloudProvider(url, "any")._cloud.is_aws for url in clouds} == clouds


def test_temporary_access_key_requires_a_session_token() -> None:
    error = failure(BotoCloudProvider("", "us-east-1", "ASIA1234", "secret"))
    assert_mentions(error.message, "ASIA1234")
    given = BotoCloudProvider("", "us-east-1", "ASIA1234", "secret", ec2_session_token="s")  # noqa: S106
    assert given._cloud.create_session().get_credentials().token == "s"  # type: ignore[union-attr] # noqa: S105


def test_endpoint_without_a_region_is_accepted() -> None:
    cloud = BotoCloudProvider("https://ec2.amazonaws.com", "us-east-1", "key", "secret")._cloud
    assert cloud.url == "https://ec2.amazonaws.com"


def test_missing_region_is_reported() -> None:
    error = failure(BotoCloudProvider("", "", "key", "secret"))
    assert_mentions(error.hint, "ec2_region")


def test_access_key_without_secret_key_is_reported() -> None:
    error = failure(BotoCloudProvider("", "us-east-1", "key", None))
    assert isinstance(error, CredentialsError)
    assert_mentions(error.message, "ec2_secret_key", "EC2_SECRET_KEY")


def test_missing_credentials_are_reported() -> None:
    error = failure(BotoCloudProvider("http://127.0.0.1:1", "us-east-1"))
    assert isinstance(error, CredentialsError)
    assert_mentions(error.message, "Unable to locate credentials")


def test_unknown_profile_error_lists_available_profiles(tmp_path: Path) -> None:
    (tmp_path / "config").write_text("[profile research]\nregion=us-east-1\n")
    error = failure(BotoCloudProvider("", "us-east-1", ec2_profile="reserch"))
    assert isinstance(error, CredentialsError)
    assert_mentions(error.message, "'reserch'", "ec2_profile")
    assert_mentions(error.hint, "'research'")


def test_unknown_profile_in_the_environment_is_an_error_unless_keys_are_set(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "config").write_text("[profile research]\nregion=us-east-1\n")
    monkeypatch.setenv("AWS_PROFILE", "reserch")
    error = failure(BotoCloudProvider("", "us-east-1"))
    assert isinstance(error, CredentialsError)
    assert_mentions(error.message, "'reserch'", "AWS_PROFILE")
    assert_mentions(error.hint, "'research'")
    cloud = BotoCloudProvider("", "us-east-1", "key", "secret")._cloud
    assert cloud.url == "https://ec2.us-east-1.amazonaws.com"


def test_corrupt_aws_config_file_is_reported(tmp_path: Path) -> None:
    (tmp_path / "config").write_text("[default\nregion=us-east-1\n")
    error = failure(BotoCloudProvider("", "us-east-1"))
    assert isinstance(error, CredentialsError)
    assert_mentions(error.message, tmp_path / "config")


def test_unusable_ca_bundle_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AWS_CA_BUNDLE", "/nonexistent")
    with socket.create_server(("127.0.0.1", 0)) as server:
        url = f"https://127.0.0.1:{server.getsockname()[1]}"
        error = failure(BotoCloudProvider(url, "us-east-1", "key", "secret"))
    assert isinstance(error, CredentialsError)
    assert_mentions(error.hint, "AWS_CA_BUNDLE", "ca_bundle")


def test_unresolvable_endpoint_is_reported() -> None:
    error = failure(BotoCloudProvider("http://cloud.invalid:8773/services/Cloud", "nova", "key", "secret"))
    assert_mentions(error.message, "http://cloud.invalid")


def test_secret_key_is_absent_from_errors_and_repr() -> None:
    provider = BotoCloudProvider("http://cloud.invalid", "nova", "key", "s3cret")
    assert "s3cret" not in f"{failure(provider)} {provider!r} {provider._cloud!r}"


def test_documented_positional_arguments_are_accepted() -> None:
    provider = BotoCloudProvider("http://127.0.0.1:1", "nova", "key", "secret", "storage", True)  # noqa: FBT003
    assert provider.init_arguments == {
        "ec2_url": "http://127.0.0.1:1",
        "ec2_region": "nova",
        "ec2_access_key": "key",
        "ec2_secret_key": "secret",
        "storage_path": "storage",
        "request_floating_ip": True,
    }
