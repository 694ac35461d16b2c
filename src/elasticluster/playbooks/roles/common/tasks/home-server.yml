---
- name: Report that this node serves /home # the cluster record may hold only an expression
  ansible.builtin.set_fact:
    common_exports_home: true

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

- name: Serve the home directories
  elasticluster_steps:
    steps:
      - name: Export the home directories
        elasticluster_files:
          files:
            - path: /etc/exports.d/elasticluster.exports
              content: "{{ lookup('ansible.builtin.template', 'home.exports.j2') }}"

      - name: Start the NFS server
        elasticluster_service:
          name: nfs-server

      - name: Reload NFS exports
        elasticluster_script:
          cmd: exportfs -ra
        changed_when: false
