# Written by ElastiCluster: do not edit here.
# ruff: noqa: INP001 - the hub's Python executes this file
"""Start a user's notebook server with the package in this directory."""

import sys
from pathlib import Path

sys.path.append(str(Path(__file__).parent))

from elasticluster_server.launcher import launch  # type: ignore[import-not-found]

launch()
