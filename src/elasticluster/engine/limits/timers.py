"""Send spending limits to the nodes through user data and SSH.

The scripts that run on the nodes are in ``_node/limits``.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Mapping, Sequence
from functools import cache

from elasticluster._node import NODE_PROGRAMS
from elasticluster._util.pool import run_all
from elasticluster._util.remote import RemoteCommand, build_script_argv, compress_script, isolate
from elasticluster._util.replies import decode_reply
from elasticluster.engine._accounting.observe import NodeLog
from elasticluster.engine.interfaces.limits import PowerOffRules, Probe
from elasticluster.engine.limits.deadlines import SERVER_DELAY, WORKER_DELAY, has_limits, list_deadlines
from elasticluster.engine.limits.legacy_rules import UNDECLARED_RULES
from elasticluster.engine.limits.results import describe_volatile_storage, list_result_probes
from elasticluster.engine.operation import Context, Operation
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import KeypairError, ReadinessError
from elasticluster.model import ClusterRecord, Json, NodeRecord

PORT = 288
"""The coordinator's port: privileged, and below the range that NFS clients use."""

_SCRIPTS = NODE_PROGRAMS / "limits"
_SETUP_SECONDS = 1800  # how long an interrupted setup keeps an idle cluster on
_CONTAINER_SERVER_DELAY = WORKER_DELAY + 30  # no NFS, but the workers must learn that the cluster is idle
_BUILDER_SECONDS = 4 * 3600  # how long an image builder may run, unless its record has a deadline
# A transient unit, unlike the nodes' timer, leaves nothing on the disk that could end up in the image.
_BUILDER_TIMER = 'systemd-run --no-block /bin/sh -c "sleep $(($1 - $(date +%s))); systemctl poweroff"'
_TIMEOUT = 120
_READ_TIMEOUT = 30
_MAX_LOGINS = 64
_MAX_PROXIES = 8  # sshd on a jump host drops logins beyond ten at once


def list_boot_commands(cluster: ClusterRecord, now: float) -> list[list[str]]:
    """Return the user data command that installs the power-off timer, if the cluster has limits.

    This way, the limits also apply to nodes that are never reached over SSH. Image builders always get a
    timer, because the command that would destroy them can be killed.
    """
    if cluster.bake:
        deadline = cluster.timers.expires or now + _BUILDER_SECONDS
        return [["/bin/sh", "-c", _BUILDER_TIMER, "power-off", f"{deadline:.0f}"]]
    if not has_limits(cluster):
        return []
    deadlines = _format_deadlines(cluster, now)
    if idle := cluster.limits.pause_when_idle:
        deadlines += f"\n{now + 2 * cluster.start_timeout + idle:.0f} idle"
    files = {
        "check.sh": _read_script("check.sh"),
        "delays": _format_delays(cluster, 0),
        "deadlines": deadlines,
    }
    return [_build_installer("boot", cluster, files)]


def install_timers(
    cluster: ClusterRecord, context: Context, nodes: Sequence[NodeRecord], servers: Collection[str]
) -> dict[str, str]:
    """Install or update the power-off timer and idle monitor on each node; return errors by node name.

    Idle detection is temporarily suspended to leave time for setup.
    """
    now, setup = context.wall_time(), context.setup
    probes = [*setup.list_activity_probes(cluster)]
    rules_by_kind = setup.list_power_off_rules(cluster)
    server_delay = _CONTAINER_SERVER_DELAY if context.provider.shares_kernel else SERVER_DELAY
    last = {*servers, cluster.timers.coordinator} if len(cluster.nodes) > 1 else set()

    def build_command(node: NodeRecord) -> list[str]:
        rules = rules_by_kind.get(node.kind, UNDECLARED_RULES)
        own_probes = [*probes, *list_result_probes(cluster, context.provider, node)]
        volatile = describe_volatile_storage(cluster, context.provider, node)
        files = {
            "stop-first": "\n".join(rules.stop_first),
            "kill-jobs": "\n".join(rules.kill_jobs),
            "check.sh": _read_script("check.sh"),
            "delays": _format_delays(cluster, server_delay if node.name in last else WORKER_DELAY),
            "deadlines": _format_deadlines(cluster, now),
            "awake-until": f"{now + _SETUP_SECONDS:.0f}",
            "monitor.json": _format_monitor_config(cluster, node, own_probes, rules, volatile),
            "monitor.py": _bundle_monitor(),
        }
        return isolate(_build_installer("update", cluster, files))

    return run_as_root(cluster, context, nodes, build_command)


def send_deadlines(cluster: ClusterRecord, context: Context, nodes: Sequence[NodeRecord]) -> dict[str, str]:
    """Send new deadlines to nodes that already have a power-off timer; return errors by node name."""
    argv = _build_installer("update", cluster, {"deadlines": _format_deadlines(cluster, context.wall_time())})
    return run_as_root(cluster, context, nodes, lambda _: isolate(argv))


def remove_timers(cluster: ClusterRecord, context: Context, nodes: Sequence[NodeRecord]) -> dict[str, str]:
    return run_as_root(cluster, context, nodes, lambda _: build_script_argv(_SCRIPTS / "remove.sh"))


def get_coordinator(cluster: ClusterRecord) -> NodeRecord | None:
    """Return the coordinator node, or None if it is not running or has no idle monitor installed."""
    node = cluster.node(cluster.timers.coordinator)
    running = node and node.address and node.name in cluster.ledger.meters
    return node if node and running and node.instance_id in cluster.timers.installed else None


def resume_idle_detection(operation: Operation) -> None:
    cluster = operation.cluster
    if cluster.limits.pause_when_idle and (coordinator := get_coordinator(cluster)):
        # The autoscaler's retries during a capacity shortage must not keep an idle cluster on.
        added = any(node.usable and node.name in operation.requested for node in cluster.nodes)
        failed_growth = operation.requested and not (added or operation.starting)
        argv = build_script_argv(_SCRIPTS / "release.sh", ["continue" if failed_growth else "restart"])
        for error in run_as_root(cluster, operation.context, [coordinator], lambda _: argv).values():
            operation.warn(f"`pause_when_idle` may not take effect: {error}")


def read_logs(cluster: ClusterRecord, context: Context, nodes: Sequence[NodeRecord]) -> dict[str, NodeLog]:
    """Return what the timers have recorded, by instance ID, for the nodes that answer."""
    command = RemoteCommand(build_script_argv(_SCRIPTS / "report.sh"), root=True)

    def read(node: NodeRecord) -> tuple[str, NodeLog] | None:
        try:
            target = build_ssh_target(cluster, node, context.store.key_pair(cluster))
            output = context.prober.output(target, command, _READ_TIMEOUT)
            log = decode_reply(NodeLog, output, node=node.name, request="the query for its running times")
        except (KeypairError, ReadinessError):
            return None
        return str(node.instance_id), log._replace(
            powered_off=min(max(log.powered_off, 0), context.wall_time())
        )

    return dict(filter(None, run_all(read, nodes, _MAX_PROXIES)))


def run_as_root(
    cluster: ClusterRecord,
    context: Context,
    nodes: Sequence[NodeRecord],
    build_command: Callable[[NodeRecord], Sequence[str]],
) -> dict[str, str]:
    """Run a command on each node, and return errors by node name."""

    def run(node: NodeRecord) -> tuple[str, str]:
        try:
            target = build_ssh_target(cluster, node, key)
            context.prober.output(target, RemoteCommand(build_command(node), root=True), _TIMEOUT)
        except ReadinessError as error:
            return node.name, error.message
        return node.name, ""

    try:
        key = context.store.key_pair(cluster)
    except KeypairError as error:
        return {node.name: error.message for node in nodes}
    logins = _MAX_PROXIES if cluster.login.proxy_command else _MAX_LOGINS
    return {name: message for name, message in run_all(run, nodes, logins) if message}


def _build_installer(mode: str, cluster: ClusterRecord, files: Mapping[str, str]) -> list[str]:
    arguments = (word for pair in files.items() for word in pair)
    return ["/bin/sh", "-c", _read_script("install.sh"), "install.sh", mode, cluster.uuid, *arguments]


def _format_deadlines(cluster: ClusterRecord, now: float) -> str:
    """Return a node's ``deadlines`` file: ``serial NUMBER [BUDGET]``, then lines of ``TIME LIMIT``.

    The budget's amount identifies its notification, so it has to change together with the deadline.
    """
    header = f"serial {now * 1000:.0f} {cluster.limits.budget or ''}".rstrip()
    return "\n".join([header, *(f"{time:.0f} {key}" for time, key in list_deadlines(cluster))])


def _format_delays(cluster: ClusterRecord, delay: int) -> str:
    """Return the contents of a node's ``delays`` file: `delay` and a boot grace period, in seconds.

    The grace period keeps a newly booted node running while `resume` waits for the other nodes.
    """
    return f"{delay} {min(max(cluster.start_timeout + 300, 600), 3600):.0f}"


def _format_monitor_config(
    cluster: ClusterRecord, node: NodeRecord, probes: Sequence[Probe], rules: PowerOffRules, volatile: Json
) -> str:
    coordinator = cluster.node(cluster.timers.coordinator) or node
    address = coordinator.private_ip or coordinator.address or coordinator.name
    as_user = ("runuser", "-u", node.spec.image_user, "--")
    config = {
        "cluster": cluster.uuid,
        "coordinator": None if coordinator.name == node.name else address,
        "port": PORT,
        "idle": cluster.limits.pause_when_idle,
        "job_processes": rules.job_processes,
        "volatile": volatile,
        "probes": [
            {"argv": (*(() if probe.demand or probe.root else as_user), *probe.argv), "demand": probe.demand}
            for probe in probes
            if probe.node == node.name
        ],
    }
    return json.dumps(config)


@cache
def _bundle_monitor() -> str:
    return compress_script(_SCRIPTS / "monitor.py")


@cache
def _read_script(name: str) -> str:
    """Return a script without its comment lines, because clouds limit user data to as little as 16 KB."""
    lines = (_SCRIPTS / name).read_text(encoding="utf-8").splitlines()
    return "\n".join(line for line in lines if not line.startswith("# "))
