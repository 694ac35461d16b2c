---
- name: Export the home directories
  ansible.builtin.blockinfile: # unlike template, this also creates the directory
    path: /etc/exports.d/elasticluster.exports
    create: true
    block: "{{ lookup('ansible.builtin.template', 'home.exports.j2') }}"
    owner: root
    group: root
    mode: "0644"

- name: Create the mount points in exported directories # NFS denies this to root on the other nodes
  elasticluster_script:
    cmd: umask 022; for point; do [ -d "$point" ] || { mkdir -p "$point" && echo changed; } || exit; done
    args: ["{{ common_exported_mount_points }}"]
  vars:
    common_exported_mount_points: >-
      {{ ansible_play_hosts | map("extract", hostvars) | map(attribute="common_wanted_mounts", default=[]) | flatten | unique
         | select("match", "(" ~ (["/home"] + common_shared_volumes) | map("regex_escape") | join("|") ~ ")/") }}
  when: common_exported_mount_points | length > 0
  register: common_created
  changed_when: "'changed' in common_created.stdout_lines"

- name: Start the NFS server
  ansible.builtin.systemd_service:
    name: "{{ common_software.nfs_service }}"
    state: started
    enabled: true

- name: Reload NFS exports
  ansible.builtin.command: exportfs -ra
  changed_when: false
