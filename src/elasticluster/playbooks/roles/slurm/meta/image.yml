---
variables: [slurm_accounting, slurm_mpi, slurm_mpi_compiler, slurm_packages]
files: []
cache: true
