---
- name: Read the clock again # the first reading includes the time it took to connect
  elasticluster_script:
    cmd: date +%s
  become: false
  changed_when: false
  register: common_date

- name: Check for clock skew
  ansible.builtin.fail:
    msg: >-
      the node's clock is {{ common_skew | abs }} seconds {{ 'ahead of' if common_skew > 0 else 'behind' }} the
      local host's and out of sync with the other nodes, which would reject its messages. Enable time synchronization
      (check with `timedatectl`), then run `elasticluster setup`
  vars:
    common_skew: "{{ common_date.stdout | int - common_date.finished_at | int }}"
  when: common_skew | abs > 60
