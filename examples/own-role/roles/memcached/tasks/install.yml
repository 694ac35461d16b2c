---
# Install only, without configuring: `elasticluster bake` runs this file on its own.

- name: Install memcached
  ansible.builtin.apt:
    name: memcached
    update_cache: true
    cache_valid_time: 3600
    install_recommends: false
    policy_rc_d: 101 # do not start the service until it is configured
