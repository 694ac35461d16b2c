---
argument_specs:
  main:
    short_description: In-memory cache shared over the network
    options:
      memcached_memory_mb:
        type: int
        default: 64
        description: Cache size per server, in MB.
      memcached_port:
        type: int
        default: 11211
        description: TCP port to listen on.
