"""Tell whether the accounts on the nodes lag behind the template and its roster."""

from __future__ import annotations

import contextlib

from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._edits.waiting import get_overrides
from elasticluster.exceptions import ElastiClusterError


def has_unapplied_edit(handle: Handle, *variables: str) -> bool:
    """Return whether the next setup would change one of these role variables."""
    from elasticluster.config.differences import list_edited_keys, merge_template

    record = handle.record
    keys = [*record.pending_edits]
    if handle.creator and not handle.providers.supplied:
        with contextlib.suppress(ElastiClusterError):  # `status` reports a missing or invalid template
            source = handle.creator.reread(quiet=True).with_overrides(record.template, get_overrides(record))
            keys += list_edited_keys(record, merge_template(record, source.load_template(record.template)))
    return any(key.endswith(variables) for key in keys)
