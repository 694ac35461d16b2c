---
orangefs_packages: []
orangefs_preinstalled: false
