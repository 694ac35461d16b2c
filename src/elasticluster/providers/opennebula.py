"""Placeholder that fails on import: OpenNebula is not supported."""

from elasticluster.providers import format_missing_provider

raise ModuleNotFoundError(format_missing_provider("OpenNebulaCloudProvider", "OpenNebula"))
