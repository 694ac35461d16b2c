version: 2
cluster:
  uuid: f28d4095-7971-4bf9-bd1b-8604a9165e08
  name: yaml
  template: loop
  owner: root@vm/e15d8c5d
  created: 1798170325.786457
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
      playbook_path: /tmp/tmpr76l9lrl/.elasticluster/greet.yml
    section: greeting
  login:
    user_key_name: elasticluster-key
    user_key_public: ''
    user_key_private: ''
    image_sudo: false
    image_user_sudo: root
    proxy_command: ''
    probe_timeout: 20.0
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
    instance_id: yaml-frontend001-7c85f65a
    batch: 18a3e829-76ed-41b7-9e9d-27ee07406255
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 46359
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIC3KDFdKvyMFK0Wikaw138idQPhgLX3bOM3PsVpd5Nnb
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
    instance_id: yaml-worker001-a2bedc0b
    batch: 09a1d6d2-b134-4f22-b105-421cca045f69
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 58389
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBJpF3CidG455ZCZWS3LH81nyRPNb2JN7PhA66tr1Dgj
    failure: null
  min_nodes:
    worker: 1
  ssh_to: frontend
  start_timeout: 120.0
  start_failure: keep
  ready: false
  secrets: {}
  extra:
    availability_zone: ''
    thread_pool_max_size: 10
generation: 10927ae5-62ae-4c04-b830-d87234f477ec
