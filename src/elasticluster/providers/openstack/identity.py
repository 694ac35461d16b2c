"""The identity of a managed autoscaler: an application credential that expires."""

from __future__ import annotations

import json
import logging
import re
import time
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from elasticluster._util.hints import CommandLine
from elasticluster.engine.launch.create import build_cluster_tags
from elasticluster.engine.ports import AutoscalerAccess
from elasticluster.exceptions import ConfigurationError, CredentialsError
from elasticluster.model import ClusterRecord, ComponentRef, Identity, ManagedAutoscaler, Resource
from elasticluster.providers.common.keys import drop_empty
from elasticluster.providers.common.tags import full_name
from elasticluster.providers.openstack import access_rules
from elasticluster.providers.openstack.application_credentials import (
    ApplicationCredentials,
    Credential,
    ignore_refusal,
)
from elasticluster.providers.openstack.catalog import Catalog
from elasticluster.providers.openstack.client import Cloud, load_sdk_config
from elasticluster.providers.openstack.credentials import APPLICATION_CREDENTIAL, check_cloud
from elasticluster.providers.openstack.instances import get_boot_volume_size
from elasticluster.providers.openstack.keys import ACCESS_RULES, CLOUD_KEYS

log = logging.getLogger("elasticluster")

CONSENT_HELP = (
    "OpenStack cannot confine a credential to one cluster, so anyone with sudo on the frontend could create, "
    "rebuild or delete any server in the project. Prefer a separate project, and set "
    "`autoscaler_consent=yes` to accept this."
)

_GIVEN_HINT = (
    "Create a second application credential for this project in the dashboard (Identity > Application "
    "Credentials), add it to `clouds.yaml`, and set `autoscaler_identity` to the name of that entry."
)
_DAY = 24 * 3600
_TERM = 30 * _DAY  # for a cluster without a lifetime
_PROBE_SECONDS = 900  # allows for a wrong local clock
_ENTRY, _CLOUDS_FILE, _CA_FILE = "autoscaler", "clouds.yaml", "cacert.pem"
_CERTIFICATE_RE = re.compile(r"-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----")
_LOGIN_KEYS = frozenset(key.name for key in CLOUD_KEYS if key.environment)


class Identities:
    """Plans, issues and revokes the credentials of managed autoscalers.

    Args:
        section: ``[cloud/NAME]`` settings.
    """

    def __init__(self, cloud: Cloud, section: Mapping[str, Any]) -> None:
        self._cloud = cloud
        self._section = section
        self._has_rules = section.get(ACCESS_RULES.name) is not False
        self._recorded: dict[str, Mapping[str, str]] = {}  # the details of identities, by cluster UUID
        self._credentials = ApplicationCredentials(cloud)

    def adopt(self, cluster: ClusterRecord) -> None:
        if cluster.autoscaler and cluster.autoscaler.identity:
            self._recorded[cluster.uuid] = cluster.autoscaler.identity.details

    def plan(self, cluster: ClusterRecord, catalog: Catalog) -> Identity:
        """Check that the cluster can have an identity, and name it.

        Only a credential can show whether the services accept access rules, so the first check of a cluster
        creates a short-lived one and deletes it again.
        """
        settings = _check_settings(cluster, catalog)
        if settings.given_identity:
            return self._load_given(cluster, catalog, settings.given_identity)[0]
        self._check_user()
        if settings.identity and settings.identity.owned:
            return settings.identity
        self._credentials.discard(self._issue(cluster, catalog, time.time() + _PROBE_SECONDS))
        return Identity(name=full_name(build_cluster_tags(cluster)), owned=True)

    def describe(self, cluster: ClusterRecord) -> str:
        if cluster.autoscaler and cluster.autoscaler.given_identity:
            rights = "has the rights that you gave it, throughout the project"
        elif self._has_rules:
            rights = "can create, control and delete any server in the project, not only this cluster's"
        else:
            rights = "can do anything that a member of the project can, including deleting volumes"
        return f"The autoscaler's application credential {rights}."

    def ensure(self, cluster: ClusterRecord, catalog: Catalog) -> AutoscalerAccess:
        """Issue a new credential. Earlier ones stay valid until :meth:`retire` is called."""
        settings = _check_settings(cluster, catalog)
        if settings.given_identity:
            identity, credential = self._load_given(cluster, catalog, settings.given_identity)
        else:
            self._check_user()
            now, end = time.time(), cluster.timers.expires
            expires = int(max(now, end) + _DAY if end else now + _TERM)
            credential = self._issue(cluster, catalog, expires)
            self._warn_if_foreign(settings.identity.details if settings.identity else {})
            identity = Identity(
                name=full_name(build_cluster_tags(cluster)),
                owned=True,
                expires=float(expires),
                details={"id": credential.id, "user": str(self._cloud.get_token().user_id)},
            )
        return self._build_access(cluster, identity, credential)

    def retire(self, cluster: ClusterRecord) -> None:
        identity = cluster.autoscaler and cluster.autoscaler.identity
        if identity and identity.details.get("id"):
            self._credentials.delete(cluster.uuid, keep=identity.details["id"])

    def list_all(self) -> list[Resource]:
        found: list[Resource] = []
        with ignore_refusal():
            found += self._credentials.list_all()
        return found

    def release(self, cluster: str) -> None:
        """Delete the credentials of a cluster UUID."""
        self._credentials.delete(cluster)
        self._warn_if_foreign(self._recorded.pop(cluster, {}))

    def check_access(self, cluster: ClusterRecord, catalog: Catalog) -> None:
        """Check that the services accept the credential that is logged in."""
        if refused := access_rules.find_refusals(self._cloud, _list_services(cluster, catalog)):
            raise CredentialsError(
                f"{_describe_refusal(refused)} the autoscaler's credential (HTTP 401).",
                hint=f"To replace it: {CommandLine('setup', cluster.name)}",
            )

    def _warn_if_foreign(self, details: Mapping[str, str]) -> None:
        """Warn about a credential that another user created, because only that user can delete it."""
        if details.get("user") not in (None, self._cloud.get_token().user_id):
            log.warning(
                "The autoscaler's old credential stays valid until it expires, or until user %s runs: "
                "openstack application credential delete %s",
                details["user"],
                details.get("id"),
            )

    def _check_user(self) -> None:
        if _is_restricted(self._cloud.get_token()):
            raise CredentialsError(
                "Cannot create a credential for the autoscaler: you are logged in with a restricted "
                "application credential.",
                hint=_GIVEN_HINT,
            )
        if not self._credentials.list_member_roles():
            raise CredentialsError(
                "Cannot create a credential for the autoscaler: you do not have the role `member`.",
                hint=_GIVEN_HINT,
            )

    def _issue(self, cluster: ClusterRecord, catalog: Catalog, expires: float) -> Credential:
        """Create a credential and check that the services accept it."""
        services = _list_services(cluster, catalog)
        rules = self._build_rules() if self._has_rules else []
        credential = self._credentials.create(build_cluster_tags(cluster), expires, rules)
        with ExitStack() as on_error:
            on_error.callback(self._credentials.discard, credential)
            client = self._cloud.with_entry(self._build_entry(credential))
            if rules and (refused := access_rules.find_refusals(client, services)):
                raise CredentialsError(
                    f"{_describe_refusal(refused)} credentials with access rules (HTTP 401).",
                    hint="Ask the cloud operator to set `service_type` in `[keystone_authtoken]`. Or set "
                    f"`{ACCESS_RULES.name}=no` in the cloud section, which lets the autoscaler's credential "
                    "do anything that a project member can, including deleting volumes.",
                )
            on_error.pop_all()
        return credential

    def _load_given(self, cluster: ClusterRecord, catalog: Catalog, name: str) -> tuple[Identity, Credential]:
        """Read and check the ``clouds.yaml`` entry that ``autoscaler_identity`` names."""
        services = _list_services(cluster, catalog)
        try:
            credential = _read_entry(name, self._cloud)
            self._check_given(credential, services)
        except CredentialsError as exc:
            raise CredentialsError(
                f"Cannot use `autoscaler_identity={name}`. {exc.message}", hint=exc.hint or _GIVEN_HINT
            ) from exc
        expires = self._credentials.find_expiry(credential.id)
        return Identity(name=name, expires=expires, details={"id": credential.id}), credential

    def _check_given(self, credential: Credential, services: Sequence[str]) -> None:
        client = self._cloud.with_entry(self._build_entry(credential))
        if problem := _find_token_problem(client.get_token(), self._cloud.get_token()):
            raise CredentialsError(f"The credential {problem}.")
        if refused := access_rules.find_refusals(client, services):
            raise CredentialsError(
                f"{_describe_refusal(refused)} the credential (HTTP 401).",
                hint="Create it with these access rules or, if the cloud rejects them, with none: "
                f"{json.dumps(self._build_rules())}",
            )

    def _build_rules(self) -> list[dict[str, str]]:
        """Always allow reading volumes, so that no template edit outdates the rules."""
        services = access_rules.list_services(volumes=True)
        catalog = self._cloud.get_token().service_catalog.catalog
        return access_rules.build_rules(services, [service["type"] for service in catalog])

    def _build_entry(self, credential: Credential) -> dict[str, Any]:
        """Return a ``clouds.yaml`` entry that reaches the user's endpoints with another credential."""
        settings = self._cloud.api.config.config
        routes = {
            name: value
            for name, value in settings.items()
            if name in {"interface", "verify", "insecure"} or name.endswith("_endpoint_override")
        }
        auth = {
            "auth_url": self._cloud.url,
            "application_credential_id": credential.id,
            "application_credential_secret": credential.secret,
        }
        return {**routes, "auth_type": APPLICATION_CREDENTIAL, "auth": auth}

    def _build_access(
        self, cluster: ClusterRecord, identity: Identity, credential: Credential
    ) -> AutoscalerAccess:
        files = {_CLOUDS_FILE: json.dumps({"clouds": {_ENTRY: self._build_entry(credential)}}, indent=2)}
        args = {name: value for name, value in self._section.items() if name not in _LOGIN_KEYS}
        args |= drop_empty({"os_cloud": _ENTRY, "region_name": self._cloud.region, "launch_only": True})
        if cacert := self._cloud.get_cacert():
            files[_CA_FILE], args["cacert"] = _read_certificates(Path(cacert)), f"{{directory}}/{_CA_FILE}"
        return AutoscalerAccess(
            identity=identity,
            cloud=ComponentRef(type=cluster.cloud.type, args=args),
            files=files,
            environment={"OS_CLIENT_CONFIG_FILE": f"{{directory}}/{_CLOUDS_FILE}"},
        )


def _check_settings(cluster: ClusterRecord, catalog: Catalog) -> ManagedAutoscaler:
    settings = cluster.autoscaler
    if not settings or not settings.consent:
        raise ConfigurationError("`autoscaler=managed` needs your consent on OpenStack.", hint=CONSENT_HELP)
    for kind, scaling in cluster.elastic.items():
        if catalog.external_network(scaling.spec):
            raise ConfigurationError(
                f"A managed autoscaler cannot give floating IP addresses to '{kind}' nodes.",
                hint=f"Set `request_floating_ip=no` in [cluster/{cluster.template}/{kind}], and remove any "
                "`floating_ip`. The frontend serves as the SSH gateway to private workers.",
            )
    return settings


def _list_services(cluster: ClusterRecord, catalog: Catalog) -> list[str]:
    specs = [scaling.spec for scaling in cluster.elastic.values()]
    sizes = (
        get_boot_volume_size(spec, flavor, catalog.image(spec))
        for spec in specs
        for flavor in catalog.flavors(spec)
    )
    return access_rules.list_services(volumes=bool(cluster.volumes) or any(sizes))


def _read_entry(name: str, own: Cloud) -> Credential:
    with own.translate_errors("read `clouds.yaml`", CredentialsError):
        config = load_sdk_config(read_files=True)
    check_cloud(name, config)
    auth = config.cloud_config["clouds"][name].get("auth")
    auth = auth if isinstance(auth, dict) else {}
    if not (auth.get("application_credential_id") and auth.get("application_credential_secret")):
        raise CredentialsError("That `clouds.yaml` entry has no application credential ID and secret.")
    url = str(auth.get("auth_url") or own.url)
    if _strip_version(url) != _strip_version(own.url):  # do not send the secret to another cloud
        raise CredentialsError(f"That `clouds.yaml` entry is for {url}, not for {own.url}.")
    return Credential(str(auth["application_credential_id"]), str(auth["application_credential_secret"]))


def _strip_version(url: str) -> str:
    return url.rstrip("/").removesuffix("/v3")


def _find_token_problem(token: Any, own: Any) -> str:
    """Return why a user-supplied credential is unsuitable, given its token and the user's `own`."""
    problems = {
        "is the one that you log in with, which never leaves this computer": (
            _get_credential(token)["id"] == _get_credential(own).get("id")
        ),
        "is for another project": token.project_id != own.project_id,
        "belongs to another user, who cannot launch servers with your key pair": token.user_id != own.user_id,
        "is unrestricted, so it could create further credentials": not _is_restricted(token),
    }
    return next((text for text, applies in problems.items() if applies), "")


def _get_credential(token: Any) -> Mapping[str, Any]:
    """Return what a token says about the application credential that it was issued for, if any."""
    try:
        return dict(token.application_credential)
    except KeyError:
        return {}


def _is_restricted(token: Any) -> bool:
    return bool(_get_credential(token).get("restricted"))


def _describe_refusal(services: Sequence[str]) -> str:
    return f"The {', '.join(services)} {'services reject' if services[1:] else 'service rejects'}"


def _read_certificates(path: Path) -> str:
    """Return the certificates in a file or directory, without any private key that is stored with them."""
    files = sorted(filter(Path.is_file, path.iterdir())) if path.is_dir() else [path]
    found = (match for file in files for match in _CERTIFICATE_RE.findall(file.read_text("latin-1")))
    return "".join(f"{certificate}\n" for certificate in dict.fromkeys(found))
