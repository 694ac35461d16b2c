---
- name: Download the archive
  elasticluster_download:
    dest: "{{ common_archive_file }}"
    urls: "{{ common_archive.urls }}"
    checksum: "{{ common_archive.checksum }}"
    reuse: "{{ common_archive_file | dirname }}/{{ common_archive_old_name }}"
    optional: true
  environment: "{{ common_proxy }}"
  when: common_archive_is_url
  register: common_fetched

- name: Fall back to downloading on the local host
  ansible.builtin.include_tasks: archive-by-user.yml
  when: common_fetched.error is defined

- name: Upload the archive from the local host # also verifies the checksum of an existing copy
  ansible.builtin.copy:
    src: "{{ common_archive_cache if common_archive_is_url else common_archive.urls[0] }}"
    dest: "{{ common_archive_file }}"
    mode: "0644"
  when: not common_archive_is_url or common_fetched.error is defined
