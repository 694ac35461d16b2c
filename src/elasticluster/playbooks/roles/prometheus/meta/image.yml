---
variables: [prometheus_packages]
files: []
cache: true
