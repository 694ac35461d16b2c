"""A no-op setup provider, for testing the phases before setup."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from elasticluster.providers import AbstractSetupProvider


class NoSetup(AbstractSetupProvider):
    """Reports success without configuring anything."""

    def __init__(self, **_config: Any) -> None:
        """Accept any configuration keys."""

    def setup_cluster(self, cluster: Any, extra_args: Sequence[str] = ()) -> bool:
        return True

    def cleanup(self, cluster: Any = None) -> None:
        """There is nothing to clean up."""
