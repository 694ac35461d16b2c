---
# Mount by UUID, because device names can change between boots.
- name: Mount the volume for /home # first, because it says who has which UID
  elasticluster_script: &common_mount_volume
    name: mount.sh
    args: ["UUID={{ item.value }}", "{{ item.key }}", ext4, "defaults,nofail,x-systemd.growfs,x-systemd.device-timeout=5min"]
  loop: "{{ common_volumes | dict2items | selectattr('key', 'eq', '/home') }}"
  loop_control: {label: "{{ item.key }}"}
  register: common_mounted
  changed_when: "'changed' in common_mounted.stdout"
  when: inventory_hostname == common_volume_server

- name: Keep the files on new volumes from accounts that have their owners' IDs
  elasticluster_script:
    name: guests.py
    args: [admit, "{{ elasticluster.uuid }}"]
    stdin: >-
      {{ {"volumes": common_volumes, "users": common_users, "login": elasticluster.nodes[inventory_hostname].image_user} | to_json }}
    json: true
  when: inventory_hostname == common_volume_server and common_shared_volumes | length > 0 and common_has_accounts

- name: Mount attached volumes
  elasticluster_script: *common_mount_volume
  loop: "{{ common_volumes | dict2items | rejectattr('key', 'eq', '/home') }}"
  loop_control: {label: "{{ item.key }}"}
  register: common_mounted
  changed_when: "'changed' in common_mounted.stdout"
  when: inventory_hostname == common_volume_server
