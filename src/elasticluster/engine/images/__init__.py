"""Baked images: building them, and choosing the one that a node boots."""
