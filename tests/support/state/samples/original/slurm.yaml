availability_zone: ''
extra:
  compute_nodes: '3'
  flavor: m1.small
  frontend_nodes: '1'
  global_var_slurm_selecttype: select/cons_tres
  image_id: 3b5b9c6d-0a42-4b1c-9b1c-0f5c2f7d2f11
  login:
    image_sudo: true
    image_user: ubuntu
    image_user_sudo: root
    image_userdata: ''
    user_key_name: elasticluster
    user_key_private: ~/.ssh/id_rsa
    user_key_public: ~/.ssh/id_rsa.pub
  security_group: default
name: slurm
nodes:
  compute:
  - cluster_name: slurm
    extra:
      boot_disk_size: '20'
      login: ubuntu
      min_num: '2'
    flavor: m1.small
    image_id: 3b5b9c6d-0a42-4b1c-9b1c-0f5c2f7d2f11
    image_user: ubuntu
    image_userdata: ''
    instance_id: 6f1c1a52-5a8f-4c53-8a3f-6d6a6f6d0a01
    ips:
    - 10.0.0.11
    - 198.51.100.11
    kind: compute
    name: compute001
    preferred_ip: 198.51.100.11
    security_group: default
    ssh_proxy_command: ''
    user_key_name: elasticluster
    user_key_private: /home/me/.ssh/id_rsa
    user_key_public: /home/me/.ssh/id_rsa.pub
  - anti_affinity_group_id: 7d0f
    cluster_name: slurm
    extra:
      boot_disk_size: '20'
      login: ubuntu
      min_num: '2'
    flavor: m1.small
    image_id: 3b5b9c6d-0a42-4b1c-9b1c-0f5c2f7d2f11
    image_user: ubuntu
    image_userdata: ''
    instance_id: 6f1c1a52-5a8f-4c53-8a3f-6d6a6f6d0a02
    ips:
    - 10.0.0.12
    kind: compute
    name: compute002
    preferred_ip: 10.0.0.12
    security_group: default
    ssh_proxy_command: ''
    user_key_name: elasticluster
    user_key_private: /home/me/.ssh/id_rsa
    user_key_public: /home/me/.ssh/id_rsa.pub
  - cluster_name: slurm
    extra: {}
    flavor: m1.small
    image_id: 3b5b9c6d-0a42-4b1c-9b1c-0f5c2f7d2f11
    image_user: ubuntu
    image_userdata: ''
    instance_id: null
    ips: []
    kind: compute
    name: compute003
    preferred_ip: null
    security_group: default
    ssh_proxy_command: ''
    user_key_name: elasticluster
    user_key_private: /home/me/.ssh/id_rsa
    user_key_public: /home/me/.ssh/id_rsa.pub
  frontend:
  - cluster_name: slurm
    extra: {}
    flavor: m1.medium
    image_id: 3b5b9c6d-0a42-4b1c-9b1c-0f5c2f7d2f11
    image_user: ubuntu
    image_userdata: ''
    instance_id: 6f1c1a52-5a8f-4c53-8a3f-6d6a6f6d0a03
    ips:
    - 198.51.100.10:2222
    - 10.0.0.10
    kind: frontend
    name: frontend001
    preferred_ip: 198.51.100.10:2222
    security_group: default
    ssh_proxy_command: ''
    user_key_name: elasticluster
    user_key_private: /home/me/.ssh/id_rsa
    user_key_public: /home/me/.ssh/id_rsa.pub
paused_nodes: {}
ssh_probe_timeout: 7
ssh_proxy_command: ''
ssh_to: frontend
start_timeout: 900
template: slurm-on-openstack
thread_pool_max_size: 10
user_key_name: elasticluster
user_key_private: /home/me/.ssh/id_rsa
user_key_public: /home/me/.ssh/id_rsa.pub
