---
# Fails if a node lacks the programs in `common_supplied`. It is not part of supplied.yml, because an image builder has
# no node to copy from, and the nodes that boot its image get their copy later.

- name: Look for the software's programs
  elasticluster_script:
    name: find-supplied.sh
    args: "{{ ['/opt/' ~ common_supplied.name, common_supplied.path] + common_supplied.programs }}"
  register: common_supplied_found
  changed_when: false

- name: Fail if programs are missing
  ansible.builtin.fail:
    msg: >-
      {{ common_absent }} not found in {{ common_supplied.path }}: list packages for {{ common_this_system }} that provide
      them in {{ common_makers }}_packages, or use an image that has them
  vars:
    common_absent: "{{ (common_supplied_found.stdout | from_json).missing }}"
  when: common_absent != ""
