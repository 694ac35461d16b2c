"""Which OpenID providers and addresses the hub accepts."""

import base64
import json
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest

from elasticluster.playbooks.software.roles.jupyterhub.files.elasticluster_hub.discovery import (
    ProviderError,
    RefusalError,
    discover,
    list_client_credentials,
    parse_document,
    read_address,
)

ISSUER = "https://login.example.org"
DOCUMENT = {
    "issuer": ISSUER,
    **{f"{name}_endpoint": f"{ISSUER}/{name}" for name in ("authorization", "token", "userinfo")},
}


@pytest.mark.parametrize(("verified", "trusts"), [(True, False), ("true", False), (None, True)])
def test_verified_address_is_accepted_in_any_case(verified, trusts):
    claims = {"email": "Ada@Example.org", "email_verified": verified}
    assert read_address(claims, trusts_addresses=trusts) == "ada@example.org"


@pytest.mark.parametrize(("verified", "trusts"), [(False, True), ("false", True), (0, True), (None, False)])
def test_trust_covers_only_a_missing_claim(verified, trusts):
    with pytest.raises(RefusalError, match=r"ada@example\.org"):
        read_address({"email": "ada@example.org", "email_verified": verified}, trusts_addresses=trusts)


@pytest.mark.parametrize("verified", [False, "false", None])
def test_unverified_address_is_accepted_with_the_explicit_setting(verified):
    claims = {"email": "ada@example.org", "email_verified": verified}
    assert read_address(claims, trusts_addresses=False, allows_unverified=True) == "ada@example.org"


def test_kelvin_sign_does_not_become_a_students_letter():
    claims = {"email": "\u212aurt@example.org", "email_verified": True}
    assert read_address(claims, trusts_addresses=False) != "kurt@example.org"


@pytest.mark.parametrize(
    "change",
    [{"issuer": "https://other.example.org"}, {"token_endpoint": "http://a"}, {"userinfo_endpoint": None}],
)
def test_document_of_another_issuer_or_without_https_is_rejected(change):
    with pytest.raises(ProviderError, match=next(iter(change))):
        parse_document({**DOCUMENT, **change}, ISSUER)


def test_secret_is_also_sent_with_basic_authentication_if_the_provider_lists_both_methods():
    methods = {"token_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post"]}
    endpoints = parse_document({**DOCUMENT, **methods}, f"{ISSUER}/")
    post, *basic = list_client_credentials(endpoints, "https://hub", "a+b")
    assert post == ({}, {"client_id": "https://hub", "client_secret": "a+b"})
    texts = [base64.b64decode(way.headers["Authorization"].removeprefix("Basic ")) for way in basic]
    assert texts == [b"https%3A%2F%2Fhub:a%2Bb", b"https://hub:a+b"]
    (only,) = list_client_credentials(parse_document(DOCUMENT, ISSUER), "hub", "secret")
    assert not only.fields


def test_discovery_passes_a_filter_that_rejects_the_default_user_agent():
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(403 if self.headers["User-Agent"].startswith("Python-urllib") else 200)
            self.end_headers()
            self.wfile.write(json.dumps({**DOCUMENT, "issuer": issuer}).encode())

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        issuer = f"http://127.0.0.1:{server.server_port}"
        Thread(target=server.handle_request, daemon=True).start()
        assert discover(issuer).token == DOCUMENT["token_endpoint"]
