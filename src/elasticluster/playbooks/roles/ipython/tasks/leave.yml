---
- name: Drain IPython engines
  ansible.builtin.command:
    argv: "{{ [ipython_environment ~ '/bin/python', '-', 'leave', elasticluster_leave.seconds | string] + elasticluster_leave.nodes }}"
    stdin: "{{ lookup('ansible.builtin.file', 'engines.py') }}"
  become: false
  register: ipython_busy
  changed_when: true

- name: Report IPython engines that are still busy
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        ipython: "{{ ipython_busy.stdout_lines }}"
