---
# Fallback for nodes that cannot reach the upstream server. Downloads are cached for other clusters.

- name: Download the archive to the local host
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

- name: Fail if the archive could not be downloaded
  ansible.builtin.fail:
    msg: >-
      could not download {{ common_archive.name }} {{ common_archive.version }} on {{ inventory_hostname }} or on the local host:
      {{ common_fetched_by_user.error }}.
      Set {{ common_makers }}_archive to a mirror URL or a local file
  when: common_fetched_by_user.error is defined
