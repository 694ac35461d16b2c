"""Write a cluster's history, and pack it for a bug report."""
