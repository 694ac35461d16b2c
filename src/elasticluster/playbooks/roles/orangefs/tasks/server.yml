---
- name: Ask for the configuration that was made
  ansible.builtin.command: cat {{ orangefs_file }}
  register: orangefs_found
  failed_when: false
  changed_when: false

- name: Look whether all servers have run, and whether the files of this one are there
  ansible.builtin.command: find {{ orangefs_mark }} {{ orangefs_storage }}/in-use {{ orangefs_storage }}/meta -maxdepth 0
  register: orangefs_there
  failed_when: false
  changed_when: false

- name: Stop where the file system cannot be made, or not be given this server
  ansible.builtin.include_tasks: refuse-server.yml
  when: orangefs_found.stdout == ""

- name: Refuse a server whose files are gone
  ansible.builtin.fail:
    msg: >-
      the files of OrangeFS are not in {{ orangefs_storage }} any more, and there are no copies: is the disk mounted that has them?
  when: orangefs_is_in_use and orangefs_storage ~ "/meta" not in orangefs_there.stdout_lines

- name: Describe the server
  elasticluster_files:
    files:
      - path: "{{ orangefs_file }}"
        content: "{{ orangefs_configuration or lookup('ansible.builtin.template', 'orangefs.conf.j2') }}"
      - path: /etc/systemd/system/orangefs-server.service
        content: "{{ lookup('ansible.builtin.template', 'server.service.j2') }}"

- name: Make the folders for the files
  ansible.builtin.shell: |
    set -e
    mkdir -p {{ orangefs_storage }}
    cd {{ orangefs_storage }}
    if [ -e unfinished ] && [ ! -e {{ orangefs_mark }} ]; then # by a run that was interrupted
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

- name: Start the server
  elasticluster_service:
    name: orangefs-server
    files: ["{{ orangefs_file }}", /etc/systemd/system/orangefs-server.service]
    ready: "{{ orangefs_answers }}"

- name: Remember that all servers have run
  ansible.builtin.command:
    cmd: touch {{ orangefs_mark }}
    creates: "{{ orangefs_mark }}"
  when: orangefs_servers is subset(ansible_play_hosts)
