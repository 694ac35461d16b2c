- name: Create the spool directory
  ansible.builtin.file:
    path: /var/spool/toy
    state: directory
    mode: "1777"
