---
# Must be the last step before imaging, because it removes SSH access.

- name: Remove secrets and node-specific state
  ansible.builtin.raw: "{{ lookup('ansible.builtin.file', 'seal.sh') }}" # a module would leave files and logs behind
  changed_when: true
