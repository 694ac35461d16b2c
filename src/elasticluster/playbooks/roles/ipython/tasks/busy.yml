---
- name: List busy IPython engines
  ansible.builtin.command:
    argv: ["{{ ipython_environment }}/bin/python", "-", busy]
    stdin: "{{ lookup('ansible.builtin.file', 'engines.py') }}"
  become: false
  register: ipython_busy
  changed_when: false

- name: Report busy IPython engines
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        ipython: "{{ ipython_busy.stdout_lines }}"
