"""Find the reasons to keep what a fetch has left on the cluster."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from elasticluster._node.run.results import Link
from elasticluster._util.hints import CommandLine
from elasticluster.cluster._cleanup.losses import find_linked_results, hold_on_nodes
from elasticluster.cluster._jobs.replies import Changes
from elasticluster.cluster._run.state import RunState
from elasticluster.engine.removal.new_files import find_new_files
from elasticluster.engine.removal.unsaved import Unsaved
from elasticluster.engine.storage.scratch import TEMPORARY, is_below, list_scratch_mounts
from elasticluster.exceptions import ClusterError
from elasticluster.naming import format_names, printable

_MAX_LISTED = 10  # targets of links


@dataclass(frozen=True, slots=True)
class Leftovers:
    """The warnings that keep the cluster, and the paths that the cleanup must look for in scratch space."""

    warnings: list[str]
    paths: list[str]


def check_leftovers(state: RunState, changes: Changes, ending: str) -> Leftovers:
    """Ask the other nodes about the results' links. `ending` is empty if the run has succeeded."""
    handle, rest, master = state.handle, changes.get("rest"), state.remote.master
    doubts = [
        f"`--fetch {shlex.quote(text)}` selects no result." for text in (rest["unmatched"] if rest else ())
    ]
    links = [link for link in changes["links"] if link.is_wanted or ending or doubts]
    if ending and rest and rest["count"]:
        doubts.append(f"The run {ending}, so you may need the files that `--fetch` does not match.")
    if state.volumes is not None and state.record.owns_cluster:
        doubts += _describe_others_files(state, changes["since"])
    circular = {link.target: link for link in links if link.new_file}
    doubts += [
        printable(
            f"The link {link.name} was not followed, because it leads back to itself. "
            f"{target} has new files that were not fetched, such as {link.new_file}."
        )
        for target, link in circular.items()
    ]
    targets = {link.target: link.identity for link in links if not link.new_file}
    holders = find_linked_results(handle, targets, sender=master, since=changes["since"])
    _warn_about_broken_links(state, changes, holders)
    # A node that did not answer must not be held for a path that it probably shares with the master.
    mounts = [*list_scratch_mounts(handle.record), *TEMPORARY]
    local = {path for path in targets if not targets[path] or any(is_below(path, mount) for mount in mounts)}
    held = {
        name: [p for p in found.paths if found.confirmed or p in local] for name, found in holders.items()
    }
    if any(held.values()):
        with state.lock():
            hold_on_nodes(handle, held)
    # An outdated mirror lacks some workers, which the cleanup then suspects of holding these.
    unasked = (
        [path for path, identity in targets.items() if not identity] if targets and handle.sync() else []
    )
    return Leftovers([*doubts, *_describe_holders(state, holders, links)], [*circular, *unasked])


def _describe_others_files(state: RunState, since: int) -> Iterator[str]:
    """Search as root for the new files in ``/home`` that are not the login user's."""
    handle = state.handle
    found = find_new_files(handle.record, handle.context(), since, for_run=True)
    if found.error:
        raise ClusterError(f"Cannot search /home for other users' new files: {found.error}")
    if paths := found.paths:
        command = CommandLine("cp", "--sudo", f"{handle.name}:{paths[0]}", ".")
        yield printable(f"Other users have new files: {format_names(paths)}. To fetch the first: {command}")


def _warn_about_broken_links(state: RunState, changes: Changes, holders: Mapping[str, Unsaved]) -> None:
    targets = {path for unsaved in holders.values() for path in unsaved.paths}
    held = {link.name for link in changes["links"] if link.target in targets}
    if broken := [name for name in changes["broken"] if name not in held]:
        text = "These results are broken links, and no node has new files at their targets"
        state.warn(printable(f"{text}: {format_names(broken)}"))


def _describe_holders(
    state: RunState, holders: Mapping[str, Unsaved], links: Sequence[Link]
) -> Iterator[str]:
    names = {link.target: link.name for link in links}
    found = [(node, path) for node, unsaved in holders.items() if unsaved.confirmed for path in unsaved.paths]
    for node, path in found[:_MAX_LISTED]:
        destination = Path(state.record.results, node, path.lstrip("/")).parent
        command = CommandLine("cp", "--node", node, f"{state.handle.name}:{path}", f"{destination}/")
        yield printable(f"The result {names[path]} links to files on {node}. To fetch them: {command}")
    if rest := [f"{node}:{path}" for node, path in found[_MAX_LISTED:]]:
        yield printable(f"Further results are in {format_names(rest)}.")
    if silent := {node: unsaved.paths for node, unsaved in holders.items() if not unsaved.confirmed}:
        paths = format_names(dict.fromkeys(path for paths in silent.values() for path in paths))
        yield printable(f"The results link to {paths}, and {format_names(silent)} cannot be asked for them.")
