---
- name: Read the existing OrangeFS configuration
  ansible.builtin.command: cat {{ orangefs_file }}
  register: orangefs_found
  failed_when: false
  changed_when: false

- name: Check for existing OrangeFS storage and setup markers
  ansible.builtin.command: find {{ orangefs_mark }} {{ orangefs_storage }}/in-use {{ orangefs_storage }}/meta -maxdepth 0
  register: orangefs_there
  failed_when: false
  changed_when: false

- name: Validate unconfigured OrangeFS servers
  ansible.builtin.include_tasks: refuse-server.yml
  when: orangefs_found.stdout == ""

- name: Abort if OrangeFS data is missing
  ansible.builtin.fail:
    msg: >-
      OrangeFS data is missing from {{ orangefs_storage }} and has no replica: check that its disk is mounted
  when: orangefs_is_in_use and orangefs_storage ~ "/meta" not in orangefs_there.stdout_lines

- name: Write the OrangeFS server configuration and systemd unit
  elasticluster_files:
    files:
      - path: "{{ orangefs_file }}"
        content: "{{ orangefs_configuration or lookup('ansible.builtin.template', 'orangefs.conf.j2') }}"
      - path: /etc/systemd/system/orangefs-server.service
        content: "{{ lookup('ansible.builtin.template', 'server.service.j2') }}"

- name: Initialize OrangeFS storage
  ansible.builtin.shell: |
    set -e
    mkdir -p {{ orangefs_storage }}
    cd {{ orangefs_storage }}
    if [ -e unfinished ] && [ ! -e {{ orangefs_mark }} ]; then # left by an interrupted run
      rm -rf meta data
    elif [ -e meta ]; then
      exit
    fi
    touch unfinished
    pvfs2-server -f -a {{ inventory_hostname }} {{ orangefs_file }}
    rm unfinished
    sync -f . # the marker must not reappear after a power loss
    echo changed
  environment:
    PATH: "{{ orangefs_path }}"
  register: orangefs_formatted
  changed_when: "'changed' in orangefs_formatted.stdout_lines"

- name: Start the OrangeFS server
  elasticluster_service:
    name: orangefs-server
    files: ["{{ orangefs_file }}", /etc/systemd/system/orangefs-server.service]
    ready: "{{ orangefs_answers }}"

- name: Mark the file system as initialized
  ansible.builtin.command:
    cmd: touch {{ orangefs_mark }}
    creates: "{{ orangefs_mark }}"
  when: orangefs_servers is subset(ansible_play_hosts)
