"""HTTP sessions for OpenStack. This module is imported lazily because it loads ``requests``."""

from __future__ import annotations

from typing import Any

from keystoneauth1.exceptions import DiscoveryFailure, Unauthorized
from keystoneauth1.session import Session, TCPKeepAliveAdapter
from requests import PreparedRequest, Response
from requests import Session as Requests

_CONNECT_SECONDS = 10
_READ_SECONDS = 120  # a busy Nova is slow with large batches; proxies usually time out first


class TimeoutAdapter(TCPKeepAliveAdapter):
    """Applies connect and read timeouts to every request."""

    def send(self, request: PreparedRequest, *args: Any, **kw: Any) -> Response:
        return super().send(request, *args, **{**kw, "timeout": (_CONNECT_SECONDS, _READ_SECONDS)})


class LoginSession(Session):
    """A session that fails if version discovery on the identity service requires authentication.

    Keystone never requires it, but a proxy or a wrong URL may. keystoneauth would retry with the token that
    it is still acquiring, and deadlock.
    """

    def __init__(self, **options: Any) -> None:
        connections = Requests()
        for scheme in ("http://", "https://"):
            connections.mount(scheme, TimeoutAdapter(pool_maxsize=32))
        super().__init__(session=connections, **options)

    def request(self, url: str, method: str, *args: Any, **kw: Any) -> Response:
        try:
            return super().request(url, method, *args, **kw)
        except Unauthorized as exc:
            identity = str(getattr(self.auth, "auth_url", ""))
            if kw.get("authenticated") is False and url.rstrip("/") == identity.rstrip("/"):
                raise DiscoveryFailure(f"{url} requires authentication for version discovery") from exc
            raise
