---
# Installs a release archive in /opt/NAME-VERSION and links /opt/NAME to it. One node downloads the archive for the whole
# cluster, falling back to the local host. The calling role sets `common_archive`, with these keys:
#   name, version
#   urls: URLs to try in order, or one absolute path on the local host
#   checksum: see the elasticluster_download module
#   server: the node that serves the archive to the others
#   build (source archives only): shell script to run in the source directory, with the install prefix as $1.
#     It must install under $DESTDIR, as `make install` does.
#   build_packages (source archives only): build dependencies

- name: Check whether the release is installed
  elasticluster_script:
    name: find-release.sh
    args:
      - "{{ common_release }}"
      - "/opt/{{ common_archive.name }}"
      - "{{ common_archive_key }}"
      - "{{ common_archive_file | dirname }}"
  register: common_missing
  changed_when: "'changed' in common_missing.stdout_lines"

- name: Report that the installed release came from another archive
  ansible.builtin.set_fact:
    elasticluster_summary: # noqa: var-naming[no-role-prefix] - read by the callback plugin
      not_applied: "{{ {common_edits: common_warning} }}"
  vars:
    common_edits: "*_var_{{ common_archive.name }}_*ch*[em]" # matches NAME_archive and NAME_checksum
    common_warning: >-
      {nodes}: {{ common_release }} was installed from another archive and was not replaced. To replace it, delete that
      directory on all nodes and rerun setup.
  when: "'outdated' in common_missing.stdout_lines"

- name: Install the decompressor # minimal images have only gzip
  ansible.builtin.include_tasks: packages.yml
  vars:
    common_install: ["{{ common_decompressor }}"]
    common_own_packages: []
    common_repositories: {}
  when: common_decompressor != "" and common_lacks_release

- name: Fetch the archive
  ansible.builtin.include_tasks: archive-{{ "build" if common_archive.build is defined else "fetch" }}.yml
  when: common_serves_archive

- name: Serve the archive to the other nodes
  elasticluster_script:
    name: serve-archive.sh
    args: ["{{ common_archive_ready }}", "{{ common_archive_port }}"]
  when: inventory_hostname == common_archive.server and common_missing_nodes | difference([inventory_hostname]) | length > 0
  register: common_served
  changed_when: true

- name: Fail if the node serving the archive has failed
  ansible.builtin.fail:
    msg: "not installed, because setup failed on {{ common_archive_server }}, which serves the {{ common_archive.name }} archive"
  when: common_archive_server not in ansible_play_hosts and common_lacks_release

- name: Fail if the release was built for a different platform
  ansible.builtin.fail:
    msg: >-
      {{ common_archive.name }} was built on {{ common_archive_server }} for {{ common_archive_system }}, but this node runs {{ common_this_system }}:
      set {{ common_makers }}_packages for this node kind
  when: common_archive.build is defined and common_lacks_release and common_archive_system != common_this_system

- name: Download and verify the archive from the node that serves it # the checksum arrives by SSH
  elasticluster_download:
    dest: "{{ common_archive_ready }}"
    urls: ["http://{{ common_archive_server }}:{{ common_archive_port }}/{{ common_archive_digest }}"]
    checksum: sha256:{{ common_archive_digest }}
  environment:
    no_proxy: "*" # /etc/environment may set a proxy, which cannot reach the nodes
  when: common_lacks_release and not common_serves_archive

- name: Unpack the archive
  elasticluster_script:
    name: unpack.sh
    args:
      - "{{ common_release }}"
      - /opt/{{ common_archive.name }}
      - "{{ common_archive_ready }}"
      - "{{ common_archive_key }}"
      - "{{ 'keep' if common_serves_archive else 'delete' }}"
  when: common_lacks_release
