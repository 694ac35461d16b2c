---
variables: [htcondor_packages]
files: []
cache: true
