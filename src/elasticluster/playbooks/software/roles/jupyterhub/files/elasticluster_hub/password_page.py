"""The page on which users choose their own password."""

from __future__ import annotations

import asyncio
import uuid
from http import HTTPStatus

from jupyterhub.handlers import BaseHandler  # type: ignore[import-not-found]
from tornado.web import authenticated  # type: ignore[import-not-found]

from .credentials import MIN_LENGTH, hash_password, read_password, store_password

API_CLIENT = "jupyterhub"  # its tokens belong to servers and scripts, and all others to browsers


class PasswordHandler(BaseHandler):  # type: ignore[misc]
    @authenticated  # type: ignore[untyped-decorator]
    async def get(self) -> None:
        await self._render()

    @authenticated  # type: ignore[untyped-decorator]
    async def post(self) -> None:
        if error := await self._change_password():
            self.set_status(HTTPStatus.BAD_REQUEST.value)
        await self._render(error=error, is_changed=not error)

    async def _change_password(self) -> str:
        """Return an error message if the password stays as it is."""
        name = self.current_user.name
        current, new, repeated = (self.get_body_argument(key, "") for key in ("current", "new", "repeated"))
        if len(new) < MIN_LENGTH:
            return f"The new password needs at least {MIN_LENGTH} characters."
        if new != repeated:
            return "The two entries of the new password differ."
        stored, hashed = read_password(name), await asyncio.to_thread(hash_password, new)
        if not (
            await self.authenticator.check_password(self, name, current) and read_password(name) == stored
        ):
            return "The current password is wrong."
        store_password(name, hashed)
        self._log_out_other_browsers()
        return ""

    def _log_out_other_browsers(self) -> None:
        user = self.current_user
        session = self.get_session_cookie()
        for token in [*user.orm_user.api_tokens]:
            if token.client_id != API_CLIENT and token.session_id != session:
                self.db.delete(token)
        user.orm_user.cookie_id = uuid.uuid4().hex
        self.db.commit()
        self.set_hub_cookie(user)

    async def _render(self, *, error: str = "", is_changed: bool = False) -> None:
        values = {"error": error, "is_changed": is_changed, "min_length": MIN_LENGTH}
        self.finish(await self.render_template("password.html", **values))
