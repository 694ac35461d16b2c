"""Placeholder that fails on import: Apache Libcloud is not supported."""

from elasticluster.providers import format_missing_provider

raise ModuleNotFoundError(format_missing_provider("LibCloudProvider", "Apache Libcloud"))
