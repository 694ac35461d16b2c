---
# Everything else is installed in the shared home directory, which is not part of a baked image.

- name: Install Python
  ansible.builtin.include_role:
    name: common
    tasks_from: packages
  vars:
    common_install: ["{{ ipython_python_package }}"]
