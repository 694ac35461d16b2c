---
- name: Install the PAM module that puts logins in their users' slices, and the quota tools
  ansible.builtin.include_tasks: packages.yml
  vars:
    common_install: >-
      {{ ([common_software.pam_systemd] if common_memory_limit != "none" else []) + (["quota"] if common_wants_quotas else []) }}
  when: common_memory_limit != "none" or common_wants_quotas

- name: Limit each user's memory and processes
  elasticluster_script:
    name: limit-sessions.sh
    args: ["{{ common_memory_limit }}", "{{ common_user_processes or 'none' }}", "{{ elasticluster.nodes[inventory_hostname].image_user }}"]
  register: common_limited
  changed_when: "'changed' in common_limited.stdout_lines"

- name: Install the service that turns disk quotas on
  elasticluster_files:
    files:
      - {path: /etc/elasticluster/limit-disk.sh, content: "{{ lookup('ansible.builtin.file', 'limit-disk.sh') }}\n"}
      - path: /etc/systemd/system/elasticluster-quota.service
        content: "{{ lookup('ansible.builtin.template', 'quota.service.j2') }}"
  when: common_wants_quotas

- name: Limit each user's disk space
  elasticluster_script:
    name: limit-disk.sh
    args: [setup, "{{ common_disk_limit }}", "{{ elasticluster.nodes[inventory_hostname].image_user }}"]
  register: common_quotas
  changed_when: "'changed' in common_quotas.stdout_lines"
  when: common_creates_homes

- name: Report the limits that this node cannot enforce
  ansible.builtin.set_stats:
    data:
      elasticluster_warnings: "{{ {inventory_hostname ~ ': ' ~ item.key: item.value} }}"
  loop: "{{ common_limit_obstacles | dict2items | selectattr('value') }}"
  loop_control: {label: "{{ item.key }}"}
  vars:
    common_limit_obstacles:
      common_user_memory is not enforced: >-
        {{ "cgroup v2 has no memory controller here" if "unenforced" in common_limited.stdout_lines | default([]) else "" }}
      common_user_disk is not enforced: >-
        {{ common_quotas.stdout_lines | default([]) | reject("match", "changed|deferred ") | join(" ") }}

- name: Report a disk limit that a later setup can apply
  ansible.builtin.set_fact:
    elasticluster_summary: # noqa: var-naming[no-role-prefix] - read by the callback plugin
      not_applied:
        common_user_disk: "{nodes}: common_user_disk is not enforced: {{ common_quotas.stdout | replace('deferred ', '', 1) }}"
  when: common_quotas.stdout | default("") is match("deferred ")
