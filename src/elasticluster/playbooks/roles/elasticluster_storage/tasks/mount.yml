---
- name: Install packages
  ansible.builtin.import_tasks: install.yml

- name: Install the programs and services for scratch space and buckets
  elasticluster_files:
    files: "{{ elasticluster_storage_files + (elasticluster_storage_worker_files if elasticluster_storage_daemon else []) }}"
  vars:
    elasticluster_storage_files:
      - path: "{{ elasticluster_storage_programs }}/scratch"
        content: "{{ lookup('ansible.builtin.file', 'scratch.py') }}"
        mode: "0755"
      - path: "{{ elasticluster_storage_programs }}/buckets"
        content: "{{ lookup('ansible.builtin.file', 'buckets.py') }}"
        mode: "0755"
      - path: "{{ elasticluster_storage_programs }}/disable-xattrs"
        content: "{{ lookup('ansible.builtin.file', 'disable_xattrs.py') }}"
        mode: "0755"
      - path: /etc/systemd/system/elasticluster-storage.target
        content: "{{ lookup('ansible.builtin.file', 'elasticluster-storage.target') }}"
      - path: /etc/systemd/system/elasticluster-scratch.service
        content: "{{ lookup('ansible.builtin.file', 'elasticluster-scratch.service') }}"
      - path: /etc/systemd/system/elasticluster-bucket@.service
        content: "{{ lookup('ansible.builtin.template', 'elasticluster-bucket@.service.j2') }}"
    elasticluster_storage_worker_files:
      - path: /etc/systemd/system/{{ elasticluster_storage_daemon }}.service.d/elasticluster-storage.conf
        content: "{{ lookup('ansible.builtin.template', 'worker.conf.j2') }}"
      - path: /etc/systemd/system/elasticluster-bucket-monitor.service
        content: "{{ lookup('ansible.builtin.template', 'elasticluster-bucket-monitor.service.j2') }}"
      - path: "{{ elasticluster_storage_programs }}/gate"
        content: "{{ lookup('ansible.builtin.file', 'gate.sh') }}"
        mode: "0755"
      - path: "{{ elasticluster_storage_programs }}/gridengine-load-sensor"
        content: "{{ lookup('ansible.builtin.file', 'gridengine-load-sensor.sh') }}"
        mode: "0755"

- name: Mount the scratch space
  elasticluster_script:
    cmd: systemctl enable --quiet elasticluster-storage.target && "$1" apply # enabling also reloads the units
    args: ["{{ elasticluster_storage_programs }}/scratch"]
    stdin: "{{ elasticluster_storage_request | to_json }}"
  vars:
    elasticluster_storage_request:
      scratch: "{{ elasticluster_storage_settings.scratch }}"
      local_disks: "{{ elasticluster_storage_settings.local_disks }}"
      needs_acl: "{{ 'gridengine_worker' in group_names }}" # it creates the jobs' directories with mode 0755
      job_process: "{{ 'condor_starter' if elasticluster_storage_daemon == 'condor' else '' }}"
  register: elasticluster_storage_scratch
  changed_when: "'changed' in elasticluster_storage_scratch.stdout_lines"

- name: Mount the buckets
  elasticluster_script:
    cmd: '"$1" apply'
    args: ["{{ elasticluster_storage_programs }}/buckets"]
    stdin: "{{ elasticluster_storage_settings | combine({'key': elasticluster_storage_key | default({})}) | to_json }}"
  register: elasticluster_storage_buckets
  changed_when: "'changed' in elasticluster_storage_buckets.stdout_lines"

- name: Report the changes that have to wait
  ansible.builtin.set_fact:
    elasticluster_summary: # noqa: var-naming[no-role-prefix] - read by the callback plugin
      not_applied: "{{ {item.key: '{nodes}: ' ~ elasticluster_storage_reasons | join(' ')} }}"
  loop: "{{ {'scratch': elasticluster_storage_scratch, 'buckets': elasticluster_storage_buckets} | dict2items }}"
  loop_control: {label: "{{ item.key }}"}
  vars:
    elasticluster_storage_reasons: "{{ item.value.stdout_lines | default([]) | select('match', 'deferred ') | map('replace', 'deferred ', '', 1) }}"
  when: elasticluster_storage_reasons | length > 0

- name: Report foreign disks and empty buckets
  ansible.builtin.set_stats:
    data:
      elasticluster_warnings: "{{ {inventory_hostname ~ ': storage': elasticluster_storage_warnings | join('; ')} }}"
  vars:
    elasticluster_storage_warnings: >-
      {{ (elasticluster_storage_scratch.stdout_lines + elasticluster_storage_buckets.stdout_lines)
         | select("match", "warning ") | map("replace", "warning ", "", 1) }}
  when: elasticluster_storage_warnings | length > 0
