---
# Copies a release from the node `common_source` to the nodes that lack it.

- name: Pack the installed release
  elasticluster_script:
    cmd: mkdir -p "${1%/*}" && tar -czf "$1" -C /opt "$2"
    args: ["{{ common_supplied_archive }}", "{{ common_supplied_release | basename }}"]
  changed_when: true
  when: inventory_hostname == common_source

- name: Serve the release to the new nodes
  elasticluster_script:
    name: serve-archive.sh
    args: ["{{ common_supplied_archive }}", "{{ common_archive_port }}"]
  register: common_served
  changed_when: true
  when: inventory_hostname == common_source

- name: Install a copy of the release
  when: common_supplied_wants_copy
  vars:
    common_digest: "{{ hostvars[common_source].common_served.stdout_lines | last }}"
    common_copy: /opt/{{ hostvars[common_source].common_supplied_release | basename }}
  block:
    - name: Fail if the node serving the release has failed
      ansible.builtin.fail:
        msg: "not installed, because setup failed on {{ common_source }}, which provides the copy of {{ common_copy }}"
      when: common_source not in ansible_play_hosts

    - name: Download and verify the release # the checksum arrives by SSH
      elasticluster_download:
        dest: "{{ common_supplied_archive }}"
        urls: ["http://{{ common_source }}:{{ common_archive_port }}/{{ common_digest }}"]
        checksum: sha256:{{ common_digest }}
      environment:
        no_proxy: "*" # /etc/environment may set a proxy, which cannot reach the nodes

    - name: Unpack the release
      elasticluster_script:
        name: unpack.sh
        args: ["{{ common_copy }}", "/opt/{{ common_supplied.name }}", "{{ common_supplied_archive }}", "{{ common_digest }}", delete]

    - name: Record the copy
      ansible.builtin.set_fact:
        common_supplied_release: "{{ common_copy }}"
