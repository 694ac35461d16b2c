"""Locates the container engine from ``docker_host``, ``DOCKER_HOST`` or the current Docker context."""

from __future__ import annotations

import hashlib
import json
import logging
import os
import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from elasticluster.exceptions import CloudProviderError, CredentialsError, UnsupportedError

if TYPE_CHECKING:
    from docker.tls import TLSConfig

log = logging.getLogger("elasticluster")

TCP_SCHEMES = frozenset({"tcp", "http", "https"})
SOCKET_SCHEMES = frozenset({"unix", "http+unix"})
_SYSTEM_URL = "unix:///var/run/docker.sock"
_LOOPBACK = frozenset({"localhost", "127.0.0.1", "::1"})
_PORT_RE = re.compile(r":\d{1,5}$")


@dataclass(frozen=True, slots=True)
class Address:
    """Address of a container engine.

    Attributes:
        url: as in ``DOCKER_HOST``.
        remedy: hint for switching to the default socket; empty if it is already in use.
        tls: certificates for a connection over TCP, if it is encrypted.
    """

    url: str = _SYSTEM_URL
    remedy: str = ""
    tls: TLSConfig | None = field(default=None, compare=False)

    @property
    def socket_path(self) -> str:
        """Path of the socket; empty for a TCP port."""
        parts = urlsplit(self.url)
        return "/" + (parts.netloc + parts.path).lstrip("/") if parts.scheme in SOCKET_SCHEMES else ""

    def check(self) -> None:
        """Check that the address is valid and local, without connecting."""
        if self.socket_path:
            return
        parts = urlsplit(self.url)
        if parts.scheme == "ssh" or (parts.scheme in TCP_SCHEMES and parts.hostname not in _LOOPBACK):
            raise UnsupportedError(
                f"Remote container engine {self.url} is not supported: nodes publish SSH only on the "
                "engine's 127.0.0.1.",
                hint=f"To use the local engine, {self.remedy}. Alternatively, run ElastiCluster on that "
                "host.",
            )
        if parts.scheme not in TCP_SCHEMES or not _PORT_RE.search(parts.netloc):
            raise UnsupportedError(
                f"Invalid container engine address '{self.url}'.",
                hint="Use an address such as unix:///run/docker.sock or tcp://127.0.0.1:2375, or "
                f"{self.remedy}.",
            )


def find(host: str = "") -> Address:
    remedy = "remove `docker_host`" if host else "unset DOCKER_HOST"
    url = host or os.environ.get("DOCKER_HOST", "")
    if not url:
        return _read_context_address()
    if "://" not in url:
        url = f"{'unix' if url.startswith('/') else 'tcp'}://{url}"
    return Address(url, remedy, _load_tls_from_env(url))


def _load_tls_from_env(url: str) -> TLSConfig | None:
    from docker.errors import TLSParameterError
    from docker.utils import kwargs_from_env

    if urlsplit(url).scheme not in TCP_SCHEMES:
        return None
    try:
        tls: TLSConfig | None = kwargs_from_env().get("tls")
    except TLSParameterError as exc:
        directory = os.environ.get("DOCKER_CERT_PATH") or Path.home() / ".docker"
        raise CredentialsError(
            f"TLS certificates for the container engine at {url} not found in '{directory}': {exc.msg}.",
            hint="Set DOCKER_CERT_PATH to the directory containing ca.pem, cert.pem and key.pem. To "
            "disable TLS, unset both it and DOCKER_TLS_VERIFY.",
        ) from exc
    return tls


def _read_context_address() -> Address:
    """Return the address in the ``docker`` command's current context.

    The SDK's context functions are avoided because they vary between versions and raise bare exceptions.
    """
    from docker.tls import TLSConfig

    directory = Path(os.environ.get("DOCKER_CONFIG") or Path.home() / ".docker")
    from_env = os.environ.get("DOCKER_CONTEXT", "")
    name = from_env or _read_current_context(directory / "config.json")
    if name in {"", "default"}:
        return Address()
    digest = hashlib.sha256(name.encode()).hexdigest()
    path = directory / "contexts" / "meta" / digest / "meta.json"
    remedy = "unset DOCKER_CONTEXT" if from_env else "run `docker context use default`"
    try:
        endpoint = json.loads(path.read_text(encoding="utf-8"))["Endpoints"]["docker"]
        url = str(endpoint.get("Host") or _SYSTEM_URL)
    except FileNotFoundError as exc:
        message = f"Docker context '{name}' not found"
        if from_env:
            raise CloudProviderError(
                f"{message} (DOCKER_CONTEXT).", hint="List the available contexts with `docker context ls`."
            ) from exc
        log.warning("%s (set in %s); using %s.", message, directory / "config.json", _SYSTEM_URL)
        return Address()
    except (OSError, ValueError, KeyError, TypeError, AttributeError) as exc:
        raise CloudProviderError(
            f"Cannot read Docker context '{name}' from '{path}': {exc!r}.",
            hint=f"Recreate the context, or {remedy}.",
        ) from exc
    certificates = directory / "contexts" / "tls" / digest / "docker"
    ca, cert, key = (certificates / f"{name}.pem" for name in ("ca", "cert", "key"))
    if not ca.exists():
        return Address(url, remedy)
    client_cert = (str(cert), str(key)) if cert.exists() and key.exists() else None
    verify = not endpoint.get("SkipTLSVerify")
    return Address(url, remedy, TLSConfig(client_cert=client_cert, ca_cert=str(ca), verify=verify))


def _read_current_context(path: Path) -> str:
    try:
        return str(json.loads(path.read_text(encoding="utf-8")).get("currentContext") or "")
    except FileNotFoundError:
        return ""
    except (OSError, ValueError, AttributeError) as exc:  # the Docker CLI also ignores these errors
        log.warning("Cannot read '%s'; using the default Docker context: %s", path, exc)
        return ""
