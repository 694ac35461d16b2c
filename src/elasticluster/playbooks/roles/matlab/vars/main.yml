---
matlab_is_master: "{{ 'mdce_master' in group_names }}"
matlab_master: "{{ elasticluster.groups.mdce_master | first }}"
matlab_nodes: "{{ elasticluster.groups.mdce_worker }}"
matlab_given: "{{ matlab_nodes | map('extract', hostvars) | map(attribute='matlab_workers', default='') }}"
matlab_cpus: "{{ matlab_nodes | map('extract', elasticluster.nodes) | map(attribute='cpus', default=1) }}"
# Worker count per node, e.g. compute001=4
matlab_wanted: >-
  {% for node, given, cpus in matlab_nodes | zip(matlab_given, matlab_cpus) %}{{ node }}={{ given or cpus }} {% endfor %}
matlab_has_secrets: "{{ matlab_conf | common_has_secrets }}"
