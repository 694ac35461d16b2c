"""Look up the keys that providers declare. Imports are deferred because `list` needs no provider."""

from __future__ import annotations

from collections.abc import Collection

from elasticluster._keys.key import Key
from elasticluster.config.check import parse_section
from elasticluster.config.legacy_keys import RENAMED_PROVIDER, UNSUPPORTED_PROVIDERS
from elasticluster.config.problems import Report
from elasticluster.config.reader import Section
from elasticluster.config.tables import PROVIDER, SETUP_PROVIDER
from elasticluster.config.values import check_choice
from elasticluster.exceptions import ConfigurationError


def is_available(name: str) -> bool:
    """Return True unless `name` is a version 1.x cloud that no installed provider implements."""
    from elasticluster.providers.registry import cloud_names

    return name not in UNSUPPORTED_PROVIDERS or name in cloud_names()


def get_canonical_name(name: str) -> str:
    """Resolve a provider's legacy name, or the name that `init` accepts if no plugin has it."""
    from elasticluster.providers.bundled import VENDORS
    from elasticluster.providers.registry import cloud_names

    if VENDORS.get(name, name) == name:
        return RENAMED_PROVIDER.get(name, name)
    return name if name in cloud_names() else VENDORS[name]


def load_cloud_keys(name: str) -> tuple[Collection[Key], Collection[Key]] | None:
    """Return a provider's cloud keys and node keys, or None if it accepts any key."""
    from elasticluster.providers.registry import load_key_tables

    return load_key_tables(name) if is_available(name) else None


def resolve_provider(section: Section, report: Report) -> str:
    """Return the provider named by a cloud or setup section, or report an error and return ""."""
    from elasticluster.providers import bundled, registry

    is_cloud = section.name.startswith("cloud/")
    key, load = (PROVIDER, load_cloud_keys) if is_cloud else (SETUP_PROVIDER, registry.setup_keys)
    name: str = parse_section([key], section, report.problems).get(key.name, "")
    name = get_canonical_name(name) if is_cloud else name
    if not name or name in (bundled.CLOUDS if is_cloud else registry.SETUPS):
        return name
    try:
        if ":" not in name and not (is_cloud and name in UNSUPPORTED_PROVIDERS):
            check_choice(
                name,
                sorted({*registry.cloud_names(), *bundled.VENDORS}) if is_cloud else registry.setup_names(),
            )
        load(name)
    except (ConfigurationError, ValueError) as error:
        report.problems.append(section.entries[key.name].problem(str(error)))
        return ""
    return name
