"""Existing hosts, which are claimed and released instead of created and destroyed."""
