---
# Polled until no server in `elasticluster_leave.nodes` is busy. To block a removal that would lose data,
# a role can report "refused NODE WHY" here.

- name: Check departing memcached servers for clients
  ansible.builtin.command:
    argv: "{{ ['python3', '-', memcached_port | string] + elasticluster_leave.nodes }}"
    stdin: "{{ lookup('ansible.builtin.file', 'clients.py') }}"
  register: memcached_clients
  changed_when: false

- name: Report busy memcached servers
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        memcached: "{{ memcached_clients.stdout_lines }}"
