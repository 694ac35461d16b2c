"""Container engine connection and error translation."""

from __future__ import annotations

import contextlib
import socket
import weakref
from collections.abc import Callable
from functools import cached_property
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from elasticluster._util.host import is_macos
from elasticluster.exceptions import (
    CapacityError,
    CloudProviderError,
    CredentialsError,
    FlavorError,
    ImageError,
    InstanceNotFoundError,
    QuotaError,
    UnsupportedError,
)
from elasticluster.providers.common.connection import CloudClient
from elasticluster.providers.common.errors import Translation, translate_message
from elasticluster.providers.docker import address

if TYPE_CHECKING:
    from docker import APIClient

CONFLICT = 409

_PROBE_TIMEOUT = 10  # seconds
_INSTALL_HINT = (
    "Install Docker and start it (Debian, Ubuntu: `sudo apt install docker.io`), or set DOCKER_HOST to the "
    "engine's address."
)
_START_HINT = "Start it with `sudo systemctl start docker`."
_TIMEOUT = 120  # seconds per call; a busy engine is slow to create containers

_API_ERRORS = (
    Translation(
        r"non-overlapping IPv4|predefined address pools",
        QuotaError,
        "Docker has run out of address pools. Delete unused networks with `docker network prune`.",
    ),
    Translation(
        r"no space left on device",
        CapacityError,
        "Free some disk space, e.g. with `docker system prune`.",
    ),
    Translation(r"[Rr]ange of CPUs|memory limit", FlavorError, "Choose a smaller flavor."),
    Translation(r"No such image|pull access denied|manifest unknown|invalid reference", ImageError),
    Translation(r"No such container", InstanceNotFoundError),
    Translation(
        r"HTTP request to an HTTPS server",
        CredentialsError,
        "Set DOCKER_TLS_VERIFY=1 and point DOCKER_CERT_PATH to this engine's certificate directory.",
    ),
)


class Engine(CloudClient["APIClient"]):
    """A thread-safe connection to the container engine, opened on first use.

    Args:
        host: engine address. Defaults to ``DOCKER_HOST``, then the current Docker context, then the system
            socket.
    """

    sdk_modules = ("docker",)

    def __init__(self, host: str = "", timeout: int = _TIMEOUT) -> None:
        super().__init__()
        self.host = host
        self._timeout = timeout
        self._api: APIClient | None = None

    @cached_property
    def address(self) -> address.Address:
        return address.find(self.host)

    @property
    def api(self) -> APIClient:
        with self._lock:
            if self._api is None:
                self.address.check()
                self._check_reachable()
                self._api = self._create_client()
                weakref.finalize(self, self._api.close)
            return self._api

    def _create_client(self) -> APIClient:
        from docker.errors import InvalidConfigFile
        from docker.utils.config import find_config_file

        from elasticluster.providers.docker.local_client import LocalClient

        url, tls = self.address.url, self.address.tls
        try:
            return LocalClient(url, version="auto", timeout=self._timeout, tls=tls or False)
        except (InvalidConfigFile, AttributeError, TypeError, ValueError) as exc:
            if isinstance(exc, OSError):  # includes `requests` exceptions
                raise
            raise CloudProviderError(
                f"Invalid Docker configuration file '{find_config_file()!s}': {exc}.",
                hint="Fix or remove the file; `docker login` creates a new one.",
            ) from exc

    def _check_reachable(self) -> None:
        """Probe the socket directly, because the SDK's connection errors are hard to tell apart."""
        url, remedy = self.address.url, self.address.remedy
        try:
            _probe(self.address)
        except FileNotFoundError as exc:
            raise CloudProviderError(
                f"No container engine found at {url}.", hint=_build_start_hint(remedy, _INSTALL_HINT)
            ) from exc
        except PermissionError as exc:
            group_hint = "Join the docker group with `sudo usermod -aG docker $USER`, then log in again."
            socket_hint = f"The socket belongs to another user. Fix its permissions, or {remedy}."
            raise CredentialsError(
                f"Permission denied for the container engine at {url}.",
                hint=socket_hint if remedy else _build_start_hint("", group_hint),
            ) from exc
        except OSError as exc:
            raise CloudProviderError(
                f"Cannot connect to the container engine at {url}: {exc.strerror or exc}.",
                hint=_build_start_hint(remedy, _START_HINT),
            ) from exc

    def get_sdk_errors(self) -> tuple[type[Exception], ...]:
        from docker.errors import DockerException
        from requests.exceptions import RequestException
        from urllib3.exceptions import HTTPError

        return DockerException, RequestException, HTTPError

    def translate(self, exc: Exception, action: str, default: type[CloudProviderError]) -> CloudProviderError:
        from docker.errors import APIError, DockerException
        from requests.exceptions import JSONDecodeError, SSLError, Timeout

        url, cause = self.address.url, exc
        if type(exc) is DockerException and isinstance(exc.__cause__, Exception):
            cause = exc.__cause__  # the SDK wraps errors from its first call
        if isinstance(cause, APIError):
            return translate_message(_API_ERRORS, str(cause.explanation or cause), action, default)
        if isinstance(cause, DockerException):
            return default(f"Cannot {action}: {cause}")
        if isinstance(cause, SSLError):
            return CredentialsError(
                f"Cannot {action}: TLS connection to the container engine at {url} failed: {cause}",
                hint="Check that the certificates in DOCKER_CERT_PATH or the Docker context match this "
                "engine.",
            )
        if isinstance(cause, JSONDecodeError):
            return UnsupportedError(f"Cannot {action}: the server at {url} is not a container engine.")
        if isinstance(cause, Timeout):
            return CloudProviderError(
                f"Cannot {action}: the container engine at {url} did not respond within {self._timeout} s.",
                hint="Check whether this host is overloaded, then retry.",
            )
        return CloudProviderError(
            f"Cannot {action}: lost the connection to the container engine at {url}: {cause}",
            hint="Check that the engine is running, then retry.",
        )


def call_ignoring_not_found(call: Callable[..., object], *args: Any, **kwargs: Any) -> None:
    """Call the engine, ignoring "not found" errors."""
    from docker.errors import NotFound

    with contextlib.suppress(NotFound):
        call(*args, **kwargs)


def _build_start_hint(remedy: str, advice: str) -> str:
    if remedy:
        return f"Start it, or {remedy} to use the default engine."
    return "Install Docker Desktop, or start it." if is_macos() else advice


def _probe(endpoint: address.Address) -> None:
    if endpoint.socket_path:
        with socket.socket(socket.AF_UNIX) as sock:
            sock.settimeout(_PROBE_TIMEOUT)
            sock.connect(endpoint.socket_path)
    else:
        parts = urlsplit(endpoint.url)
        socket.create_connection((parts.hostname, parts.port), _PROBE_TIMEOUT).close()
