test_missing_ansible_is_reported_before_creating_instances:
- Ansible is not installed in ….
