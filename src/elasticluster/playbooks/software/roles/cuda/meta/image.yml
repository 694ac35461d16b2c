---
variables: [cuda_driver_branch, cuda_kernel_headers, cuda_open_modules, cuda_packages]
files: [files/enable-non-free.sh, files/hold-driver.sh, files/probe.sh]
cache: true
