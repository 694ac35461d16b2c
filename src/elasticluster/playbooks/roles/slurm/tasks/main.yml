---
# The order matters: a worker fetches its configuration from the controller, which has to know the worker by then; the
# other workers are told after that.
# Services are restarted where one of their files is newer than their start (`elasticluster_service`), not by handlers:
# so the next run carries on with what an interrupted one began.

- name: Install
  ansible.builtin.import_tasks: install.yml

- name: Make what the packages of Enterprise Linux leave out
  ansible.builtin.include_tasks: redhat.yml
  when: common_system.family == "redhat"

- name: Find out what Slurm and the node can do
  slurm_facts:
    state: "{{ slurm_state }}"
  register: slurm_node

- name: Refuse what would end jobs or the controller # before anything is written: what runs stays as it is
  ansible.builtin.script: >-
    preflight.sh {{ slurm_state }}/clustername {{ slurm_name | quote }} {{ slurm_all_partitions.keys() | map("quote") | join(" ") }}
  when: slurm_is_controller
  changed_when: false

- name: Protect jobs on workers that SSH cannot reach
  ansible.builtin.script: check-unreachable.sh {{ ([elasticluster.name] + slurm_unreachable) | map("quote") | join(" ") }}
  vars:
    slurm_unreachable: "{{ elasticluster.members.slurm_worker | difference(elasticluster.groups.slurm_worker) }}"
  when: slurm_is_controller and slurm_unreachable | length > 0
  changed_when: false

- name: Refuse a version that cannot work with the controller's
  ansible.builtin.fail:
    msg: "{{ slurm_version_problem }}"
  vars:
    slurm_version_problem: "{{ slurm_node.version | slurm_version_problem(hostvars[slurm_master].slurm_node.version | default(none)) }}"
  when: slurm_version_problem != ""

- name: Stop where the controller's node has failed
  ansible.builtin.fail:
    msg: "not set up, because the node of the controller, {{ slurm_master }}, has failed"
  when: slurm_has_lost_controller

- name: Let the nodes trust each other
  ansible.builtin.import_tasks: munge.yml

- name: Write the configuration
  ansible.builtin.include_tasks: configure.yml
  when: slurm_has_own_conf

- name: Start the controller
  ansible.builtin.include_tasks: controller.yml
  when: slurm_is_controller

- name: Stop where the controller has not started
  ansible.builtin.fail:
    msg: "not started, because the node of the controller, {{ slurm_master }}, has failed"
  when: slurm_has_lost_controller

- name: Start the workers
  ansible.builtin.include_tasks: worker.yml
  when: slurm_is_worker

- name: Add the commands of PBS
  ansible.builtin.include_tasks: pbs.yml
  when: "'slurm_pbs' in group_names"

- name: Tell the workers of a new configuration, and let those run jobs again that were to leave
  ansible.builtin.script: >-
    members.sh tell {{ slurm_state }} /etc/slurm {{ elasticluster_joining | default([]) | intersect(slurm_workers) | join(" ") }}
  when: slurm_is_controller
  register: slurm_news
  changed_when: "'changed' in slurm_news.stdout_lines"
