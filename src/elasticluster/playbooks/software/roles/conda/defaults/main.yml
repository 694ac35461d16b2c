---
conda_packages: []
conda_environment_file: ""
conda_mirror: ""
conda_micromamba: ""
conda_command: true
