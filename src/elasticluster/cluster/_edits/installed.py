"""The settings that change only when the autoscaler on the frontend is installed again.

Its cloud identity allows only the workers that it was installed for, and it has copies of only the files that
setup needed then. Storing an edit any earlier would make every launch fail.
"""

from __future__ import annotations

from dataclasses import replace

from elasticluster.cluster._edits.revert import hold_setup
from elasticluster.model import ClusterRecord


def keep_installed(edited: ClusterRecord, installed: ClusterRecord) -> ClusterRecord:
    """Return `edited` without the edits that the installed autoscaler could not follow."""
    elastic = {
        kind: replace(edited.elastic.get(kind, scaling), spec=scaling.spec)
        for kind, scaling in installed.elastic.items()
    }
    autoscaler, before = edited.autoscaler, installed.autoscaler
    if autoscaler and before:
        autoscaler = replace(
            autoscaler, enabled=before.enabled, given_identity=before.given_identity, consent=before.consent
        )
    setup = edited.setup if _can_run(edited, installed) else hold_setup(installed.setup, edited.setup)
    return replace(edited, elastic=elastic, autoscaler=autoscaler, setup=setup)


def _can_run(edited: ClusterRecord, installed: ClusterRecord) -> bool:
    """Return whether the frontend has everything that the edited setup needs."""
    if edited.setup == installed.setup:
        return True
    from elasticluster.config.inputs import find_named_paths, find_problems

    if find_problems(edited):
        return False
    return find_named_paths(edited.setup).keys() <= find_named_paths(installed.setup).keys()
