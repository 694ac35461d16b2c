---
- name: Install mount helpers
  ansible.builtin.include_tasks: packages.yml
  vars:
    common_install: "{{ common_mount_helpers }}"
  when: common_mount_helpers | length > 0

- name: Install other mount helpers # optional, because the kernel can mount some of these without one
  ansible.builtin.import_tasks: packages-optional.yml
  vars:
    common_optional: "{{ common_mount_types | select('in', common_helpers) | map('extract', common_helpers) | unique }}"
    common_optional_hint: common_mounts may need it; use an image that includes it.
    common_helpers:
      ceph: mount.ceph=ceph-common
      cifs: mount.cifs=cifs-utils
      smb3: mount.cifs=cifs-utils
      davfs: mount.davfs=davfs2
      glusterfs: mount.glusterfs=glusterfs-{{ "client" if common_system.family == "debian" else "fuse" }}
      fuse.ceph: ceph-fuse=ceph-fuse
      fuse.s3fs: s3fs={{ "s3fs" if common_system.family == "debian" else "s3fs-fuse" }}
      fuse.sshfs: sshfs={{ "sshfs" if common_system.family == "debian" else "fuse-sshfs" }}
      sshfs: sshfs={{ "sshfs" if common_system.family == "debian" else "fuse-sshfs" }}

- name: Write CIFS credentials files
  elasticluster_files:
    files: "{{ common_mount_credentials }}"
  when: common_mount_credentials | length > 0

- name: Mount external file systems
  elasticluster_script:
    name: mount.sh
    # The comment tells unmount.sh which entries are ours.
    stdin: "{{ common_mount_fields[item][:3] | join(' ') }} {{ common_mount_fields[item][3] }},comment=elasticluster"
  loop: "{{ range(common_mounts | length) | list }}" # Ansible logs loop items
  loop_control: {label: "{{ common_mount_fields[item][1:2] | join }}"}
  register: common_mounted
  changed_when: "'changed' in common_mounted.stdout"
