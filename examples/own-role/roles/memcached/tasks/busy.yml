---
# Runs on the first server and reports "busy NODE WHAT" for each server that still has clients.

- name: Find memcached servers with clients
  ansible.builtin.command:
    argv: "{{ ['python3', '-', memcached_port | string] + elasticluster.groups.memcached }}"
    stdin: "{{ lookup('ansible.builtin.file', 'clients.py') }}"
  register: memcached_clients
  changed_when: false

- name: Report busy memcached servers
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        memcached: "{{ memcached_clients.stdout_lines }}"
