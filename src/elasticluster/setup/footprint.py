"""Work out what the bundled playbook changes on each node."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping

from elasticluster.engine.interfaces.hosts import Footprint
from elasticluster.model import ClusterRecord, Json, NodeRecord
from elasticluster.setup.accounts import count_guests, read_gids, read_users
from elasticluster.setup.backups import describe_backup_footprint
from elasticluster.setup.home import find_controller, find_home_server
from elasticluster.setup.settings import Settings
from elasticluster.setup.storage import describe_footprint
from elasticluster.setup.variables import convert_variables, known_variables

_SSH_TRUST = Footprint(
    files=("/etc/ssh/elasticluster", "/etc/ssh/ssh*_config.d/00-elasticluster.conf"),
    changes=("SSH: the nodes trust each other's host keys, and the login user can log in to all of them",),
)
_BASE = Footprint(
    services=("elasticluster-*.service", "elasticluster-*.path"),
    files=(
        "/etc/elasticluster",
        "/etc/systemd/system/elasticluster-*",
        "/etc/systemd/system/nftables.service.d/elasticluster.conf",
        "/etc/systemd/system/shutdown.target.d/elasticluster.conf",
        "/etc/systemd/*.conf.d/*elasticluster.conf",
        "/etc/needrestart/conf.d/elasticluster.conf",
        "/etc/firewalld/zones/trusted.xml",
        "/etc/ufw/user*.rules",
        "/etc/apt/apt.conf.d/90elasticluster-proxy",
        "/etc/profile.d/zz-elasticluster-banner.sh",
        "/etc/sudoers.d/elasticluster-admins",
    ),
    changes=(
        "login banner: added after the host's own",
        "firewall: firewalld or ufw, if it is running, trusts the other nodes",
        "packages: installed as needed, and not removed afterwards",
    ),
)
_RPC_SERVICES = ("rpcbind.service", "rpcbind.socket", "rpc-statd.service")
_HOME_SERVER = Footprint(
    services=("nfs-server.service", *_RPC_SERVICES),
    files=("/etc/exports.d/elasticluster.exports",),
    shares_home=True,
    changes=("/home: exported to the other nodes over NFS",),
)
_FILES_BY_VARIABLE = {
    "common_proxy_url": ("/etc/dnf/dnf.conf",),
    "common_package_mirror": (
        "/etc/apt/sources.list",
        "/etc/apt/sources.list.d/debian.sources",
        "/etc/apt/sources.list.d/ubuntu.sources",
        "/etc/yum.repos.d/almalinux*.repo",
        "/etc/yum.repos.d/rocky*.repo",
    ),
    "common_epel_mirror": ("/etc/yum.repos.d/epel.repo",),
    "common_disable_selinux": ("/etc/selinux/config",),
}
_SLICES = "/etc/systemd/system/user-*.slice.d/elasticluster.conf"
_LIMIT_FILES = {
    "memory": (_SLICES,),
    "process": (
        _SLICES,
        "/etc/systemd/system/jupyter-*.service.d/elasticluster.conf",
        "/etc/security/limits.d/elasticluster.conf",
    ),
    "disk": (),  # stopping its service, which `_BASE` includes, removes the quotas
}
_LASTING_CHANGES = {
    "common_update_id": "packages: all upgraded",
    "common_upgrade_packages": "packages: all upgraded",
    "common_reboot": "reboot: if a new kernel is installed",
    "common_reserve_ids": "locked placeholder accounts for files without an owner, not removed afterwards",
    "common_ca_certificate": "certificates: your CA is trusted, also afterwards",
}


def list_footprints(settings: Settings, cluster: ClusterRecord) -> dict[str, Footprint]:
    home_server = find_home_server(settings, cluster)
    name_server = find_controller(settings, cluster) or home_server
    variables = {
        kind: convert_variables(
            settings.kind_vars.get(kind, {}), folders=settings.role_folders, without=settings.unused_software
        )
        for kind in {node.kind for node in cluster.nodes}
    }
    return {
        node.name: _merge(
            _describe_resolver(variables[node.kind], name_server),
            _describe_home(node, variables[node.kind], home_server),
            _describe_variables(variables[node.kind]),
            _describe_accounts(variables[node.kind], cluster.former_users),
            *_describe_systems(settings, node.kind, variables[node.kind]),
            describe_footprint(cluster, node.kind),
            describe_backup_footprint(cluster, settings, node),
            _SSH_TRUST,
            _BASE,
        )
        for node in cluster.nodes
    }


def _describe_resolver(variables: Mapping[str, Json], server: str) -> Footprint:
    """The host's own script restores ``/etc/resolv.conf``, which DHCP may rewrite at any time."""
    used = server and variables.get("common_resolver", "frontend") == "frontend"
    return Footprint(changes=(f"name resolution: queries go to {server} first",) if used else ())


def _describe_home(node: NodeRecord, variables: Mapping[str, Json], server: str) -> Footprint:
    if variables.get("common_shared_home") == "volume":
        return Footprint(shares_home=True, changes=("/home: unchanged, so the hosts must already share it",))
    if not server or variables.get("common_shared_home") == "none":
        return Footprint()
    if node.name == server:
        return _HOME_SERVER
    if node.name not in variables.get("common_home_clients", [node.name]):
        return Footprint()
    return Footprint(
        services=("home.mount", *_RPC_SERVICES),
        files=("/etc/systemd/system/home.mount",),
        mounts=("/home",),
        shares_home=True,
        changes=(f"/home: mounted from {server}, hiding the local directory",),
    )


def _describe_variables(variables: Mapping[str, Json]) -> Footprint:
    mounts = [point for line in variables.get("common_mounts", ()) for point in line.split()[1:2]]
    edited = [name for name in _FILES_BY_VARIABLE if variables.get(name)]
    changes = [
        *([f"mounts: {', '.join(mounts)}"] if mounts else []),
        *([f"system settings: {', '.join(edited)}"] if edited else []),
        *(text for name, text in _LASTING_CHANGES.items() if variables.get(name)),
    ]
    files = tuple(path for name in edited for path in _FILES_BY_VARIABLE[name])
    return Footprint(files=files, mounts=tuple(mounts), changes=tuple(changes))


def _describe_accounts(variables: Mapping[str, Json], former_users: Collection[str]) -> Footprint:
    """The host's own script undoes group memberships, because ``/etc/group`` has other writers."""
    users, groups = read_users(variables), read_gids(variables)
    lists = {
        "new users, not removed afterwards": users,
        "groups, which only lose their new members afterwards": groups,
        "sudo without a password": variables.get("common_admins", ()),
    }
    guests = count_guests(variables)
    files = ["/etc/pam.d/su-l"] if users or former_users or guests else []  # edited when a user is locked
    if guests:
        lists["guest accounts, not removed afterwards"] = ["those in common_guests"]
        lists["home directory, made private"] = ["the login user's"]
        lists["directory for the guests, not removed afterwards"] = ["/home/class-files"]
    limits = {
        "memory": variables.get("common_user_memory") or ("default" if guests else "none"),
        "process": variables.get("common_user_processes") or "none",
        "disk": variables.get("common_user_disk") or "none",
    }
    for name in (name for name, limit in limits.items() if limit != "none"):
        files += [path for path in _LIMIT_FILES[name] if path not in files]
        lists[f"{name} limit"] = ["all users except root and the login user"]
    return Footprint(
        files=tuple(files),
        users={name: uid for name, uid in users.items() if uid is not None},
        groups={name: gid for name, gid in groups.items() if gid is not None},
        changes=tuple(f"{label}: {', '.join(names)}" for label, names in lists.items() if names),
    )


def _describe_systems(settings: Settings, kind: str, variables: Mapping[str, Json]) -> Iterable[Footprint]:
    """A custom playbook may use the bundled roles too, so its groups count as usual."""
    groups = settings.expand_groups(kind)
    specs = known_variables(settings.role_folders)
    for system in settings.catalog.find_systems(groups):
        used = [group for name, group in system.groups.items() if name in groups]
        enabled = (
            part
            for group in used
            for name, part in group.footprint_if.items()
            if variables.get(name, specs.get(name, {}).get("default", True))
        )
        footprint = _merge(system.footprint, *(group.footprint for group in used), *enabled)
        # Scopes and targets only group the processes of these services.
        units = (unit for unit in footprint.services if not unit.endswith((".scope", ".target")))
        services = [unit.removesuffix(".service") for unit in units]
        parts = [
            f"{label} {', '.join(names)}"
            for label, names in (("services", services), ("mounts", footprint.mounts))
            if names
        ]
        yield footprint
        yield Footprint(changes=(f"{system.name}: {'; '.join(parts) or 'installed'}",))
    for playbook in settings.own_playbooks:
        yield Footprint(changes=(f"whatever {playbook} changes, which is not undone",))


def _merge(*parts: Footprint) -> Footprint:
    def join(field: str) -> tuple[str, ...]:
        return tuple(dict.fromkeys(item for part in parts for item in getattr(part, field)))

    return Footprint(
        services=join("services"),
        files=join("files"),
        data=join("data"),
        mounts=join("mounts"),
        links=join("links"),
        users={name: uid for part in parts for name, uid in part.users.items()},
        groups={name: gid for part in parts for name, gid in part.groups.items()},
        shares_home=any(part.shares_home for part in parts),
        changes=join("changes"),
    )
