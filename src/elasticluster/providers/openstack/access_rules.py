"""The API calls that a managed autoscaler may make (Keystone user guide, "Application Credentials").

A rule matches a service, a method and a path, so it cannot tell one cluster's servers from another's. The
calls that Nova makes for a server's ports and volumes need no rules if they carry a service token, which
the operator must enable.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from functools import partial
from typing import Any

from elasticluster.exceptions import CredentialsError
from elasticluster.providers.common.connection import Action
from elasticluster.providers.openstack.client import Cloud
from elasticluster.providers.openstack.errors import UNAUTHORIZED, get_http_status
from elasticluster.providers.openstack.keys import ACCESS_RULES

VOLUMES = "block-storage"

_VOLUME_TYPES = (VOLUMES, "volumev3", "volume", "block-store")  # Cinder's names in service catalogs
_SERVER_CALLS = (
    ("POST", "/**/servers"),
    ("DELETE", "/**/servers/*"),
    ("POST", "/**/servers/*/action"),  # reading host keys from the console, and shelving
)
_PROBES = {
    "compute": "/limits",
    "network": "/networks?limit=1",
    "image": "/images?limit=1",
    VOLUMES: "/types",
}
_FAULT_RE = re.compile(
    r"Failed to allocate the network|authenticat|Unauthorized|HTTP 401"
    r"|Exhausted all hosts",  # Nova then omits the cause
    re.IGNORECASE,
)


def explain_fault(fault: str) -> str:
    """Add the remedy to a server's fault if access rules can cause it."""
    if not _FAULT_RE.search(fault):
        return fault
    return (
        f"{fault.rstrip('.')}. If your own servers start, ask the cloud operator to set "
        f"`send_service_user_token` in Nova, or set `{ACCESS_RULES.name}=no` in the cloud section and "
        "run `setup`"
    )


def list_services(*, volumes: bool) -> list[str]:
    """Return the services that the autoscaler calls."""
    return [service for service in _PROBES if volumes or service != VOLUMES]


def build_rules(services: Collection[str], catalog: Collection[str]) -> list[dict[str, str]]:
    """Return the rules for reading from `services` and managing servers. `catalog` lists service types."""
    readable = [service for service in services if service != VOLUMES]
    readable += [name for name in _VOLUME_TYPES if VOLUMES in services and name in catalog]
    calls = [(service, "GET", "/**") for service in readable]
    calls += [("compute", method, path) for method, path in _SERVER_CALLS]
    return [{"service": service, "method": method, "path": path} for service, method, path in calls]


def find_refusals(cloud: Cloud, services: Collection[str]) -> list[str]:
    """Return the services that reject the token of a successful login.

    A service without ``service_type`` in ``[keystone_authtoken]`` rejects every token with access rules.
    """
    from openstack.exceptions import raise_from_response

    def is_refused(service: str, api: Any) -> bool:
        try:
            raise_from_response(getattr(api, service.replace("-", "_")).get(_PROBES[service]))
        except cloud.get_sdk_errors() as exc:
            if get_http_status(exc) != UNAUTHORIZED:
                raise
            return True
        return False

    cloud.project_id()
    return [
        service
        for service in services
        if cloud.call(
            Action("test credential", f"test the autoscaler's credential on the {service} service"),
            partial(is_refused, service),
            CredentialsError,
        )
    ]
