---
- name: Collect the login users # noqa: run-once[task] - the strategy is linear
  ansible.builtin.set_fact:
    common_logins: "{{ elasticluster.nodes.values() | map(attribute='image_user') | unique }}"
  run_once: true

- name: Determine whether the node mounts /home
  ansible.builtin.set_fact:
    common_mounts_home: "{{ inventory_hostname in common_home_clients }}"
    common_wanted_mounts: "{{ common_mount_points }}" # as a fact, so that the server can read it

- name: Check that all nodes have the same login user
  ansible.builtin.fail:
    msg: >-
      node kinds have different login users ({{ common_logins | join(', ') }}), so a shared /home would hide their home
      directories: use images with the same image_user, or set common_shared_home=none
  when: common_logins | length > 1

- name: Check that the login user has the same UID as on the NFS server
  ansible.builtin.fail:
    msg: >-
      the login user has UID {{ common_system.login_uid }} here but {{ common_home_uid }} on {{ common_home_server }}, so
      mounting /home would lock it out: use images that assign the same UID, or set common_shared_home=none
  vars:
    common_home_uid: "{{ hostvars[common_home_server].common_system.login_uid | default(common_system.login_uid) }}"
  when: common_mounts_home and common_system.login_uid != common_home_uid

- name: Set up the NFS server
  ansible.builtin.include_tasks: home-server.yml
  when: common_nfs_side == "nfs_server"

- name: Allow NFS home directories in SELinux
  ansible.builtin.shell: |
    selinuxenabled || exit 0
    case $(getsebool use_nfs_home_dirs) in *off) setsebool -P use_nfs_home_dirs on && echo changed ;; esac
  when: common_system.family == "redhat" and common_mounts_home
  register: common_selinux
  changed_when: common_selinux.stdout == "changed"

- name: Mount the home directories
  elasticluster_steps:
    steps:
      - name: Install the home.mount unit
        elasticluster_files:
          files:
            - path: /etc/systemd/system/home.mount
              content: "{{ lookup('ansible.builtin.template', 'home.mount.j2') }}"

      - name: Start home.mount # systemd_service would not wait for an attempt in progress, as after a boot
        elasticluster_script:
          name: mount-home.sh
          args: ["{{ common_home_address }}:/home"]
        changed_when: "'changed' in result.stdout_lines"
  when: common_mounts_home

- name: Mount shared volumes over NFS
  elasticluster_script:
    name: mount.sh
    args: ["{{ common_home_address }}:{{ item }}", "{{ item }}", nfs, "rw,hard,_netdev,nofail"]
  loop: "{{ common_shared_volumes }}"
  register: common_mounted
  changed_when: "'changed' in common_mounted.stdout"
  when: common_mounts_home
