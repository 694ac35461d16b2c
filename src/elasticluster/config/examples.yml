---
# The examples that `elasticluster help NAME` prints. A switch, a choice or a number with a default needs none.

# The template to change for a provider's keys is the one that `init` writes by default.
providers:
  docker: {title: Docker, template: slurm}
  ec2_boto: {title: EC2, template: slurm-on-aws}
  google: {title: Google, template: slurm-on-google}
  openstack: {title: OpenStack, template: slurm-on-openstack}
  ssh: {title: Existing hosts, template: slurm-on-ssh}

# The bundled template to change for a role's variables, and the settings that make it use the role.
roles:
  default: slurm
  conda: slurm frontend.groups+=conda compute.groups+=conda
  cuda: slurm-on-aws compute.groups+=cuda
  elasticluster_spot: slurm-on-aws compute.spot=yes
  ganglia: ganglia
  glusterfs: glusterfs
  gridengine: gridengine
  hadoop: hadoop
  hpc: slurm frontend.groups+=hpc compute.groups+=hpc
  htcondor: htcondor
  ipython: ipython
  jupyterhub: classroom
  matlab: slurm frontend.groups=mdce_master compute.groups=mdce_worker
  orangefs: slurm frontend.groups+=pvfs2_client compute.groups+=pvfs2_meta,pvfs2_data
  pbspro: openpbs
  prometheus: monitoring
  r: slurm frontend.groups+=r compute.groups+=r
  spark: spark

# By name, or by PROVIDER/NAME: what follows the name on the command line. `-` prompts for the value.
values:
  groups: +=conda
  nodes: =4
  nodes_max: =8
  nodes_min: =1

  after: =install.yml
  ansible_command: =$(command -v ansible-playbook)
  ansible_extra_args: =--diff
  ansible_forks: =20
  ansible_module_dir: =library
  ansible_timeout: =60
  autoscaler: =managed compute.nodes_max=8
  autoscaler_consent: =yes autoscaler=managed compute.nodes_max=8
  autoscaler_identity: =cluster-autoscaler autoscaler=managed compute.nodes_max=8
  backup: =s3:my-bucket/lab backup_key_file=bucket-key
  backup_endpoint: =https://s3.example.org backup=s3:my-bucket/lab backup_key_file=bucket-key
  backup_key_file: =bucket-key backup=s3:my-bucket/lab
  backup_region: =eu-west-1 backup=s3:my-bucket/lab backup_key_file=bucket-key
  bake_workers: =yes compute.nodes_max=8
  before: =prepare.yml
  bucket_endpoint: =https://s3.example.org buckets+=s3:my-bucket:/data:public
  bucket_key_file: =bucket-key buckets+=s3:my-bucket:/data
  bucket_region: =eu-west-1 buckets+=s3:my-bucket:/data:public
  buckets: +=s3:my-bucket:/data:public
  budget: =50 hourly_cost=0.10
  cloud: =local
  description: ="Cluster of the physics lab"
  flavor: =2cpu-4ram
  hourly_cost: =0.10
  image_id: =ubuntu-24.04 image_user=ubuntu
  image_user: =debian
  image_user_sudo: =admin playbook_path=site.yml
  image_userdata: ="touch /etc/first-boot"
  lifetime: =8h
  login: =local
  notify_url: =-
  open_ports: +=8000
  open_ports_from: +=192.0.2.0/24 frontend.open_ports+=8000
  pause_when_idle: =30m
  playbook_path: =site.yml
  provider: =docker
  scale_down_after: =10m compute.nodes_max=8
  scratch: =/scratch
  security_group: =my-group
  setup: =gridengine
  setup_mode: =push
  ssh_probe_timeout: =30
  ssh_proxy_command: ="ssh -W %h:%p gate"
  ssh_to: =frontend
  start_timeout: =1200
  user_key_name: =my-key user_key_private=~/.ssh/id_ed25519
  user_key_private: =~/.ssh/id_ed25519
  user_key_public: =~/.ssh/id_ed25519.pub user_key_private=~/.ssh/id_ed25519
  volumes: +=data:100:/data
  setup/storage_path: =inventories

  boot_disk_size: =100
  ssh_from: +=192.0.2.0/24
  tags: +=project=physics
  timeout: =600
  docker_host: =unix:///var/run/docker.sock
  flavors: +=small=1cpu-1ram
  image_cache_gb: =20
  docker/open_ports: +=8000
  boot_disk_device: =/dev/sda1
  boot_disk_iops: =6000 boot_disk_type=gp3
  boot_disk_kms_key: =-
  ec2_access_key: =- ec2_secret_key=-
  ec2_boto/availability_zone: =eu-west-1a
  ec2_boto/boot_disk_type: =gp3
  ec2_boto/network_ids: +=subnet-0123456789abcdef0
  ec2_boto/reservation: =cr-0123456789abcdef0
  ec2_profile: =research
  ec2_region: =eu-west-1
  ec2_secret_key: =- ec2_access_key=-
  ec2_session_token: =- ec2_access_key=- ec2_secret_key=-
  ec2_url: =https://ec2.eu-west-1.amazonaws.com
  floating_ip: =192.0.2.10
  instance_profile: =my-profile
  placement_group: =my-group
  price: =0.20 spot=yes
  vpc: =my-vpc network_ids=subnet-0123456789abcdef0
  accelerator_count: =1 accelerator_type=nvidia-tesla-t4
  accelerator_type: =nvidia-tesla-t4 accelerator_count=1
  gce_client_id: =my-client
  gce_project_id: =my-project
  gce_url: =https://compute.example.org/compute/v1/
  google/boot_disk_type: =pd-balanced
  google/reservation: =my-reservation
  google/tags: +=web
  labels: +=project=physics
  local_ssd_count: =1
  local_ssd_interface: =NVME local_ssd_count=1
  min_cpu_platform: ="Intel Ice Lake"
  network: =my-network
  scheduling: =preemptible
  service_account: =nodes@my-project.iam.gserviceaccount.com
  subnetwork: =my-subnet
  zone: =europe-west1-b
  application_credential_id: =- application_credential_secret=- auth_url=https://keystone.example.org/v3 os_cloud=
  application_credential_name: =- application_credential_secret=- username=ada auth_url=https://keystone.example.org/v3 os_cloud=
  application_credential_secret: =- application_credential_id=- auth_url=https://keystone.example.org/v3 os_cloud=
  auth_url: =https://keystone.example.org/v3 os_cloud= username=ada password=- project_name=physics
  autoscaler_access_rules: =no autoscaler=managed autoscaler_consent=yes compute.nodes_max=8
  cacert: =authority.pem
  floating_network_id: =public request_floating_ip=yes
  interface: =internal
  openstack/availability_zone: =nova
  openstack/boot_disk_type: =ssd
  openstack/network_ids: +=private
  os_cloud: =my-cloud
  password: =-
  project_domain_id: =default
  project_domain_name: =Default
  project_id: =0123456789abcdef
  project_name: =physics
  region_name: =RegionOne
  token: =- project_name=physics auth_url=https://keystone.example.org/v3 os_cloud=
  user_domain_id: =default username=ada password=- project_name=physics auth_url=https://keystone.example.org/v3 os_cloud=
  user_domain_name: =Default username=ada password=- project_name=physics auth_url=https://keystone.example.org/v3 os_cloud=
  user_id: =0123456789abcdef password=- project_name=physics auth_url=https://keystone.example.org/v3 os_cloud=
  username: =ada password=- project_name=physics auth_url=https://keystone.example.org/v3 os_cloud=
  cluster_network: =10.0.0.0/24
  hosts: ="head, node[01-08]"

  common_admins: +=ada common_guests+=ada
  common_ca_certificate: =authority.pem
  common_class: =physics common_guests=30
  common_epel_mirror: =http://mirror.example.org/epel
  common_groups: '+="lab: {gid: 3000, members: [ada]}" common_guests+=ada'
  common_guest_columns: '+="name: Student" common_guests=roster.csv'
  common_guests: +=ada
  common_home_clients: =compute001
  common_home_server: =frontend001
  common_mounts: +="10.0.0.5:/export /data nfs rw,hard,_netdev,nofail"
  common_package_mirror: =http://mirror.example.org/debian
  common_packages: +=htop
  common_proxy_url: =http://proxy.example.org:3128
  common_python_mirror: =https://mirror.example.org/simple
  common_security_mirror: =http://mirror.example.org/debian-security
  common_trusted_networks: +=10.8.0.0/16
  common_update_id: =$(date +%F)
  common_user_disk: =5G common_guests+=ada
  common_user_keys: '+="ada: $(cat ada.pub)" common_guests+=ada'
  common_user_memory: =2G common_guests+=ada
  common_user_processes: =1000 common_guests+=ada
  common_users: '+="ada: 2001"'
  common_vendor_mirror: =http://mirror.example.org/vendors
  conda_environment_file: =environment.yml
  conda_micromamba: =micromamba
  conda_mirror: =https://mirror.example.org/conda
  conda_packages: +=numpy
  cuda_kernel_headers: =linux-headers-cloud-amd64
  cuda_packages: +=https://example.org/driver.deb
  elasticluster_spot_url: ="http://[fd00:ec2::254]"
  ganglia_packages: +=https://example.org/ganglia.deb
  glusterfs_arbiter: =yes glusterfs_replicas=2 compute.nodes=3
  glusterfs_disperse: =4 glusterfs_redundancy=1 compute.nodes=4
  glusterfs_packages: +=https://example.org/glusterfs.deb
  glusterfs_redundancy: =1 compute.nodes=3
  glusterfs_replicas: =3 compute.nodes=3
  gridengine_conf: '+="max_aj_tasks: 200000"'
  gridengine_cpus: =2
  gridengine_memory_mb: =2048
  gridengine_munge_key: =-
  gridengine_packages: +=https://example.org/gridengine.deb
  gridengine_parallel_environments: '+="pairs: {allocation_rule: 2}"'
  gridengine_queue: =main.q
  gridengine_queue_conf: '+="h_rt: 86400"'
  gridengine_scheduler_conf: '+="max_reservation: 20"'
  hadoop_archive: =https://example.org/hadoop-3.5.0.tar.gz
  hadoop_checksum: =sha256:$(sha256sum hadoop.tar.gz | cut -c -64)
  hadoop_conf: '+="dfs.blocksize: 256m"'
  hadoop_memory_mb: =4096
  hadoop_packages: +=openjdk-21-jdk-headless
  hadoop_replication: =2
  hadoop_version: =3.5.0
  hpc_module_paths: +=/data/modulefiles
  htcondor_conf: '+="NEGOTIATOR_INTERVAL: 60"'
  htcondor_cpus: =2
  htcondor_memory_mb: =2048
  htcondor_packages: +=https://example.org/condor.deb
  ipython_index_url: =https://mirror.example.org/simple
  ipython_packages: +=numpy
  jupyterhub_acme_directory: =https://acme.example.org/directory jupyterhub_domain=hub.example.org
  jupyterhub_acme_email: =ada@example.org jupyterhub_domain=hub.example.org
  jupyterhub_certificate: =hub.pem jupyterhub_key_file=hub.key
  jupyterhub_default_kernel: =conda frontend.groups+=conda compute.groups+=conda
  jupyterhub_domain: =hub.example.org
  jupyterhub_https: =yes
  jupyterhub_https_port: =8443
  jupyterhub_idle_minutes: =20
  jupyterhub_index_url: =https://mirror.example.org/simple
  jupyterhub_key_file: =hub.key jupyterhub_certificate=hub.pem
  jupyterhub_oidc_allow_unverified: =no jupyterhub_oidc_issuer=https://login.example.org jupyterhub_oidc_client_id=hub jupyterhub_oidc_client_secret=- jupyterhub_domain=hub.example.org common_guests=roster.csv
  jupyterhub_oidc_client_id: =hub jupyterhub_oidc_issuer=https://login.example.org jupyterhub_oidc_client_secret=- jupyterhub_domain=hub.example.org common_guests=roster.csv
  jupyterhub_oidc_client_secret: =- jupyterhub_oidc_issuer=https://login.example.org jupyterhub_oidc_client_id=hub jupyterhub_domain=hub.example.org common_guests=roster.csv
  jupyterhub_oidc_issuer: =https://login.example.org jupyterhub_oidc_client_id=hub jupyterhub_oidc_client_secret=- jupyterhub_domain=hub.example.org common_guests=roster.csv
  jupyterhub_oidc_trust_email: =no jupyterhub_oidc_issuer=https://login.example.org jupyterhub_oidc_client_id=hub jupyterhub_oidc_client_secret=- jupyterhub_domain=hub.example.org common_guests=roster.csv
  jupyterhub_packages: +=numpy
  jupyterhub_profiles: '+="long: --time=2:00:00"'
  jupyterhub_teacher_visits: =yes
  jupyterhub_teachers: '+=tina common_users+="tina: 2001"'
  matlab_conf: '+="JOB_MANAGER_MAXIMUM_MEMORY: 2048m"'
  matlab_job_manager: =physics
  matlab_license: =27000@license.example.org
  matlab_root: =/opt/matlab
  matlab_workers: =2
  orangefs_packages: +=https://example.org/orangefs.deb
  pbspro_conf: '+="max_array_size: 20000"'
  pbspro_cpus: =2
  pbspro_memory_mb: =2048
  pbspro_munge_key: =-
  pbspro_packages: +=https://example.org/openpbs-server.deb
  prometheus_keep: =60d
  prometheus_packages: +=https://example.org/prometheus.deb
  r_bioconductor_mirror_url: =https://mirror.example.org/bioconductor
  r_cran_mirror_url: =https://mirror.example.org/cran
  r_libraries: +=ggplot2
  slurm_account: =physics
  slurm_cgroup_conf: '+="MinRAMSpace: 100"'
  slurm_cluster_name: =physics
  slurm_conf: '+="KillWait: 60"'
  slurm_cpus: =2
  slurm_dbd_conf: '+="PurgeJobAfter: 12months"'
  slurm_defmempercpu: =1024
  slurm_drivers: =yes frontend.groups+=slurm_worker
  slurm_features: +=fast
  slurm_gpu_devices: ="/dev/nvidia[0-1]" slurm_gpus=2
  slurm_gpu_type: =a100 slurm_gpus=2
  slurm_gpus: =2
  slurm_jobacctgathertype: =jobacct_gather/cgroup
  slurm_master: =frontend001
  slurm_memory_mb: =2048
  slurm_munge_key: =-
  slurm_packages: =munge,slurm-client,slurmctld,slurmd,slurmdbd
  slurm_partition: =jobs
  slurm_partitions: '+="short: {MaxTime: 60}"'
  slurm_proctracktype: =proctrack/linuxproc
  slurm_selecttype: =select/linear
  slurm_selecttypeparameters: =CR_Core
  slurm_taskplugin: =task/affinity
  slurm_threads_per_core: =2 slurm_cpus=4
  slurm_user_limits: '+="cpu: 8"'
  slurm_users: '=ada common_users+="ada: 2001"'
  slurm_workers: =compute001
  spark_archive: =https://example.org/spark-4.3.0-bin-hadoop3.tgz
  spark_checksum: =sha256:$(sha256sum spark.tgz | cut -c -64)
  spark_conf: '+="spark.sql.shuffle.partitions: 20"'
  spark_driver_maxresultsize_mb: =1024
  spark_driver_memory_mb: =1024
  spark_executor_memory_mb: =1024
  spark_packages: +=openjdk-21-jdk-headless
  spark_python_worker_memory_mb: =1024
  spark_version: =4.3.0

# The node kind to set it for, if it is usually not set for all nodes.
kinds:
  compute: [nodes, nodes_min, nodes_max, groups, reservation, slurm_features]
  frontend: [floating_ip, open_ports, jupyterhub_https, jupyterhub_idle_minutes]

# The variables whose examples name no kind, because they should be the same on all nodes.
all_kinds: [common_guests, common_user_disk, common_users]

# The provider of a general key's example, if the default one does not support the key.
clouds:
  ec2_boto: [autoscaler_identity, open_ports_from, security_group]
  openstack: [autoscaler_consent]
