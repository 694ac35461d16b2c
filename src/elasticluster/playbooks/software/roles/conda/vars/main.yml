---
conda_prefix: /opt/conda-env # some images have their own /opt/conda
conda_file: "{{ conda_environment_file | conda_read_environment if conda_environment_file else {} }}"
conda_spec:
  channels: "{{ conda_file.channels | default([], true) | reject('eq', 'nodefaults') | list or ['conda-forge'] }}"
  dependencies: "{{ conda_file.dependencies | default([]) + conda_packages or ['python', 'pip'] }}"
