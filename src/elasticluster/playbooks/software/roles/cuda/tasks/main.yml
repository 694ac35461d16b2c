---
- name: Install the NVIDIA driver unless one works
  ansible.builtin.import_tasks: install.yml

- name: Load the NVIDIA driver # before the scheduler counts the GPUs
  elasticluster_script:
    name: load-driver.sh
  when: cuda_is_needed and cuda_has_gpu and "elasticluster_set_up" not in group_names

- name: Start NVIDIA Fabric Manager if CUDA needs it
  elasticluster_script:
    name: start-fabric-manager.sh
    args: ["{{ cuda_init }}"]
  register: cuda_fabric
  changed_when: "'changed' in cuda_fabric.stdout_lines"
  when: cuda_has_gpu and "elasticluster_set_up" not in group_names

- name: Warn that the node has no NVIDIA GPU
  ansible.builtin.set_stats:
    data:
      elasticluster_warnings: "{{ {inventory_hostname ~ ': cuda': 'no NVIDIA GPU is available, so no driver was loaded.'} }}"
  when: not (cuda_has_gpu or cuda_facts.works | default(true)) and "elasticluster_set_up" not in group_names
