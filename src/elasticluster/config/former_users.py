"""Track the users that template edits remove from a cluster."""

from __future__ import annotations

from elasticluster.model import ClusterRecord, ComponentRef


def find_former_users(cluster: ClusterRecord, wanted: ComponentRef) -> dict[str, int | None]:
    """Return the UIDs of the users that a cluster has had, and that the `wanted` setup does not list."""
    if cluster.home_server is None:  # never set up, so no account exists
        return {}
    current = _list_users(wanted)
    known = {**cluster.former_users, **_list_users(cluster.setup)}
    return {name: uid for name, uid in known.items() if name not in current}


def _list_users(setup: ComponentRef) -> dict[str, int | None]:
    from elasticluster.setup.accounts import read_users

    by_kind = setup.args.get("environment_vars", {}) if setup.type == "ansible" else {}
    return {name: uid for variables in by_kind.values() for name, uid in read_users(variables).items()}
