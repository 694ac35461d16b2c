"""Read an OpenID provider's discovery document, and judge what it says about a user."""

from __future__ import annotations

import base64
import json
from collections.abc import Mapping
from http.client import HTTPException
from typing import Any, NamedTuple
from urllib.parse import quote
from urllib.request import ProxyHandler, Request, build_opener

TIMEOUT = 10
USER_AGENT = "ElastiCluster"  # Cloudflare rejects urllib's
# Why a sign-in failed, if a setting can fix that.
NO_CLAIM, UNVERIFIED, CLIENT_REJECTED = "no-claim", "unverified", "client-rejected"
_ENDPOINTS = ("authorization_endpoint", "token_endpoint", "userinfo_endpoint")


class ProviderError(Exception):
    """The provider cannot be used."""


class RefusalError(Exception):
    """The provider has identified somebody who may not log in."""


class UnverifiedError(RefusalError):
    """The user may have chosen `address` for themselves."""

    def __init__(self, message: str, address: str, cause: str) -> None:
        super().__init__(message)
        self.address, self.cause = address, cause


class Endpoints(NamedTuple):
    authorization: str
    token: str
    userinfo: str
    methods: tuple[str, ...]


class ClientCredentials(NamedTuple):
    """The headers and form fields that identify the hub in a token request."""

    headers: dict[str, str]
    fields: dict[str, str]


def discover(issuer: str) -> Endpoints:
    url = f"{issuer.rstrip('/')}/.well-known/openid-configuration"
    request = Request(url, headers={"User-Agent": USER_AGENT})  # noqa: S310 - the role accepts only HTTPS
    try:  # without a proxy, like oauthenticator
        with build_opener(ProxyHandler({})).open(request, timeout=TIMEOUT) as reply:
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
    return Endpoints(authorization, token, userinfo, tuple(methods))


def list_client_credentials(endpoints: Endpoints, client_id: str, secret: str) -> list[ClientCredentials]:
    """Return the ways to send the secret, in the order to try them.

    The discovery document lists the provider's methods, but not the one that is registered for this client.
    """
    post = ClientCredentials({}, {"client_id": client_id, "client_secret": secret})
    encoded = f"{quote(client_id, safe='')}:{quote(secret, safe='')}"
    texts = dict.fromkeys([encoded, f"{client_id}:{secret}"])  # not every provider decodes them
    tokens = [base64.b64encode(text.encode()).decode() for text in texts]
    basic = [ClientCredentials({"Authorization": f"Basic {token}"}, {}) for token in tokens]
    return [post, *basic] if "client_secret_post" in endpoints.methods else basic


def read_address(
    claims: Mapping[str, Any], *, trusts_addresses: bool, allows_unverified: bool = False
) -> str:
    """Return a user's verified address in lower case.

    Args:
        trusts_addresses: whether an address counts as verified if the provider does not say.
        allows_unverified: whether it does whatever the provider says.
    """
    address, verified = claims.get("email"), claims.get("email_verified")
    if not (address and isinstance(address, str)):
        raise RefusalError("Your login provider did not send an e-mail address.")
    # Unicode's rules would turn somebody else's address into a student's: the Kelvin sign becomes k.
    address = address.encode(errors="replace").lower().decode()
    if allows_unverified or verified is True or verified == "true":  # some providers send a string
        return address
    if verified is not None:
        raise UnverifiedError(f"Your login provider has not verified {address}.", address, UNVERIFIED)
    if not trusts_addresses:
        message = f"Your login provider did not say whether it has verified {address}."
        raise UnverifiedError(message, address, NO_CLAIM)
    return address
