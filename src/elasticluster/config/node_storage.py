"""Resolve the keys for scratch space and buckets, and compare them with those of a stored cluster."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Mapping
from pathlib import PurePosixPath
from typing import Literal, TypeVar, cast

from elasticluster._util.parsing import quote
from elasticluster.config.bucket_keys import read_bucket_key
from elasticluster.config.check import parse_entries
from elasticluster.config.problems import Report
from elasticluster.config.reader import Entry, Section
from elasticluster.config.tables import NODE_STORAGE_KEYS
from elasticluster.config.template import Template
from elasticluster.model import Bucket, BucketKey, ClusterRecord, ComponentRef, Json, NodeStorage

T = TypeVar("T")

# A prefix may contain colons, as in a time, unless they look like a misplaced mount point or access mode.
_BUCKET_RE = re.compile(r"(s3|gs):(?://)?((?:[^:]|:(?!/|(?:rw|ro|public):))*?):([^:]*)(?::(rw|ro|public))?")
_NAME_RE = re.compile(r"[A-Za-z0-9][\w.-]*", re.ASCII)
# Control characters, those with which rclone escapes them, and spaces that break its parser of /proc/mounts.
_UNUSABLE_RE = re.compile(r"[\x00-\x1f\x7f-\x9f\ud800-\udfff\u201b\u2400-\u2421]|[^\S ]")
_MAX_NAME_BYTES = 255  # each part of a prefix is a directory in rclone's cache
_MOUNT_RE = re.compile(r"(/(?!\.\.?(/|$))[\w.-]+)+", re.ASCII)
_MAX_MOUNT_LENGTH = 100  # it becomes part of a systemd unit's name
_RESERVED_RE = re.compile(
    r"/(bin|boot|dev|etc|lib(32|64|x32)?|proc|root|run|sbin|sys|tmp|usr|var|glusterfs|pvfs2|srv/glusterfs)(/.*)?"
    r"|/opt|/srv"
)
_ENDPOINT_RE = re.compile(r"https?://(\[[0-9A-Fa-f:.]+\]|[\w.-]+)(?::(\d{1,5}))?(/[\w.~/-]*)?", re.ASCII)


def parse_mount_point(text: str) -> str:
    path = text.rstrip("/")
    if not _MOUNT_RE.fullmatch(path) or len(path) > _MAX_MOUNT_LENGTH:
        raise ValueError(
            f"invalid mount point {quote(text)}: expected an absolute path such as /data, of at most "
            f"{_MAX_MOUNT_LENGTH} letters, digits, '.', '_' and '-'"
        )
    if PurePosixPath(path).is_relative_to("/home"):
        raise ValueError(
            f"cannot mount {quote(path)}: home directories must be shared and permanent, with locks and "
            "atomic renames; choose a directory outside /home"
        )
    if _RESERVED_RE.fullmatch(path):
        raise ValueError(f"mount point {quote(path)} is reserved for the operating system or a role")
    return path


def parse_bucket(text: str) -> Bucket:
    """Parse ``SERVICE:BUCKET[/PREFIX]:/MOUNT/POINT[:ACCESS]``.

    >>> str(parse_bucket("s3://genomes/human/:/data/:ro"))
    's3:genomes/human:/data:ro'
    """
    match = _BUCKET_RE.fullmatch(text)
    if not match:
        raise ValueError(
            f"invalid bucket {quote(text)}: expected s3:BUCKET:/MOUNT/POINT or gs:BUCKET:/MOUNT/POINT, "
            "optionally followed by :ro or :public; commas separate buckets, so a prefix cannot contain one"
        )
    return Bucket(
        service=cast("Literal['s3', 'gs']", match[1]),
        path=parse_bucket_path(match[2]),
        mount=parse_mount_point(match[3]),
        access=cast("Literal['rw', 'ro', 'public']", match[4] or "rw"),
    )


def parse_bucket_path(text: str) -> str:
    path = text.rstrip("/")
    name, *parts = path.split("/")
    if not _NAME_RE.fullmatch(name):
        raise ValueError(f"invalid bucket name {quote(name)}: expected letters, digits, '.', '_' and '-'")
    if re.search(r"\s(s3|gs):", path):
        raise ValueError(f"bucket {quote(name)} has no mount point, or no comma before the next bucket")
    if match := _UNUSABLE_RE.search(path):
        raise ValueError(f"the prefix in bucket {quote(name)} cannot contain U+{ord(match[0]):04X}")
    if text != text.rstrip():
        raise ValueError(f"remove the space after {quote(path)}, or add a '/' if it belongs to the prefix")
    if any(part in ("", ".", "..") or len(part.encode()) > _MAX_NAME_BYTES for part in parts):
        raise ValueError(
            f"invalid prefix in {quote(path)}: each part between slashes needs 1 to {_MAX_NAME_BYTES} bytes, "
            "and cannot be '.' or '..'"
        )
    return path


def resolve_node_storage(
    template: Template,
    cluster: Section,
    overrides: Mapping[str, Section],
    taken: Collection[str],
    report: Report,
) -> dict[str, NodeStorage]:
    """Return the settings of each kind that has any. The keys in `taken` have another meaning here."""
    found = {}
    for kind in template.kinds:
        entries = {**cluster.entries, **(overrides[kind].entries if kind in overrides else {})}
        entries = {name: entry for name, entry in entries.items() if name not in taken}
        resolver = _KindResolver(entries, template.extra.get("volumes", ()), report)
        found[kind] = resolver.resolve(template.cloud, template.setup)
    return {kind: storage for kind, storage in found.items() if storage != NodeStorage()}


class _KindResolver:
    """Builds one node kind's storage settings from its effective entries.

    Args:
        volumes: the cluster's ``volumes`` entries.
    """

    def __init__(self, entries: Mapping[str, Entry], volumes: Collection[str], report: Report) -> None:
        self._entries, self._report = entries, report
        self._values, _ = parse_entries(NODE_STORAGE_KEYS, entries, report.problems)
        self._mounts = [part.strip().rstrip("/") for volume in volumes for part in volume.split(":")[2:3]]

    def resolve(self, cloud: ComponentRef, setup: ComponentRef) -> NodeStorage:
        scratch = self._parse("scratch", lambda text: self._claim(parse_mount_point(text)), "")
        buckets: tuple[Bucket, ...] = self._parse("buckets", self._parse_buckets, ())
        if not uses_bundled_playbook(setup):
            message = "requires the bundled playbook; use `before` or `after` instead of replacing it"
            self._report.problems += [
                self._entries[name].problem(message)
                for name in ("scratch", "buckets")
                if name in self._values
            ]
        if not buckets:
            return NodeStorage(scratch=scratch)
        return NodeStorage(
            scratch=scratch,
            buckets=buckets,
            endpoint=self._parse("bucket_endpoint", parse_endpoint, ""),
            region=self._parse("bucket_region", parse_region, ""),
            key=self._parse("bucket_key_file", lambda path: _read_key(path, buckets, cloud), None),
        )

    def _parse(self, name: str, parse: Callable[[Json], T], default: T) -> T:
        try:
            return parse(self._values[name]) if name in self._values else default
        except ValueError as error:
            self._report.problems.append(self._entries[name].problem(str(error)))
            return default

    def _parse_buckets(self, texts: Collection[str]) -> tuple[Bucket, ...]:
        buckets = tuple(parse_bucket(line.strip()) for text in texts for line in text.split("\n") if line)
        for bucket in buckets:
            self._claim(bucket.mount)
        return buckets

    def _claim(self, mount: str) -> str:
        for other in self._mounts:
            if f"{mount}/".startswith(f"{other}/") or other.startswith(f"{mount}/"):
                raise ValueError(
                    f"mount point {quote(mount)} overlaps {quote(other)}: each volume, bucket and scratch "
                    "space needs its own directory"
                )
        self._mounts.append(mount)
        return mount


def merge_node_storage(stored: ClusterRecord, wanted: Mapping[str, NodeStorage]) -> dict[str, NodeStorage]:
    """Return the template's settings, plus an empty entry for each kind that has lost its settings."""
    return {**dict.fromkeys(stored.node_storage, NodeStorage()), **wanted}


def pair_node_storage(stored: ClusterRecord, wanted: ClusterRecord) -> Iterator[tuple[str, Json, Json]]:
    """Yield ``(subject, stored value, template value)`` for each setting. No value contains a key."""
    for kind in {**stored.node_storage, **wanted.node_storage}:
        old, new = (record.node_storage.get(kind, NodeStorage()) for record in (stored, wanted))
        yield f"scratch of {kind} nodes", old.scratch, new.scratch
        yield f"buckets of {kind} nodes", [*map(str, old.buckets)], [*map(str, new.buckets)]
        yield f"bucket_endpoint of {kind} nodes", old.endpoint, new.endpoint
        yield f"bucket_region of {kind} nodes", old.region, new.region
        if old.key != new.key:
            yield f"bucket_key_file of {kind} nodes", old.key and "previous key", new.key and "new key"


def uses_bundled_playbook(setup: ComponentRef) -> bool:
    if setup.type not in ("", "ansible"):
        return False
    if not setup.args.get("playbook_path"):
        return True
    from elasticluster.setup.settings import custom_playbook

    return not custom_playbook(setup.args["playbook_path"])


def parse_endpoint(text: str) -> str:
    match = _ENDPOINT_RE.fullmatch(text)
    if not match or not 0 < int(match[2] or 1) < 2**16:
        raise ValueError("expected a URL such as https://HOST:PORT, without a user name or password")
    return text


def parse_region(text: str) -> str:
    if not re.fullmatch(r"[\w.-]+", text, re.ASCII):
        raise ValueError(f"expected a region such as eu-west-1, not {quote(text)}")
    return text


def read_dedicated_key(path: str, cloud: ComponentRef) -> BucketKey:
    key = read_bucket_key(path)
    if any(value in (key.secret, path) for value in cloud.args.values()):
        raise ValueError(
            f"holds the credentials of [cloud/{cloud.section}], which must never reach a node; "
            "create a key that can access only the buckets"
        )
    return key


def _read_key(path: str, buckets: Collection[Bucket], cloud: ComponentRef) -> BucketKey | None:
    """Return the key, unless the kind's buckets have no use for it."""
    key = read_dedicated_key(path, cloud)
    return key if any(item.service == key.service and item.access != "public" for item in buckets) else None
