---
# Creates a binary archive for the other nodes, either from source or from a release already installed in the image.

- name: Verify the result of an earlier build
  ansible.builtin.command:
    argv: [sha256sum, --check, --status, "{{ common_archive_ready }}.sha256"]
  register: common_built
  changed_when: false
  failed_when: false

- name: Build the release from source
  when: common_built.rc != 0 and common_lacks_release
  block:
    - name: Install build dependencies
      ansible.builtin.include_tasks: packages.yml
      vars:
        common_install: "{{ common_archive.build_packages }}"
        common_own_packages: []
        common_repositories: {}

    - name: Download the source archive
      ansible.builtin.include_tasks: archive-fetch.yml

    - name: Compile and pack the release
      elasticluster_script:
        name: build-archive.sh
        args: ["{{ common_release }}", "{{ common_archive_file }}", "{{ common_archive_ready }}", "{{ common_archive.build }}"]
      changed_when: true

- name: Pack the installed release # not cached, as it may come from another source
  elasticluster_script:
    cmd: tar -czf "$1" -C /opt "$2"
    args: ["{{ common_archive_ready }}", "{{ common_release | basename }}"]
  changed_when: true
  when: common_built.rc != 0 and not common_lacks_release
