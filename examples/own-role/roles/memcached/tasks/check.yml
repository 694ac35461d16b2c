---
# One node tests all servers over the network. Nodes missing from the report are not marked as ready.

- name: Store a value on every server and read it back
  ansible.builtin.command:
    argv: "{{ ['python3', '-', memcached_port | string] + groups.memcached | intersect(ansible_play_hosts) }}"
    stdin: "{{ lookup('ansible.builtin.file', 'check.py') }}"
  run_once: true
  register: memcached_check
  changed_when: false

- name: Report memcached check results
  ansible.builtin.set_stats:
    data:
      elasticluster_checks:
        memcached: "{{ memcached_check.stdout | from_json }}"
  run_once: true
