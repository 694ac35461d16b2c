"""The managed autoscaler's application credential, against real Keystone and its token middleware."""

from __future__ import annotations

import json
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.openstack.cloud import OpenStackCloud, Project
from tests.support.fakes import QuickClock
from tests.support.providers.openstack_sites import Site

from elasticluster.engine.events import ignore
from elasticluster.engine.ports import AutoscalerAccess
from elasticluster.exceptions import (
    CloudProviderError,
    ConfigurationError,
    CredentialsError,
    ElastiClusterError,
)
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    ElasticKind,
    InstanceState,
    ManagedAutoscaler,
    NodeRecord,
    Timers,
)
from elasticluster.naming import new_uuid
from elasticluster.providers.openstack import OpenStackCloudProvider, access_rules, identity
from elasticluster.providers.registry import make_cloud_provider

pytestmark = pytest.mark.integration


DAY = 24 * 3600
PROVIDER = "tests.support.providers.openstack_sites:ShortTimeoutProvider"
RULES = access_rules.build_rules(access_rules.list_services(volumes=True), ["block-storage"])

Install = Callable[[AutoscalerAccess], OpenStackCloudProvider]


@dataclass
class Managed:
    """A cluster with a frontend and an elastic kind that has no workers yet."""

    site: Site
    cluster: ClusterRecord

    @classmethod
    def of(cls, site: Site, given: str = "", **extra: Any) -> Managed:
        site = site.of(1, extra=extra)
        cluster = replace(
            site.cluster,
            cloud=ComponentRef(type=PROVIDER),
            nodes=(
                NodeRecord(name="frontend001", spec=replace(site.request.spec, kind="frontend", extra={})),
            ),
            elastic={"compute": ElasticKind(spec=site.request.spec, floor=0, maximum=4, scale_down_after=60)},
            autoscaler=ManagedAutoscaler(consent=True, given_identity=given),
        )
        return cls(site, cluster)

    def plan(self, **section: Any) -> None:
        self._record(self.site.provider(**section).plan_identity(self.cluster, self.cluster.nodes[0]))

    def ensure(self, **section: Any) -> AutoscalerAccess:
        provider = self.site.provider(**section)
        provider.prepare(self.cluster, self.site.key)
        access = provider.ensure_identity(self.cluster, self.cluster.nodes[0])
        self._record(access.identity)
        return access

    def scale_up_and_down(self, provider: OpenStackCloudProvider) -> None:
        """Make the calls that an autoscaler makes during a worker's life."""
        site, request = self.site, self.site.request
        provider.adopt(self.cluster)
        assert provider.account() == site.provider().account()
        provider.check_launch_access(self.cluster, [request])
        provider.preflight(self.cluster, [request], ignore)
        provider.list_images()
        provider.prepare(self.cluster, site.key)
        for error in provider.create_instances(request).failures.values():
            raise error
        (worker,) = site.wait(provider, InstanceState.RUNNING)
        assert provider.console_output(worker.id)
        for error in provider.stop_instances([worker.id]).values():
            raise error

    def _record(self, planned: Any) -> None:
        assert self.cluster.autoscaler
        self.cluster = replace(self.cluster, autoscaler=replace(self.cluster.autoscaler, identity=planned))


@pytest.fixture
def install(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Install:
    """Return a function that builds the autoscaler's provider, as the service on the frontend does."""

    def build(access: AutoscalerAccess) -> OpenStackCloudProvider:
        directory = tmp_path / new_uuid()
        directory.mkdir()
        for name, text in access.files.items():
            (directory / name).write_text(text)
        for name, value in access.environment.items():
            monkeypatch.setenv(name, value.format(directory=directory))
        args = json.loads(json.dumps(access.cloud.args).replace("{directory}", str(directory)))
        provider = make_cloud_provider(replace(access.cloud, args=args))
        assert isinstance(provider, OpenStackCloudProvider)
        provider._cloud.clock = QuickClock()
        provider.account()  # reads the files
        return provider

    return build


@pytest.fixture
def add_entry(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    """Return a function that writes the ``clouds.yaml`` entry "second"."""

    def write(project: Project, **auth: str) -> None:
        entry = {"auth_type": "v3applicationcredential", "auth": {"auth_url": project.cloud.auth_url, **auth}}
        (tmp_path / "clouds.yaml").write_text(json.dumps({"clouds": {"second": entry}}))
        monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", str(tmp_path / "clouds.yaml"))

    return write


def create_credential(project: Project, **options: Any) -> dict[str, str]:
    """Create a credential as the user would in the dashboard, and return the settings that select it."""
    user = project.connect()
    created = user.identity.create_application_credential(user.current_user_id, new_uuid(), **options)
    return {"application_credential_id": created.id, "application_credential_secret": created.secret}


def log_in_with(credential: dict[str, str]) -> dict[str, Any]:
    return {"username": None, "password": None, "project_name": None, **credential}


def explain(error: ElastiClusterError) -> str:
    return f"{error.message} {error.hint}"


def list_credentials(project: Project) -> list[Any]:
    user = project.connect()
    return [*user.identity.application_credentials(user.current_user_id)]


def test_autoscaler_launches_and_deletes_a_worker_with_its_credential(site: Site, install: Install) -> None:
    managed = Managed.of(site)
    access = managed.ensure()
    managed.scale_up_and_down(install(access))
    site.provider().release_identity(site.cluster.uuid)
    assert not list_credentials(site.project)


@pytest.mark.full
def test_worker_that_fails_because_nova_sends_no_service_token_gets_a_working_hint(
    site: Site, install: Install
) -> None:
    managed = Managed.of(site)
    managed.ensure()
    marked = replace(managed.cluster, name="no-service-token")  # the test cloud looks for this name
    provider = install(site.provider().ensure_identity(marked, marked.nodes[0]))
    provider.prepare(managed.cluster, site.key)
    assert not provider.create_instances(managed.site.request).failures
    (worker,) = managed.site.wait(provider, InstanceState.ERROR)
    assert_mentions(worker.reason, "send_service_user_token", "autoscaler_access_rules=no")
    assert not provider.stop_instances([worker.id])
    managed.scale_up_and_down(install(managed.ensure(autoscaler_access_rules=False)))


@pytest.mark.full
def test_autoscaler_credential_is_restricted_and_its_secret_is_not_exposed(isolated_site: Site) -> None:
    site, admin = isolated_site, isolated_site.project.cloud.admin.identity
    admin.assign_project_role_to_user(
        site.project.id, admin.find_user(site.project.username), admin.find_role("admin")
    )
    managed = Managed.of(site)
    managed.plan()
    assert not site.project.things()
    access = managed.ensure()

    (created,) = list_credentials(site.project)
    assert site.cluster.uuid in access.identity.name
    assert created.name.startswith(access.identity.name)
    assert not created.unrestricted
    assert {role["name"] for role in created.roles} == {"member", "reader"}
    services = {rule["service"] for rule in created.access_rules}
    assert services == {"compute", "network", "image", "block-storage"}
    assert {rule["method"] for rule in created.access_rules if rule["service"] == "block-storage"} == {"GET"}
    assert access.identity.expires == pytest.approx(time.time() + 30 * DAY, abs=600)
    (listed,) = site.provider().list_identities()
    assert listed.tags == replace(site.request.tags, kind="")

    auth = json.loads(access.files["clouds.yaml"])["clouds"]["autoscaler"]["auth"]
    public = f"{access!r} {access.cloud.args} {managed.cluster!r}"
    assert auth["application_credential_secret"] not in public
    assert site.project.password not in f"{public} {access.files}"


@pytest.mark.full
@pytest.mark.parametrize(
    "missing", [None, *RULES], ids=lambda rule: " ".join(rule.values()) if rule else "none"
)
def test_autoscaler_needs_every_access_rule_of_its_credential(
    site: Site, install: Install, monkeypatch: pytest.MonkeyPatch, missing: dict[str, str] | None
) -> None:
    managed = Managed.of(site, boot_disk_size=5, close_together=True)
    with monkeypatch.context() as patch:
        patch.setattr(access_rules, "build_rules", lambda *_: [rule for rule in RULES if rule != missing])
        patch.setattr(access_rules, "find_refusals", lambda *_: [])
        access = managed.ensure()
    if missing:
        with pytest.raises(CredentialsError, match="HTTP 401") as caught:
            managed.scale_up_and_down(install(access))
        assert "elasticluster setup" in caught.value.hint
    else:
        managed.scale_up_and_down(install(access))
    site.provider().release_identity(site.cluster.uuid)


@pytest.mark.full
def test_autoscaler_credential_can_modify_only_servers(isolated_site: Site, install: Install) -> None:
    site = isolated_site
    api = install(Managed.of(site, boot_disk_size=5).ensure())._cloud.api
    volume = site.project.connect().block_storage.create_volume(size=1, name="data")
    before = site.project.things()
    group = api.network.find_security_group(before["security group"][0])
    responses = [
        api.block_storage.delete(f"/volumes/{volume.id}"),
        api.network.post(
            "/security-group-rules", json={"security_group_rule": {"security_group_id": group.id}}
        ),
        api.network.post("/floatingips", json={"floatingip": {}}),
        api.compute.delete(f"/os-keypairs/{before['key pair'][0]}"),
        api.image.post("/images", json={}),
        api.identity.post(f"/users/{api.current_user_id}/application_credentials", json={}),
    ]
    assert [response.status_code for response in responses] == [401] * len(responses)
    assert site.project.things() == before


@pytest.mark.full
def test_old_autoscaler_credential_stays_valid_after_rotation_until_it_is_revoked(
    isolated_site: Site, install: Install
) -> None:
    site, managed = isolated_site, Managed.of(isolated_site)
    users_own = create_credential(site.project)["application_credential_id"]
    other = Managed.of(replace(site, cluster=replace(site.cluster, uuid=new_uuid())))
    others = other.ensure().identity.details["id"]
    old = managed.ensure()
    end = time.time() + 90 * DAY
    managed.cluster = replace(managed.cluster, timers=Timers(expires=end))
    new = managed.ensure()
    assert new.identity.expires == int(end + DAY)
    assert install(old).list_instances() == []

    site.provider().retire_secrets(managed.cluster)
    with pytest.raises(CredentialsError):
        install(old)
    assert install(new).list_instances() == []
    for _ in range(2):
        site.provider().release_identity(site.cluster.uuid)
    assert {item.id for item in list_credentials(site.project)} == {users_own, others}


@pytest.mark.full
def test_expired_credential_is_reported_with_the_remedy(
    isolated_site: Site, install: Install, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(identity, "_TERM", 30)
    access = Managed.of(isolated_site).ensure()
    provider = install(access)
    assert provider.list_instances() == []
    time.sleep(max(0, (access.identity.expires or 0) + 1 - time.time()))
    with pytest.raises(CredentialsError) as caught:
        provider.list_instances()
    assert_mentions(explain(caught.value), "expired", "elasticluster setup")


@pytest.mark.full
def test_duplicate_autoscaler_credential_caused_by_a_lost_response_is_cleaned_up(
    isolated_site: Site, openstack_cloud: OpenStackCloud, install: Install
) -> None:
    managed = Managed.of(isolated_site)
    openstack_cloud.inject("POST", "/application_credentials$", drop_reply=True)
    access = managed.ensure()
    assert len(list_credentials(isolated_site.project)) == 2
    isolated_site.provider().retire_secrets(managed.cluster)
    assert len(list_credentials(isolated_site.project)) == 1
    assert install(access).list_instances() == []


@pytest.mark.full
@pytest.mark.parametrize(
    ("service", "name"),
    [("nova", "compute"), ("neutron", "network"), ("glance", "image"), ("cinder", "block-storage")],
)
def test_preflight_fails_if_a_service_lacks_the_service_type_needed_for_access_rules(
    site: Site, openstack_cloud: OpenStackCloud, service: str, name: str
) -> None:
    openstack_cloud.unset_service_type(service)
    with pytest.raises(CredentialsError) as caught:
        Managed.of(site, boot_disk_size=5).plan()
    assert_mentions(
        explain(caught.value), f"The {name} service", "service_type", "autoscaler_access_rules=no"
    )
    assert not site.project.things()


@pytest.mark.full
def test_credential_is_created_without_access_rules_only_if_the_user_disables_them(
    isolated_site: Site, openstack_cloud: OpenStackCloud, install: Install
) -> None:
    managed = Managed.of(isolated_site)
    openstack_cloud.unset_service_type("cinder")
    managed.plan()  # these workers do not need Cinder
    openstack_cloud.unset_service_type("nova", "neutron", "glance")
    with pytest.raises(CredentialsError, match="compute, network, image services"):
        managed.ensure()
    assert not list_credentials(isolated_site.project)
    managed.scale_up_and_down(install(managed.ensure(autoscaler_access_rules=False)))
    provider = isolated_site.provider(autoscaler_access_rules=False)
    assert "deleting volumes" in provider.describe_identity(managed.cluster)


@pytest.mark.full
def test_autoscaler_credential_requires_user_consent_and_workers_without_floating_ips(site: Site) -> None:
    managed = Managed.of(site)
    with pytest.raises(ConfigurationError) as caught:
        managed.plan(request_floating_ip=True)
    assert_mentions(explain(caught.value), "request_floating_ip=no", "[cluster/t/compute]")
    managed.cluster = replace(managed.cluster, autoscaler=ManagedAutoscaler())
    for step in (managed.plan, managed.ensure):
        with pytest.raises(ConfigurationError) as caught:
            step()
        assert_mentions(explain(caught.value), "autoscaler_consent=yes", "any server")
    assert not list_credentials(site.project)


@pytest.mark.full
def test_user_with_a_restricted_login_must_supply_the_autoscaler_credential(
    isolated_site: Site, install: Install, add_entry: Callable[..., None]
) -> None:
    site = isolated_site
    own = create_credential(site.project)
    with pytest.raises(CredentialsError) as caught:
        Managed.of(site).plan(**log_in_with(own))
    assert_mentions(explain(caught.value), "restricted", "autoscaler_identity")

    second = create_credential(site.project, access_rules=RULES, expires_at="2037-01-01T00:00:00")
    add_entry(site.project, **second)
    managed = Managed.of(site, given="second")
    access = managed.ensure(**log_in_with(own))
    assert (access.identity.name, access.identity.owned, access.identity.expires) == (
        "second",
        False,
        2114380800,
    )
    assert own["application_credential_secret"] not in f"{access.files} {access.cloud.args}"
    managed.scale_up_and_down(install(access))

    provider = site.provider(**log_in_with(own))
    provider.retire_secrets(managed.cluster)
    provider.release_identity(site.cluster.uuid)
    assert len(list_credentials(site.project)) == 2


@pytest.mark.full
def test_unsuitable_custom_credential_is_rejected(
    isolated_site: Site, project: Project, add_entry: Callable[..., None]
) -> None:
    site = isolated_site
    own = create_credential(site.project)
    entries = {
        "that you log in with": own,
        "another project": create_credential(project),
        "unrestricted": create_credential(site.project, unrestricted=True),
        "no application credential": {"username": site.project.username, "password": site.project.password},
        "HTTP 401": {**own, "application_credential_secret": "wrong"},
        "is for http://127.0.0.1:1/v3": {**own, "auth_url": "http://127.0.0.1:1/v3"},
        "network, image services reject": create_credential(site.project, access_rules=RULES[:1]),
    }
    for problem, auth in entries.items():
        add_entry(site.project, **auth)
        with pytest.raises(CredentialsError) as caught:
            Managed.of(site, given="second").plan(**log_in_with(own))
        assert_mentions(explain(caught.value), "autoscaler_identity=second", problem)
    with pytest.raises(CredentialsError, match="Cloud 'secnod' not found"):
        Managed.of(site, given="secnod").plan()
    user = project.connect()
    user.identity.delete_application_credential(
        user.current_user_id, entries["another project"]["application_credential_id"]
    )


@pytest.mark.full
def test_undeletable_credential_is_reported(
    isolated_site: Site, project: Project, caplog: pytest.LogCaptureFixture
) -> None:
    site, managed = isolated_site, Managed.of(isolated_site)
    created = managed.ensure().identity.details["id"]
    with pytest.raises(CloudProviderError) as caught:
        site.provider(**log_in_with(create_credential(site.project))).release_identity(site.cluster.uuid)
    assert_mentions(explain(caught.value), created, "Log in with a password")

    admin = site.project.cloud.admin.identity
    admin.assign_project_role_to_user(
        site.project.id, admin.find_user(project.username), admin.find_role("member")
    )
    colleague = site.provider(username=project.username, password=project.password)
    colleague.adopt(managed.cluster)
    colleague.release_identity(site.cluster.uuid)
    assert f"openstack application credential delete {created}" in caplog.text


@pytest.mark.full
def test_autoscaler_can_shelve_servers(isolated_site: Site, install: Install) -> None:
    managed = Managed.of(isolated_site)
    provider = install(managed.ensure())
    provider.create_instances(managed.site.request)
    (server,) = managed.site.wait(provider, InstanceState.RUNNING)
    assert not provider.pause_instances([server.id])
    managed.site.wait(provider, InstanceState.STOPPED)
    assert isolated_site.project.connect().compute.get_server(server.id).status.startswith("SHELVED")


@pytest.mark.full
def test_http_403_is_ignored_when_listing_credentials_but_raised_when_deleting_them(
    site: Site, openstack_cloud: OpenStackCloud
) -> None:
    openstack_cloud.inject("GET", "/application_credentials", status=403, times=0)
    assert site.provider().list_identities() == []
    with pytest.raises(CredentialsError, match="list application credentials"):
        site.provider().release_identity(site.cluster.uuid)


@pytest.mark.full
def test_frontend_gets_the_ca_certificates_but_no_private_key(isolated_site: Site, install: Install) -> None:
    certificate, key = isolated_site.folder / "ca.pem", isolated_site.folder / "ca.key"
    request = ["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=test"]
    subprocess.run([*request, "-out", certificate, "-keyout", key], check=True, capture_output=True)
    public = certificate.read_text()
    certificate.write_text(key.read_text() + public)
    access = Managed.of(isolated_site).ensure(cacert=str(certificate))
    assert access.files["cacert.pem"] == public
    assert Path(install(access)._cloud.get_cacert()).read_text() == public
