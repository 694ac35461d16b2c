---
pbspro_packages: []
pbspro_preinstalled: false
pbspro_conf: {}
pbspro_munge_key: "{{ elasticluster_secrets.munge_key }}"
pbspro_check_timeout: 60
