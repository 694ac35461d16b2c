"""Precedence of the cloud section, environment variables and ``clouds.yaml``."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import pytest
from tests.clouds.assertions import assert_mentions

from elasticluster._keys.environment import read_fallbacks
from elasticluster.exceptions import CredentialsError
from elasticluster.providers.openstack import CLOUD_KEYS
from elasticluster.providers.openstack.credentials import (
    APPLICATION_CREDENTIAL,
    PASSWORD,
    TOKEN,
    resolve_credentials,
)

URL = "https://cloud.example:5000/v3"
SECTION = {"auth_url": URL, "username": "ada", "password": "pw", "project_name": "p"}
DEFAULT = {"user_domain_id": "default", "project_domain_id": "default"}
HORIZON = {
    "OS_AUTH_URL": URL,
    "OS_PROJECT_ID": "1a2b",
    "OS_PROJECT_NAME": "theirs",
    "OS_USER_DOMAIN_NAME": "Default",
    "OS_PROJECT_DOMAIN_ID": "default",
    "OS_USERNAME": "bob",
    "OS_PASSWORD": "theirs",
    "OS_REGION_NAME": "R1",
    "OS_INTERFACE": "public",
}


Find = Callable[[Mapping[str, str], Mapping[str, str]], dict[str, Any]]


@pytest.fixture
def find(monkeypatch: pytest.MonkeyPatch) -> Find:
    """Resolve credentials from a cloud section and environment variables."""
    for key in CLOUD_KEYS:
        for variable in key.environment:
            monkeypatch.delenv(variable, raising=False)

    def find_with(section: Mapping[str, str], environ: Mapping[str, str]) -> dict[str, Any]:
        for name, value in environ.items():
            monkeypatch.setenv(name, value)
        return resolve_credentials(section, read_fallbacks(CLOUD_KEYS, section))

    return find_with


@pytest.mark.parametrize(
    ("section", "environ", "kind", "auth"),
    [
        pytest.param(SECTION, {}, PASSWORD, {**SECTION, **DEFAULT}, id="section"),
        pytest.param(SECTION, HORIZON, PASSWORD, {**SECTION, "user_domain_name": "Default",
                     "project_domain_id": "default"}, id="section before variables"),
        pytest.param(
            {},
            HORIZON,
            PASSWORD,
            {
                "auth_url": URL,
                "username": "bob",
                "password": "theirs",
                "project_id": "1a2b",
                "user_domain_name": "Default",
                "project_domain_id": "default",
            },
            id="variables as Horizon writes them",
        ),
        pytest.param(
            {**SECTION, "user_domain_name": "default", "project_domain_name": "lab"},
            {},
            PASSWORD,
            {**SECTION, "user_domain_id": "default", "project_domain_name": "lab"},
            id="default is an id",
        ),
        pytest.param(
            {**SECTION, "auth_url": "https://cloud.example:5000/v2.0/"},
            {},
            PASSWORD,
            {**SECTION, **DEFAULT, "auth_url": "https://cloud.example:5000"},
            id="old version",
        ),
        pytest.param(
            {"auth_url": URL, "application_credential_id": "id", "application_credential_secret": "s"},
            HORIZON,
            APPLICATION_CREDENTIAL,
            {"auth_url": URL, "application_credential_id": "id", "application_credential_secret": "s"},
            id="application credential is for its project",
        ),
        pytest.param(
            {"auth_url": URL, "application_credential_name": "n", "application_credential_secret": "s",
             "username": "ada"},
            {},
            APPLICATION_CREDENTIAL,
            {"auth_url": URL, "application_credential_name": "n", "application_credential_secret": "s",
             "username": "ada", "user_domain_id": "default"},
            id="application credential by name",
        ),
        pytest.param(
            {"auth_url": URL, "token": "t", "project_id": "1"},
            {},
            TOKEN,
            {"auth_url": URL, "token": "t", "project_id": "1", "project_domain_id": "default"},
            id="token",
        ),
    ],
)  # fmt: skip
def test_credentials_from_different_auth_types_or_sources_are_not_mixed(
    find: Find, section: Mapping[str, str], environ: Mapping[str, str], kind: str, auth: Mapping[str, str]
) -> None:
    found = find(section, environ)
    assert (found["cloud"], found["auth_type"], found["auth"]) == (None, kind, auth)


def test_configured_project_ignores_project_id_from_environment(find: Find) -> None:
    assert "project_id" not in find(SECTION, HORIZON)["auth"]


def test_region_and_interface_fall_back_to_the_environment(find: Find) -> None:
    found = find(SECTION, HORIZON)
    assert (found["region_name"], found["interface"]) == ("R1", "public")
    assert find({**SECTION, "region_name": "R2"}, HORIZON)["region_name"] == "R2"


@pytest.mark.parametrize(
    ("section", "environ", "cloud"),
    [
        ({"os_cloud": "x"}, {"OS_CLOUD": "y"}, "x"),
        ({}, {"OS_CLOUD": "y"}, "y"),
        (SECTION, {"OS_CLOUD": "y"}, None),
    ],
)
def test_clouds_yaml_is_used_when_the_section_defines_no_cloud(
    find: Find, section: Mapping[str, str], environ: Mapping[str, str], cloud: str | None
) -> None:
    found = find(section, {**environ, "OS_USERNAME": "bob", "OS_PASSWORD": "theirs"})
    assert found["cloud"] == cloud
    assert not cloud or not found["auth"]


def test_legacy_environment_variables_are_supported(find: Find) -> None:
    environ = {"OS_AUTH_URL": URL, "OS_TENANT_ID": "1a2b", "OS_USER_ID": "3c4d", "OS_PASSWORD": "pw"}
    assert find({}, environ)["auth"] == {
        "auth_url": URL,
        "user_id": "3c4d",
        "password": "pw",
        "project_id": "1a2b",
        "project_domain_id": "default",
    }


def test_auth_type_requiring_clouds_yaml_is_rejected(find: Find) -> None:
    """Treating it as plain password authentication would fail."""
    with pytest.raises(CredentialsError) as raised:
        find({}, {**HORIZON, "OS_AUTH_TYPE": "v3oidcpassword"})
    assert_mentions(raised.value.message, "v3oidcpassword", "OS_AUTH_TYPE", "clouds.yaml")
    assert find(SECTION, {"OS_AUTH_TYPE": "v3oidcpassword"})["auth_type"] == PASSWORD


def test_missing_credentials_error_lists_keys_and_variables(find: Find) -> None:
    with pytest.raises(CredentialsError) as raised:
        find({"auth_url": URL, "username": "ada"}, {})
    assert_mentions(
        raised.value.message, "OpenStack", "password", "OS_PASSWORD", "project_name", "OS_PROJECT_NAME"
    )
