"""Append-only log of node changes since the last snapshot.

Each line has the form ``CHECKSUM {"generation": "…", "nodes": [{…}, …]}``. A crash can leave only the last
line incomplete, and that line is ignored. The generation ties a line to its snapshot, so a stale journal is
harmless if a crash occurs between writing a new snapshot and deleting the journal.
"""

from __future__ import annotations

import binascii
import contextlib
import itertools
import json
import os
from collections.abc import Sequence
from pathlib import Path

from elasticluster._util.files import file_errors, open_private, sync_directory
from elasticluster._util.host import flush_drive_cache
from elasticluster._util.text import decode_file
from elasticluster.model import Json
from elasticluster.state.checks import check_owner
from elasticluster.state.codec import corrupt


class Writer:
    """Appends to a journal, validating it only if it has changed since this writer's last append."""

    def __init__(self, path: Path) -> None:
        self._path = path
        self._last_signature: tuple[int, ...] | None = None

    def append(self, generation: str, nodes: Sequence[Json]) -> bool:
        """Append an entry and sync it to disk. The caller must hold the cluster's lock.

        Return False, without writing, if an editor or text-mode copy has reformatted the journal.
        """
        path = self._path
        expected, self._last_signature = self._last_signature, None  # a failed append forces validation
        new = not path.exists()
        with file_errors("write", path), open_private(path, "ab+") as file:
            status = os.fstat(file.fileno())
            check_owner(status, path)
            if _stat_signature(status) != expected:
                data = os.pread(file.fileno(), status.st_size, 0)
                intact = _parse_journal(data, str(path))[1]
                if not data.startswith(intact):
                    return False
                file.truncate(len(intact))
            file.write(_encode_line({"generation": generation, "nodes": list(nodes)}))
            file.flush()
            os.fsync(file.fileno())
            flush_drive_cache(file.fileno())
            if new:
                sync_directory(path.parent)
            self._last_signature = _stat_signature(os.fstat(file.fileno()))
        return True


def _stat_signature(status: os.stat_result) -> tuple[int, ...]:
    return status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns


def replay(data: bytes, generation: str, nodes: list[Json], source: str) -> list[Json]:
    """Apply the journal entries for `generation` to a snapshot's nodes.

    Existing nodes keep their order, and new nodes are appended.
    """
    changes = [line["nodes"] for line in _parse_journal(data, source)[0] if line["generation"] == generation]
    if not changes:
        return nodes
    by_name = {node["name"]: node for node in itertools.chain(nodes, *changes)}
    return list(by_name.values())


def _encode_line(record: Json) -> bytes:
    payload = json.dumps(record).encode()
    return b"%08x %s\n" % (binascii.crc32(payload), payload)


def _parse_journal(data: bytes, source: str) -> tuple[list[Json], bytes]:
    """Parse a journal and return ``(intact entries, their lines as normalized bytes)``.

    Tolerates an incomplete last line and changes to encoding or line endings.
    """
    records: list[Json] = []
    with contextlib.suppress(UnicodeError):  # a crash can leave any bytes; the checksums reject them
        data = decode_file(data).text.encode()
    lines = [*filter(None, map(bytes.strip, data.splitlines()))]
    for number, line in enumerate(lines, start=1):
        checksum, _, payload = line.partition(b" ")
        if checksum != b"%08x" % binascii.crc32(payload):
            if number < len(lines):
                raise corrupt(source, f"checksum mismatch on line {number}")
            break
        records.append(_parse_record(payload, f"line {number}", source))
    return records, b"".join(line + b"\n" for line in lines[: len(records)])


def _parse_record(payload: bytes, where: str, source: str) -> Json:
    """Parse and validate an entry; a matching checksum does not guarantee valid content."""
    try:
        record = json.loads(payload)
    except (ValueError, RecursionError) as exc:
        raise corrupt(source, f"{where} is not valid JSON") from exc
    match record:
        case {"generation": str(), "nodes": [*nodes]} if all(_is_node(node) for node in nodes):
            return record
    raise corrupt(source, f"{where} is not a valid journal entry")


def _is_node(node: Json) -> bool:
    return isinstance(node, dict) and isinstance(node.get("name"), str)
