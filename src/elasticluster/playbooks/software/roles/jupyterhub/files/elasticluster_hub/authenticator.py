"""Log users in with the passwords that ``passwords.py`` generates, or that they have chosen."""

from __future__ import annotations

import asyncio
import math
import uuid
from http import HTTPStatus
from pathlib import Path

from jupyterhub.auth import Authenticator  # type: ignore[import-not-found]
from jupyterhub.handlers import BaseHandler  # type: ignore[import-not-found]
from jupyterhub.user import User  # type: ignore[import-not-found]
from tornado.web import HTTPError  # type: ignore[import-not-found]

from .credentials import is_correct, read_password
from .password_page import PasswordHandler
from .people import find_user_name
from .roles import update_groups
from .throttle import Throttle

REVOKED = Path("/etc/jupyterhub/revoked")  # also in passwords.py
MAX_NAME = 256


async def end_revoked_sessions(user: User) -> bool:
    """Invalidate a user's cookies and tokens if the password was reset or removed. Return whether it was."""
    marker = REVOKED / user.name
    if not marker.exists():
        return False
    user.orm_user.cookie_id = uuid.uuid4().hex
    for token in [*user.orm_user.api_tokens, *user.orm_user.oauth_codes]:
        user.db.delete(token)
    user.db.commit()
    marker.unlink()
    for spawner in [*user.spawners.values()]:
        if spawner.ready:
            await spawner.poll_and_notify()  # the server has been stopped
    return True


class PasswordFileAuthenticator(Authenticator):  # type: ignore[misc]
    """Admits the users who have a password file, so adding a user needs no restart.

    Failed logins are counted by address and user together. A class often shares one address, and
    nobody at another address can lock a user out.
    """

    throttle = Throttle()

    def normalize_username(self, username: str) -> str:
        return username

    def get_handlers(self, app: object) -> list[tuple[str, type]]:
        return [*super().get_handlers(app), ("/password", PasswordHandler)]

    async def check_password(self, handler: BaseHandler, name: str, password: str) -> bool:
        stored = read_password(name)
        key = (handler.request.remote_ip, name, stored)  # a new password starts a new count
        if wait := math.ceil(self.throttle.get_wait(key)):
            message = f"Too many failed logins for this user. Try again in {wait} seconds."
            raise HTTPError(HTTPStatus.TOO_MANY_REQUESTS.value, message)
        self.throttle.record_failure(key)  # in advance, because other attempts arrive during the check
        if not await asyncio.to_thread(is_correct, password.strip(), stored) or read_password(name) != stored:
            return False
        self.throttle.record_success(key)
        return True

    async def authenticate(self, handler: BaseHandler, data: dict[str, str]) -> str | None:
        name = find_user_name(data.get("username", "")[:MAX_NAME])
        if not await self.check_password(handler, name, data.get("password", "")):
            return None
        user = handler.user_from_username(name)
        await end_revoked_sessions(user)
        update_groups(handler, user)
        return name

    async def refresh_user(self, user: User, handler: BaseHandler | None = None) -> bool:
        is_admitted = not await end_revoked_sessions(user) and bool(read_password(user.name))
        if not is_admitted and handler and handler.get_auth_token():
            raise HTTPError(HTTPStatus.FORBIDDEN.value)  # returning False does not reject a token
        if handler:
            update_groups(handler, user)
        return is_admitted
