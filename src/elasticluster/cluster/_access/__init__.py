"""Work on a running cluster's nodes without changing the cluster: commands, copies, backups and passwords."""
