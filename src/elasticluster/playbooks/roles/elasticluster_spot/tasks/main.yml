---
- name: Watch for Spot interruption notices
  ansible.builtin.include_tasks: watch.yml
  when:
    - "'elasticluster_set_up' not in group_names"
    - elasticluster_spot_scheduler != ""
    - elasticluster_spot_url != "" or elasticluster_spot_is_spot
    - not elasticluster.nodes[inventory_hostname].existing_host | default(false) # releasing it would leave the service
