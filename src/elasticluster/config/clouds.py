"""Match a stored cluster's cloud to the current configuration."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

from elasticluster._keys.key import Key
from elasticluster._keys.masking import redact_value
from elasticluster.config.configuration import Configuration
from elasticluster.config.template import Template
from elasticluster.exceptions import ClusterConflict, ConfigurationError
from elasticluster.model import ClusterRecord, ComponentRef


def cloud_location(cloud: ComponentRef) -> dict[str, object]:
    """Return the settings that identify a cloud.

    If the provider declares no identifying keys, the cloud's section name is used instead.
    """
    location_keys = _location_keys(cloud)
    location = {name: cloud.args.get(name, default) for name, default in location_keys.items()}
    return {"type": cloud.type, **(location if location_keys else {"section": cloud.section})}


def secret_names(cloud: ComponentRef) -> set[str]:
    return {key.name for keys in _load_keys(cloud) for key in keys if key.secret}


def cloud_account(cloud: ComponentRef) -> dict[str, object]:
    """Return a cloud's location and credentials, so that callers can query each account only once."""
    names = _credential_keys(cloud) if _location_keys(cloud) else cloud.args.keys()
    return {**cloud_location(cloud), "login": {n: value for n, value in cloud.args.items() if n in names}}


def strip_cloud_secrets(cloud: ComponentRef) -> ComponentRef:
    """Return a copy of the cloud settings to store in the cluster record.

    Secrets that came from the configuration or environment are replaced with None.

    Secrets passed to a constructor in Python are kept, because they cannot be recovered from anywhere else.
    """
    secrets = secret_names(cloud) if cloud.section else set()
    args = {name: None if name in secrets and value else value for name, value in cloud.args.items()}
    return replace(cloud, args=args)


def with_secrets(cloud: ComponentRef, configuration: Configuration) -> ComponentRef:
    """Fill in a stored cloud's missing credentials from its configuration section.

    The section is used only if it names the same location as the record; otherwise a tampered record could
    send the secrets elsewhere. All credentials are replaced together, because a new password may belong to a
    different user.
    """
    current = _find_section(cloud, configuration)
    if current is None or cloud_location(cloud) != cloud_location(current):
        return cloud
    login, secrets = _credential_keys(cloud), secret_names(cloud)
    known = {name: value for name, value in current.args.items() if name in login}
    lacks_secrets = any(
        current.args.get(name) or name in cloud.args for name in secrets if not cloud.args.get(name)
    )
    if not lacks_secrets or not (known.keys() & secrets or known.keys() - cloud.args):
        return cloud
    return replace(cloud, args={**{n: v for n, v in cloud.args.items() if n not in login}, **known})


def restore_location(
    cloud: ComponentRef, configuration: Configuration, left_out: Collection[str]
) -> ComponentRef:
    """Restore the cloud location settings that were omitted from an archive.

    The values come from the local cloud section, but only if that section matches the location settings that
    the archive does contain. Omitted secrets are set to None.
    """
    current = _find_section(cloud, configuration)
    args = {**cloud.args, **dict.fromkeys(secret_names(cloud).intersection(left_out))}
    if current is not None:
        location_keys = set(left_out) & _location_keys(cloud).keys() & current.args.keys()
        restored = replace(cloud, args={**args, **{name: current.args[name] for name in location_keys}})
        if cloud_location(restored) == cloud_location(current):
            return restored
    return replace(cloud, args=args)


def _find_section(cloud: ComponentRef, configuration: Configuration) -> ComponentRef | None:
    """Return the cloud's current configuration, or None if it is missing or uses another provider."""
    if cloud.section:
        with contextlib.suppress(ConfigurationError):
            current = configuration.cloud(cloud.section)
            return current if current.type == cloud.type else None
    return None


def _load_keys(cloud: ComponentRef) -> tuple[Collection[Key], Collection[Key]]:
    from elasticluster.providers.registry import cloud_keys

    return cloud_keys(cloud.type)


def _location_keys(cloud: ComponentRef) -> dict[str, object]:
    """Return the keys that identify a cloud's location, with their defaults."""
    return {key.name: key.default for key in _load_keys(cloud)[0] if key.place}


def _credential_keys(cloud: ComponentRef) -> set[str]:
    return {key.name for key in _load_keys(cloud)[0] if key.identifies}


def require_same_cloud(cluster: ClusterRecord, template: Template) -> None:
    """Raise ClusterConflict if the template and the cluster use different clouds.

    The template's images and flavors are valid only on its own cloud.
    """
    if cloud_location(cluster.cloud) != cloud_location(template.cloud):
        raise ClusterConflict(
            f"Cluster '{cluster.name}' is on cloud '{cluster.cloud.section}', "
            f"but template '{template.name}' uses a different cloud: '{template.cloud.section}'.",
            hint="Choose a template for the same cloud.",
        )


def reject_cloud_change(cluster: ClusterRecord, cloud: ComponentRef) -> None:
    """Reject switching a cluster to another cloud if that would orphan billable instances."""
    if not cluster.cloud.type or not any(node.instance_id or node.batch for node in cluster.nodes):
        return
    old, new = cloud_location(cluster.cloud), cloud_location(cloud)
    if old != new:
        changed = [name for name in {**old, **new} if old.get(name) != new.get(name)]
        raise ClusterConflict(
            f"Cluster '{cluster.name}' has instances on cloud '{cluster.cloud.section}' "
            f"({_format_location(old, changed)}), but its template '{cluster.template}' now uses "
            f"cloud '{cloud.section}' ({_format_location(new, changed)}).",
            hint="Restore the previous cloud in the template to keep using this cluster, "
            "or start a second cluster with `--name`.",
        )


def _format_location(location: Mapping[str, object], names: Iterable[str]) -> str:
    return ", ".join(f"{name}={redact_value(name, str(location.get(name) or ''))}" for name in names)
