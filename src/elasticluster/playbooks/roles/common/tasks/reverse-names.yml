---
# For systems that identify nodes by reverse lookup. `common_controllers` are the nodes that all others contact.

- name: Put node names first in /etc/hosts # reverse lookups must not return an existing host's former name
  ansible.builtin.replace:
    path: /etc/hosts
    regexp: ^({{ item.key | regex_escape }})[ \t]+(?![ \t]|{{ item.value | regex_escape }}\s)
    replace: \g<1> {{ item.value }}{{ " " }}
    unsafe_writes: true # in a container the file cannot be replaced
  loop: "{{ elasticluster.addresses | dict2items }}"
  when: inventory_hostname in common_controllers or item.value in common_controllers + [inventory_hostname]
