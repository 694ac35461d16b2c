---
- name: Run test jobs on workers and from submit hosts
  ansible.builtin.command:
    argv: "{{ ['python3', '-', inventory_hostname, gridengine_checked | join(','), gridengine_home, gridengine_check_timeout | string] + gridengine_alive }}"
    stdin: "{{ lookup('ansible.builtin.file', 'check.py') }}"
  vars:
    gridengine_checked: "{{ ['gridengine_master', 'gridengine_submit'] | intersect(group_names) }}"
    gridengine_home: "{{ common_shared_home | default(elasticluster.shared_home) }}"
    gridengine_alive: "{{ elasticluster.groups.gridengine_worker | intersect(ansible_play_hosts) }}"
  when: gridengine_is_master or gridengine_is_submit_host
  become: false # run as the login user
  register: gridengine_check
  changed_when: false

- name: Report health check results
  ansible.builtin.set_stats:
    data:
      elasticluster_checks: "{{ gridengine_check.stdout | from_json }}"
  when: gridengine_is_master or gridengine_is_submit_host
