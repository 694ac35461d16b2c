---
- name: Install the PAM module that puts logins in their users' slices
  ansible.builtin.include_tasks: packages.yml
  vars:
    common_install: ["{{ 'libpam-systemd' if common_system.family == 'debian' else 'systemd-pam' }}"]
  when: common_memory_limit != "none"

- name: Limit each user's memory
  elasticluster_script:
    name: limit-memory.sh
    args: ["{{ common_memory_limit }}", "{{ elasticluster.nodes[inventory_hostname].image_user }}"]
  register: common_limited
  changed_when: "'changed' in common_limited.stdout_lines"

- name: Report that the memory limit has no effect
  ansible.builtin.set_stats:
    data:
      elasticluster_warnings: "{{ {inventory_hostname: 'common_user_memory is not enforced: cgroup v2 has no memory controller here'} }}"
  when: "'unenforced' in common_limited.stdout_lines | default([])"
