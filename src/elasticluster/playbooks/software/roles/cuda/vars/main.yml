---
cuda_facts: "{{ cuda_probe.stdout | default('{}') | from_json }}"
cuda_has_gpu: "{{ cuda_facts.gpu | default(false) and not common_system.container }}"
# A container uses the host's kernel, so it can only build the module for another one.
cuda_is_needed: "{{ not cuda_facts.works | default(true) and (not common_system.container or cuda_kernel_headers != '') }}"
cuda_distribution: "{{ common_system.name.partition('-')[0] }}"
cuda_headers: "{{ cuda_kernel_headers or ('linux-headers-' if common_system.family == 'debian' else 'kernel-devel-') ~ cuda_facts.kernel }}"
cuda_init: >-
  python3 -I -c 'import ctypes, sys; status = ctypes.CDLL("libcuda.so.1").cuInit(0);
  sys.exit(f"cuInit failed with CUDA error {status}" if status else 0)'

cuda_driver: "{{ cuda_drivers[common_system.name] | default(cuda_drivers[cuda_distribution]) }}"
cuda_drivers:
  # Debian's open modules do not compile against its current kernels.
  debian: [nvidia-kernel-dkms, nvidia-smi, libcuda1, nvidia-persistenced]
  ubuntu:
    - nvidia-headless-{{ cuda_driver_branch }}-server{{ "-open" if cuda_open_modules else "" }}
    - nvidia-utils-{{ cuda_driver_branch }}-server
  redhat-9: ["@nvidia-driver:{{ cuda_driver_branch }}-{{ 'open' if cuda_open_modules else 'dkms' }}"]
  redhat:
    - nvidia-driver-cuda-{{ cuda_driver_branch }}.*
    - kmod-nvidia-{{ "open" if cuda_open_modules else "latest" }}-dkms-{{ cuda_driver_branch }}.*

cuda_url: >-
  https://developer.download.nvidia.com/compute/cuda/repos/{{ common_system.name | replace("redhat-", "rhel") }}/{{
  common_system.processor | replace("aarch64", "sbsa") }}
cuda_repositories:
  redhat-9: {url: "{{ cuda_url }}", key: "{{ cuda_url }}/D42D0685.pub"}
  redhat-10: {url: "{{ cuda_url }}", key: "{{ cuda_url }}/CDF6BA43.pub"}
