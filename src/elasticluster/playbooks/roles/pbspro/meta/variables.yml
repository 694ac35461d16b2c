---
pbspro_cpus: &workers {groups: [pbspro_worker]}
pbspro_memory_mb: *workers
pbspro_conf: {groups: [pbspro_master]}
pbspro_preinstalled: {unless: [pbspro_packages]}
