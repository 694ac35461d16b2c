# ruff: noqa: INP001 - Ansible loads it by its path
"""Ansible module that limits ports to trusted networks, now and at every boot.

The rules have their own nftables table and only drop packets, so firewalld and other firewalls keep working.

Options:
    state: ``present``; ``absent`` deletes the rules; ``extended`` adds `subnets` to existing rules.
    ports: as ``8088/tcp`` or ``8030-8033/tcp``.
    subnets: the cluster's networks.
    trusted: other networks that may connect.
    ssh_port: stays open even if it is within a port range.
    open: ports that `sources` may reach as well. They are also opened in a running firewalld or ufw.
    sources: networks; if empty, any address.
    shared: the ports that the cloud's firewall opens, which are all among `ports`.
"""

from __future__ import annotations

import json
import os
from ipaddress import collapse_addresses, ip_network
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule  # type: ignore[import-untyped]

STATE = Path("/etc/elasticluster/firewall.json")
RULES = Path("/etc/elasticluster/firewall.nft")
SERVICE = Path("/etc/firewalld/services/elasticluster.xml")
PROFILE = Path("/etc/ufw/applications.d/elasticluster")
UNIT = Path("/etc/systemd/system/elasticluster-firewall.service")
UNIT_TEXT = """\
# Written by ElastiCluster: do not edit here.
[Unit]
Description=Limit unauthenticated ports to the cluster's networks
DefaultDependencies=no
Wants=network-pre.target
Before=network-pre.target sysinit.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart={nft} --file {rules}
ExecReload={nft} --file {rules}

[Install]
WantedBy=sysinit.target
"""
DROP_IN = Path("/etc/systemd/system/nftables.service.d/elasticluster.conf")
DROP_IN_TEXT = """\
# Written by ElastiCluster: do not edit here. This service flushes all tables, so restore ours.
[Service]
ExecStartPost={nft} --file {rules}
ExecReload={nft} --file {rules}
ExecStopPost={nft} --file {rules}
"""
DELETE_TABLE = "add table inet elasticluster\ndelete table inet elasticluster\n"  # valid if it is missing
RULES_TEXT = """\
# Written by ElastiCluster: do not edit here.
{delete}table inet elasticluster {{
    chain input {{
        type filter hook input priority -10; policy accept;
        {rules}
    }}
}}
"""


def match_sources(texts: list[str]) -> list[str]:
    networks: list[Any] = [ip_network(text, strict=False) for text in texts]
    return [
        f"{family} saddr {network}"
        for family, version in (("ip", 4), ("ip6", 6))
        for network in collapse_addresses(network for network in networks if network.version == version)
    ]


def match_ports(entry: str) -> str:
    ports, protocol = entry.split("/")
    return f"{protocol} dport {ports}"


def format_rules(state: dict[str, Any]) -> str:
    """Return an nftables script that replaces the table in one transaction."""
    # Filtering only connection requests lets replies reach ephemeral ports without connection tracking.
    rules = [
        "tcp flags & (syn | ack) != syn accept",
        "iif lo accept",
        f"tcp dport {state['ssh_port']} accept",
    ]
    rules += [f"{source} accept" for source in match_sources(state["subnets"] + state["trusted"])]
    for entry in state.get("open", ()):
        sources = match_sources(state["sources"]) if "sources" in state else [""]
        rules += [f"{source} {match_ports(entry)} accept".strip() for source in sources]
    if any(entry.endswith("/udp") for entry in state.get("shared", ())):  # they may be ephemeral ports
        rules.append("ct direction reply accept")
    rules += [f"{match_ports(entry)} counter drop" for entry in state["ports"]]
    return RULES_TEXT.format(delete=DELETE_TABLE, rules="\n        ".join(rules))


def write_file(path: Path, text: str) -> bool:
    """Replace a file atomically; return whether it changed."""
    if path.exists() and path.read_text() == text:
        return False
    path.parent.mkdir(parents=True, exist_ok=True)
    temporary = path.with_name(f".{path.name}.new")
    temporary.write_text(text)
    temporary.replace(path)
    return True


def apply_rules(module: AnsibleModule, state: dict[str, Any]) -> bool:
    """Load the rules and enable them at boot; return whether anything changed."""
    nft = module.get_bin_path("nft", required=True)
    show = [nft, "--stateless", "list", "table", "inet", "elasticluster"]
    before = module.run_command(show)
    rules = format_rules(state)
    status, _, error = module.run_command([nft, "--file", "-"], data=rules)
    if status:
        module.fail_json(
            msg="could not load the firewall rules: use a kernel with nftables, or set "
            "global_var_common_firewall=no to rely on the cloud's firewall alone",
            stderr=error,
        )
    changed = write_file(RULES, rules) or module.run_command(show) != before
    new_unit = write_file(UNIT, UNIT_TEXT.format(nft=nft, rules=RULES))
    new_unit |= write_file(DROP_IN, DROP_IN_TEXT.format(nft=nft, rules=RULES))
    checks = (["systemctl", verb, UNIT.name] for verb in ("is-enabled", "is-active"))
    if new_unit or any(module.run_command(check)[0] for check in checks):
        module.run_command(["systemctl", "enable", "--now", UNIT.name], check_rc=True)
        changed = True
    return write_file(STATE, json.dumps(state, sort_keys=True)) or changed


def delete_rules(module: AnsibleModule) -> bool:
    """Delete the rules; return whether there were any."""
    if not RULES.exists():
        return False
    DROP_IN.unlink(missing_ok=True)
    module.run_command(["systemctl", "disable", "--now", UNIT.name], check_rc=UNIT.exists())
    nft = module.get_bin_path("nft", required=True)
    module.run_command([nft, "--file", "-"], data=DELETE_TABLE, check_rc=True)
    for path in (STATE, UNIT, RULES):
        path.unlink(missing_ok=True)
    return True


def open_in_firewalld(module: AnsibleModule, entries: list[str]) -> bool:
    """Open exactly these ports in firewalld's default zone, as one service; return whether that changed."""
    if not (entries or SERVICE.exists()) or module.run_command(["systemctl", "is-active", "firewalld"])[0]:
        return False
    ports = "".join('<port port="{}" protocol="{}"/>'.format(*entry.split("/")) for entry in entries)
    text = f"<service><short>ElastiCluster</short>{ports}</service>\n"
    is_enabled = not module.run_command(["firewall-cmd", f"--query-service={SERVICE.stem}"])[0]
    if not write_file(SERVICE, text) and is_enabled:
        return False
    for arguments in (["--reload"], ["--permanent", f"--add-service={SERVICE.stem}"], ["--reload"]):
        module.run_command(["firewall-cmd", *arguments], check_rc=True)
    return True


def open_in_ufw(module: AnsibleModule, entries: list[str]) -> bool:
    """Open exactly these ports in ufw, as one application profile; return whether that changed."""
    ufw = module.get_bin_path("ufw") if entries or PROFILE.exists() else None
    status = module.run_command([ufw, "status"], environ_update={"LC_ALL": "C"})[1] if ufw else ""
    if not status.startswith("Status: active"):
        return False
    if not entries:
        module.run_command([ufw, "delete", "allow", PROFILE.name], check_rc=True)
        PROFILE.unlink()
        return True
    ports = "|".join(entry.replace("-", ":") for entry in entries)
    text = f"[{PROFILE.name}]\ntitle=ElastiCluster\ndescription=The cluster's open_ports\nports={ports}\n"
    is_allowed = any(line.startswith(f"{PROFILE.name} ") for line in status.splitlines())
    if not write_file(PROFILE, text) and is_allowed:
        return False
    for arguments in (["app", "update", PROFILE.name], ["allow", PROFILE.name], ["reload"]):
        module.run_command([ufw, *arguments], check_rc=True)
    return True


def main() -> None:
    os.umask(0o022)  # sudo keeps a stricter umask of the login user
    lists, optional = ("ports", "subnets", "trusted"), ("open", "sources", "shared")
    module = AnsibleModule(
        {
            "state": {"choices": ["present", "absent", "extended"], "default": "present"},
            "ssh_port": {"type": "int", "default": 22},
            **{name: {"type": "list", "elements": "str", "default": []} for name in lists + optional},
        }
    )
    is_extension = module.params["state"] == "extended"
    entries = module.params["open"]
    changed = not is_extension and (open_in_firewalld(module, entries) | open_in_ufw(module, entries))
    if module.params["state"] == "absent" or not (is_extension or module.params["ports"]):
        module.exit_json(changed=delete_rules(module) or changed)
    state: dict[str, Any] = {name: sorted({*module.params[name]}) for name in lists}
    state.update({name: sorted({*module.params[name]}) for name in optional if module.params[name]})
    state["ssh_port"] = module.params["ssh_port"]
    if is_extension:
        if not STATE.exists():
            module.exit_json(changed=False)
        state = json.loads(STATE.read_text())
        state["subnets"] = sorted({*state["subnets"], *module.params["subnets"]})
    try:
        module.exit_json(changed=apply_rules(module, state) or changed)
    except (OSError, ValueError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
