"""Autoscaling: observe the queue, plan a round and apply it."""
