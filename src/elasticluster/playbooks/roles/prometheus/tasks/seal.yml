---
# Services in a baked image must not start until they are configured.

- name: Disable Prometheus services before imaging
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: false
  loop: "{{ ['prometheus'] * prometheus_is_server + ['prometheus-node-exporter'] * prometheus_is_node }}"
