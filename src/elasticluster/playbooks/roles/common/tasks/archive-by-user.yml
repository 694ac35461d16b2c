---
# For nodes without a way to the makers' server. What was fetched once is kept for further clusters.

- name: Fetch the archive to the user's computer
  elasticluster_download:
    dest: "{{ common_archive_cache }}"
    urls: "{{ common_archive.urls }}"
    checksum: "{{ common_archive.checksum }}"
    reuse: "{{ common_archive_cache | dirname }}/{{ common_archive_old_name }}"
    optional: true
  delegate_to: localhost
  become: false
  vars:
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  register: common_fetched_by_user

- name: Say where the archive cannot be had
  ansible.builtin.fail:
    msg: >-
      {{ common_archive.name }} {{ common_archive.version }} cannot be fetched, neither by {{ inventory_hostname }} nor by your computer:
      {{ common_fetched_by_user.error }}.
      {{ common_makers }}_archive may name a mirror, or a file on your computer
  when: common_fetched_by_user.error is defined
