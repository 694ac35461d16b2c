"""Read an OpenID provider's discovery document, and judge what it says about a user."""

from __future__ import annotations

import json
from collections.abc import Mapping
from http.client import HTTPException
from typing import Any, NamedTuple
from urllib.request import ProxyHandler, build_opener

TIMEOUT = 10
_ENDPOINTS = ("authorization_endpoint", "token_endpoint", "userinfo_endpoint")


class ProviderError(Exception):
    """The provider cannot be used."""


class RefusalError(Exception):
    """The provider has identified somebody who may not log in."""


class Endpoints(NamedTuple):
    authorization: str
    token: str
    userinfo: str
    needs_basic_auth: bool


def discover(issuer: str) -> Endpoints:
    url = f"{issuer.rstrip('/')}/.well-known/openid-configuration"
    try:  # without a proxy, like oauthenticator
        with build_opener(ProxyHandler({})).open(url, timeout=TIMEOUT) as reply:
            document = json.loads(reply.read(2**20))
    except (OSError, HTTPException) as error:
        raise ProviderError(f"could not read {url}: {getattr(error, 'reason', error)}") from error
    except ValueError:
        document = None
    if not isinstance(document, dict):
        raise ProviderError(f"{url} is not a discovery document")
    return parse_document(document, issuer)


def parse_document(document: Mapping[str, Any], issuer: str) -> Endpoints:
    if (actual := str(document.get("issuer"))).rstrip("/") != issuer.rstrip("/"):
        raise ProviderError(f"the provider's issuer is {actual}, not {issuer}")
    for name in _ENDPOINTS:
        if not str(document.get(name)).startswith("https://"):
            raise ProviderError(f"the discovery document of {issuer} has no {name} that uses HTTPS")
    authorization, token, userinfo = (document[name] for name in _ENDPOINTS)
    methods = document.get("token_endpoint_auth_methods_supported") or ()
    return Endpoints(authorization, token, userinfo, "client_secret_post" not in methods)


def read_address(claims: Mapping[str, Any], *, trusts_addresses: bool) -> str:
    """Return a user's verified address in lower case.

    Args:
        trusts_addresses: whether an address counts as verified if the provider does not say.
    """
    address, verified = claims.get("email"), claims.get("email_verified")
    if not (address and isinstance(address, str)):
        raise RefusalError("Your login provider did not send an e-mail address.")
    if verified is None and not trusts_addresses:
        raise RefusalError(f"Your login provider did not say whether it has verified {address}.")
    if not (verified is None or verified is True or verified == "true"):  # some providers send a string
        raise RefusalError(f"Your login provider has not verified {address}.")
    # Unicode's rules would turn somebody else's address into a student's: the Kelvin sign becomes k.
    return address.encode(errors="replace").lower().decode()
