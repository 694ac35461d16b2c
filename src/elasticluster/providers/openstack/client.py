"""The connection to an OpenStack cloud."""

from __future__ import annotations

import logging
import os
import re
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from elasticluster.config import environment
from elasticluster.exceptions import CloudProviderError, CredentialsError
from elasticluster.model import ComponentRef
from elasticluster.providers.common.connection import Action, CloudClient
from elasticluster.providers.common.errors import NoAnswerError, causes
from elasticluster.providers.common.lookup import suggestion
from elasticluster.providers.openstack import CLOUD_KEYS, credentials
from elasticluster.providers.openstack.errors import AGAIN, is_fault, translate
from elasticluster.providers.registry import check_installed

if TYPE_CHECKING:
    from keystoneauth1.session import Session
    from openstack.config.cloud_region import CloudRegion
    from openstack.connection import Connection

MICROVERSION = "2.67"
"""Of Nova's API, the last that brings anything we use: the type of a boot volume ("REST API Version
History"). An older cloud is spoken to in its own words."""

TAGGED = (2, 52)  # servers carry tags from the first moment, which Nova can look for
SOFT_AFFINITY = (2, 15)
POLICY_NOT_POLICIES = (2, 64)
VOLUME_TYPE = (2, 67)

_URL_RE = re.compile(r"https?://[^/]", re.IGNORECASE)


class Cloud(CloudClient["Connection"]):
    """A connection to a cloud, made on first use and shared by all threads.

    Args:
        section: keys of ``[cloud/NAME]``.
        patience: seconds that a service may be down, or ask to slow down.

    Attributes:
        region: whose machines are meant; known once we have logged in, and empty if the cloud names none.
    """

    def __init__(self, section: Mapping[str, Any], patience: float) -> None:
        super().__init__(patience)
        self._section = section
        self._supplied = environment.supplied(CLOUD_KEYS, section)
        self._api: Connection | None = None
        self._url = ""
        self.region = ""

    @property
    def api(self) -> Connection:
        with self._lock:
            if self._api is None:
                check_installed(ComponentRef(type="openstack"))
                try:
                    self._api = self._connect()
                except self.raised() as exc:
                    raise self.translate(exc, "log in to the cloud", CredentialsError) from exc
            return self._api

    @property
    def url(self) -> str:
        self._logged_in()  # `clouds.yaml` may tell it
        return self._url

    def raised(self) -> tuple[type[Exception], ...]:
        from keystoneauth1.exceptions import ClientException
        from openstack.exceptions import SDKException

        return ClientException, SDKException

    def translate(self, exc: Exception, doing: str, default: type[CloudProviderError]) -> CloudProviderError:
        from keystoneauth1.exceptions.connection import ConnectionError, SSLError  # noqa: A004 - its names

        if not isinstance(exc, SSLError) and any(isinstance(one, ConnectionError) for one in causes(exc)):
            return self.connection_error(exc, doing, self._url)
        return translate(exc, self._url, doing, default)

    def offers(self, microversion: tuple[int, int]) -> bool:
        """Return whether Nova's API is spoken in that version or a later one."""
        spoken = str(self._logged_in().compute.default_microversion or "2.1")
        return tuple(map(int, spoken.split("."))) >= microversion

    def project_id(self) -> str:
        return str(self._logged_in().current_project_id or "")

    def _logged_in(self) -> Connection:
        """Return the client, which has found out project and versions as it was made."""
        return self._api or self.call(
            Action("log in to cloud", "log in to the cloud"), lambda api: api, CredentialsError
        )

    def _connect(self) -> Connection:
        from openstack.connection import Connection

        # Whoever has no handler for what it says would see it twice: here, and in our error.
        logging.getLogger("keystoneauth").addHandler(logging.NullHandler())
        config = self._config()
        self._url = str(config.config["auth"].get("auth_url", ""))
        if self._url and not _URL_RE.match(self._url):
            raise CredentialsError(
                f"The address of the identity service is no URL: '{self._url}'.",
                hint="Write `auth_url` like https://cloud.example.org:5000/v3.",
            )
        session = config.get_session()
        if isinstance(session.verify, str):
            credentials.check_certificates(session.verify)
        self.region = _find_region(session, config.region_name or "")
        api = Connection(config=config)
        api.compute.default_microversion = _microversion(api)
        return api

    def _config(self) -> CloudRegion:
        from openstack.config.loader import CONFIG_FILES, SECURE_FILES, OpenStackConfig
        from yaml import YAMLError

        from elasticluster.providers.openstack.session import LoginSession

        chosen = credentials.access(self._section, self._supplied)
        places: dict[str, Any] = {"load_yaml_config": False}
        if chosen["cloud"]:
            own = (os.environ.get(f"OS_CLIENT_{kind}_FILE") for kind in ("CONFIG", "SECURE"))
            known = zip(("config_files", "secure_files"), own, (CONFIG_FILES, SECURE_FILES), strict=True)
            places = {name: [*filter(None, [first]), *others] for name, first, others in known}
        try:
            config = OpenStackConfig(
                load_envvars=False,
                session_constructor=LoginSession,
                pw_func=credentials.missing_password,
                **places,
            )
        except YAMLError:  # of an older SDK; newer ones pass over such a file
            credentials.check_readable([*places["config_files"], *places["secure_files"]])
            raise
        if chosen["cloud"]:
            credentials.check_cloud(chosen["cloud"], config, places["config_files"])
            entry = config.cloud_config["clouds"][chosen["cloud"]]
            chosen["region_name"] = credentials.find_region(chosen.get("region_name", ""), entry)
        return config.get_one(**chosen)


def _find_region(session: Session, wanted: str) -> str:
    """Return the region of the compute service; one of several has to be named: each service has its own."""
    from keystoneauth1.exceptions import DiscoveryFailure

    auth: Any = session.auth
    if not hasattr(auth, "get_access"):
        raise DiscoveryFailure
    services = auth.get_access(session).service_catalog.catalog or []
    found = [one for service in services if service["type"] == "compute" for one in service["endpoints"]]
    known = sorted({str(one["region"] or "") for one in found})
    if wanted in known or (not wanted and len(known) == 1):
        return wanted or known[0]
    if not known:
        raise CredentialsError(
            "These credentials are for no project with a compute service.",
            hint="Set `project_name`, and the domain of the project if it is not the default one.",
        )
    if wanted:
        raise CredentialsError(f"There is no region '{wanted}'.", hint=suggestion(wanted, known, "regions"))
    raise CredentialsError(
        "This cloud has several regions, and none is chosen.",
        hint=f"Set `region_name` to one of: {', '.join(known)}.",
    )


def _microversion(api: Connection) -> str | None:
    """Return in which version Nova's API is spoken; None: its first, which has no tags."""
    from keystoneauth1.exceptions import EndpointNotFound
    from openstack.utils import maximum_supported_microversion

    found = maximum_supported_microversion(api.compute, MICROVERSION)
    if found is None:
        url = api.compute.get_endpoint()
        if not url:
            raise EndpointNotFound
        root = url.removesuffix("/").removesuffix(str(api.current_project_id))
        answer = api.session.get(root, raise_exc=False)
        if is_fault(answer.status_code):
            raise NoAnswerError(
                "Cannot log in to the cloud: its compute service does not tell its versions "
                f"(HTTP {answer.status_code}).",
                hint=AGAIN,
            )
    return str(found) if found else None
