---
- name: Run a test application on all Spark workers
  ansible.builtin.command:
    argv: "{{ ['python3', '-', spark_check_timeout | string] + elasticluster.groups.spark_worker | intersect(ansible_play_hosts) }}"
    stdin: "{{ lookup('ansible.builtin.file', 'check.py') }}"
  when: spark_is_master
  become: false # run as the login user
  register: spark_check
  changed_when: false

- name: Report health check results
  ansible.builtin.set_stats:
    data:
      elasticluster_checks: "{{ spark_check.stdout | from_json }}"
  when: spark_is_master
