---
variables: [conda_micromamba, conda_mirror]
files: []
cache: true
