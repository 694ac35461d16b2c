---
variables: [gridengine_mpi, gridengine_packages]
files: []
cache: true
