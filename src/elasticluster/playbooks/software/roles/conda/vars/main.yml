---
conda_prefix: /opt/conda-env # some images have their own /opt/conda
conda_file: "{{ conda_environment_file | conda_read_environment if conda_environment_file else {} }}"
conda_spec:
  channels: "{{ conda_file.channels | default([], true) | reject('eq', 'nodefaults') | list or ['conda-forge'] }}"
  dependencies: "{{ conda_file.dependencies | default([]) + conda_packages or ['python', 'pip'] }}"

conda_base: /opt/conda-base
conda_name: "{{ conda_file | conda_environment_name }}"
conda_init: /etc/profile.d/zz-conda.sh
conda_settings:
  channels: [conda-forge]
  custom_multichannels: {nodefaults: []} # workflows list this keyword, which `conda env create` takes for a channel
  auto_activate: false # or the shell hook would replace the shared environment's Python with conda's own
  default_activation_env: "{{ conda_prefix }}"
  notify_outdated_conda: false
  ssl_verify: "{{ '/etc/pki/tls/certs/ca-bundle.crt' if common_system.family == 'redhat' else '/etc/ssl/certs/ca-certificates.crt' }}"
conda_public_mirror: >- # all users can read conda's settings
  {{ {"channel_alias": conda_mirror} if conda_mirror and conda_mirror is not search("[@?]|/t/") else {} }}
