"""Entry point for ``python -m elasticluster``."""

import os

from elasticluster.config.default import DEFAULT_PATH
from elasticluster.main import main

__all__ = ["ElastiCluster", "main"]


class ElastiCluster:
    """Exposes the default configuration path for programs written for version 1.3."""

    default_configuration_file: str = os.path.expanduser(DEFAULT_PATH)  # noqa: PTH111 - the API promises a str


if __name__ == "__main__":
    main()
