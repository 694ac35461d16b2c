---
- name: Wait for MATLAB workers to register
  ansible.builtin.script:
    cmd: members.py check {{ matlab_check_timeout }} {{ matlab_wanted }}
    executable: python3
  when: matlab_is_master
  register: matlab_check
  changed_when: false

- name: Report health check results
  ansible.builtin.set_stats:
    data:
      elasticluster_checks:
        mdce_master: "{{ {inventory_hostname: ''} }}"
        mdce_worker: "{{ matlab_check.stdout | from_json }}"
  when: matlab_is_master
