"""A cluster in memory: its handle, with its nodes, providers and locks."""
