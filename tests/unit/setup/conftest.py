"""Fixtures for a small Slurm cluster."""

from tests.support.setup.small_cluster import cluster, job, settings

__all__ = ["cluster", "job", "settings"]
