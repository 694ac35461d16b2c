"""Authentication against missing or broken identity services."""

from __future__ import annotations

import queue
import threading
from pathlib import Path

import pytest
from tests.clouds.assertions import assert_mentions
from tests.support.providers.scripted_server import answering

from elasticluster.exceptions import CloudProviderError, CredentialsError
from elasticluster.providers.openstack import OpenStackCloudProvider
from elasticluster.providers.openstack.errors import NoAnswerError

USER = {"username": "ada", "password": "pw", "project_name": "p"}
TOKEN = {"token": "t", "project_name": "p"}


class ShortTimeoutProvider(OpenStackCloudProvider):
    """A provider that does not retry."""

    patience = 0


def get_error(**section: str) -> CloudProviderError:
    """Return the authentication error, failing the test after 30 seconds."""
    told: queue.Queue[CloudProviderError] = queue.Queue()

    def ask() -> None:
        with pytest.raises(CloudProviderError) as raised:
            ShortTimeoutProvider(**section).list_instances()
        told.put(raised.value)

    threading.Thread(target=ask, daemon=True).start()
    return told.get(timeout=30)


@pytest.mark.parametrize("login", [USER, TOKEN])
def test_http_401_from_the_identity_endpoint_is_reported(login: dict[str, str]) -> None:
    with answering(401) as (url, calls):
        error = get_error(auth_url=url, **login)
        assert_mentions(error.message, url, "OpenStack")
        assert calls == ["GET"]
        error = get_error(auth_url=f"{url}v3", **login)
    assert type(error) is CredentialsError
    assert error.message.endswith("(HTTP 401)")
    assert calls == ["GET", "GET", "POST"]


def test_identity_server_error_is_not_mistaken_for_a_wrong_url() -> None:
    with answering(500) as (url, _):
        error = get_error(auth_url=url, **USER)
    assert type(error) is NoAnswerError
    assert_mentions(error.message, url)


def test_malformed_auth_url_is_reported() -> None:
    error = get_error(auth_url="127.0.0.1:5000/v3", **USER)
    assert_mentions(error.message, "'127.0.0.1:5000/v3'")


def test_missing_or_invalid_cacert_is_reported(tmp_path: Path) -> None:
    url = "https://127.0.0.1:1/v3"
    missing, other = tmp_path / "none.pem", tmp_path / "other.pem"
    other.write_text("hello")
    assert_mentions(get_error(auth_url=url, cacert=str(missing), **USER).message, missing, "cacert")
    assert_mentions(get_error(auth_url=url, cacert=str(other), **USER).message, other, "cacert")


@pytest.mark.parametrize(
    ("text", "values"),
    [
        ("clouds: [\n  a: b\n: :", ["{}", "line 3"]),
        ("clouds:\n  ours:\n", ["{}", "'ours'", "auth:"]),
        ("clouds:\n  ours: hello\n", ["{}", "'ours'", "auth:"]),
        ("", ["{}", "'ours'"]),
        ("clouds:\n  ours: {auth_type: none, endpoint: 'http://127.0.0.1:1/'}\n", ["auth_url", "/v3"]),
    ],
)
def test_unusable_clouds_yaml_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, text: str, values: list[str]
) -> None:
    path = tmp_path / "clouds.yaml"
    path.write_text(text)
    monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", str(path))
    error = get_error(os_cloud="ours")
    assert type(error) is CredentialsError
    assert_mentions(str(error), *(value.format(path) for value in values))
