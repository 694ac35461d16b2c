---
- name: Create the package cache directory
  ansible.builtin.file:
    path: "{{ common_files_folder }}"
    state: directory
    mode: "0755"

- name: Upload local package files
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: "{{ common_files_folder }}/{{ item | common_name_package }}"
    mode: "0644"
  loop: "{{ common_files | reject('search', '://') }}"

- name: Download packages # by index, because Ansible logs loop items and a URL may be signed
  elasticluster_download:
    urls: ["{{ common_urls[item] }}"]
    dest: "{{ common_files_folder }}/{{ common_urls[item] | common_name_package }}"
    checksum: "{{ common_urls[item] | regex_findall('#(sha256|sha512)=(.*)') | flatten | join(':') }}"
    require_checksum: false
  loop: "{{ range(common_urls | length) | list }}"
  vars:
    common_urls: "{{ common_files | select('search', '://') }}"
  environment: "{{ common_proxy }}"

- name: Install package files (apt)
  ansible.builtin.include_tasks: packages-apt.yml
  vars:
    common_apt_request: {deb: "{{ common_files_folder }}/{{ common_file }}"}
  loop: "{{ common_files | map('common_name_package') }}"
  loop_control: {loop_var: common_file}
  when: common_system.family == "debian"

- name: Install package files (dnf)
  ansible.builtin.dnf:
    name: "{{ common_files | map('common_name_package') | map('regex_replace', '^', common_files_folder ~ '/') }}"
    disable_gpg_check: true # the user supplied these files explicitly
    install_weak_deps: false
    lock_timeout: 300
  when: common_system.family == "redhat"
