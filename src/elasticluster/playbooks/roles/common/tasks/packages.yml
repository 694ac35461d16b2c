---
# Installs the packages in `common_install` without starting their services. They come from the distribution, unless
# `common_repositories` has an upstream repository for this OS release. `common_own_packages` overrides both variables
# with user-supplied package names, local files or URLs.

- name: Install packages
  ansible.builtin.include_tasks: packages-install.yml
  when: common_names is not subset(common_system.packages | default("") | split) or common_files | length > 0
