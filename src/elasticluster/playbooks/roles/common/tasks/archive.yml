---
# For roles whose software is the archive of a release: brings it to /opt/NAME-VERSION, where /opt/NAME leads. One node
# fetches it for all; where it cannot, the computer does that ElastiCluster runs on. They set `common_archive`:
#   name, version; urls, of which the first that answers is taken, or one absolute path on the user's computer;
#   checksum (see the module elasticluster_download); server: the node that hands it to the others;
#   for source code also build: the text of a shell script, run in the folder of the source with the release's folder as $1
#   (it installs below $DESTDIR, as `make install` does by itself); build_packages: what only building needs.

- name: Look whether the release is there
  ansible.builtin.raw: >-
    sh -c {{ lookup("ansible.builtin.file", "find-release.sh") | quote }} find-release
    {{ [common_release, "/opt/" ~ common_archive.name, common_archive_key, common_archive_file | dirname] | map("quote") | join(" ") }}
  register: common_missing
  changed_when: "'changed' in common_missing.stdout_lines"

- name: Warn that the installed release came from another archive
  ansible.builtin.set_stats:
    data:
      elasticluster_warnings: "{{ {inventory_hostname ~ ': ' ~ common_archive.name: common_warning} }}"
  vars:
    common_warning: >-
      {{ common_release }} was installed from another archive and was not replaced. To replace it, delete that directory on
      all nodes and rerun setup.
  when: "'outdated' in common_missing.stdout_lines"

- name: Install the decompressor # minimal images have only gzip
  ansible.builtin.include_tasks: packages.yml
  vars:
    common_install: ["{{ common_decompressor }}"]
    common_own_packages: []
    common_repositories: {}
  when: common_decompressor != "" and inventory_hostname in common_missing_nodes

- name: Fetch the archive
  ansible.builtin.include_tasks: archive-{{ "build" if common_archive.build is defined else "fetch" }}.yml
  when: common_hands_out

- name: Hand it to the other nodes for a while
  ansible.builtin.script: hand-out.sh {{ common_archive_ready | quote }} {{ common_archive_port }}
  when: inventory_hostname == common_archive.server and common_missing_nodes | difference([inventory_hostname]) | length > 0
  register: common_served
  changed_when: true

- name: Stop where the node has failed that has the release for all
  ansible.builtin.fail:
    msg: "not installed, because {{ common_archive_server }} has failed, which hands out {{ common_archive.name }}"
  when: common_archive_server not in ansible_play_hosts and inventory_hostname in common_missing_nodes

- name: Stop where what was built fits another system
  ansible.builtin.fail:
    msg: >-
      {{ common_archive.name }} was built on {{ common_archive_server }} for {{ common_archive_system }}, and this is {{ common_this_system }}:
      {{ common_makers }}_packages can name packages for nodes of this kind
  when: common_archive.build is defined and inventory_hostname in common_missing_nodes and common_archive_system != common_this_system

- name: Download and verify the archive from the node that serves it # the checksum arrives by SSH
  elasticluster_download:
    dest: "{{ common_archive_ready }}"
    urls: ["http://{{ common_archive_server }}:{{ common_archive_port }}/{{ common_archive_digest }}"]
    checksum: sha256:{{ common_archive_digest }}
  when: inventory_hostname in common_missing_nodes and not common_hands_out

- name: Unpack it
  ansible.builtin.script: >-
    unpack.sh {{ [common_release, "/opt/" ~ common_archive.name, common_archive_ready, common_archive_key] | map("quote") | join(" ") }}
    {{ "keep" if common_hands_out else "delete" }}
  when: inventory_hostname in common_missing_nodes
