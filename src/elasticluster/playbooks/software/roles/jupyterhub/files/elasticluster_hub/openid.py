"""Log the people on the roster in through an OpenID Connect provider, and all others with a password."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from http import HTTPStatus
from pathlib import Path
from typing import Any, ClassVar, NamedTuple
from urllib.parse import urljoin, urlsplit

from jupyterhub.handlers import BaseHandler  # type: ignore[import-not-found]
from oauthenticator.generic import GenericOAuthenticator  # type: ignore[import-not-found]
from oauthenticator.oauth2 import OAuthLoginHandler  # type: ignore[import-not-found]
from tornado.httpclient import HTTPClientError  # type: ignore[import-not-found]
from tornado.web import HTTPError  # type: ignore[import-not-found]

from .authenticator import PasswordFileAuthenticator
from .credentials import read_password
from .discovery import ProviderError, RefusalError, discover, read_address
from .people import load_people
from .roles import update_groups
from .sessions import end_revoked_sessions

SECRET = Path("/etc/jupyterhub/oidc-secret")  # also in vars/main.yml


class Provider(NamedTuple):
    """The role's ``jupyterhub_oidc_*`` variables, and the URL that is registered with the provider."""

    issuer: str
    client_id: str
    trust_email: bool
    callback: str


def uses_provider(name: str) -> bool:
    """Return whether a user has no password login. The same rule is in ../oidc.py."""
    people = load_people()
    return name in people.groups["students"] and name in people.addresses.values()


class RedirectHandler(OAuthLoginHandler):  # type: ignore[misc]
    async def get(self) -> None:
        await self.authenticator.update_client()
        super().get()


class OpenIdAuthenticator(PasswordFileAuthenticator, GenericOAuthenticator):  # type: ignore[misc]
    """Maps verified addresses to existing accounts. A password file still marks each user who is admitted."""

    provider: ClassVar[Provider]
    login_handler = RedirectHandler

    def login_url(self, base_url: str) -> str:
        return f"{base_url}login"

    async def update_client(self) -> None:
        """Runs at each login, so the hub starts without the provider, and a new secret needs no restart."""
        try:
            endpoints = await asyncio.to_thread(discover, self.provider.issuer)
        except ProviderError as error:
            raise HTTPError(HTTPStatus.BAD_GATEWAY.value, "The login is not available: %s.", error) from error
        self.authorize_url, self.token_url, self.userdata_url, self.basic_auth = endpoints
        self.client_secret = (await asyncio.to_thread(SECRET.read_text)).strip()

    def user_info_to_username(self, user_info: Mapping[str, Any]) -> str:
        try:
            address = read_address(user_info, trusts_addresses=self.provider.trust_email)
        except RefusalError as refusal:
            raise HTTPError(HTTPStatus.FORBIDDEN.value, "%s", refusal) from None
        name = load_people().addresses.get(address, "")
        if not (name and read_password(name)):
            message = "%s is not on the roster. Ask your teacher to add this address."
            raise HTTPError(HTTPStatus.FORBIDDEN.value, message, address)
        return name

    async def check_password(self, handler: BaseHandler, name: str, password: str) -> bool:
        return not uses_provider(name) and await super().check_password(handler, name, password)

    async def authenticate(self, handler: BaseHandler, data: dict[str, str] | None) -> str | None:
        if data is not None:
            return await super().authenticate(handler, data)
        await self.update_client()
        try:
            name: str = (await GenericOAuthenticator.authenticate(self, handler))["name"]
        except (HTTPClientError, OSError) as error:
            message = "The hub's request to the login provider failed (%s). Try again, or tell your teacher."
            raise HTTPError(HTTPStatus.BAD_GATEWAY.value, message, error) from error
        user = handler.user_from_username(name)
        await end_revoked_sessions(user)
        update_groups(handler, user)
        return name


def configure_openid(config: Any, provider: Provider) -> None:
    OpenIdAuthenticator.provider = provider
    config.JupyterHub.authenticator_class = OpenIdAuthenticator
    config.OpenIdAuthenticator.client_id = provider.client_id
    config.OpenIdAuthenticator.oauth_callback_url = provider.callback
    config.OpenIdAuthenticator.scope = ["openid", "email"]
    config.OpenIdAuthenticator.login_service = ""  # keeps the password form
    config.JupyterHub.template_vars = {
        "provider_name": urlsplit(provider.issuer).hostname,
        "provider_url": urljoin(provider.callback, "oauth_login"),  # its cookie must be on the same domain
        "lacks_password": lambda user: bool(user) and uses_provider(user.name),
    }
