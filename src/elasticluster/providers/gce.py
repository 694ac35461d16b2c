"""Version 1.x import path for the Google Compute Engine provider."""

from elasticluster.providers.google.client import GCE_SCOPE
from elasticluster.providers.google.provider import GoogleCloudProvider

__all__ = ["GCE_SCOPE", "GoogleCloudProvider"]
