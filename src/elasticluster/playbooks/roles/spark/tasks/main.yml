---
- name: Install Spark and its dependencies
  ansible.builtin.include_tasks: install.yml
  when: spark_is_new or spark_is_master # the master serves the archive to new nodes

- name: Configure and start Spark daemons
  ansible.builtin.include_tasks: daemons.yml
  when: spark_is_new
