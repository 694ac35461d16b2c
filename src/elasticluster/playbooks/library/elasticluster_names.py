#!/usr/bin/python
# ruff: noqa: E402, EXE001, T201 - JSONARGS module; see docs/architecture.md
"""Ansible module that configures name resolution between cluster nodes.

One node runs dnsmasq, which forwards external names to that node's original DNS servers. The other nodes
query dnsmasq first and fall back to their own original servers.

Options:
    address: private IP address of the resolver node.
    hosts: all node names in ``/etc/hosts`` format; set only on the resolver node.
"""

from __future__ import annotations

import sys

sys.path = [*filter(None, sys.path)]  # do not import from the login user's directory

import json
import os
import subprocess
from pathlib import Path
from typing import Any

_PARAMS = r"""<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>"""
HEADER = "# Written by ElastiCluster: do not edit here."
DOMAIN = "elasticluster.internal"  # .internal is reserved for private use
UNITS = Path("/etc/systemd/system")
CONFIG_DIR = Path("/etc/elasticluster/resolver")
HOSTS = CONFIG_DIR / "hosts"
LOCAL_NAMES = CONFIG_DIR / "local-names"  # like HOSTS, reread without a restart
MANAGED_CONF = CONFIG_DIR / "resolv.conf"
UPSTREAM_CONF = CONFIG_DIR / "resolv.conf.theirs"  # the node's original resolv.conf
PENDING_MARKER = Path("/run/elasticluster-resolver")  # left behind by an interrupted run

RESOLV_CONF = Path("/etc/resolv.conf")
RESOLVED = Path("/run/systemd/resolve")
RESOLVED_SETTINGS = ("/etc/systemd", "/run/systemd", "/usr/lib/systemd")
RESOLVED_DROP_IN = Path("/etc/systemd/resolved.conf.d/zz-elasticluster.conf")  # sorts last to take precedence
MAX_SERVERS = 3  # limit of the C library's resolver

SERVICE = "elasticluster-resolver.service"
SERVICE_UNIT = """
[Unit]
Description=Names of the cluster's nodes
After=network.target
Before=nss-lookup.target
Wants=nss-lookup.target

[Service]
Type=forking
ExecStart=/usr/sbin/dnsmasq --conf-file={folder}/dnsmasq.conf
ExecReload=/bin/kill -HUP $MAINPID
Restart=on-failure

[Install]
WantedBy=multi-user.target
"""
DNSMASQ_CONF = """
pid-file
bind-dynamic
listen-address=127.0.0.1
listen-address={address}
no-hosts
addn-hosts={hosts}
domain={domain}
local=/{domain}/
expand-hosts
servers-file={local_names}
resolv-file={upstream}
{servers}"""
RESOLVED_CONF = """
[Resolve]
# Of several servers for all links it asks but one: what was set before is passed on to by the resolver.
DNS=
DNS={address}
Domains={domain}
"""

# DHCP clients can overwrite /etc/resolv.conf at any time. These units save that version for dnsmasq, which
# rereads it automatically, and restore ours. The start limit is disabled so that the watch never stops; the
# sleep prevents a busy loop if another program also keeps restoring the file.
GUARD = "elasticluster-resolv-conf"
GUARD_PATH = """
[Unit]
Description=Watch /etc/resolv.conf
StartLimitIntervalSec=0

[Path]
PathChanged=/etc/resolv.conf

[Install]
WantedBy=multi-user.target
"""
GUARD_SERVICE = """
[Unit]
Description=Ask the cluster's resolver first
DefaultDependencies=no
After=local-fs.target
Before=nss-lookup.target
StartLimitIntervalSec=0

[Service]
Type=oneshot
ExecStart=/bin/sh -c 'cd /etc; test -L resolv.conf || ! test -s {ours} || \
test "$$(cat {ours})" = "$$(cat resolv.conf)" || \
{{ sleep 1; grep -qs "{header}" resolv.conf || cat resolv.conf >{theirs}; cat {ours} >resolv.conf; }}'

[Install]
WantedBy=multi-user.target
"""


def systemctl(*arguments: str) -> str:
    command = ["systemctl", "--quiet", *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout.strip()


def enable(name: str, *verb: str) -> None:
    """Enable a unit and optionally run a systemctl command on it.

    ``daemon-reload`` is slow and also picks up unrelated units, so it runs only if necessary.
    """
    if systemctl("show", "--property=NeedDaemonReload", "--value", name) == "yes":
        systemctl("daemon-reload")
    systemctl("enable", "--no-reload", name)
    if verb:
        systemctl(*verb, name)


def is_active(name: str) -> bool:
    return not subprocess.run(["systemctl", "--quiet", "is-active", name], check=False).returncode


def read_text(path: Path) -> str:
    """Return a file's contents, or an empty string if it is missing."""
    return path.read_text() if path.exists() else ""


def write_file(path: Path, text: str) -> bool:
    """Update a file if necessary, and return whether it changed."""
    if path.exists() and path.read_text() == text:
        return False
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)  # write in place, because /etc/resolv.conf is a bind mount in containers
    return True


def render(template: str, **values: object) -> str:
    return HEADER + template.format(**values)


def get_values(text: str, keyword: str) -> list[str]:
    """Return all values of a resolv.conf keyword."""
    lines = [line.split() for line in text.splitlines()]
    return [word for line in lines if line[:1] == [keyword] for word in line[1:]]


def uses_resolved() -> bool:
    return RESOLV_CONF.resolve().parent == RESOLVED


def configure_dnsmasq(address: str, *, force: bool) -> bool:
    """Configure dnsmasq and reload its hosts file. Return whether the configuration changed."""
    if uses_resolved():
        upstream, servers = RESOLVED / "resolv.conf", "".join(f"server={ip}\n" for ip in get_global_servers())
    else:
        upstream, servers = UPSTREAM_CONF, ""
    values = {"address": address, "hosts": HOSTS, "domain": DOMAIN, "upstream": upstream, "servers": servers}
    changed = write_file(CONFIG_DIR / "dnsmasq.conf", render(DNSMASQ_CONF, local_names=LOCAL_NAMES, **values))
    changed |= write_file(UNITS / SERVICE, render(SERVICE_UNIT, folder=CONFIG_DIR))
    if changed or force:
        enable(SERVICE, "restart")
    else:
        systemctl("reload-or-restart", SERVICE)
    return changed


def format_local_names(hosts: str) -> str:
    """Return the dnsmasq settings that keep all queries for the nodes' short names local.

    Otherwise an IPv6 query for a node would wait for the upstream servers, and might return another host.
    """
    names = (name for line in hosts.splitlines() for name in line.partition("#")[0].split()[1:])
    return "".join(f"server=/{name}/\n" for name in names if "." not in name)


def get_global_servers() -> list[str]:
    """Return the global systemd-resolved DNS servers, which our drop-in overrides."""
    directories = [Path(directory) for directory in RESOLVED_SETTINGS]
    files = [
        file for directory in directories for file in sorted(directory.glob("resolved.conf.d/[!.]*.conf"))
    ]
    texts = [
        read_text(file)
        for file in [*(f / "resolved.conf" for f in directories), *files]
        if file != RESOLVED_DROP_IN
    ]
    lines = [line.partition("=") for text in texts for line in text.splitlines()]
    servers = [server for key, _, value in lines if key.strip() == "DNS" for server in value.split()]
    return [server.split("#")[0] for server in servers]  # strip the TLS server name


def configure_resolved(address: str, *, force: bool) -> bool:
    """Point systemd-resolved at the cluster resolver, and return whether anything changed."""
    conf = render(RESOLVED_CONF, address=address, domain=DOMAIN)
    changed = write_file(RESOLVED_DROP_IN, conf)
    if changed or force:
        systemctl("restart", "systemd-resolved.service")
    return changed


def configure_resolv_conf(address: str, *, force: bool) -> bool:
    """Keep the cluster resolver first in /etc/resolv.conf, and return whether anything changed."""
    changed = write_file(MANAGED_CONF, build_resolv_conf(address))
    changed |= write_file(UNITS / f"{GUARD}.path", render(GUARD_PATH))
    changed |= write_file(
        UNITS / f"{GUARD}.service",
        render(GUARD_SERVICE, header=HEADER, theirs=UPSTREAM_CONF, ours=MANAGED_CONF),
    )
    if RESOLV_CONF.is_symlink():
        RESOLV_CONF.unlink()  # the link target belongs to another program
    changed |= write_file(RESOLV_CONF, MANAGED_CONF.read_text())
    changed |= not is_active(f"{GUARD}.path")
    if changed or force:
        enable(f"{GUARD}.service")
        enable(f"{GUARD}.path", "restart")
    return changed


def build_resolv_conf(address: str) -> str:
    """Save the original resolv.conf and return a version that lists the cluster resolver first."""
    current = read_text(RESOLV_CONF)
    if not current.startswith(HEADER):
        write_file(UPSTREAM_CONF, current)
    upstream = read_text(UPSTREAM_CONF)
    domains = get_values(upstream, "search") or get_values(upstream, "domain")
    servers = [address, *(server for server in get_values(upstream, "nameserver") if server != address)]
    options = get_values(upstream, "options")
    lines = [
        HEADER,
        f"search {' '.join([DOMAIN, *domains])}",
        *(f"nameserver {server}" for server in servers[:MAX_SERVERS]),
        *([f"options {' '.join(options)}"] if options else []),
    ]
    return "\n".join(lines) + "\n"


def apply(address: str, hosts: str | None) -> bool:
    """Configure name resolution, and return whether anything changed."""
    force = PENDING_MARKER.exists()
    PENDING_MARKER.touch()
    configure_client = configure_resolved if uses_resolved() else configure_resolv_conf
    if hosts is None:
        changed = configure_client(address, force=force)
    else:  # configure the client first, which saves the upstream servers for dnsmasq
        changed = configure_client("127.0.0.1", force=force)
        changed |= write_file(HOSTS, hosts)
        changed |= write_file(LOCAL_NAMES, format_local_names(hosts))
        changed |= configure_dnsmasq(address, force=force)
    PENDING_MARKER.unlink()
    return changed or force


def run_module(params: dict[str, Any]) -> dict[str, Any]:
    if params["_ansible_check_mode"]:
        return {"skipped": True, "msg": "check mode is not supported"}
    os.umask(0o022)  # sudo keeps a stricter umask of the login user
    try:
        return {"changed": apply(params["address"], params["hosts"])}
    except subprocess.CalledProcessError as exc:
        return {"failed": True, "msg": f"{' '.join(exc.cmd)}: {exc.stderr.strip() or exc}"}
    except OSError as exc:
        return {"failed": True, "msg": str(exc)}


if __name__ == "__main__":
    print(json.dumps(run_module(json.loads(_PARAMS))))
