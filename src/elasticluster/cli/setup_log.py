"""The setup log, for ``run``."""

from elasticluster.cluster._workflows.setup_log import SetupLog

__all__ = ["SetupLog"]
