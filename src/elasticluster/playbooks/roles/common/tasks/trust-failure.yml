---
- name: Configure SSH trust between nodes # reports the failure of that step in bootstrap.yml
  ansible.builtin.fail:
    msg: "{{ [common_trust.msg, common_trust.module_stderr | default('')] | select | join(': ') }}"
  tags: always
