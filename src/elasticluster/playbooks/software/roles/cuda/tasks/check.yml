---
- name: Check the NVIDIA driver
  ansible.builtin.include_role:
    name: common
    tasks_from: check-command
  vars:
    common_check_group: cuda
    common_check: >-
      {{ "nvidia-smi -L && " ~ cuda_init if cuda_has_gpu else "true" }}
