---
# For nodes with a kernel and a clock of their own: what images for a single computer have, and clusters cannot live with.

- name: Compare the clocks
  ansible.builtin.fail:
    msg: >-
      its clock is {{ common_system.clock | abs }} seconds {{ 'ahead of' if common_system.clock > 0 else 'behind' }} this
      computer's, and others' are not: they would refuse its messages. Let a time service set it (`timedatectl` says
      whether one does), then run `elasticluster setup`
  vars:
    common_clocks: "{{ ansible_play_hosts | map('extract', hostvars) | map(attribute='common_system') | map(attribute='clock') }}"
  when: common_system.clock | abs > 60 and common_clocks | max - common_clocks | min > 60

- name: Tell what the image could not do at its first boot
  ansible.builtin.set_stats:
    data:
      elasticluster_warnings: "{{ {inventory_hostname: common_system.warning} }}"
  when: common_system.warning != ""

- name: Keep what jobs share when their user logs out, and services running when packages are installed
  elasticluster_files:
    files:
      - path: /etc/systemd/logind.conf.d/elasticluster.conf
        content: |
          # Written by ElastiCluster: do not edit here.
          [Login]
          RemoveIPC=no
      - path: /etc/needrestart/conf.d/elasticluster.conf
        content: |
          # Written by ElastiCluster: do not edit here.
          $nrconf{restart} = 'l'; # it only lists them

- name: Let logind know
  elasticluster_service:
    name: systemd-logind
    files: [/etc/systemd/logind.conf.d/elasticluster.conf]

- name: Let the nodes reach each other where firewalld watches
  ansible.builtin.script: firewall.sh {{ common_addresses | select | map("quote") | join(" ") }}
  vars:
    common_addresses: "{{ elasticluster.nodes.values() | map(attribute='private_ip') }}"
  register: common_firewalld
  changed_when: "'changed' in common_firewalld.stdout_lines"
