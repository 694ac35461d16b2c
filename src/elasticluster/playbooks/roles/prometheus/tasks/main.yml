---
- name: Install Prometheus packages
  ansible.builtin.include_tasks: install.yml
  when: prometheus_is_new

- name: Configure Prometheus exporters
  ansible.builtin.include_tasks: node.yml
  when: prometheus_is_node and prometheus_is_new

- name: Configure the Prometheus server
  ansible.builtin.include_tasks: server.yml
  when: prometheus_is_server
