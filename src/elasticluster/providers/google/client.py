"""A REST client for Compute Engine that uses Application Default Credentials."""

from __future__ import annotations

import json
import os
import threading
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeAlias

from elasticluster._keys import environment
from elasticluster.exceptions import CloudProviderError, CredentialsError
from elasticluster.model import ComponentRef
from elasticluster.naming import new_uuid
from elasticluster.providers.common.connection import CloudClient, silence_logger
from elasticluster.providers.common.errors import MissingSettingError, suppress_if
from elasticluster.providers.common.keys import parse_string_list
from elasticluster.providers.google.errors import (
    LOGIN_HINT,
    ApiError,
    get_operation_error,
    is_missing,
    parse_error_response,
    translate,
)
from elasticluster.providers.google.keys import CLOUD_KEYS
from elasticluster.providers.registry import check_installed

if TYPE_CHECKING:
    from google.auth.credentials import Credentials
    from google.auth.transport.requests import AuthorizedSession

GCE_SCOPE = "https://www.googleapis.com/auth/compute"
"""OAuth scope for Compute Engine."""

CLOUD_SCOPE = "https://www.googleapis.com/auth/cloud-platform"
"""OAuth scope for all services, which leaves access control to IAM."""

URL = "https://compute.googleapis.com/compute/v1/"
PAGE_SIZE = 500
"""Maximum number of results per page."""

ApiResource: TypeAlias = dict[str, Any]
"""The JSON representation of a Compute Engine API v1 resource."""

_STORAGE = "~/.elasticluster/storage"
_TIMEOUT = (10, 150)  # connect and read, in seconds; waiting for an operation takes up to 120
_DONE = "DONE"
_IAM_URL, _IAM_URL_VARIABLE = "https://iam.googleapis.com/", "CLOUDSDK_API_ENDPOINT_OVERRIDES_IAM"


class Service:
    """Thread-safe access to the API for one project."""

    def __init__(self, url: str, project: str, credentials: Credentials) -> None:
        self.url = url.rstrip("/") + "/"
        self.project = project
        self._credentials = credentials
        self._thread_local = threading.local()

    @property
    def service_account(self) -> str:
        """The address of the service account that the credentials belong to, if any."""
        return str(getattr(self._credentials, "service_account_email", ""))

    def send(self, method: str, path: str, body: ApiResource | None = None, **query: Any) -> ApiResource:
        """Send a request and return the decoded response.

        Args:
            path: relative to the project, unless it starts with ``projects/``.
            **query: query parameters; empty ones are omitted.
        """
        full_path = path if path.startswith("projects/") else f"projects/{self.project}/{path}".rstrip("/")
        params = {name: value for name, value in query.items() if value not in (None, "")}
        session: Any = self._session()
        response = session.request(method, self.url + full_path, params=params, json=body, timeout=_TIMEOUT)
        try:
            payload = response.json()
        except ValueError:
            payload = None
        if not response.ok or not isinstance(payload, dict):
            raise parse_error_response(response.status_code, payload)
        return payload

    def pages(self, path: str, **query: Any) -> Iterator[ApiResource]:
        token = None
        while True:
            page = self.send("GET", path, maxResults=PAGE_SIZE, pageToken=token, **query)
            yield page
            token = page.get("nextPageToken")
            if not token:
                return

    def switch_to(self, url: str) -> Service:
        """Return access to another of Google's APIs, with the same credentials."""
        from google.auth.credentials import Scoped

        credentials = self._credentials
        if isinstance(credentials, Scoped):
            credentials = credentials.with_scopes([CLOUD_SCOPE])  # type: ignore[no-untyped-call]
        return Service(url, self.project, credentials)

    def _session(self) -> AuthorizedSession:
        from google.auth.transport.requests import AuthorizedSession

        if not hasattr(self._thread_local, "session"):
            self._thread_local.session = AuthorizedSession(self._credentials)  # type: ignore[no-untyped-call]
        session: AuthorizedSession = self._thread_local.session
        return session


class Cloud(CloudClient[Service]):
    """A connection to a project, opened on first use.

    Args:
        section: settings from ``[cloud/NAME]``.
        storage_path: directory with credentials saved by version 1.x; empty for the default.

    Attributes:
        labels: custom labels for created resources.
        zones: zones in order of preference.
        network: the configured network, as a path.
    """

    sdk_modules = ("google.", "requests")
    credential_modules = ("google.auth._default", "google.auth.credentials", "google.oauth2")
    login_hint = LOGIN_HINT

    def __init__(self, section: Mapping[str, Any], storage_path: str = "") -> None:
        super().__init__()
        values = {**section, **environment.read_fallbacks(CLOUD_KEYS, section)}
        self._settings = {key.name: str(values.get(key.name) or "") for key in CLOUD_KEYS}
        self._storage = Path(storage_path or _STORAGE).expanduser()
        self._api: Service | None = None
        self._attached_account = str(section.get("attached_account") or "")
        self.labels = dict(label.split("=", 1) for label in parse_string_list(section.get("labels")))
        self.zones = parse_string_list(section.get("zone")) or ("us-central1-a",)
        network = str(section.get("network") or "default")
        self.network = to_path(network) if "/" in network else f"global/networks/{network}"

    @property
    def api(self) -> Service:
        with self.translate_errors("log in to Google Cloud"), self._lock:
            if self._api is None:
                check_installed(ComponentRef(type="google"))
                credentials, project = self._load_credentials()
                project = self._settings["gce_project_id"] or project
                if not project:
                    raise CloudProviderError(
                        "No Google Cloud project is configured.", hint="Set `gce_project_id`."
                    ) from MissingSettingError("gce_project_id")
                self._api = Service(self.url, project, credentials)
            return self._api

    @property
    def url(self) -> str:
        return self._settings["gce_url"] or URL

    @property
    def project(self) -> str:
        return self.api.project

    def get_sdk_errors(self) -> tuple[type[Exception], ...]:
        from google.auth.exceptions import GoogleAuthError
        from requests import RequestException

        return ApiError, GoogleAuthError, RequestException

    def translate(self, exc: Exception, action: str, default: type[CloudProviderError]) -> CloudProviderError:
        from google.auth.exceptions import TransportError
        from requests import RequestException

        if isinstance(exc, ApiError):
            error = translate(exc, action, default)
            if self._attached_account and exc.reasons[:1] == ("forbidden",):
                error.hint = "`setup` prints the commands that grant the autoscaler its permissions."
            return error
        if isinstance(exc, (RequestException, TransportError)):
            return self.connection_error(exc, action, self.url)
        if self._attached_account:
            return CredentialsError(
                f"Cannot {action}: the metadata server gave no token for {self._attached_account}: "
                f"{exc.args[0]}.",
                hint="Check that this service account is enabled, and attached to the frontend.",
            )
        return CredentialsError(
            f"Cannot {action}: the credentials are no longer valid: {exc.args[0]}.", hint=LOGIN_HINT
        )

    def find(self, action: str, path: str, **query: Any) -> ApiResource | None:
        """Fetch a resource, or return None if it does not exist."""
        try:
            return self.call(action, lambda api: api.send("GET", path, **query))
        except CloudProviderError as exc:
            if not is_missing(exc):
                raise
            return None

    def list_all(self, action: str, path: str, **query: Any) -> list[ApiResource]:
        """Return the items from all pages, flattening ``aggregated/…`` results across zones and regions."""
        pages = self.call(action, lambda api: [*api.pages(path, **query)])
        kind = path.partition("aggregated/")[2]
        if not kind:
            return [item for page in pages for item in page.get("items", ())]
        return [
            item for page in pages for scope in page.get("items", {}).values() for item in scope.get(kind, ())
        ]

    def change(
        self,
        action: str,
        method: str,
        path: str,
        body: ApiResource | None = None,
        default: type[CloudProviderError] = CloudProviderError,
        **query: Any,
    ) -> ApiResource:
        """Start an operation and return it without waiting. A request ID makes retries idempotent."""
        params = {"requestId": new_uuid(), **query}
        return self.call(action, lambda api: api.send(method, path, body, **params), default)

    def wait(
        self, action: str, operation: ApiResource, default: type[CloudProviderError] = CloudProviderError
    ) -> ApiResource:
        """Wait for an operation to finish and return it, even if it failed."""
        path = get_resource_path(operation)
        while operation["status"] != _DONE:
            operation = self.call(action, lambda api: api.send("POST", f"{path}/wait"), default)
        return operation

    def finish(
        self, action: str, operation: ApiResource, default: type[CloudProviderError] = CloudProviderError
    ) -> ApiResource:
        """Wait for an operation and return it; raise if it failed."""
        operation = self.wait(action, operation, default)
        error = get_operation_error(operation)
        if error:
            raise translate(error, action, default) from error
        return operation

    def complete(
        self,
        action: str,
        method: str,
        path: str,
        body: ApiResource | None = None,
        default: type[CloudProviderError] = CloudProviderError,
    ) -> None:
        """Start an operation and wait for it to finish."""
        self.finish(action, self.change(action, method, path, body, default), default)

    def remove(self, action: str, path: str) -> None:
        """Delete a resource if it exists, and wait for the deletion to finish."""
        with suppress_if(is_missing):
            self.complete(action, "DELETE", path)

    def test_account_permission(self, action: str, account: str, permission: str) -> bool | None:
        """Return whether the user has a permission on a service account, or None if IAM is out of reach.

        A private Compute Engine endpoint suggests that the public IAM endpoint must not be used.
        """
        url = os.environ.get(_IAM_URL_VARIABLE) or (_IAM_URL if self.url == URL else "")
        if not url:
            return None
        with self.use(action) as api:
            path = f"projects/-/serviceAccounts/{account}:testIamPermissions"
            answer = api.switch_to(f"{url.rstrip('/')}/v1").send("POST", path, {"permissions": [permission]})
        return permission in answer.get("permissions", ())

    def _load_credentials(self) -> tuple[Credentials, str]:
        """Return credentials and their project, preferring credentials saved by version 1.x."""
        import google.auth
        from google.auth import compute_engine
        from google.auth.exceptions import DefaultCredentialsError
        from google.oauth2.credentials import Credentials as UserCredentials

        if self._attached_account:  # an autoscaler must not find a user's credentials instead
            return compute_engine.Credentials(self._attached_account), ""  # type: ignore[no-untyped-call]
        legacy_file = self._storage / f"{self._settings['gce_client_id']}.oauth.dat"
        if self._settings["gce_client_id"] and legacy_file.is_file():
            try:
                info = json.loads(legacy_file.read_text(encoding="utf-8"))
                return UserCredentials.from_authorized_user_info(info, [GCE_SCOPE]), ""  # type: ignore[no-untyped-call]
            except (OSError, ValueError) as exc:
                raise CredentialsError(
                    f"Cannot load credentials from '{legacy_file}': {exc}.", hint=LOGIN_HINT
                ) from exc
        silence_logger("google.auth._default")
        silence_logger("google.auth.compute_engine")
        try:
            default: tuple[Credentials, str | None] = google.auth.default(scopes=[GCE_SCOPE])
        except DefaultCredentialsError as exc:
            file = os.environ.get("GOOGLE_APPLICATION_CREDENTIALS")
            where = f" in '{file}' ($GOOGLE_APPLICATION_CREDENTIALS)" if file else ""
            raise CredentialsError(
                f"No valid Google Cloud credentials found{where}.", hint=LOGIN_HINT
            ) from exc
        return default[0], default[1] or ""


def get_resource_path(resource: ApiResource) -> str:
    """Return a resource's path, starting with ``projects/``."""
    return to_path(resource["selfLink"])


def to_path(link: str) -> str:
    """Strip the endpoint from a resource URL. A path is returned unchanged."""
    return link[max(link.find("projects/"), 0) :]
