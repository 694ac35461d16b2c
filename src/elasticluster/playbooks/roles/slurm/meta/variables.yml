---
slurm_cpus: &workers {groups: [slurm_worker]}
slurm_features: *workers
slurm_gpus: *workers
slurm_gpu_*: {groups: [slurm_worker], unless: [slurm_gpus=0]}
slurm_memory_mb: *workers
slurm_threads_per_core: *workers

slurm_account: &accounting {groups: [slurm_master], requires: [slurm_accounting]}
slurm_dbd_conf: *accounting
slurm_user_limits: *accounting
slurm_users: *accounting

# Workers get their configuration files from the controller.
slurm_allowed*space: &controller {groups: [slurm_master]}
slurm_cgroup_conf: *controller
slurm_constrain*space: *controller
slurm_cluster_name: &slurm_conf {groups: [slurm_master, slurm_submit]}
slurm_defmempercpu: *slurm_conf
slurm_drivers: *slurm_conf
slurm_jobacctgather*: *slurm_conf
slurm_max*: *slurm_conf
slurm_partition*: *slurm_conf
slurm_proctracktype: *slurm_conf
slurm_returntoservice: *slurm_conf
slurm_selecttype*: *slurm_conf
slurm_taskplugin: *slurm_conf
