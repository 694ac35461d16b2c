"""Persistent volumes and their file systems."""
