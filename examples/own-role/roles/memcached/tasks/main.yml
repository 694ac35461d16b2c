---
- name: Run memcached installation tasks
  ansible.builtin.import_tasks: install.yml

- name: Configure memcached
  ansible.builtin.template:
    src: memcached.conf.j2
    dest: /etc/memcached.conf
    owner: root
    group: root
    mode: "0644"
  notify: Restart memcached

- name: Start memcached
  ansible.builtin.systemd_service:
    name: memcached
    state: started
    enabled: true
