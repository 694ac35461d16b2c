"""The one check for the data that only a node holds: pending bucket uploads, and results in scratch space.

A cleanup that we start ourselves keeps the nodes that :func:`check_nodes` returns. `pause` and `stop` only
report them. The findings are stored with each node, because a paused node cannot be asked. They hold
only if the node has not run since a pause checked it.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from elasticluster._node.unsaved import RUN_LINKS
from elasticluster._util.hints import CommandLine
from elasticluster._util.money import format_amount
from elasticluster._util.pool import run_all
from elasticluster.engine._accounting.observe import read_sightings
from elasticluster.engine._accounting.totals import get_price, has_run_since
from elasticluster.engine.interfaces.systems import HOME
from elasticluster.engine.limits.reconcile import reconcile
from elasticluster.engine.operation import Context, Operation, with_address
from elasticluster.engine.plan import find_instance_ids
from elasticluster.engine.storage.checks import erases_scratch
from elasticluster.engine.storage.scratch import (
    find_on_disks,
    get_scratch,
    is_below,
    is_temporary,
    list_scratch_mounts,
)
from elasticluster.engine.storage.uploads import (
    BRIEF_SECONDS,
    MAX_PARALLEL,
    UPLOAD_SECONDS,
    Uploads,
    flush_nodes,
    has_writable_bucket,
)
from elasticluster.exceptions import KeypairError, ReadinessError
from elasticluster.model import ClusterRecord, Instance, InstanceState, NodeRecord, NodeState
from elasticluster.naming import format_names, printable

_UNKNOWN = "cannot tell whether it has pending uploads"


@dataclass(frozen=True, slots=True, kw_only=True)
class Unsaved:
    """The data that destroying a node would lose.

    Attributes:
        uploads: its pending uploads, or why they are unknown.
        reported: the uploads that the node itself last reported.
        paths: the paths that lead, or may lead, to results on its own disks, such as its scratch space.
        confirmed: whether the node has just reported any of this itself.
    """

    uploads: str = ""
    reported: str = ""
    paths: tuple[str, ...] = ()
    confirmed: bool = False

    def __bool__(self) -> bool:
        return bool(self.uploads or self.paths)

    def __str__(self) -> str:
        results = f"results on its own disks ({printable(format_names(self.paths))})"
        results = results if self.confirmed else f"possibly {results}"
        return "; ".join(filter(None, (self.uploads, results if self.paths else "")))


def get_unsaved(node: NodeRecord) -> Unsaved:
    """Return the findings of the node's last check."""
    return Unsaved(uploads=node.pending_uploads, reported=node.reported_uploads, paths=node.unsaved_paths)


def recall_unsaved(cluster: ClusterRecord, node: NodeRecord) -> Unsaved:
    """Return what a stopped node may hold, according to a reconciled record."""
    unsaved = get_unsaved(node)
    is_known = node.uploads_checked and not has_run_since(cluster, node.name, node.uploads_checked)
    if unsaved.uploads or is_known or not has_writable_bucket(cluster, node):
        return unsaved
    return replace(
        unsaved, uploads=f"{_UNKNOWN}: it is not running, and may have run since it was last checked"
    )


def mark_checked(node: NodeRecord, now: float) -> NodeRecord:
    """Record that a pause has checked and stopped a node, unless it has no host keys to connect with."""
    return replace(node, uploads_checked=now) if node.host_keys else node


def with_findings(node: NodeRecord, unsaved: Unsaved) -> NodeRecord:
    return replace(
        node, pending_uploads=unsaved.uploads, reported_uploads=unsaved.reported, unsaved_paths=unsaved.paths
    )


def check_nodes(
    operation: Operation,
    names: Collection[str],
    listing: Sequence[Instance] | None,
    *,
    wait: float = UPLOAD_SECONDS,
    paths: Sequence[str] = (),
    quiet: bool = False,
) -> dict[str, Unsaved]:
    """Return the named nodes that hold unsaved data, or that may hold some and cannot be asked.

    Args:
        listing: the cluster's instances, or None to rely on the record.
        wait: seconds to wait for uploads. With 0, for nodes that stay in use, only refused uploads count.
        paths: results that have not been fetched, besides those that are stored with the nodes.
        quiet: as for :func:`.flush_nodes`.
    """
    cluster = operation.cluster
    if cluster.bake or not (cluster.node_storage or paths or any(n.unsaved_paths for n in cluster.nodes)):
        return {}
    running, stopped = locate_nodes(cluster, names, listing)
    if listing is not None:
        everyone, _ = locate_nodes(cluster, {node.name for node in cluster.nodes}, listing)
        operation = Operation(cluster.with_nodes(*everyone), operation.context)  # with the gateway's address
        cluster = reconcile(cluster, operation.context, listing) if stopped else cluster
    unlisted = _list_omitted(cluster, names, listing)
    running += unlisted
    uploads = flush_nodes(operation, running, wait, quiet=quiet)

    def check(node: NodeRecord) -> Unsaved:
        if not node.address:  # without a listing, that means that its instance is gone
            return Unsaved() if listing is None else recall_unsaved(cluster, node)
        flushed = uploads.get(node.name, Uploads())
        counts = wait or flushed.refused
        unsaved = _describe_uploads(cluster, node, flushed) if counts else Unsaved()
        found, answered = _find_results(operation, node, paths)
        confirmed = (unsaved and not flushed.error) or (found and answered)
        if node in unlisted and not confirmed:  # so the listing is right
            return Unsaved()
        return replace(unsaved, paths=found, confirmed=bool(confirmed))

    findings = dict(zip((node.name for node in running), run_all(check, running, MAX_PARALLEL), strict=True))
    findings |= {node.name: recall_unsaved(cluster, node) if wait else get_unsaved(node) for node in stopped}
    return {name: unsaved for name, unsaved in findings.items() if unsaved}


def guess_unrecorded(
    cluster: ClusterRecord, listing: Sequence[Instance] | None, paths: Sequence[str]
) -> dict[str, Unsaved]:
    """Return what the workers may hold that an outdated record lacks, by kind. They cannot be asked."""
    known = {node.instance_id for node in cluster.nodes}
    new = (i for i in listing or () if i.id not in known and i.state is not InstanceState.TERMINATED)
    kinds, findings = {*cluster.elastic} if listing is None else {item.tags.kind for item in new}, {}
    for kind in sorted(kinds & cluster.elastic.keys()):
        node = NodeRecord(name=kind, spec=cluster.elastic[kind].spec)
        findings[kind] = Unsaved(
            uploads=f"{_UNKNOWN}: it cannot be asked" if has_writable_bucket(cluster, node) else "",
            paths=tuple(filter(_may_be_local, paths)),
        )
    return {kind: unsaved for kind, unsaved in findings.items() if unsaved}


def store_findings(operation: Operation, names: Collection[str], findings: Mapping[str, Unsaved]) -> None:
    """Store the result of checking the named nodes."""
    operation.update(with_findings(operation.node(name), findings.get(name, Unsaved())) for name in names)


def refresh_findings(operation: Operation) -> None:
    """Check the usable nodes that have stored findings again, since a resume may have resolved them."""
    names = [node.name for node in operation.cluster.nodes if node.usable and get_unsaved(node)]
    store_findings(operation, names, check_nodes(operation, names, None, wait=0))


def list_run_patterns(cluster: ClusterRecord) -> list[str]:
    """Return the paths that stand for whatever an unfinished run has left on the nodes' own disks.

    Only the run's client finds out where its jobs ran. A later check therefore does not inherit these paths.
    """
    return [*(f"{mount}/*" for mount in list_scratch_mounts(cluster)), RUN_LINKS]


def select_kept(
    operation: Operation,
    names: Collection[str],
    listing: Sequence[Instance],
    *,
    dead: Collection[str] = (),
    discard: bool = False,
    wait: float = UPLOAD_SECONDS,
) -> dict[str, Unsaved]:
    """Check nodes that are about to be destroyed, return those to keep, and warn about the others' data.

    Args:
        dead: the nodes to keep only if they answer, or a broken node could never be removed.
        discard: keep none.
    """
    runs = operation.cluster.runs  # in phase `clean`, a warning may be about files that were not fetched
    has_run = any(run.phase == "job" or (run.phase == "clean" and run.warnings) for run in runs)
    paths = list_run_patterns(operation.cluster) if has_run else []
    findings = check_nodes(operation, names, listing, wait=wait, paths=paths)
    kept = {name: unsaved for name, unsaved in findings.items() if unsaved.confirmed or name not in dead}
    kept = {} if discard else kept
    for name in findings.keys() - kept:
        operation.warn(f"Deleting the data on {name}: {findings[name]}.")
    store_findings(operation, names, kept)
    return kept


def report_shutdown(
    operation: Operation,
    names: Collection[str],
    listing: Sequence[Instance] | None = None,
    *,
    pausing: bool = False,
) -> None:
    """Flush nodes that are destroyed or paused in any case, and warn about the data that this affects."""
    cluster = operation.cluster
    names = [node.name for node in cluster.nodes if node.name in names and node.staying]
    has_waited = pausing and any(operation.node(name).reported_uploads for name in names)
    findings = check_nodes(
        operation, names, listing, wait=BRIEF_SECONDS if has_waited else UPLOAD_SECONDS, quiet=True
    )
    erases = pausing and erases_scratch(operation.context.provider)
    outcome = "Uploads continue after `resume`." if pausing else "These changes are lost."
    warnings = defaultdict(list)
    for name, unsaved in findings.items():
        if unsaved.uploads:
            warnings[f"{unsaved.uploads}. {outcome}"].append(name)
        mount = get_scratch(cluster, operation.node(name))
        lasting = (path for path in unsaved.paths if not (is_temporary(path) or (erases and mount)))
        kept = tuple(lasting) if pausing else ()
        if lost := tuple(path for path in unsaved.paths if path not in kept):
            warnings[f"{replace(unsaved, uploads='', paths=lost)}. They are lost."].append(name)
            findings[name] = replace(unsaved, paths=kept)
    for text, nodes in warnings.items():
        operation.warn(f"{format_names(nodes)}: {text}")
    if pausing:
        store_findings(operation, names, findings)


def find_paused_with_data(
    cluster: ClusterRecord, context: Context, present: Mapping[str, Instance], closed: Collection[str]
) -> list[NodeRecord]:
    """Return the stopped workers that are not just lost, as paused nodes with what they may hold.

    One that has not run since the permanent nodes started went down with the cluster, in a pause that this
    record may have missed. Those in `closed` were being kept for their uploads.
    """
    stopped = {name: item for name, item in present.items() if item.state is InstanceState.STOPPED}
    workers = [node for node in cluster.nodes if node.kind in cluster.elastic and node.name in stopped]
    if not (workers and cluster.node_storage):
        return []
    sightings, paused = read_sightings(context.log), []
    starts = (item.started_at for item in present.values() if item.tags.kind not in cluster.elastic)
    restarted = min(starts, default=0)
    for node in workers:
        instance, uploads = stopped[node.name], recall_unsaved(cluster, node).uploads
        went_down = max(sightings.last(instance.id).seen, instance.started_at) < restarted
        if uploads and (went_down or (node.name in closed and node.reported_uploads)):
            paused.append(replace(node, state=NodeState.PAUSED, pending_uploads=uploads))
    return paused


def describe_cost(cluster: ClusterRecord, nodes: Iterable[NodeRecord]) -> str:
    """Return what the nodes cost while they run, such as ``about 2.00 USD per hour``."""
    prices = [get_price(cluster, node.spec) for node in nodes]
    known = [*filter(None, prices)]
    if not known:
        return "unknown"
    amount = format_amount(sum(price.hourly for price in known), max(price.currency for price in known))
    return f"{'about' if known == prices else 'at least'} {amount} per hour"


def format_kept_hint(cluster: ClusterRecord, names: Collection[str], *, retried: bool = False) -> str:
    """Return the cost of nodes that were kept, and how to finish. `retried` means that an autoscaler will."""
    nodes, remove = (
        [node for node in cluster.nodes if node.name in names],
        ("remove-node", cluster.name, *names),
    )
    lines = [f"Cost of running {format_names([*names])}: {describe_cost(cluster, nodes)}."]
    if any(node.state is NodeState.PAUSED for node in nodes):
        lines.append(f"To continue the uploads: {CommandLine('resume', cluster.name)}")
    steps = ["the uploads have finished"] if any(node.pending_uploads for node in nodes) else []
    paths, patterns = {path for node in nodes for path in node.unsaved_paths}, {*list_run_patterns(cluster)}
    steps += ["`run` has fetched its results"] if paths & patterns else []
    steps += ["you have moved the results"] if paths - patterns else []
    ending = "the autoscaler finishes the removal." if retried else f"run: {CommandLine(*remove)}"
    lines.append(f"When {' and '.join(steps) or 'the data is safe'}, {ending}")
    lines.append(f"To permanently delete that data instead: {CommandLine(*remove, '--discard-data')}")
    return "\n".join(lines)


def locate_nodes(
    cluster: ClusterRecord, names: Collection[str], listing: Sequence[Instance] | None
) -> tuple[list[NodeRecord], list[NodeRecord]]:
    """Return the nodes that may be running, with their current addresses, and those that are stopped."""
    is_secondhand = cluster.adopted or cluster.stored_on  # such a record lacks the keys of some nodes in use
    nodes = [
        node
        for node in cluster.nodes
        if node.name in names and (node.host_keys or (is_secondhand and node.state is NodeState.PAUSED))
    ]
    if listing is None:
        paused = [node for node in nodes if node.state is NodeState.PAUSED]
        return [node for node in nodes if node.state is not NodeState.PAUSED], paused
    instances = {item.id: item for item in listing if item.state is not InstanceState.TERMINATED}
    ids, running, stopped = find_instance_ids(cluster, names, listing), [], []
    for node in nodes:
        instance = instances.get(ids[node.name])
        if instance and instance.state is InstanceState.STOPPED:
            stopped.append(node)
        elif instance or node.untagged:
            running.append(
                with_address(node, instance)
                if instance and (instance.public_ip or instance.private_ip)
                else node
            )
    return running, stopped


def _list_omitted(
    cluster: ClusterRecord, names: Collection[str], listing: Sequence[Instance] | None
) -> list[NodeRecord]:
    """Return the nodes with writable buckets that a lagging listing may have left out."""
    if listing is None:
        return []
    listed = {item.id for item in listing}
    nodes = (node for node in cluster.nodes if node.name in names and node.usable and not node.untagged)
    return [node for node in nodes if node.instance_id not in listed and has_writable_bucket(cluster, node)]


def _describe_uploads(cluster: ClusterRecord, node: NodeRecord, uploads: Uploads) -> Unsaved:
    if not uploads.error:
        return Unsaved(uploads=uploads.remaining, reported=uploads.remaining)
    if reported := uploads.remaining or node.reported_uploads:
        return Unsaved(uploads=f"{reported}, and then: {uploads.error}", reported=reported)
    may_have_some = node.pending_uploads or has_writable_bucket(cluster, node)
    return Unsaved(uploads=f"{_UNKNOWN}: {uploads.error}" if may_have_some else "")


def _may_be_local(path: str) -> bool:
    return path.startswith("/") and not is_below(path, HOME)


def _find_results(operation: Operation, node: NodeRecord, new: Sequence[str]) -> tuple[tuple[str, ...], bool]:
    """Return the paths that lead to results on the node's own disks, and whether the node has answered."""
    mount, patterns = get_scratch(operation.cluster, node), list_run_patterns(operation.cluster)
    stored = [path for path in node.unsaved_paths if path not in patterns]
    paths = (*dict.fromkeys((*stored, *(path for path in new if mount or path == RUN_LINKS))),)
    targets = {path: "" for path in stored if _may_be_local(path)}
    try:
        return paths and find_on_disks(operation, node, paths, targets=targets), True
    except (KeypairError, ReadinessError):
        possible = {*stored, RUN_LINKS, *(path for path in paths if mount and is_below(path, mount))}
        return tuple(path for path in paths if path in possible), False
