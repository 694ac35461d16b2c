"""Write a cluster's history: its events, lost nodes and jobs."""
