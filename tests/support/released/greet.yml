- name: Greet
  hosts: greeted
  gather_facts: false
  tasks:
    - name: Greet
      ansible.builtin.debug:
        msg: "{{ greeting | default('hello') }} from {{ place | default('afar') }}"
