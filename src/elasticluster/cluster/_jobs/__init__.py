"""The jobs that ElastiCluster looks after: those that it holds, and those of stored runs."""
