---
variables: [pbspro_packages]
files: []
cache: true
