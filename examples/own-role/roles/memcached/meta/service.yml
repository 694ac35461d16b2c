---
# Describes this system to ElastiCluster; see docs/roles.md for the format.
class: data
groups:
  memcached:
    nodes: 1+
answers: memcached
