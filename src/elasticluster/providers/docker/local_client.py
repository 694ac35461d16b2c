"""A Docker client that ignores settings meant for remote connections.

Import this module lazily, because it loads the Docker SDK.
"""

from __future__ import annotations

from docker import APIClient


class LocalClient(APIClient):
    @property
    def trust_env(self) -> bool:
        """Always False: ``HTTP_PROXY``, ``REQUESTS_CA_BUNDLE`` and ``~/.netrc`` do not apply locally."""
        return False

    @trust_env.setter
    def trust_env(self, value: bool) -> None:
        """Ignore the value, which the base constructor sets just before its first API call."""

    def _set_auth_headers(self, headers: dict[str, str]) -> None:
        """Omit registry credentials from builds, since the base image is already local.

        The SDK would query every configured credential helper and fail if one is missing.
        """
