---
variables: [ganglia_packages]
files: []
cache: true
