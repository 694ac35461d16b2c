---
# The order matters: workers can only be started where the service runs, and need the job manager. The master starts them all,
# so a node that joins or was to leave gets its workers without a task of its own.

- name: Find MATLAB Parallel Server
  ansible.builtin.script: find.sh {{ matlab_root | quote }}
  register: matlab_found
  changed_when: false

- name: Make the user that tasks run as
  ansible.builtin.user:
    name: matlab
    system: true
    home: /var/lib/matlab
    shell: /bin/sh

- name: Describe the service
  elasticluster_files:
    files:
      - path: /etc/matlab/mjs_def.sh
        content: "{{ lookup('ansible.builtin.template', 'mjs_def.sh.j2') }}"
        owner: "{{ elasticluster.nodes[inventory_hostname].image_user if matlab_has_secrets else 'root' }}" # for `status`
        group: "{{ 'matlab' if matlab_has_secrets else 'root' }}"
        mode: "{{ '0440' if matlab_has_secrets else '0644' }}"
      - path: /etc/systemd/system/mjs.service
        content: "{{ lookup('ansible.builtin.template', 'mjs.service.j2') }}"
  vars:
    matlab_commands: "{{ matlab_found.stdout | trim }}"

- name: Start the service
  elasticluster_service:
    name: mjs
    files: [/etc/matlab/mjs_def.sh, /etc/systemd/system/mjs.service]

- name: Start the job manager, and the workers that nodes lack
  ansible.builtin.script:
    cmd: members.py start {{ matlab_job_manager | quote }} {{ matlab_master }} {{ matlab_wanted }}
    executable: python3
  when: matlab_is_master
  register: matlab_started
  changed_when: "'changed' in matlab_started.stdout_lines"
