version: 2
cluster:
  uuid: e67a67d2-230b-45d3-8024-401a8f9c79cb
  name: yaml
  template: loop
  owner: root@vm/bb4433df
  created: 1797707692.0584826
  cloud:
    type: loopback_cloud:LoopbackCloud
    args:
      folder: machines
    section: here
  setup:
    type: ansible
    args:
      groups:
        frontend:
        - greeted
        worker:
        - greeted
      environment_vars:
        frontend:
          place: here
        worker:
          place: here
          greeting: hello
      sudo: false
      sudo_user: root
      playbook_path: /tmp/released/.elasticluster/greet.yml
    section: greeting
  login:
    user_key_name: elasticluster-key
    user_key_public: ''
    user_key_private: ''
    image_sudo: false
    image_user_sudo: root
    proxy_command: ''
    probe_timeout: 5.0
  kinds:
  - frontend
  - worker
  nodes:
  - name: frontend001
    spec:
      kind: frontend
      image_id: this-computer
      image_user: root
      flavor: as-it-is
      security_group: ''
      image_userdata: ''
      extra:
        max_sessions: 10
    state: reachable
    instance_id: frontend001-45dfe5f3
    batch: c4c3fac8-1bf3-4139-8df1-7a97f671ffbf
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 50457
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBUvFx8iKIMZ2BqHmbITDtcTLtgF/mQQvfT6rxJ2uWFj
    failure: null
  - name: worker001
    spec:
      kind: worker
      image_id: this-computer
      image_user: root
      flavor: as-it-is
      security_group: ''
      image_userdata: ''
      extra:
        max_sessions: 5
    state: reachable
    instance_id: worker001-5c43a485
    batch: 322e8e9f-8703-4d11-aab7-7e053ce23fb8
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 33925
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGiq4Gk2w8zowr/6D9A0YVuoAiOFbavJLUaG5VaDxj/B
    failure: null
  min_nodes:
    worker: 1
  ssh_to: frontend
  start_timeout: 60.0
  start_failure: keep
  ready: false
  secrets: {}
  extra:
    availability_zone: ''
    thread_pool_max_size: 10
generation: d20ef080-7f58-4e85-8d82-a9f2bf6a3b2d
