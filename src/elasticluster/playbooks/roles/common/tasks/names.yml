---
# Also used by roles that need reverse DNS, because container engines return the wrong names. Those roles set
# `common_resolver: frontend` and install `common_software.resolver` on the resolver node.

- name: Configure the cluster DNS resolver
  elasticluster_names:
    address: "{{ common_resolver_address }}"
    hosts: "{{ lookup('ansible.builtin.template', 'hosts.j2') if common_is_resolver else omit }}"
