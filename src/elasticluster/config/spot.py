"""Keep the node kinds that hold data or the queue from inheriting Spot instances."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace

from elasticluster._keys.key import Key
from elasticluster.config.check import parse_entries
from elasticluster.config.counts import KindCount
from elasticluster.config.problems import Problem
from elasticluster.config.reader import Entry
from elasticluster.config.template import KindTemplate, Template
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord, ComponentRef, Login, NodeSpec

SPOT = "spot"


class InheritedSpot:
    """The settings of a cloud and a cluster section that let the cloud reclaim instances.

    Attributes:
        entries: those in effect, by key. It is empty if the sections select ordinary instances.
    """

    def __init__(self, keys: Iterable[Key], cloud: Mapping[str, Entry], cluster: Mapping[str, Entry]) -> None:
        self._keys = [key for key in keys if key.reclaimable]
        self._in_cloud = self._select(cloud)
        self.entries = self._select(_merge(cloud, cluster))

    def _select(self, entries: Mapping[str, Entry]) -> dict[str, Entry]:
        values, _ = parse_entries(self._keys, entries, [])
        if values.get(SPOT) is False:
            return {}
        return {name: entries[name] for name, value in values.items() if value}

    def reaches(self, own: Mapping[str, Entry]) -> bool:
        """Return whether a kind would use Spot, although the entries of its `own` section do not say so."""
        return bool(self._select(_merge(self.entries, own))) and not self._select(own)

    def remove(self, entries: Mapping[str, Entry]) -> dict[str, Entry]:
        """Return a kind's entries without Spot. Providers also read the cloud's section, so override that."""
        kept = {name: entry for name, entry in entries.items() if name not in self.entries}
        if self._in_cloud:
            kept[SPOT] = replace(next(iter(self._in_cloud.values())), key=SPOT, text="no")
        return kept

    def report_unused(self, kinds: Collection[str]) -> Iterator[Problem]:
        """Yield the warnings for a template in which only `kinds` could have inherited the settings."""
        for entry in self.entries.values():
            yield entry.unused(
                f"has no effect: the {' and '.join(kinds)} nodes hold data or the queue, which the cloud "
                f"would delete with a Spot instance; to accept that, set KIND.{entry.key}={entry.text}"
            )


def _merge(outer: Mapping[str, Entry], inner: Mapping[str, Entry]) -> dict[str, Entry]:
    return {**outer, **{name: entry for name, entry in inner.items() if entry.text}}


def find_stateful_kinds(counts: Mapping[str, KindCount], setup: ComponentRef, ssh_to: str) -> set[str]:
    """Return the kinds whose nodes would hold ``/home``, a file system or a controller's state."""
    stateful: set[str] = set()
    for minimum in (0, 1):  # a kind without nodes can get some later
        kinds = {
            kind: KindTemplate(
                count=count.number if count.maximum else max(count.number, minimum),
                spec=NodeSpec(kind=kind, image_id="", flavor="", image_user=""),
            )
            for kind, count in counts.items()
        }
        outline = Template(
            name="outline",
            cloud=ComponentRef(type=""),
            cloud_available=False,
            setup=setup,
            login=Login(),
            kinds=kinds,
            ssh_to=ssh_to,
        )
        with contextlib.suppress(ElastiClusterError, ValueError):  # the template's own checks report these
            record = outline.to_record()
            holders = _list_holders(record)
            stateful |= {node.kind for node in record.nodes if node.name in holders}
    return stateful


def _list_holders(record: ClusterRecord) -> set[str]:
    from elasticluster.setup.home import find_home_server
    from elasticluster.setup.members import list_stored_data
    from elasticluster.setup.settings import ROLE_FOLDERS, Settings

    # A custom main playbook is left out, because it gives the bundled groups the same purpose.
    args = record.setup.args
    settings = Settings(
        groups=args.get("groups", {}),
        kind_vars=args.get("environment_vars", {}),
        ansible={ROLE_FOLDERS: args.get(ROLE_FOLDERS, "")},
    )
    record = replace(record, home_server=find_home_server(settings, replace(record, home_server=None)))
    return {name for data in list_stored_data(settings, record) for name in data.nodes}
