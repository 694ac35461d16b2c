"""Network options, container options and first-boot files for a node."""

from __future__ import annotations

import shlex
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from elasticluster._util import host
from elasticluster.exceptions import KeypairError
from elasticluster.model import InstanceRequest, Tags
from elasticluster.naming import object_name
from elasticluster.providers.common.tags import to_strings
from elasticluster.providers.docker.files import Files
from elasticluster.providers.docker.flavors import Flavor
from elasticluster.providers.docker.labels import SSH_PORT

if TYPE_CHECKING:
    from docker import APIClient

FUSE = Path("/dev/fuse")
NO_FUSE = f"The container engine has no {FUSE}, so nodes cannot mount buckets, GlusterFS or sshfs (FUSE)."
STATE_DIR = "/var/lib/elasticluster"
"""Directory on a node with a subdirectory per instance ID; see ``first-boot.sh``."""

_MTU = "com.docker.network.driver.mtu"
_DEFAULT_MTU = 1500
_CONF_DIR = "etc/elasticluster"

_INIT = (
    # Keep /tmp on disk. Unless it is a mount point, systemd mounts a tmpfs, which counts as used memory.
    "find /tmp -xdev -mindepth 1 -delete; mount --bind /tmp /tmp; "
    # Mount a private cgroup tree: newer systemd versions cannot start journald on a shared one.
    "umount -R /sys/fs/cgroup; mount -t cgroup2 cgroup2 /sys/fs/cgroup && exec /sbin/init"
)

_REBOOT_SCRIPT = "usr/lib/elasticluster/reboot.sh"
_REBOOT_UNIT = f"""\
# Written by ElastiCluster: do not edit here. Unlike systemd's own unit, this does not unmount /home.
[Unit]
Description=Reboot inside the container
DefaultDependencies=no
Requires=shutdown.target final.target
After=shutdown.target final.target
SuccessAction=reboot-force
FailureAction=reboot-force

[Service]
Type=oneshot
ExecStart=/{_REBOOT_SCRIPT} prepare
"""

_CAPABILITIES = [
    "SYS_ADMIN",  # the mounts above, systemd's own mounts, FUSE
    "NET_ADMIN",
    "SYS_PTRACE",  # MPI's shared-memory transport
    "SYS_NICE",
]


def network_name(tags: Tags) -> str:
    return object_name(tags.name, tags.uuid)


def volume_name(tags: Tags) -> str:
    return object_name(tags.name, tags.uuid, "home")


def container_options(
    api: APIClient,
    image: str,
    flavor: Flavor,
    tags: Tags,
    shared: Tags,
    mounts: Mapping[str, str] | None = None,
) -> dict[str, Any]:
    """Return the :meth:`docker.APIClient.create_container` arguments for a node.

    Args:
        shared: the tags that the cluster's network was created with.
        mounts: volumes by mount point; defaults to the cluster's ``/home`` volume.
    """
    network = network_name(shared)
    mounts = {"/home": volume_name(shared)} if mounts is None else mounts
    return {
        "image": image,
        "entrypoint": ["/bin/sh", "-c", _INIT],
        "name": object_name(tags.name, tags.uuid, tags.node),
        "hostname": tags.node,
        "user": "root",
        "working_dir": "/",
        "environment": {"container": "docker", "TERM": "dumb"},  # no colours on the console
        "labels": to_strings(tags),
        "tty": True,  # creates /dev/console, which captures boot messages
        "stop_signal": "SIGRTMIN+3",  # systemd's "halt"; SIGTERM would take ten seconds
        "ports": [SSH_PORT],
        "host_config": _host_config(api, flavor, shared, mounts),
        "networking_config": {"EndpointsConfig": {network: api.create_endpoint_config(aliases=[tags.node])}},
    }


def _host_config(api: APIClient, flavor: Flavor, shared: Tags, mounts: Mapping[str, str]) -> Any:
    from docker.types import LogConfig

    return api.create_host_config(
        network_mode=network_name(shared),
        port_bindings={SSH_PORT: ("127.0.0.1",)},
        binds={name: {"bind": path, "mode": "rw"} for path, name in mounts.items()},
        tmpfs={"/run": f"mode=755,size={flavor.memory // 2}", "/run/lock": "mode=1777,size=5m"},
        cap_add=_CAPABILITIES,
        security_opt=["seccomp=unconfined", "apparmor=unconfined", "label=disable"],
        cgroupns="private",
        devices=[f"{FUSE}:{FUSE}:rwm"],
        nano_cpus=int(flavor.cpus * 1_000_000_000),
        mem_limit=flavor.memory,
        memswap_limit=flavor.memory,
        shm_size=flavor.memory // 2,  # the Linux default; MPI needs shared memory
        log_config=LogConfig(type="json-file", config={"max-size": "1m"}),
    )


def build_first_boot_files(instance_id: str, name: str, request: InstanceRequest) -> Files:
    """Return the input files for ``first-boot.sh``, relative to ``/``."""
    public = Path(request.key.public_path).expanduser()
    try:
        key = public.read_text(encoding="utf-8").strip() + "\n"
    except (OSError, UnicodeDecodeError) as exc:
        raise KeypairError(f"Cannot read the public key '{public}': {exc}") from exc
    facts = {"instance": instance_id, "user": request.spec.image_user, "name": name}
    node = "".join(f"{key}={shlex.quote(value)}\n" for key, value in facts.items())
    files = {"": ("", 0o755), "node": (node, 0o600), "authorized_keys": (key, 0o600)}
    script = request.spec.image_userdata
    if script.strip():
        files["userdata"] = (script if script.startswith("#!") else f"#!/bin/sh\n{script}\n", 0o700)
    return {f"{_CONF_DIR}/{name}": file for name, file in files.items()}


def build_reboot_files() -> Files:
    """Return the files that let a node reboot, relative to ``/``."""
    script = Path(__file__).with_name("reboot.sh").read_text(encoding="utf-8")
    unit = "etc/systemd/system/systemd-reboot.service"
    return {_REBOOT_SCRIPT: (script, 0o755), unit: (_REBOOT_UNIT, 0o644)}


def bridge_options(system: Path = Path("/")) -> dict[str, str]:
    """Return options that limit the bridge's MTU to that of the host's default route.

    Cloud VMs often have a lower MTU, and a mismatch makes downloads hang in containers.
    """
    mtu = host.read_default_mtu(system)
    return {_MTU: str(mtu)} if mtu and mtu < _DEFAULT_MTU else {}
