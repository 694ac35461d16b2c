"""Placeholder that fails on import: Microsoft Azure is not supported."""

from elasticluster.providers import format_missing_provider

raise ModuleNotFoundError(format_missing_provider("AzureCloudProvider", "Microsoft Azure"))
