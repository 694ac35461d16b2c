"""Read a cluster's state without changing it."""
