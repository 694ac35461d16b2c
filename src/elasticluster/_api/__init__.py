"""The workflows that begin with a configuration instead of a cluster, shared by Python and the CLI."""
