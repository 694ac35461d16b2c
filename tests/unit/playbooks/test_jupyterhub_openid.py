"""Which OpenID providers and addresses the hub accepts."""

import pytest

from elasticluster.playbooks.software.roles.jupyterhub.files.elasticluster_hub.discovery import (
    ProviderError,
    RefusalError,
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


def test_secret_is_sent_in_a_way_that_the_provider_supports():
    assert parse_document(DOCUMENT, f"{ISSUER}/").needs_basic_auth
    methods = {"token_endpoint_auth_methods_supported": ["client_secret_post"]}
    assert not parse_document({**DOCUMENT, **methods}, ISSUER).needs_basic_auth
