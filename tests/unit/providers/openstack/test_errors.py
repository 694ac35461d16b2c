"""Translation of OpenStack errors."""

from __future__ import annotations

import pytest
from keystoneauth1.exceptions import DiscoveryFailure, SSLError, Unauthorized
from openstack.exceptions import HttpException
from tests.clouds.assertions import assert_mentions

from elasticluster.exceptions import (
    CapacityError,
    CloudProviderError,
    CredentialsError,
    FlavorError,
    ImageError,
    InstanceError,
    KeypairError,
    QuotaError,
    SecurityGroupError,
    SubnetError,
    ThrottledError,
)
from elasticluster.providers.common.errors import ExistsError, NoAnswerError
from elasticluster.providers.openstack.errors import translate

URL = "https://cloud.example:5000/v3"


@pytest.mark.parametrize(
    ("status", "said", "error"),
    [
        (401, "The request you have made requires authentication.", CredentialsError),
        (404, "Failed to validate token", CredentialsError),
        (403, "Quota exceeded for cores: Requested 4, but already used 8 of 10 cores", QuotaError),
        (403, "Maximum number of ports exceeded", QuotaError),
        (403, "Policy doesn't allow os_compute_api:servers:create to be performed.", CredentialsError),
        (403, "(rule:create_subnet) is disallowed by policy", CredentialsError),
        (403, "Forbidden", CredentialsError),
        (403, "Project 1a2b is over a limit for [Resource servers is over limit of 2]", QuotaError),
        (403, "Only volume-backed servers are allowed for flavors with zero disk.", FlavorError),
        (403, "It is not allowed to create an interface on external network 1a2b", SubnetError),
        (409, "Quota exceeded for resources: ['floatingip'].", QuotaError),
        (409, "Key pair 'mine' already exists.", ExistsError),
        (413, "This request was rate-limited.", ThrottledError),
        (429, "Too Many Requests", ThrottledError),
        (400, "Can not find requested image", ImageError),
        (400, "Flavor's disk is too small for requested image.", FlavorError),
        (400, "Invalid key_name provided.", KeypairError),
        (400, "Security group x not found for project y.", SecurityGroupError),
        (400, "The requested availability zone is not available", CapacityError),
        (
            400,
            "Build of instance 1 aborted: Availability zone 'nova' is invalid.",
            CapacityError,
        ),  # of volumes
        (400, "Network 1a2b could not be found.", SubnetError),
        (409, "No more IP addresses available on network 1a2b.", CapacityError),
        (500, "No valid host was found.", NoAnswerError),
        (503, "Service Unavailable", NoAnswerError),
        (504, "Gateway Time-out", NoAnswerError),
        (409, "Cannot 'os-start' instance while it is in vm_state active", InstanceError),
    ],
)
def test_http_errors_are_converted_to_provider_errors(
    status: int, said: str, error: type[CloudProviderError]
) -> None:
    found = translate(HttpException(said, http_status=status, details=said), URL, "do it", InstanceError)
    assert type(found) is error
    assert said.rstrip(".") in found.message
    assert found.message.endswith(f"(HTTP {status})")
    assert "do it" in found.message


def test_request_id_is_removed_from_the_error_message() -> None:
    error = Unauthorized("It requires authentication. (HTTP 401) (Request-ID: req-1a2b)")
    found = translate(error, URL, "log in", CloudProviderError)
    assert found.message.endswith(": It requires authentication (HTTP 401)")


def test_proxy_error_page_is_reported_without_markup() -> None:
    page = "<html><head><style>p {color: red}</style></head><body><h1>502 Bad Gateway</h1><p>nginx</p></html>"
    found = translate(HttpException(page, http_status=502, details=page), URL, "look", InstanceError)
    assert found.message.endswith(": 502 Bad Gateway nginx (HTTP 502)")
    long = translate(HttpException("x" * 9999, http_status=500), URL, "look", InstanceError)
    assert len(long.message) < 1000


def test_url_without_an_identity_service_is_reported() -> None:
    found = translate(DiscoveryFailure("what?"), URL, "log in", InstanceError)
    assert_mentions(found.message, URL, "OpenStack")


def test_untrusted_certificate_is_reported() -> None:
    found = translate(SSLError("self-signed certificate"), URL, "log in", InstanceError)
    assert type(found) is CredentialsError
    assert "cacert" in found.hint
