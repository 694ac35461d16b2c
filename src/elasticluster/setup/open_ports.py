"""Check ``open_ports`` against the ports that the roles declare, and describe it to the roles."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator

from elasticluster._util.ports import PortRange
from elasticluster.model import ClusterRecord, Json, OpenPorts
from elasticluster.setup.settings import Settings
from elasticluster.setup.systems import System
from elasticluster.setup.variables import convert_value, convert_variables

_FIREWALL = "common_firewall"


def describe_ports(open_ports: OpenPorts | None) -> dict[str, Json]:
    """Return the inventory's description, which is empty if the cluster has never opened a port."""
    if not open_ports:
        return {}
    kinds = {kind: [*ports] for kind, ports in open_ports.kinds.items()}
    return {"kinds": kinds, "sources": [*open_ports.sources]}


def list_unauthenticated_ports(system: System, settings: Settings) -> list[str]:
    ports = [*system.unauthenticated_ports]
    for name, further in system.unauthenticated_ports_if.items():
        values = (variables[name] for variables in settings.kind_vars.values() if name in variables)
        with contextlib.suppress(ValueError):  # the check of the variables reports it
            if any(convert_value(name, value, folders=settings.role_folders) for value in values):
                ports += further
    return ports


def find_port_problems(settings: Settings, cluster: ClusterRecord) -> Iterator[str]:
    if cluster.open_ports:
        yield from _check_services(settings, cluster.open_ports)
        yield from _check_pages(settings, cluster.open_ports)
        yield from _check_other_kinds(settings, cluster, cluster.open_ports)


def _check_services(settings: Settings, open_ports: OpenPorts) -> Iterator[str]:
    """Reject a dangerous port on any kind, because all kinds share the cloud's firewall."""
    for system in settings.systems:
        unsafe = [
            PortRange.parse(text)
            for text in {*list_unauthenticated_ports(system, settings)} - {*system.openable_ports}
        ]
        for port in open_ports.ports:
            if found := sorted(filter(PortRange.parse(port).overlaps, unsafe)):
                yield (
                    f"`open_ports` cannot include {port}, because {system.name} lets anyone who connects to "
                    f"{', '.join(map(str, found))} run code or read files: use `elasticluster open` or an "
                    "SSH tunnel"
                )


def _check_pages(settings: Settings, open_ports: OpenPorts) -> Iterator[str]:
    pages = [(name, page) for system in settings.systems for name, page in system.pages.items()]
    for kind, ports in open_ports.kinds.items():
        for name, page in pages:
            is_served = page["group"] in settings.expand_groups(kind)
            if is_served and page["loopback"] and f"{page['port']}/tcp" in ports:
                yield (
                    f"`open_ports` cannot open port {page['port']} of kind '{kind}', because the page "
                    f"'{name}' listens only on loopback: use `elasticluster open`"
                )


def _check_other_kinds(settings: Settings, cluster: ClusterRecord, open_ports: OpenPorts) -> Iterator[str]:
    """Reject ports that would also be open on a kind that does not list them."""
    for kind in cluster.kinds:
        others = sorted({*open_ports.ports} - {*open_ports.kinds.get(kind, ())})
        if others and not _has_firewall(settings, kind):
            yield (
                f"`open_ports` would also open {', '.join(others)} on kind '{kind}', which has no node "
                f"firewall (`{_FIREWALL}=no` or `playbook_path`): list the same ports for all kinds"
            )


def _has_firewall(settings: Settings, kind: str) -> bool:
    variables = {name: value for name, value in settings.kind_vars.get(kind, {}).items() if name == _FIREWALL}
    try:
        return not settings.playbook and convert_variables(variables).get(_FIREWALL) is not False
    except ValueError:  # reported with the other variables
        return True
