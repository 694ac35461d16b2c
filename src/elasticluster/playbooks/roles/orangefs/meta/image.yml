---
variables: [orangefs_packages]
files: []
cache: true
