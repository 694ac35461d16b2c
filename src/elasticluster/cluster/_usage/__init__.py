"""Collect, store and summarize the node-hours, cost and jobs of a cluster."""
