---
# Sets `conda_locks` to the nodes' lock files, and `conda_leader` to the node that has the first of them.
- name: Read the conda package versions of existing nodes
  elasticluster_script:
    cmd: '[ ! -e "$1" ] || [ -e "$2" ] || cat "$1"' # an image's versions are no model for other nodes
    args: ["{{ conda_prefix }}/elasticluster-lock.json", "{{ conda_prefix }}/elasticluster-unused"]
  register: conda_lock
  changed_when: false

- name: Collect the conda package versions # noqa: run-once[task] - the strategy is linear
  ansible.builtin.set_fact:
    conda_locks: "{{ conda_found | map('last') | unique }}"
    conda_leader: "{{ conda_found | map('first') | first | default('') }}"
  vars:
    conda_present: "{{ elasticluster_peers | default([]) + ansible_play_hosts }}"
    conda_hosts: "{{ [elasticluster.name_server, elasticluster.home_server] | select('in', conda_present) + conda_present }}"
    conda_found: >-
      {{ conda_hosts | zip(conda_hosts | map("extract", hostvars) | map(attribute="conda_lock.stdout", default="")) | selectattr(1) }}
  run_once: true
