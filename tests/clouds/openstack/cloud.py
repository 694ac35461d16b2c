"""An OpenStack cloud for tests: real services on loopback, shared by all processes that want one.

>>> with OpenStackCloud() as cloud:  # doctest: +SKIP
...     project = cloud.new_project()
...     cloud.inject("POST", "/servers$", status=503, times=2)
"""

from __future__ import annotations

import functools
import ipaddress
import time
import uuid
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from types import TracebackType
from typing import Any, Self

from tests.clouds.openstack import running
from tests.clouds.openstack.proxies import Fault, Proxies

HOST = "127.0.0.1"
REGION = "RegionOne"
ADMIN = {"username": "admin", "password": "secret", "project_name": "admin"}
IMAGE = "debian-13"
FLAVOR = "m1.small"
PUBLIC_NETWORK = "public"
SUBNET = "10.20.0.0/16"
DELETION = 60  # timeout for deleting servers, in seconds


@dataclass(frozen=True, kw_only=True)
class Project:
    """An isolated project with one user, its own quotas, and one subnet routed to the external network."""

    cloud: OpenStackCloud
    id: str
    name: str
    username: str
    password: str
    network: str
    network_id: str
    subnet_id: str

    def connect(self) -> Any:
        """Connect as the project's user, bypassing the proxies."""
        return self.cloud.connect(username=self.username, password=self.password, project_name=self.name)

    @property
    def section(self) -> dict[str, str]:
        """Keys for a ``[cloud/NAME]`` section that connects through the proxies."""
        return {
            "provider": "openstack",
            "auth_url": self.cloud.auth_url,
            "username": self.username,
            "password": self.password,
            "project_name": self.name,
            "region_name": REGION,
        }

    def set_quota(self, **limits: int) -> None:
        """Set Nova quotas (``instances``, ``cores``, ``ram``, ...); other names go to Neutron."""
        admin = self.cloud.admin
        compute = {name: limits.pop(name) for name in tuple(limits) if name in _NOVA_QUOTAS}
        if compute:
            admin.compute.update_quota_set(self.id, **compute)
        if limits:
            admin.network.update_quota(self.id, **limits)

    def things(self) -> dict[str, list[str]]:
        """Return the names of the project's resources by type, excluding those that every project has.

        Waits for pending server deletions, which are asynchronous in Nova.
        """
        user = self.connect()
        deadline = time.monotonic() + DELETION
        while any(
            "DELET" in f"{server.status} {server.task_state}".upper() for server in user.compute.servers()
        ):
            if time.monotonic() > deadline:
                break
            time.sleep(0.2)
        network = user.network
        found = {
            "server": [server.name for server in user.compute.servers()],
            "key pair": [pair.name for pair in user.compute.keypairs()],
            "server group": [group.name for group in user.compute.server_groups()],
            "security group": [
                group.name for group in network.security_groups(project_id=self.id) if group.name != "default"
            ],
            "floating IP": [address.floating_ip_address for address in network.ips(project_id=self.id)],
            "port": [
                port.id for port in network.ports(project_id=self.id) if "router" not in port.device_owner
            ],
            "volume": [volume.name or volume.id for volume in user.block_storage.volumes()],
            "application credential": [
                credential.name for credential in user.identity.application_credentials(user.current_user_id)
            ],
        }
        return {kind: sorted(names) for kind, names in found.items() if names}


class OpenStackCloud:
    """Real OpenStack services behind fault-injecting proxies.

    Entering the context starts the services if needed. They keep running until every process that used them
    has exited, so later tests skip the startup.

    Args:
        host: the local address that the proxies listen on.

    Attributes:
        auth_url: URL of the Keystone proxy.
        proxies: the proxies.
    """

    auth_url: str
    proxies: Proxies

    def __init__(self, host: str = HOST) -> None:
        self._host = host

    def __enter__(self) -> Self:
        self._ports = running.use().ports()
        self.proxies = Proxies(self._ports, self._host)
        self.auth_url = f"http://{self._host}:{self.proxies.ports['keystone']}/v3"
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.proxies.close()

    def connect(self, **user: str) -> Any:
        """Connect as the given user (default: the administrator), bypassing the proxies."""
        import openstack

        login: dict[str, Any] = {**(user or ADMIN)}
        return openstack.connect(
            auth_url=f"http://{HOST}:{self._ports['keystone']}/v3",
            user_domain_id="default",
            project_domain_id="default",
            region_name=REGION,
            load_yaml_config=False,
            load_envvars=False,
            **login,
        )

    def new_project(self, subnet: str = SUBNET, pool: str = "", public: str = "", **quotas: int) -> Project:
        """Create an isolated project.

        Args:
            subnet: CIDR block of its network; may overlap with other projects.
            pool: the part of the subnet to allocate to servers; empty for all of it.
            public: CIDR block for a dedicated external network; empty to use the shared one.
            **quotas: passed to :meth:`Project.set_quota`.
        """
        admin = self.admin
        name = f"ectest-{uuid.uuid4().hex[:8]}"
        project = admin.identity.create_project(name=name, domain_id="default")
        user = admin.identity.create_user(name=name, password=f"of-{name}", domain_id="default")
        member = admin.identity.find_role("member")
        admin.identity.assign_project_role_to_user(project, user, member)
        external = _external_network(admin, public, project.id) if public else PUBLIC_NETWORK
        login = {"username": name, "password": f"of-{name}", "project_name": name}
        network = _network(self.connect(**login), subnet, pool, external)
        made = Project(cloud=self, id=project.id, name=name, username=name, password=f"of-{name}", **network)
        made.set_quota(**quotas)
        return made

    # -- fault injection ---------------------------------------------------------------------------------

    def inject(self, method: str, path: str, **fault: Any) -> Fault:
        """Inject a fault; see :class:`tests.clouds.openstack.proxies.Fault`."""
        made = Fault(method, path, **fault)
        self.proxies.faults.append(made)
        return made

    def amend(self, method: str, path: str, change: Callable[[Any], None]) -> Fault:
        """Apply `change` to the body of every matching response."""
        return self.inject(method, path, amend=change, times=0)

    def write_console(self, server: str, text: str) -> None:
        """Permanently set the console output of servers whose ID matches the regex `server`.

        Nova's fake hypervisor driver has no real console.
        """

        def change(content: Any) -> None:
            if "output" in content:
                content["output"] = text

        self.inject("POST", f"/servers/{server}/action$", amend=change, times=0, lasting=True)

    def down(self, seconds: float, *services: str) -> None:
        """Drop connections to the given services (default: all) for `seconds`."""
        self.proxies.shut(seconds, *services)

    def expire_tokens(self) -> None:
        """Expire every token seen so far."""
        self.proxies.expired |= self.proxies.tokens

    def unset_service_type(self, *services: str) -> None:
        """Make services reject tokens with access rules, as they do without ``service_type``."""
        self.proxies.untyped.update(services)

    def revoke(self, token: str) -> None:
        """Revoke a token in Keystone."""
        self.admin.identity.delete("/auth/tokens", headers={"X-Subject-Token": token}).raise_for_status()

    def reset(self) -> None:
        """Clear temporary faults and the request log."""
        self.proxies.faults[:] = [fault for fault in self.proxies.faults if fault.lasting]
        self.proxies.closed_until.clear()
        self.proxies.expired.clear()
        self.proxies.untyped.clear()
        self.proxies.forget_calls()

    def servers(self, project: Project) -> list[Any]:
        """Return a project's servers, including the user data that only administrators can see."""
        found = self.admin.compute.servers(all_projects=True, project_id=project.id)
        return [server for server in found if server.project_id == project.id]

    @functools.cached_property
    def admin(self) -> Any:
        """A connection as the administrator."""
        return self.connect()

    def calls(self) -> list[str]:
        """Return the request log, with entries such as ``"nova POST /v2.1/servers"``."""
        return self.proxies.calls()


_NOVA_QUOTAS = {"instances", "cores", "ram", "key_pairs", "server_groups", "server_group_members"}


def _network(user: Any, cidr: str, pool: str, external: str) -> Mapping[str, str]:
    """Create a network that is routed to an external network."""
    network = user.network.create_network(name="private")
    addresses = ipaddress.ip_network(pool or cidr)
    pools = [{"start": str(addresses[2]), "end": str(addresses[-3])}]
    subnet = user.network.create_subnet(
        network_id=network.id, name="private-v4", ip_version=4, cidr=cidr, allocation_pools=pools
    )
    outside = user.network.find_network(external, ignore_missing=False)
    router = user.network.create_router(name="way-out", external_gateway_info={"network_id": outside.id})
    user.network.add_interface_to_router(router, subnet.id)
    return {"network": network.name, "network_id": network.id, "subnet_id": subnet.id}


def _external_network(admin: Any, cidr: str, project: str) -> str:
    """Create a floating IP network that only this project can see, and return its name."""
    name = f"public-{uuid.uuid4().hex[:8]}"
    network = admin.network.create_network(
        name=name, provider_network_type="flat", provider_physical_network=name, is_router_external=True
    )
    admin.network.create_subnet(
        network_id=network.id, name=name, ip_version=4, cidr=cidr, is_dhcp_enabled=False
    )
    access = {"object_type": "network", "object_id": network.id, "action": "access_as_external"}
    (everybody,) = admin.network.rbac_policies(**access)
    admin.network.create_rbac_policy(**access, target_project_id=project)
    admin.network.delete_rbac_policy(everybody)
    return name
