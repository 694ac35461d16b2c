"""Read and reset JupyterHub's passwords, which are stored only on its node, and work out its URL."""

from __future__ import annotations

import socket
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from ipaddress import ip_address
from typing import Annotated

from elasticluster._util.hints import CommandLine, suggest_start
from elasticluster._util.ports import PortRange, split_address
from elasticluster._util.remote import RemoteCommand, build_script_argv
from elasticluster._util.replies import Line, decode_reply, within
from elasticluster.cluster._access.accounts import has_unapplied_edit
from elasticluster.cluster._access.reach import use_node
from elasticluster.cluster._core.handle import Handle
from elasticluster.exceptions import ReadinessError, UsageError
from elasticluster.model import ClusterRecord, NodeRecord, Page
from elasticluster.naming import format_names, printable
from elasticluster.providers.common.keys import parse_string_list
from elasticluster.providers.registry import get_capabilities
from elasticluster.setup.systems import SOFTWARE_ROLES

_HUB = "jupyterhub"
_SCRIPT = SOFTWARE_ROLES / _HUB / "files/passwords.py"
_TIMEOUT = 300  # seconds; a reset waits for notebook servers to stop
_HTTPS_PORT = 443


@dataclass(frozen=True, slots=True, kw_only=True, repr=False)
class Credentials:
    """A user's login. `name` and `email` come from the roster, and are empty for other users.

    `password` is empty if the user has chosen their own, or logs in through OpenID Connect. In the latter
    case, `provider` is the host name of the provider.
    """

    user: Line
    password: Line
    name: Line
    email: Line
    provider: Line = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Handout:
    """What users need to log in. `fingerprint` is empty unless the URL has a self-signed certificate.

    `omitted` has the teachers and administrators who were left out because no user was named, apart from the
    login user.
    """

    url: str
    fingerprint: str
    users: tuple[Credentials, ...]
    warnings: tuple[str, ...]
    omitted: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class _Https:
    source: Line
    domain: Line
    port: Annotated[int, within(1, 65535)]
    pending: bool
    fingerprint: Line


@dataclass(frozen=True, slots=True, kw_only=True)
class _Reply:
    users: tuple[Credentials, ...]
    addresses: Mapping[str, Line] = field(default_factory=dict)
    staff: tuple[Line, ...] = ()
    refused: tuple[Line, ...] = ()
    https: _Https | None


def fetch_handout(handle: Handle, users: Sequence[str] = (), *, reset: bool = False) -> Handout:
    """Return the logins of `users`, after giving them new passwords if `reset` is set.

    A guest can be given by their address. By default, all users are listed except teachers and
    administrators, including the login user, because their passwords open other people's files.

    Raises:
        UsageError: the cluster has no JupyterHub, a user is unknown, or there is nobody to list by default.
            No password is changed then.
        ReadinessError: the hub's node is paused, unreachable or not set up.
    """
    page = find_hub(handle)
    command = RemoteCommand(build_script_argv(_SCRIPT, ["reset", *users] if reset else ["list"]), root=True)
    text = use_node(handle, page.node, lambda target: handle.runner.output(target, command, _TIMEOUT))
    reply = decode_reply(_Reply, text, node=page.node, request="the request for passwords")
    known, node = (
        {entry.user: entry for entry in reply.users},
        handle.cluster.get_node_by_name(page.node).record,
    )
    setup = f"To apply the template and its roster: {CommandLine('setup', handle.name)}"
    if not known:
        raise ReadinessError(f"JupyterHub is not set up on {page.node}.", hint=setup)
    users = [reply.addresses.get(user.lower(), user) for user in users]
    if unknown := [user for user in users if user not in known]:
        raise UsageError(
            f"JupyterHub has no user {printable(format_names(unknown))}.",
            hint=f"To list its users that are not locked: {CommandLine('handout', handle.name)}\n{setup}",
        )
    login = node.spec.image_user
    omitted = () if users else tuple(user for user in reply.staff if user != login)
    names = users or [user for user in known if user != login and user not in omitted]
    if not names:
        by_name = CommandLine("handout", handle.name, (*omitted, login)[0])
        raise UsageError(
            "JupyterHub has only teachers and administrators, whose passwords are printed only by name.",
            hint=f"To print one: {by_name}",
        )
    refusals = [
        f"The hub refuses {user}, who may use sudo. Its login page explains how to get a teacher's account."
        for user in names
        if user in reply.refused
    ]
    url, fingerprint = _find_url(node, page, reply.https)
    return Handout(
        url=url,
        fingerprint=fingerprint,
        users=tuple(known[user] for user in dict.fromkeys(names)),
        warnings=(*refusals, *_list_warnings(handle, node, reply.https)),
        omitted=omitted,
    )


def find_hub(handle: Handle) -> Page:
    """Return JupyterHub's page, or raise UsageError."""
    pages = handle.context().setup.pages(handle.record)
    if page := next((page for page in pages if page.name == _HUB), None):
        return page
    raise UsageError(
        f"Cluster '{handle.name}' has no JupyterHub.",
        hint=f"Add `{_HUB}` to the frontend's groups, and run: {CommandLine('setup', handle.name)}",
    )


def _find_url(node: NodeRecord, page: Page, https: _Https | None) -> tuple[str, str]:
    """Return the URL, and the fingerprint to check there."""
    if not https:
        return f"http://127.0.0.1:{page.port}/", ""
    host = "" if https.pending else https.domain
    host = host or _find_published_host(node, https.port) or node.address or node.name
    port = "" if https.port == _HTTPS_PORT else f":{https.port}"
    is_self_signed = https.pending or https.source == "self-signed"
    return (
        f"https://{f'[{host}]' if ':' in host else host}{port}/",
        https.fingerprint if is_self_signed else "",
    )


def _find_published_host(node: NodeRecord, port: int) -> str:
    """Return the address of this computer on which a local node publishes a port, if it has one."""
    for address, ports in map(split_address, parse_string_list(node.spec.extra.get("open_ports"))):
        if address and _includes([ports], port):
            return socket.getfqdn() if ip_address(address).is_unspecified else address
    return ""


def _includes(entries: Sequence[str], port: int) -> bool:
    return any(
        PortRange.parse(split_address(text)[1]).overlaps(PortRange("tcp", port, port)) for text in entries
    )


def _list_warnings(handle: Handle, node: NodeRecord, https: _Https | None) -> Iterator[str]:
    """Yield the reasons why the handout may not work for its readers."""
    cluster, setup = handle.record, CommandLine("setup", handle.name)
    if has_unapplied_edit(handle, "common_guests", "common_users"):
        yield f"Changes to the users are not applied yet. To apply them: {setup}"
    if not https:
        yield (
            f"HTTPS is off, so this URL needs an SSH tunnel, which you get with "
            f"`{CommandLine('open', cluster.name, _HUB)}`. To turn HTTPS on, set "
            f"`{node.kind}.jupyterhub_https=yes`."
        )
        return
    if not https.fingerprint:
        yield f"JupyterHub is not responding over HTTPS. To restart it: {setup}"
    elif https.pending:
        yield f"{https.domain} has no certificate yet. Once it points to {node.address}, run: {setup}"
    if get_capabilities(cluster.cloud).opens_ports and not node.spec.security_group:
        yield from _check_firewall(cluster, node, https.port)


def _check_firewall(cluster: ClusterRecord, node: NodeRecord, port: int) -> Iterator[str]:
    opened, section = cluster.open_ports, f"[cluster/{cluster.template}/{node.kind}]"
    published = parse_string_list(node.spec.extra.get("open_ports"))
    ssh_networks = {*parse_string_list(cluster.cloud.args.get("ssh_from"))} - {"0.0.0.0/0"}
    start = suggest_start(cluster.template, cluster.name)
    is_local = get_capabilities(cluster.cloud).local_autoscaler
    if not (opened and _includes(published if is_local else opened.kinds.get(node.kind, ()), port)):
        step = "start a new cluster" if is_local else f"run: {start}"
        yield f"Port {port} is closed. Set `open_ports={port}` in {section}, and {step}"
    elif not (is_local or {*opened.sources} - ssh_networks):
        yield (
            f"Port {port} is open only to the networks that may use SSH. To admit everyone, set "
            f"`open_ports_from=0.0.0.0/0` in {section}, and run: {start}"
        )
