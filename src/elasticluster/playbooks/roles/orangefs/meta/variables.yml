---
orangefs_preinstalled: {unless: [orangefs_packages]}
