---
- name: Install CA certificates
  ansible.builtin.include_tasks: packages-apt.yml
  vars:
    common_apt_request: {name: ca-certificates}
  when: common_system.family == "debian" and (common_vendor_mirror or common_repository.url | default("")) is match("https:")

- name: Download the repository signing key
  ansible.builtin.get_url:
    url: "{{ common_repository_key }}"
    dest: "{{ common_software.makers_key }}"
    checksum: "{{ common_repository.key_checksum | default(omit) }}"
    mode: "0644"
  environment: "{{ common_proxy }}"

- name: Write the repository configuration
  elasticluster_files:
    files:
      - path: "{{ common_software.makers_repository }}"
        content: "{{ lookup('ansible.builtin.template', 'repository-' ~ common_system.family ~ '.j2') }}"
