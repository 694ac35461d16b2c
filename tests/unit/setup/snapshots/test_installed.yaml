test_missing_ansible_is_said_before_any_machine_is_made:
- Ansible is not installed in ….
